"""Threshold: proven bounds and results of runs."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.protocol_threshold import protocol_threshold
from accord.analysis.runs.verdicts import JUDGED


def run(number: int, n: int, *, traitors: int = 1, covered: bool = True, **more: Any) -> dict[str, Any]:
    return {
        "run": number, "status": "ok", "protocol": "bracha", "network": f"complete(n={n})", "nodes": n,
        "traitors": traitors, "conduct": "silent", "placement": "last", "covered": covered,
        "allow_below_bound": True, **dict.fromkeys(JUDGED, "held"), **more,
    }  # fmt: skip


GOOD = [run(0, 4), run(1, 4, conduct="forging"), run(2, 5)]
BELOW = [
    run(3, 3, covered=False),
    run(4, 3, covered=False, conduct="crash(at=2.0, reach=0.5)", agreement="violated"),
    run(5, 3, covered=False, conduct="forging", termination="inconclusive", ended="blocked"),
]


def test_shares_bounds_and_worst_attacks() -> None:
    table = protocol_threshold(pd.DataFrame(BELOW + GOOD).assign(model="generals")).set_index("nodes")
    assert table["runs"].to_dict() == {3: 3, 4: 2, 5: 1}
    assert table["least"].tolist() == [4, 4, 4]
    assert table["covered"].tolist() == [0, 2, 1]
    below = table.loc[3]
    assert (below["solved"], below["unsafe"]) == (pytest.approx(1 / 3), pytest.approx(1 / 3))
    assert (below["worst"], below["worst_attack"]) == (0, "crash(at=2.0, reach=0.5), last")
    assert below["unsafe_by"] == "crash(at=2.0, reach=0.5)"
    assert table["broken"].sum() == 0
    assert table["worst_attack"].tolist()[1:] == ["", ""]


@pytest.mark.parametrize("judged", ["agreement", "validity", "integrity", "termination"])
def test_a_violated_guarantee_fails_the_check(judged: str) -> None:
    runs = pd.DataFrame([*BELOW, *GOOD, run(6, 7, traitors=2, **{judged: "violated"})]).assign(
        model="generals"
    )
    table = protocol_threshold(runs)
    assert table.set_index(["nodes", "traitors"]).loc[(7, 2), ["broken", "first_broken"]].tolist() == [1, 6]
    assert protocol_threshold.check is not None
    assert table.loc[protocol_threshold.check(table), "nodes"].tolist() == [7]


def test_unfinished_runs_violate_no_guarantee() -> None:
    table = protocol_threshold(
        pd.DataFrame([*GOOD, run(6, 7, termination="inconclusive")]).assign(model="generals")
    )
    assert (table["broken"].sum(), table["open"].sum()) == (0, 1)


def test_runs_can_be_solved_below_the_bound() -> None:
    runs = [run(0, 4, traitors=2, covered=False), run(1, 5, traitors=2, covered=False), run(2, 7, traitors=2)]
    table = protocol_threshold(pd.DataFrame(runs).assign(model="generals"))
    assert protocol_threshold.digest(table).to_numpy().tolist() == [["Bracha", "4 (7)"]]


def test_missing_decisions_are_no_violations_of_safety() -> None:
    table = protocol_threshold(
        pd.DataFrame([run(0, 3, covered=False, termination="inconclusive", ended="blocked")]).assign(
            model="generals"
        )
    )
    assert table[["solved", "unsafe"]].to_numpy().tolist() == [[0, 0]]


def test_other_thresholds_have_no_proven_bound() -> None:
    own = {"protocol": "bracha(deliver=1)", "covered": False}
    runs = [*GOOD, run(6, 4, **own, agreement="violated"), run(7, 5, **own)]
    table = protocol_threshold(pd.DataFrame(runs).assign(model="generals"))
    assert table.loc[table["protocol"] != "bracha", "least"].isna().all()
    assert protocol_threshold.digest(table)["traitors=1"].tolist() == ["4 (4)", "5 (no proof)"]


def test_faults_that_a_protocol_does_not_tolerate_are_counted() -> None:
    runs = pd.DataFrame([*BELOW, run(6, 4, covered=False, agreement="violated")]).assign(model="generals")
    assert protocol_threshold(runs)[["nodes", "covered", "broken"]].to_numpy().tolist() == [
        [3, 0, 0],
        [4, 0, 0],
    ]


def test_the_smallest_sufficient_number_of_parties() -> None:
    more = [
        run(7, 6, termination="inconclusive"),
        run(8, 7),
        run(9, 5, traitors=2, covered=False, validity="violated"),
    ]
    table = protocol_threshold(pd.DataFrame(BELOW + GOOD + more).assign(model="generals"))
    sizes = table.set_index("traitors")[["safe_from", "solved_from"]]
    assert sizes.loc[[1]].drop_duplicates().to_numpy().tolist() == [[4, 7]]
    assert sizes.loc[[2]].isna().all(axis=None)
    assert protocol_threshold.digest(table).to_numpy().tolist() == [["Bracha", "7 (4)", "> 5 (7)"]]


def test_failed_runs_are_counted_at_their_point() -> None:
    failed = {**run(6, 4), "status": "failed", "nodes": None, "covered": None, **dict.fromkeys(JUDGED)}
    table = protocol_threshold(pd.DataFrame([*GOOD, failed]).assign(model="generals")).set_index("nodes")
    assert table.loc[4, ["runs", "failed", "covered"]].tolist() == [2, 1, 2]
    alone = protocol_threshold(pd.DataFrame([failed]).assign(model="generals"))
    assert alone["failed"].tolist() == [1]
    assert alone["solved_from"].isna().all()


def test_the_bound_depends_on_f() -> None:
    table = protocol_threshold(
        pd.DataFrame([run(0, 4, f=1), run(1, 4, f=2, covered=False)]).assign(model="generals")
    )
    assert table[["f", "least"]].to_numpy().tolist() == [[1, 4], [2, 7]]


def test_a_cut_run_does_no_harm_and_leaves_its_point_undecided() -> None:
    table = protocol_threshold(
        pd.DataFrame([BELOW[0], BELOW[2] | {"ended": "step-limit"}]).assign(model="generals")
    )
    assert table[["solved", "solved_upper", "unsafe", "cut"]].to_numpy().tolist() == [[0.5, 1, 0, 1]]
    assert table["solved_from"].isna().all()


def test_runs_without_decisions_do_not_confirm_a_guarantee() -> None:
    runs = pd.DataFrame(GOOD).assign(model="generals", vacuous=["agreement validity", "", ""])
    table = protocol_threshold(runs)
    assert table[["covered", "covered_untested", "solved_untested"]].to_numpy().tolist() == [
        [2, 1, 1],
        [1, 0, 0],
    ]
