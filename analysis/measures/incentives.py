"""The gain of one more liar, and the stable shares of liars, in every model with deals."""

from pandas import DataFrame

from ..runs.frames import number_groups
from ..statistics.digests import build_digest
from ..statistics.summary_tables import list_key_columns
from ..subjects.incentives import by_role, equilibria, estimate, has_roles, pairs_of, settings_of, too_few
from . import measure

__all__ = ["incentives"]

_MEASURED = "one more liar"
_BY_ROLE = "depends on the role; use accord.incentives"
_EQUILIBRIA = ["share", "share_low", "share_high", "welfare", "welfare_low", "welfare_high", "certainty"]


def _digest(table: DataFrame) -> DataFrame:
    """Return all equilibria. Their settings keep only the gain of the first liar."""
    is_measured = table["kind"] == _MEASURED
    has_no_equilibria = is_measured.groupby(number_groups(table, list_key_columns(table)[:-2])).transform(
        "all"
    )
    rows = table[~is_measured | has_no_equilibria | (table["others"] == 0)]
    gains = [name.removesuffix("_low") for name in table.filter(regex="^temptation.*_low$").columns]
    shown = build_digest(
        rows, *gains, "temptation_note", "share", "welfare", "certainty", "share_note", keep="others"
    )
    return shown.dropna(axis=1, how="all")


@measure(
    features=("deals",),
    needs=("conduct", "traitors", "nodes", "traitor_gain"),
    needs_parties=("step", "party", "traitor", "gain"),
    digest=_digest,
)
def incentives(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Gain of one more party from lying, and the shares of liars at which no party wants to change.

    `temptation` is a party's gain if it lies, minus its gain if it is honest, while `others` lie in both runs. Liars
    that form a gang favour each other, so this can be the gain from joining the gang. Equilibria are computed only from
    runs with a random placement and all numbers of traitors, from none to all. They assume that each party chooses
    between honesty and this one lie, before it knows its place. If parties have roles, only `accord.incentives` finds
    the shares. The share of liars moves towards a stable share, and away from a tipping point.

    `welfare` is the gain of all parties there, as a share of their gain without liars; it is empty if parties are
    replaced after a deal. `certainty` is the share of resamples with the same pattern of equilibria. They are named
    only if it is at least 95 % with five or more replicates, or if equal replicates show that the game is
    deterministic. Otherwise, a single row says "undecided", and you need more replicates.

    Returns
    -------
    DataFrame
        The table has rows for each `conduct` and the other settings that vary. Their `kind` is "one more liar", with a
        row for each number of `others`, or that of an equilibrium: "stable", "tipping point", "no effect" or
        "undecided". `runs` and `failed` count pairs of runs. `temptation` is a mean with an interval, and columns such
        as "temptation_of_buyer" have it for each role. Equal values have no interval, and a column "temptation_note"
        says where too few replicates differ for a reliable one. An equilibrium has the `share` of liars and the
        `welfare` with intervals, the `certainty`, and the expected number of `others`. If parties have roles, there are
        no equilibria, and a column "share_note" says so.
    """
    pairs = pairs_of(runs, parties)
    by, rows = settings_of(pairs), []
    for _, game in pairs.groupby(number_groups(pairs, by)):
        settings, roles = {name: game[name].iloc[0] for name in by}, by_role(game)
        note = _BY_ROLE if has_roles(game) else None
        for traitors in sorted({*game["traitors"]}):
            own = game[game["traitors"] == traitors]
            row = {**settings, "kind": _MEASURED, "others": traitors - 1, **_counts(own), **estimate(own)}
            row["temptation_note"] = too_few(own) or None
            row["share_note"] = note if traitors == game["nodes"].max() else None
            for role, part in roles.items():
                row |= estimate(part[part["traitors"] == traitors], f"temptation_of_{role}")
            rows.append(row)
        if note is None:
            points = [{"others": point["share"] * (traitors - 1), **point} for point in equilibria(game)]
            rows += [{**settings, **_counts(game), **point} for point in points]

    table = DataFrame(rows)
    optional = ("cut", "temptation_missing", "temptation_note", "share_note")
    table = table.drop(columns=[name for name in optional if name in table and not table[name].any()])
    last = [*_EQUILIBRIA, *table.filter(["share_note"])]
    return table.reindex(columns=[*table.columns.drop(last, errors="ignore"), *last])


def _counts(pairs: DataFrame) -> dict[str, float]:
    """Return the numbers of pairs that finished, failed, were cut, or have no gain."""
    done = pairs[pairs["is_paired"]]
    gaps = {"cut": done["is_cut"].sum(), "temptation_missing": done["temptation"].isna().sum()}
    return {"runs": len(done), "failed": len(pairs) - len(done), **gaps}
