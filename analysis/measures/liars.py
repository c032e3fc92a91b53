"""Gains and losses from lies, and the detection of liars, in every model with deals.

**Measures.** The table has one row for each combination of conduct, number of traitors and other settings that vary. It
has the mean gains of honest parties and of traitors. For each of the two groups, it has a benchmark: the theoretical
gain if no party lies. It also has the gain of all parties as a share of the benchmark, the number of breached deals,
and the share of traitors that were caught. If the sweep has control runs, in which the same traitors are honest, the
table also has the changes of the gains that the lies cause, with intervals.
**Input columns.** `traitors`, `conduct`, `control` and the columns that all models with deals share.
"""

from math import inf, nan

from pandas import DataFrame, Series

from ...experiments.frames.controls import differences
from ..drawing.labels import level_labels, number, plural, share
from ..runs.frames import finished
from ..runs.scenarios import described
from ..statistics.comparisons import significant
from ..statistics.summary import factors, summarise, without_intervals
from . import measure

__all__ = ["liars"]

_GAINS = ("honest_gain", "honest_due", "traitor_gain", "traitor_due")
_CONTROL = "honest"  # the conduct of the traitors in control runs


def _answer(table: DataFrame) -> str:
    lied = table[(table["traitors"] > 0) & (table["conduct"] != _CONTROL) & (table["runs"] > 0)]
    if lied.empty:
        return "There are no runs with liars; sweep traitors=1..3."
    worst = lied[lied["traitors"] == lied["traitors"].max()]
    weights = worst["runs"]
    labels = level_labels(worst["conduct"])
    phrases = []
    for conduct, part in worst.groupby("conduct", sort=False):
        honest, liar, caught = (
            _mean(part[each], weights[part.index]) for each in ("honest_change", "traitor_change", "caught")
        )
        phrases.append(
            f"{labels[conduct].lower()} {_signed(honest)} and {_signed(liar)} ({share(caught)} caught)"
        )
    most = plural(int(worst["traitors"].iloc[0]), "liar")
    if worst["honest_change"].isna().all():
        return (
            "The effect of lies is unknown, because there are no control runs; repeat the sweep with --control "
            f"conduct={_CONTROL}."
        )
    gained = _sure(lied, "traitor_change", "liars gained")
    lost = _sure(lied, "honest_change", "honest parties lost", -1)
    return (
        f"With {most}, lies changed the mean gains of an honest party and of a liar as follows, compared with the same "
        f"parties in the same runs without the lies: {'; '.join(phrases)}. Significant changes among "
        f"{plural(len(lied), 'combination')} of settings (5 % level, Holm's correction): {gained}, and {lost}."
    )


def _sure(table: DataFrame, change: str, claim: str, sign: int = 1) -> str:
    """Return a clause: the number of significant changes with the given sign, and the greatest one."""
    sure = table[table[f"{change}_sure"] & (sign * table[change] > 0)]
    if sure.empty:
        return f"{claim} in 0"
    most = sure.iloc[(sign * sure[change]).argmax()]
    factors = [each for each in table.columns[: table.columns.get_loc("runs")] if table[each].nunique() > 1]
    labels = [level_labels(table[each])[most[each]].lower() for each in factors if each != "traitors"]
    where = ", ".join([*labels, plural(int(most["traitors"]), "liar")])
    return f"{claim} in {len(sure)} (most: {where}, {_signed(most[change])})"


def _mean(values: "Series[float]", weights: "Series[int]") -> float:
    known = values.notna()
    return float((values * weights)[known].sum() / max(weights[known].sum(), 1))


def _signed(change: float) -> str:
    return f"{'+' if change > 0 else ''}{number(round(change, 3))}"


def _digest(table: DataFrame) -> DataFrame:
    """Return the rows with the most liars, without the intervals of the less important columns."""
    table = table[table["traitors"] == table["traitors"].max()]
    sure = table.filter(like="_sure")  # the tables of a report take None for missing truth values
    table = table.assign(
        **{each: sure[each].astype(object).where(sure[each].notna(), None) for each in map(str, sure)}
    )
    return without_intervals(table, *_GAINS, "breached", "caught")


@measure(
    features=("deals",),
    needs=("conduct", "traitors", "nodes", *_GAINS, "caught"),
    answer=_answer,
    digest=_digest,
)
def liars(runs: DataFrame) -> DataFrame:
    """Mean gains of honest parties and of liars, compared with theory and with control runs.

    Gains are measured by the parties' true values. `honest_due` and `traitor_due` are the benchmarks, which are the
    theoretical gains if no party lies. `honest_change` and `traitor_change` are the mean changes that lies cause for
    the same parties: their gains minus their gains in the control run. They are missing if the sweep has no control
    runs. `surplus` is the gain of all parties as a share of their benchmark. It exceeds 1 if others pay for the gain,
    such as the buyers of power in dispatch. `honest_change_sure` and `traitor_change_sure` are true if the change is
    significant (5 % level, with Holm's correction for the number of rows), and missing if the change is unknown.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `conduct`, `traitors` and the other settings that vary. `runs` is
        the number of finished runs, and `failed` the number of all others. `honest_gain`, `honest_due`, `traitor_gain`,
        `traitor_due`, `honest_change`, `traitor_change`, `surplus`, `breached` (number of breached deals) and `caught`
        (share of traitors that were caught) are means with intervals. `caught_by` lists the ways in which traitors were
        caught. `honest_change_sure` and `traitor_change_sure` are true, false or missing. Treaties lack
        `breached` and `caught_by`, because their liars are caught only if they vote twice.
    """
    runs = _with_changes(described(runs))
    by = factors(runs, "conduct", "traitors")
    changes = ("honest_change", "traitor_change")
    table = summarise(
        runs,
        by,
        means={
            **{each: each for each in (*_GAINS, *changes)},
            "surplus": "surplus_share",
            **({"breached": "breached"} if "breached" in runs.columns else {}),
            "caught": "caught_share",
        },
        ranges={"breached": (0, inf), "caught": (0, 1)},
    )
    rounding = 1e-6 * table[["honest_gain", "traitor_gain"]].abs().max().max()
    for change in changes:
        is_sure = significant(
            lambda level: summarise(runs, by, means=changes, confidence=level), change, -rounding, rounding
        )
        table[f"{change}_sure"] = Series(is_sure, dtype="boolean").mask(table[change].isna())
    if "caught_by" not in runs.columns:
        return table
    ways = finished(runs).groupby(by, sort=False, dropna=False)["caught_by"].agg(_distinct)
    return table.merge(ways.reset_index(), on=by, how="left")


def _with_changes(runs: DataFrame) -> DataFrame:
    """Add the surplus, the share of caught traitors, and the changes from the control runs."""
    liars, honest = runs["traitors"], runs["nodes"] - runs["traitors"]
    gain, due = (
        honest * runs[f"honest_{each}"] + (liars * runs[f"traitor_{each}"].astype(float)).fillna(0)
        for each in ("gain", "due")
    )
    gains = ["honest_gain", "traitor_gain"]
    changes = differences(runs, gains) if "control" in runs.columns else runs[gains].astype(float) * nan
    return runs.assign(
        surplus_share=(gain / due).where(due > 0),
        caught_share=(runs["caught"] / liars).where(liars > 0),
        honest_change=changes["honest_gain"],
        traitor_change=changes["traitor_gain"],
    )


def _distinct(ways: "Series[str]") -> str:
    return " ".join(sorted({way for each in ways.dropna() for way in str(each).split()}))
