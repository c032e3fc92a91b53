"""Smallest number of parties with which a protocol tolerates f traitors, compared with the proven bound."""

from typing import Any

import pandas as pd
from pandas import DataFrame

from ..labels import level_labels, number
from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..runs.sizes import separate_sizes
from ..runs.verdicts import ATTACK_FACTORS, JUDGED, is_unsafe
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns, spread_levels
from ..statistics.tallies import judge_safety, negate_share
from ..subjects.guarantees import guarantee_counts
from ..subjects.messages import passed_from, proven_bound
from . import measure

__all__ = ["protocol_threshold"]

_SEPARATOR = "; "  # conducts contain commas


def _digest(table: DataFrame) -> DataFrame:
    """Return the observed and the proven number of parties, with a column for each number of traitors."""
    table = table.sort_values("traitors", kind="stable")
    by = [name for name in list_key_columns(table) if name != "nodes"]
    largest = table.groupby(by, dropna=False)["nodes"].transform("max")
    observed = (
        table["solved_from"].map(number).where(table["solved_from"].notna(), "> " + largest.map(number))
    )
    table = table.assign(
        protocol=table["protocol"].map(level_labels(table["protocol"])),
        parties=observed + " (" + table["least"].map(number).replace("", "no proof") + ")",
    )
    return spread_levels(table.drop_duplicates(by).drop(columns="nodes"), "traitors", "parties")


@measure(
    features=("messages",),
    needs=("run", "protocol", "nodes", "covered", *JUDGED),
    digest=_digest,
    check=lambda table: table["broken"] > 0,
)
def protocol_threshold(runs: DataFrame) -> DataFrame:
    """Smallest tested number of parties from which every run was solved, and in brackets the proven bound.

    A run is solved if agreement, validity, integrity and termination all held. An inconclusive run is not solved.
    "> 13" means that some run with 13 parties, the largest tested number, was not solved.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `traitors`, `nodes` and the other settings that vary.
        `solved` and `unsafe` are shares of runs, with intervals. A run is unsafe if it violated agreement, validity or
        integrity. `worst` is the share of solved runs under the most harmful conduct and placement, and `worst_attack`
        names these two. `least` is the smallest n that reaches the proven bound.

        `covered` is the number of runs within the proven bound. `broken` is the number of covered runs that violated
        safety or a guaranteed termination, and `first_broken` is the run number of the first one. `open` is the number
        of covered runs that ended before all parties had decided. `unsafe_by` lists the conducts that violated safety,
        the most frequent first. `solved_from` is the smallest tested n such that all runs with n or more parties were
        solved, and `safe_from` the smallest such that none of them violated safety.
    """
    runs = separate_sizes(described(runs))
    by = factors(runs, "protocol", "traitors", "nodes", pooled=ATTACK_FACTORS)
    solved = read_outcome(runs, "solved")
    table = summarise(runs, by, shares={"solved": solved, "unsafe": negate_share(judge_safety(runs))})

    points = runs.assign(solved=solved.values).groupby(by, sort=False, dropna=False)
    details = DataFrame([_details(part) for _, part in points]).astype({"first_broken": "Int64"})
    table = table.assign(**details.loc[:, :"least"], **guarantee_counts(runs, by), **details.loc[:, "open":])

    others = [name for name in list_key_columns(table) if name != "nodes"]
    return table.assign(
        solved_from=passed_from(table, others, "nodes", 1 - table["solved"]),
        safe_from=passed_from(table, others, "nodes", table["unsafe"]),
    )


def _details(point: DataFrame) -> dict[str, Any]:
    """Return the other columns of a row: the worst attack, the proven bound and the violations."""
    first = point.head(1)
    faulty = first["f"].astype("Int64").fillna(first["traitors"]).astype(int)
    ended = select_finished_runs(point)
    covered = ended[ended["covered"].astype(bool)]
    broken = covered[is_unsafe(covered) | (covered["termination"] == "violated")]
    attacks = ended["solved"].groupby([ended[name] for name in ATTACK_FACTORS], sort=False).mean()
    return {
        "worst": attacks.min(),
        "worst_attack": ", ".join(attacks.sort_values(kind="stable").index[0]) if (attacks < 1).any() else "",
        "least": proven_bound.of(first.assign(faulty=faulty)).iloc[0],
        "open": (covered["termination"] == "inconclusive").sum(),
        "first_broken": broken["run"].min() if len(broken) else pd.NA,
        "unsafe_by": _SEPARATOR.join(ended.loc[is_unsafe(ended), "conduct"].value_counts().index),
    }


threshold = protocol_threshold  # the name in earlier versions
