"""What honest traders keep in a settlement, by set of defences and number of traitors.

**Measures.** The table has one row for each set of defences, number of traitors and other settings that vary. It has
the gains of honest traders and of all traders, the error of the price and the stolen units, all compared with the same
traders without lies. It also has the costs of the defences: messages and hashes.
**Input columns.** `rule`, `quorum`, `proofs`, `traitors`, `honest_gain`, `surplus`, `price_bias`, `stolen`, `messages`,
`hashes` and `control`.
"""

from collections.abc import Iterator, Sequence
from math import inf

from pandas import DataFrame, Series

from ..drawing.labels import plural
from ..runs.scenarios import described
from ..statistics.summary import factors, keys, ratio_terms, row_name, summarise, without_intervals
from ..subjects.settlement import BY_NAME, DEFENCES, harms, with_lies
from . import measure

__all__ = ["defences"]

_ATTACK = ("conduct", "placement", "server_conduct", "server_placement")  # the liars choose these settings
_MOST = 6  # largest number of settings whose gains the answer lists
_ENOUGH = 10  # with fewer runs at a point, the answer warns of chance
_EQUAL = 0.02  # smaller differences between shares of gains do not count


def _worst(table: DataFrame, *kept: str) -> DataFrame:
    """Return the row of the most harmful attack at each point. The columns in `kept` also define a point."""
    by = [*(each for each in keys(table) if each.partition(".")[0] not in _ATTACK), *kept]
    points = table.groupby(by, sort=False, dropna=False, observed=True).ngroup()
    order = table.assign(point=points).sort_values(["point", "gain"], kind="stable")
    return order.drop_duplicates("point").drop(columns="point")


def _listed(rows: DataFrame, along: str) -> Iterator[str]:
    """Yield a sentence for each setting, with the gains of each set of defences at each level of `along`."""
    but = [each for each in keys(rows) if each.partition(".")[0] in (*_ATTACK, "defences", along)]
    names = rows.apply(lambda row: row_name(rows, row, but=but), axis=1)
    counts = sorted(rows[along].unique())
    for name in names.unique()[:_MOST]:
        lines = []
        for defences, line in rows[names == name].groupby("defences", sort=False):
            gains = line.set_index(along)["gain"].reindex(counts)
            shares = ", ".join(f"{round(100 * gain)} %" if gain == gain else "none" for gain in gains)
            lines.append(f"{BY_NAME[str(defences)].text.capitalize()}: {shares}.")
        sentence = f"{name}{'. ' * bool(name)}{' '.join(lines)}"
        yield sentence[0].upper() + sentence[1:]
    if names.nunique() > _MOST:
        yield f"The table has {plural(names.nunique() - _MOST, 'more setting')}."


def _counts(rows: DataFrame, column: str) -> str:
    return ", ".join(str(int(each)) for each in sorted(rows[column].unique()))


def _traders(rows: DataFrame) -> Iterator[str]:
    """Yield the sentences about lying traders."""
    worst = _worst(rows)
    yield (
        "These are the gains that honest traders keep, as a share of their gains without lies, if "
        f"{_counts(rows, 'traitors')} traders lie."
    )
    if len(worst) < len(rows):
        yield "Each number is that of the most harmful attack that was tried."
    if not rows["chosen"].any():
        yield "The liars have random places; chosen places can do more harm."
    if "faulty" in rows.columns and rows["faulty"].any():
        yield "Some servers lie too; faulty_servers=0 shows the harm of the traders alone."
    yield from _listed(worst, "traitors")
    yield from _averaging(_worst(rows, "chosen"))


def _averaging(worst: DataFrame) -> Iterator[str]:
    """Yield sentences that compare averaging with its baseline, at points that differ in nothing else."""
    sets = DataFrame([BY_NAME[name] for name in worst["defences"]], index=worst.index)
    if "no" not in set(sets["averaging"]):
        yield "The baseline without averaging is missing; with 22 traders, it is rule=w-msr(f=21)."
        return
    others = [each for each in keys(worst) if each.partition(".")[0] not in (*_ATTACK, *DEFENCES, "defences")]
    rows = worst[[*others, "chosen", "gain"]].join(sets)
    pairs = rows.merge(
        rows[rows["averaging"] == "no"], on=[*others, "chosen", "quorum", "proofs"], suffixes=("", "_without")
    )
    for averaging, part in pairs[pairs["averaging"] != "no"].groupby("averaging", sort=False):
        more = part["gain"] - part["gain_without"]
        yield (
            f"Compared with no averaging, {averaging} averaging was better at {(more > _EQUAL).sum()} and worse at "
            f"{(more < -_EQUAL).sum()} of {plural(len(more), 'point')}, by more than {100 * _EQUAL:g} % of the gains."
        )


def _servers(rows: DataFrame) -> Iterator[str]:
    """Yield the sentences about lying servers, with the smallest number of lying traders."""
    fewest = int(rows["traitors"].min())
    yield f"These are the shares if {_counts(rows, 'faulty_servers')} servers and {fewest or 'no'} traders lie."
    yield from _listed(_worst(rows[rows["traitors"] == fewest]), "faulty_servers")


def _answer(table: DataFrame) -> str:
    rows = table[table["gain"].notna()]
    servers = rows[:0]
    if "faulty_servers" in rows.columns and (rows["faulty_servers"] == 0).any():
        is_apart = (rows["faulty_servers"] > 0).fillna(False)
        rows, servers = rows[~is_apart], rows[is_apart]
    traders = rows[rows["traitors"] > 0]
    sentences = [*(_traders(traders) if len(traders) else ()), *(_servers(servers) if len(servers) else ())]
    if not sentences:
        if (table.loc[table["runs"] > 0, "traitors"] > 0).any():
            return "Honest traders gain nothing without lies, so their gains are no share of anything."
        return "There are no runs with traitors; sweep traitors=1..3."
    if (fewest := table.loc[table["runs"] > 0, "runs"].min()) < _ENOUGH:
        sentences.append(
            f"Points have as few as {plural(fewest, 'run')}, so differences can be chance; see the intervals."
        )
    if "covered" in table.columns:
        covered, beyond = table.loc[table["traitors"] > 0, ["covered", "beyond"]].sum()
        sentences.append(
            f"In {plural(covered, 'run')} with lying traders, a theorem says that honest demand and supply differ by "
            f"at most the liars' units. They differed by more in {beyond:,} of these runs."
        )
    return " ".join(sentences)


def _lost(runs: DataFrame, gains: "Series[float]", by: Sequence[str]) -> "Series[float]":
    """Return the gain with all defences minus the gain of each run, for the same traders and random numbers."""
    keys = [each for each in (*by, "replicate") if each != "defences" and each in runs.columns]
    protected = runs["defences"] == "all defences"
    best = runs.loc[protected, keys].assign(best=gains[protected]).drop_duplicates(keys)
    return runs[keys].merge(best, how="left", on=keys)["best"].set_axis(runs.index) - gains


def _digest(table: DataFrame) -> DataFrame:
    """Return the most harmful attack at each point with liars, without the intervals of the costs."""
    lied = table["traitors"] > 0
    if "faulty" in table.columns:
        lied |= table["faulty"] > 0
    rows = without_intervals(_worst(table[lied], "chosen"), "messages", "hashes")
    order = [each for each in ("faulty_servers", "traitors") if each in rows.columns]
    return rows.sort_values(order, kind="stable").reset_index(drop=True)


@measure(
    needs=(*DEFENCES, "traitors", "honest_gain", "surplus", "price_bias", "stolen", "hashes"),
    answer=_answer,
    digest=_digest,
)
def defences(runs: DataFrame) -> DataFrame:
    """Gains, prices and thefts in a settlement, by defence and number of traitors.

    Gains, welfare and stolen units are shares of the values for the same traders without lies. Stolen units need
    control runs. `lost` is the part of the honest gains that the missing defences would save, from pairs of runs with
    the same random numbers. "All defences" are trimmed averaging, a quorum and proofs. Without trimming, traders
    average all prices (`rule` is linear). With no averaging, each trader keeps the price that clears the bids. The
    report shows the most harmful attack at each point, for random and for chosen places of the liars.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `defences`, `traitors` and the other settings that vary. `runs` is
        the number of finished runs, and `failed` the number of all others. `gain` is the gain of the honest traders.
        `lost` is the part of this gain that the missing defences would save: the difference from the runs with all
        defences and the same random numbers. `welfare` is the gain of all traders. `price_error` is the distance of the
        price from the nearest price at which supply meets demand, as a share of the equilibrium price. `stolen` is the
        number of stolen units, as a share of the units that are traded without lies; it is missing without control
        runs. `imbalance` is the number of units by which honest demand and supply differ, and `disagreement` the
        difference between honest prices, as a share of the equilibrium price. All of these, and the numbers of
        `messages` and `hashes`, are means with intervals. `chosen` is false if the lying traders have random places.
        `faulty` is the number of lying servers. `covered` is the number of runs in which a theorem limits the
        imbalance, and `beyond` the number of those in which it was greater. Runs of earlier versions lack the columns
        about imbalance and disagreement.
    """
    runs = with_lies(described(runs))
    by = factors(runs, "defences", "traitors", named=DEFENCES)
    groups = [runs[each] for each in by]
    shares = {name: ratio_terms(part, whole, groups) for name, (part, whole) in harms(runs).items()}
    table = summarise(
        runs,
        by,
        means={
            "gain": shares["gain"],
            "lost": _lost(runs, shares["gain"], by),
            **shares,
            "messages": runs["messages"].astype(float),
            "hashes": runs["hashes"].astype(float),
        },
        ranges=dict.fromkeys(("price_error", "stolen", "imbalance", "disagreement"), (0.0, inf)),
    )
    points = runs.assign(chosen=runs["placement"] != "random")
    totals = {"chosen": "any", **({"faulty": "max"} if "faulty" in runs.columns else {})}
    if "imbalance_bound" in runs.columns:
        covered = runs["imbalance_bound"].notna()
        beyond = covered & (runs["imbalance"] > runs["imbalance_bound"]).fillna(False)
        points = points.assign(covered=covered, beyond=beyond)
        totals |= {"covered": "sum", "beyond": "sum"}
    counts = points.groupby(by, sort=False, dropna=False, observed=True).agg(totals)
    return table.join(counts.reset_index(drop=True))
