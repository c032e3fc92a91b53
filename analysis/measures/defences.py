"""What honest traders keep in a settlement, by set of defences and number of traitors."""

from collections.abc import Sequence
from math import inf

from pandas import DataFrame

from ...core.frame_types import FloatSeries
from ..runs.scenarios import described
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns, spread_levels
from ..subjects.settlement import BY_NAME, DEFENCES, harms, with_lies
from . import measure

__all__ = ["defences"]

# the settings that the liars choose
_ATTACK_SETTINGS = ("conduct", "placement", "server_conduct", "server_placement")


def _compute_lost_gains(runs: DataFrame, gains: FloatSeries, by: Sequence[str]) -> FloatSeries:
    """Return the gain with all defences minus the gain of each run, for the same traders and random numbers."""
    present = [name for name in (*by, "replicate") if name in runs.columns]
    keys = [name for name in present if name != "defences"]
    has_all_defences = runs["defences"] == "all defences"
    defended = runs.loc[has_all_defences, keys].assign(defended_gain=gains[has_all_defences])
    matched = runs[keys].merge(defended.drop_duplicates(keys), how="left", on=keys)
    return matched["defended_gain"].set_axis(runs.index) - gains


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the gain under the most harmful attack at each point with liars, by kind of averaging."""
    # A key such as "conduct.value" is a parameter of the setting before the dot.
    by = [key for key in list_key_columns(table) if key.partition(".")[0] not in _ATTACK_SETTINGS]
    lying_servers = table.get("faulty", 0 * table["runs"])  # a column of zeros if the table lacks `faulty`
    has_liars = (table["traitors"] > 0) | (lying_servers > 0)
    attacks = table[has_liars] if has_liars.any() else table
    worst = attacks.sort_values("gain", kind="stable").drop_duplicates(by).sort_index()
    # split the name of each set of defences into the columns `averaging`, `quorum` and `proofs`
    defence_columns = DataFrame([BY_NAME[name] for name in worst["defences"]], index=worst.index)
    rows = worst.assign(**defence_columns, lying_servers=lying_servers)
    return _spread_gains(_arrange_rows(rows, by, have_servers_lied=bool(lying_servers.any())))


def _arrange_rows(rows: DataFrame, by: Sequence[str], *, have_servers_lied: bool) -> DataFrame:
    """Sort the rows of the main table, and select its columns. `by` has the settings that tell the rows apart."""
    # a defence gets a column only if some row lacks it
    sometimes_missing = [name for name in ("quorum", "proofs") if not rows[name].all()]
    settings = [key for key in by if key not in ("defences", "traitors", *sometimes_missing)]
    # Unless the setting `faulty_servers` gives the number of lying servers, it follows from that of the traitors.
    if "faulty_servers" not in by and have_servers_lied:
        settings.append("lying_servers")

    # Rows with fewer lying servers come first. Among them, rows with a defence come before rows without it.
    sort_keys = ["faulty_servers", *sometimes_missing] if "faulty_servers" in by else sometimes_missing
    ascending = [name == "faulty_servers" for name in sort_keys]
    rows = rows.sort_values(sort_keys, ascending=ascending, kind="stable")
    return rows[
        [*settings, *sometimes_missing, "traitors", "averaging", "runs", "gain", "gain_low", "gain_high"]
    ]


def _spread_gains(rows: DataFrame) -> DataFrame:
    """Give each kind of averaging a column of gains, such as "averaging=trimmed", and two for their interval."""
    gains = spread_levels(rows, "averaging", "gain")
    for end in ("_low", "_high"):
        interval_ends = spread_levels(rows, "averaging", f"gain{end}").filter(like="averaging=")
        gains = gains.join(interval_ends.add_suffix(end))
    return gains.round({name: 2 for name in gains.columns if name.startswith("averaging=")})


@measure(
    needs=(*DEFENCES, "traitors", "honest_gain", "surplus", "price_bias", "stolen", "hashes", "messages"),
    digest=_build_main_table,
    # `0 * table["runs"]` is a column of zeros, for stored runs without the columns that `beyond` needs
    check=lambda table: table.get("beyond", 0 * table["runs"]) > 0,
)
def defences(runs: DataFrame) -> DataFrame:
    """Share of their gains that honest traders keep under the most harmful attack tried, by kind of averaging.

    Gains are shares of the values for the same traders without lies. In the complete table, so are welfare and stolen
    units; the latter need control runs. `lost` is the part of the honest gains that the missing defences would save,
    from pairs of runs with the same random numbers. "All defences" are trimmed averaging, a quorum and proofs. Without
    trimming, traders average all prices (`rule` is linear). With no averaging, each trader keeps the price that clears
    the bids. The gains shown are upper bounds, because a more harmful attack can exist. The complete table has all
    attacks. Every averaging rule except `linear` is labelled as trimmed.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `defences`, `traitors` and the other settings that vary. `gain` is
        the gain of the honest traders. `lost` is the part of this gain that the missing defences would save: the
        difference from the runs with all defences and the same random numbers. `welfare` is the gain of all traders.
        `price_error` is the distance of the price from the nearest price at which supply meets demand, as a share of
        the equilibrium price. `stolen` is the number of stolen units, as a share of the units that are traded without
        lies; it is missing without control runs. `imbalance` is the number of units by which honest demand and supply
        differ, and `disagreement` the difference between honest prices, as a share of the equilibrium price. All of
        these, and the numbers of `messages` and `hashes` (the costs of the defences), are means with intervals.
        `chosen` is false if the lying traders have random places. `faulty` is the number of lying servers. `covered` is
        the number of runs in which a theorem limits the imbalance, and `beyond` the number of those in which it was
        greater. Runs of earlier versions lack the columns about imbalance and disagreement.
    """
    runs = with_lies(described(runs))
    by = factors(runs, "defences", "traitors", named=DEFENCES)
    groups = [runs[name] for name in by]
    # Each harm is a ratio of two means. Every run gets a term, and the mean of the terms in a group is this ratio.
    shares = {
        name: compute_ratio_terms(numerator, denominator, groups)
        for name, (numerator, denominator) in harms(runs).items()
    }
    table = summarise(
        runs,
        by,
        means={
            "gain": shares["gain"],  # `shares` has it too, but it must be the first column
            "lost": _compute_lost_gains(runs, shares["gain"], by),
            **shares,
            "messages": runs["messages"].astype(float),
            "hashes": runs["hashes"].astype(float),
        },
        ranges=dict.fromkeys(("price_error", "stolen", "imbalance", "disagreement"), (0.0, inf)),
    )
    return table.join(_summarise_attacks(runs, by))


def _summarise_attacks(runs: DataFrame, by: list[str]) -> DataFrame:
    """Return the column `chosen` of the table, and `faulty`, `covered` and `beyond` if the runs have their data."""
    marked_runs = runs.assign(chosen=runs["placement"] != "random")
    aggregations = {"chosen": "any"}
    if "faulty" in runs.columns:
        aggregations["faulty"] = "max"
    if "imbalance_bound" in runs.columns:
        covered = runs["imbalance_bound"].notna()
        beyond = covered & (runs["imbalance"] > runs["imbalance_bound"]).fillna(False)
        marked_runs = marked_runs.assign(covered=covered, beyond=beyond)
        aggregations |= {"covered": "sum", "beyond": "sum"}
    counts = marked_runs.groupby(by, sort=False, dropna=False, observed=True).agg(aggregations)
    return counts.reset_index(drop=True)
