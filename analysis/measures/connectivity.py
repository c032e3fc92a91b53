"""The vertex connectivity that a network needs to tolerate traitors that relay messages.

**Measures.** The table has one row for each protocol, network and number of traitors. It has the share of solved runs,
with its interval, and the vertex connectivity of the network. It also has the smallest connectivity with which
every run is proven to be solved, whatever the traitors do. A run is solved if agreement, validity, integrity and
termination all held.
**Input columns.** `network`, `protocol`, `traitors`, `f`, `relay`, `connectivity`, and the columns of the verdict.
"""

from typing import Any

from pandas import DataFrame, to_numeric

from ...agents.errors import InputError
from ..drawing.labels import level_labels, plural, share
from ..runs.scenarios import described
from ..runs.verdicts import HARM, JUDGED
from ..statistics.endings import outcome_of
from ..statistics.summary import factors, keys, spread, summarise, under_worst
from ..statistics.tallies import decided, gap, hits, undecided_in_words
from ..subjects.messages import needed_connectivity
from . import measure

__all__ = ["connectivity"]


def _answer(table: DataFrame) -> str:
    worst = _worst(table)
    counts = " and ".join(f"{count} {where}" for where, count in _counts(worst).items())
    if not counts:
        text = "No run decided whether the protocols solve their problem."
    elif worst["runs"].sum() < decided(table, "solved").sum():
        everything = _counts(table.assign(hits=hits(table, "solved"), runs=decided(table, "solved")))
        text = "Under the most harmful settings (conduct, placement, inputs, channel and scheduler), the protocols "
        text += f"solved {counts}. Over all settings, they solved {' and '.join(everything.values())}."
    else:
        text = f"The protocols solved {counts}."
    if undecided := undecided_in_words(table, "solved"):
        text += f" These numbers leave out the runs that did not decide it ({undecided})."
    sufficient = _sufficient(table)
    if sufficient:
        labels = level_labels(sufficient)
        lines = [f"{labels[protocol]} {' and '.join(words)}" for protocol, words in sufficient.items()]
        text += f" Smallest connectivity that was enough in every run (and proven bound): {'; '.join(lines)}."
    return text


def _worst(table: DataFrame) -> DataFrame:
    """Return the shares under the most harmful settings. Networks with the same connectivity are one point."""
    by = [each for each in keys(table) if each not in ("network", *HARM)]
    return under_worst(table, "solved", [*by, "needed", "connectivity"], HARM)


def _counts(table: DataFrame) -> dict[str, str]:
    """Return the numbers of solved runs at or above the proven bound and below it, as text."""
    enough = table["connectivity"] >= table["needed"]
    sides = {
        "at or above the proven connectivity": table[enough],
        "below the proven connectivity": table[~enough],
    }
    sums = {where: (part["hits"].sum(), int(part["runs"].sum())) for where, part in sides.items()}
    return {
        where: f"{hits:,.0f} of {plural(runs, 'run')} ({share(hits / runs)})"
        for where, (hits, runs) in sums.items()
        if runs
    }


def _sufficient(table: DataFrame) -> dict[Any, list[str]]:
    """Return the smallest connectivity at and above which all runs were solved, by protocol and number of traitors."""
    phrases: dict[Any, list[str]] = {}
    key: Any
    attacked = table[(table["traitors"] > 0) & (table["runs"] > 0)]
    for key, part in attacked.groupby(["protocol", "traitors"], sort=False):
        protocol, traitors = key
        is_doubtful = (part["solved"] < 1) | (gap(part, "solved", "inconclusive") > 0)
        unsolved, part = part.loc[is_doubtful, "connectivity"], part[is_doubtful | part["solved"].notna()]
        if part.empty:
            continue
        solved = part.loc[part["connectivity"] > (unsolved.max() if len(unsolved) else -1), "connectivity"]
        least = solved.min() if len(solved) else "none"
        phrases.setdefault(protocol, []).append(
            f"{least} ({part['needed'].max()}) for {plural(traitors, 'traitor')}"
        )
    return phrases


def _digest(table: DataFrame) -> DataFrame:
    """Return the shares under the most harmful settings, with a column for each connectivity."""
    worst = _worst(table).drop(columns="hits").sort_values("connectivity", kind="stable")
    return spread(worst, "connectivity", "solved")


@measure(features=("messages",), needs=("connectivity", *JUDGED), answer=_answer, digest=_digest)
def connectivity(runs: DataFrame) -> DataFrame:
    """Share of solved runs if messages are relayed, by protocol, network and number of traitors.

    `needed` is the smallest connectivity with which the protocol provably tolerates the traitors that it is set up for.
    In the report, columns such as `connectivity=3` have the share of solved runs on networks with this connectivity,
    under the most harmful conduct, placement, inputs, channel and scheduler.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `network`, `traitors` and the other settings that
        vary. `runs` is the number of finished runs, and `failed` the number of all others. `solved` is the share of
        solved runs, with its interval. `connectivity` is the vertex connectivity of the network; for a random network,
        it is the minimum over the runs. `needed` is the smallest sufficient connectivity in theory.
    """
    runs = described(runs)
    runs = runs[runs["relay"].astype(bool)] if "relay" in runs.columns else runs[:0]
    if runs.empty:
        raise InputError(
            "measure connectivity needs runs in which messages were relayed, and the frame has none; "
            "sweep relay=True over networks that are not complete"
        )
    by = factors(runs, "protocol", "network", "traitors")
    table = summarise(runs, by, shares={"solved": outcome_of(runs, "solved")})
    faulty = to_numeric(runs["f"], errors="coerce").fillna(runs["traitors"]).astype(int)
    needed = needed_connectivity.of(runs.assign(faulty=faulty))
    groups = runs.assign(needed=needed.astype(int)).groupby(by, sort=False, dropna=False, observed=True)
    return table.assign(
        connectivity=groups["connectivity"].min().to_numpy(), needed=groups["needed"].max().to_numpy()
    )
