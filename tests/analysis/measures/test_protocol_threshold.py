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


def test_answer_if_all_guarantees_held() -> None:
    answer = protocol_threshold.answer(
        protocol_threshold(pd.DataFrame(BELOW + GOOD).assign(model="generals"))
    )
    assert answer.startswith("In all 3 runs within the proven bounds, agreement, validity and integrity held")
    assert answer.endswith(
        "With fewer parties than the bound requires, some conduct led to a violation of safety at the only point."
    )
    assert "No conduct" not in answer


@pytest.mark.slow
@pytest.mark.parametrize("judged", ["agreement", "validity", "integrity", "termination"])
def test_a_violated_guarantee_comes_first(judged: str) -> None:
    runs = pd.DataFrame([*BELOW, *GOOD, run(6, 7, traitors=2, **{judged: "violated"})]).assign(
        model="generals"
    )
    table = protocol_threshold(runs)
    assert table.set_index(["nodes", "traitors"]).loc[(7, 2), ["broken", "first_broken"]].tolist() == [1, 6]
    answer = protocol_threshold.answer(table)
    assert answer.startswith("**A guarantee was violated** in 1 of the 4 runs")
    assert "first in run 6 (Bracha with n=7, 2 traitors)" in answer


def test_unfinished_runs_violate_no_guarantee() -> None:
    table = protocol_threshold(
        pd.DataFrame([*GOOD, run(6, 7, termination="inconclusive")]).assign(model="generals")
    )
    assert (table["broken"].sum(), table["open"].sum()) == (0, 1)
    assert "1 of these runs ended before all parties had decided." in protocol_threshold.answer(table)


def test_points_without_harm_are_listed() -> None:
    runs = [run(0, 4, traitors=2, covered=False), run(1, 5, traitors=2, covered=False), run(2, 7, traitors=2)]
    table = protocol_threshold(pd.DataFrame(runs).assign(model="generals"))
    assert protocol_threshold.answer(table).endswith(
        "No conduct did any harm at these points (n, traitors): Bracha (4, 2), (5, 2)."
    )
    assert protocol_threshold.digest(table)["unbroken_n"].tolist() == ["4, 5"]


def test_missing_decisions_are_no_violations_of_safety() -> None:
    table = protocol_threshold(
        pd.DataFrame([run(0, 3, covered=False, termination="inconclusive", ended="blocked")]).assign(
            model="generals"
        )
    )
    assert protocol_threshold.answer(table) == (
        "No run is within the proven bounds. With fewer parties than the bound requires, some conduct prevented "
        "decisions at the only point, but none led to a violation of safety."
    )
    both = protocol_threshold(
        pd.DataFrame(
            [run(0, 3, covered=False, termination="inconclusive", ended="blocked"), *BELOW[1:2]]
        ).assign(model="generals")
    )
    two = pd.concat([table, both.assign(nodes=2)])
    assert (
        "violation of safety at 1 of 2 points (protocol, n, traitors), and prevented decisions at 1 more."
        in protocol_threshold.answer(two)
    )


def test_other_thresholds_have_no_proven_bound() -> None:
    own = {"protocol": "bracha(deliver=1)", "covered": False}
    runs = [*GOOD, run(6, 4, **own, agreement="violated"), run(7, 5, **own)]
    table = protocol_threshold(pd.DataFrame(runs).assign(model="generals"))
    assert table.loc[table["protocol"] != "bracha", "least"].isna().all()
    assert protocol_threshold.answer(table).endswith(
        "For protocols without a proven bound (Bracha (deliver=1)), some conduct led to a violation of safety at 1 of "
        "2 points (protocol, n, traitors)."
    )
    assert protocol_threshold.digest(table)["proven_from_n"].isna().tolist() == [False, True]


def test_faults_that_a_protocol_does_not_tolerate_are_counted() -> None:
    runs = pd.DataFrame([*BELOW, run(6, 4, covered=False, agreement="violated")]).assign(model="generals")
    assert "1 run with enough parties did not meet another condition" in protocol_threshold.answer(
        protocol_threshold(runs)
    )


def test_digest_has_the_smallest_sufficient_number_of_parties() -> None:
    more = [
        run(7, 6, termination="inconclusive"),
        run(8, 7),
        run(9, 5, traitors=2, covered=False, validity="violated"),
    ]
    digest = protocol_threshold.digest(
        protocol_threshold(pd.DataFrame(BELOW + GOOD + more).assign(model="generals"))
    )
    one, two = digest.to_dict("records")
    assert (one["proven_from_n"], one["safe_from_n"], one["solved_from_n"]) == (4, 4, 7)
    assert (two["proven_from_n"], pd.isna(two["safe_from_n"]), pd.isna(two["solved_from_n"])) == (
        7,
        True,
        True,
    )
    assert one["unsafe_by"] == "crash(at=2.0, reach=0.5)"


def test_failed_runs_are_counted_at_their_point() -> None:
    failed = {**run(6, 4), "status": "failed", "nodes": None, "covered": None, **dict.fromkeys(JUDGED)}
    table = protocol_threshold(pd.DataFrame([*GOOD, failed]).assign(model="generals")).set_index("nodes")
    assert table.loc[4, ["runs", "failed", "covered"]].tolist() == [2, 1, 2]
    alone = protocol_threshold(pd.DataFrame([failed]).assign(model="generals"))
    assert alone["failed"].tolist() == [1]
    assert protocol_threshold.answer(alone) == ""


def test_the_bound_depends_on_f() -> None:
    table = protocol_threshold(
        pd.DataFrame([run(0, 4, f=1), run(1, 4, f=2, covered=False)]).assign(model="generals")
    )
    assert table[["f", "least"]].to_numpy().tolist() == [[1, 4], [2, 7]]


def test_a_cut_run_does_no_harm_and_leaves_its_point_undecided() -> None:
    table = protocol_threshold(
        pd.DataFrame([BELOW[0], BELOW[2] | {"ended": "step-limit"}]).assign(model="generals")
    )
    assert table[["solved", "solved_inconclusive", "cut"]].to_numpy().tolist() == [[1, 1, 1]]
    assert protocol_threshold.answer(table).endswith(
        "no run showed any harm; 1 point remained undecided. Of 2 runs, 1 was cut by a limit."
    )
    assert protocol_threshold.digest(table)["unbroken_n"].tolist() == [""]


def test_runs_without_decisions_do_not_confirm_a_guarantee() -> None:
    runs = pd.DataFrame(GOOD).assign(model="generals", vacuous=["agreement validity", "", ""])
    table = protocol_threshold(runs)
    assert table[["covered", "covered_untested", "solved_untested"]].to_numpy().tolist() == [
        [2, 1, 1],
        [1, 0, 0],
    ]
    assert (
        "held in 2 of the 3 runs within the proven bounds. The other one did not"
        in protocol_threshold.answer(table)
    )
