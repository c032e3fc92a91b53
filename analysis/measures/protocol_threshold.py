"""Smallest number of parties with which a protocol tolerates f traitors, compared with the proven bound.

**Measures.** The table has one row for each protocol, number of traitors and number of parties. It has the shares of
solved and of unsafe runs, with intervals. A run is solved if agreement, validity, integrity and termination
all held. It is unsafe if it violated agreement, validity or integrity.
**Input columns.** `protocol`, `network`, `nodes`, `traitors`, `f`, `conduct`, `covered`, `run`, and the columns of the
verdict.
"""

from typing import Any

import numpy as np
import pandas as pd
from pandas import DataFrame, Series

from ..drawing.labels import level_labels, plural
from ..runs.frames import finished
from ..runs.scenarios import described, with_sizes
from ..runs.verdicts import ATTACK, JUDGED, is_unsafe
from ..statistics.endings import outcome_of
from ..statistics.summary import factors, keys, summarise
from ..statistics.tallies import gap, opposite, safe
from ..subjects.guarantees import guarantee_counts, guarantee_in_words
from ..subjects.messages import proven_bound
from . import measure

__all__ = ["protocol_threshold"]

_SEPARATOR = "; "  # conducts contain commas


def _answer(table: DataFrame) -> str:
    labels = level_labels(table["protocol"])
    return " ".join(filter(None, (_covered(table, labels), _below(table, labels), _unproven(table, labels))))


def _covered(table: DataFrame, labels: dict[str, str]) -> str:
    """Return a sentence about the runs within the proven bounds."""
    covered = int(table["covered"].sum())
    broken = table[table["broken"] > 0]
    if not covered:
        return "No run is within the proven bounds."
    if broken.empty and any(each.startswith("covered_") for each in table.columns):
        text = guarantee_in_words(table, "Agreement, validity and integrity")
        text += " No guaranteed termination was violated."
    elif broken.empty:
        every = f"all {covered:,} runs" if covered > 1 else "the only run"
        text = (
            f"In {every} within the proven bounds, agreement, validity and integrity held, and no guaranteed "
            "termination was violated."
        )
    else:
        first = broken.sort_values("first_broken").iloc[0]
        text = (
            f"**A guarantee was violated** in {broken['broken'].sum()} of the {plural(covered, 'run')} within the "
            f"proven bounds, first in run {first['first_broken']} "
            f"({labels[first['protocol']]} with n={first['nodes']}, "
            f"{plural(int(first['traitors']), 'traitor')}). There is an error in the protocol, in the kind of faults "
            "that the conduct declares, or in the bound."
        )
    if table["open"].sum():
        text += f" {table['open'].sum():,} of these runs ended before all parties had decided."
    return text


def _below(table: DataFrame, labels: dict[str, str]) -> str:
    """Return sentences about the runs with fewer parties than the proven bound."""
    below = table[(table["nodes"] < table["least"]) & (table["runs"] > 0)]
    if below.empty:
        return ""
    text = f"With fewer parties than the bound requires, {_harm(below)}."
    beyond = table[table["nodes"] >= table["least"]]
    beyond = beyond[beyond["covered"] < beyond["runs"]]
    if len(beyond):
        uncovered = int((beyond["runs"] - beyond["covered"]).sum())
        text += (
            f" {plural(uncovered, 'run')} with enough parties did not meet another condition of the proof."
        )
    points = below.assign(unbroken=_is_unbroken(below)).groupby(["protocol", "nodes", "traitors"], sort=False)
    unbroken = points["unbroken"].all().reset_index().query("unbroken")
    if unbroken.empty:
        return text
    phrases = [
        f"{labels[str(protocol)]} {', '.join(f'({n}, {traitors})' for n, traitors in pairs)}"
        for protocol, part in unbroken.groupby("protocol", sort=False)
        for pairs in [part[["nodes", "traitors"]].itertuples(index=False)]
    ]
    return f"{text} No conduct did any harm at these points (n, traitors): {'; '.join(phrases)}."


def _unproven(table: DataFrame, labels: dict[str, str]) -> str:
    """Return a sentence about protocols without a known bound, such as those with thresholds that no proof covers."""
    rest = table[table["least"].isna() & (table["runs"] > 0)]
    if rest.empty:
        return ""
    names = ", ".join(dict.fromkeys(labels[each] for each in rest["protocol"]))
    return f"For protocols without a proven bound ({names}), {_harm(rest)}."


def _is_unbroken(table: DataFrame) -> "Series[bool]":
    """Mark the rows in which some runs were solved, and all others did not test the protocol."""
    return (table["solved"] == 1) & (gap(table, "solved", "inconclusive") == 0)


def _harm(points: DataFrame) -> str:
    """Return a clause with the numbers of points at which a conduct violated safety or prevented decisions."""
    unsafe = int((points["unsafe"] > 0).sum())
    stuck = int((~(points["unsafe"] > 0) & (points["solved"] < 1)).sum())
    undecided = int((~_is_unbroken(points) & ~(points["solved"] < 1)).sum())
    rest = f"; {plural(undecided, 'point')} remained undecided" if undecided else ""
    of = f"of {len(points):,} points (protocol, n, traitors)"
    if len(points) == 1:
        at, nowhere = "the only point", "the only point"
    else:
        at, nowhere = f"{unsafe or stuck} {of}", f"any {of}"
    if unsafe:
        more = f", and prevented decisions at {stuck} more" if stuck else ""
        return f"some conduct led to a violation of safety at {at}{more}{rest}"
    if stuck:
        return f"some conduct prevented decisions at {at}, but none led to a violation of safety{rest}"
    return f"no run showed any harm{rest}" if undecided else f"no conduct did any harm at {nowhere}"


def _digest(table: DataFrame) -> DataFrame:
    """Return a row for each protocol and number of traitors, with the proven and the observed numbers of parties."""
    by = [each for each in keys(table) if each != "nodes"]
    rows = []
    for point, part in table[table["traitors"] > 0].groupby(by, sort=False, dropna=False):
        part = part.sort_values("nodes")
        below = part[part["nodes"] < part["least"]]
        tested = part[part["unsafe"].notna()]
        words = [word for text in part["unsafe_by"] for word in text.split(_SEPARATOR) if word]
        rows.append(
            {
                **dict(zip(by, point, strict=True)),
                "runs": part["runs"].sum(),
                "proven_from_n": part["least"].iloc[0],
                "safe_from_n": _from(tested, tested["unsafe"] == 0),
                "solved_from_n": _from(part, _is_unbroken(part)),
                "unsafe_by": _SEPARATOR.join(dict.fromkeys(words)),
                "unbroken_n": ", ".join(map(str, below.loc[_is_unbroken(below), "nodes"])),
            }
        )
    return DataFrame(rows)


def _from(part: DataFrame, good: "Series[bool]") -> float:
    """Return the smallest tested n such that it and all larger tested n passed; NaN if the largest n failed."""
    bad = part.loc[~good, "nodes"]
    left = part["nodes"] if bad.empty else part.loc[part["nodes"] > bad.max(), "nodes"]
    return float(left.min()) if len(left) else np.nan


@measure(
    features=("messages",),
    needs=("run", "protocol", "nodes", "covered", *JUDGED),
    answer=_answer,
    digest=_digest,
)
def protocol_threshold(runs: DataFrame) -> DataFrame:
    """Smallest number of parties with which each protocol tolerated the traitors, over all conducts and placements.

    In the report, `proven_from_n` is the smallest number n of parties that reaches the proven bound. `safe_from_n` is
    the smallest tested n such that no run with n or more parties violated agreement, validity or integrity.
    `solved_from_n` is the smallest tested n such that, in addition, all parties decided in every run with n or more
    parties. `unsafe_by` lists the conducts that violated safety. `unbroken_n` lists the values of n below the bound at
    which no conduct did any harm.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `traitors`, `nodes` and the other settings that vary.
        `runs` is the number of finished runs, and `failed` the number of all others. `solved` and `unsafe` are shares
        of runs, with intervals. `worst` is the share of solved runs under the most harmful conduct and placement, and
        `worst_attack` names these two. `least` is the smallest n that reaches the proven bound.

        `covered` is the number of runs within the proven bound. `broken` is the number of covered runs that violated
        safety or a guaranteed termination, and `first_broken` is the run number of the first one. `open` is the number
        of covered runs that ended before all parties had decided. `unsafe_by` lists the conducts that violated safety,
        the most frequent first.
    """
    runs = with_sizes(described(runs))
    by = factors(runs, "protocol", "traitors", "nodes", pooled=ATTACK)
    solved = outcome_of(runs, "solved")
    table = summarise(runs, by, shares={"solved": solved, "unsafe": opposite(safe(runs))})
    points = runs.assign(solved=solved.values).groupby(by, sort=False, dropna=False)
    details = DataFrame([_details(part) for _, part in points]).astype({"first_broken": "Int64"})
    return table.assign(**details.loc[:, :"least"], **guarantee_counts(runs, by), **details.loc[:, "open":])


def _details(point: DataFrame) -> dict[str, Any]:
    """Return the other columns of a row: the worst attack, the proven bound and the violations."""
    first = point.head(1)
    faulty = first["f"].astype("Int64").fillna(first["traitors"]).astype(int)
    ended = finished(point)
    covered = ended[ended["covered"].astype(bool)]
    broken = covered[is_unsafe(covered) | (covered["termination"] == "violated")]
    attacks = ended["solved"].groupby([ended[each] for each in ATTACK], sort=False).mean()
    return {
        "worst": attacks.min(),
        "worst_attack": ", ".join(attacks.sort_values(kind="stable").index[0]) if (attacks < 1).any() else "",
        "least": proven_bound.of(first.assign(faulty=faulty)).iloc[0],
        "open": (covered["termination"] == "inconclusive").sum(),
        "first_broken": broken["run"].min() if len(broken) else pd.NA,
        "unsafe_by": _SEPARATOR.join(ended.loc[is_unsafe(ended), "conduct"].value_counts().index),
    }


threshold = protocol_threshold  # the name in earlier versions
