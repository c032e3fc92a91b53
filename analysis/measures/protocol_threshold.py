"""Smallest number of parties with which a protocol tolerates f traitors, compared with the proven bound."""

from typing import Any

import pandas as pd
from pandas import DataFrame

from ..labels import number
from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..runs.sizes import separate_sizes
from ..runs.verdicts import ATTACK_FACTORS, JUDGED, is_unsafe
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_other_keys, spread_levels
from ..statistics.tallies import judge_safety, negate_share
from ..subjects.guarantees import guarantee_counts
from ..subjects.messages import passed_from, proven_bound
from ..vocabulary.text_forms import level_labels
from . import measure

__all__ = ["protocol_threshold"]

_SEPARATOR = "; "  # conducts contain commas


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the observed and the proven number of parties, with a column for each number of traitors."""
    table = table.sort_values("traitors", kind="stable")
    by = list_other_keys(table, "nodes")
    largest = table.groupby(by, dropna=False)["nodes"].transform("max")
    never_solved = "> " + largest.map(number)
    # `number` formats a value, and returns an empty text if it is missing
    observed = table["solved_from"].map(number).where(table["solved_from"].notna(), never_solved)
    proven = table["least"].map(number).replace("", "no proof")
    table = table.assign(
        protocol=table["protocol"].map(level_labels(table["protocol"])),
        parties=observed + " (" + proven + ")",
    )
    return spread_levels(table.drop_duplicates(by).drop(columns="nodes"), "traitors", "parties")


@measure(
    features=("messages",),
    needs=("run", "protocol", "nodes", "covered", *JUDGED),
    digest=_build_main_table,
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
        names these two. `least` is the smallest n that reaches the proven bound on a complete network. It is
        missing with more traitors than a fixed `f`, or with a kind of faults that the protocol does not tolerate.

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
    details = DataFrame([_describe_point(point) for _, point in points]).astype({"first_broken": "Int64"})
    table = table.assign(
        **details[["worst", "worst_attack", "least"]],
        **guarantee_counts(runs, by),
        **details[["open", "first_broken", "unsafe_by"]],
    )

    other_settings = list_other_keys(table, "nodes")
    return table.assign(
        solved_from=passed_from(table, other_settings, "nodes", failures=1 - table["solved"]),
        safe_from=passed_from(table, other_settings, "nodes", failures=table["unsafe"]),
    )


def _describe_point(point: DataFrame) -> dict[str, Any]:
    """Return the worst attack, the proven bound and the violations, given the runs of one row of the table."""
    by_conduct = point.drop_duplicates("conduct")
    bounds = proven_bound.of(by_conduct.assign(faulty=by_conduct["traitors"].astype(int)))
    finished = select_finished_runs(point)
    covered = finished[finished["covered"].astype(bool)]
    broken = covered[is_unsafe(covered) | (covered["termination"] == "violated")]

    # an attack is a pair of a conduct and a placement
    attacks = [finished[name] for name in ATTACK_FACTORS]
    solved_by_attack = finished["solved"].groupby(attacks, sort=False).mean()
    worst_attack = ""
    if (solved_by_attack < 1).any():
        conduct, placement = solved_by_attack.sort_values(kind="stable").index[0]
        worst_attack = f"{conduct}, {placement}"

    unsafe_conducts = finished.loc[is_unsafe(finished), "conduct"].value_counts().index  # most frequent first
    return {
        "worst": solved_by_attack.min(),
        "worst_attack": worst_attack,
        "least": bounds.astype(float).max(skipna=False),
        "open": (covered["termination"] == "inconclusive").sum(),
        "first_broken": broken["run"].min() if len(broken) else pd.NA,
        "unsafe_by": _SEPARATOR.join(unsafe_conducts),
    }
