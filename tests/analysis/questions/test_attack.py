"""Search for the worst strategy of traitors."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.agents import SettingWarning
from accord.analysis.questions import attack as module
from accord.analysis.questions import stages
from accord.analysis.questions.attack import Attack, attack
from accord.analysis.questions.strategies import _list_placements
from accord.core.errors import InputError
from accord.models import Averaging

Searched = Callable[..., Attack]
FEW = {"budget": 10, "replicates": 2, "checks": 2}


def influence(node: int) -> float:
    """Return the mean weight of a stubborn traitor in the opinions of the others after ten steps."""
    matrix = Averaging(network="path(n=5)", rng=0).matrix.toarray()
    matrix[node] = np.eye(5)[node]
    return float(np.delete(np.linalg.matrix_power(matrix, 10)[:, node], node).mean())


def test_a_small_budget_finds_the_value_and_the_node_with_the_greatest_influence(found: Attack) -> None:
    greatest = max(map(influence, range(5)))
    assert greatest == influence(2)
    worst, usual, honest, _ = found.table.to_dict("records")
    value = float(worst["conduct"].removeprefix("stubborn(value=").removesuffix(")"))
    (node,) = [node for node in range(5) if worst["placement"] == f"given(nodes=[{node}])"]
    # the honest opinions, which are from 0 to 1, have the remaining weight
    assert influence(node) * value <= worst["mean"] <= influence(node) * value + 1 - influence(node)
    assert worst["mean"] > 0.85 * greatest * 9
    assert 0 < usual["mean"] < 1
    assert 0 < honest["mean"] < 1


def test_the_reported_runs_have_random_numbers_that_the_search_did_not_use(found: Attack) -> None:
    assert found.check.runs["seed"].unique().tolist() == [2_000_001]
    runs = found.check.runs["final_mean"].to_numpy().reshape(3, 3)
    assert found.table["mean"].tolist() == pytest.approx([*runs.mean(axis=1), (runs[0] - runs[1]).mean()])
    assert runs[0].max() == runs[0][found.run]


@pytest.mark.heavy
def test_an_interrupted_search_continues_with_the_same_strategies(
    found: Attack, searched: Searched, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    used: list[int] = []

    def sweep(*given: Any, workers: int, **options: Any) -> Any:
        used.append(workers)
        if len(used) == 3:
            raise KeyboardInterrupt
        return computed(*given, **options)  # in this process, which is faster

    computed = stages.sweep
    monkeypatch.setattr(stages, "sweep", sweep)
    with pytest.raises(KeyboardInterrupt, match="stopped after 10 of 23 strategies; the same call continues"):
        searched(budget=23, out=tmp_path)
    monkeypatch.setattr(stages, "_START", 0.0)  # use several processes, even if the runs are short
    again = searched(budget=23, out=tmp_path, workers=2)
    assert again.strategies.equals(found.strategies)
    assert again.table.equals(found.table)
    sessions = [
        len(each.read_text().split('"started"')) - 1 for each in tmp_path.glob("search/*/manifest.json")
    ]
    assert len(sessions) == 3


def test_a_folder_has_one_question(found: Attack, searched: Searched) -> None:
    with pytest.raises(InputError, match="another search: smallest was False and is now True"):
        searched(budget=23, out=found.check.folder.parent, smallest=True)


@pytest.mark.heavy
def test_a_search_cannot_break_what_is_proven() -> None:
    robust = {"network": "complete(n=5)", "rule": "w-msr", "traitors": 1, "max_steps": 20}
    answer = attack("averaging", robust, "validity", **FEW)
    assert not answer.strategies["value"].any()
    assert (set(answer.proven), answer.broken) == ({"validity", "agreement"}, ())


@pytest.mark.heavy
def test_small_values_can_be_the_aim_and_violated_guarantees_are_reported(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(module, "guaranteed", lambda runs: runs["run"].map(lambda _: ("validity",)))
    loud = {"network": "complete(n=4)", "traitors": 1, "conduct": "extreme(reach=1)", "max_steps": 2}
    answer = attack("averaging", loud, "final_mean", smallest=True, **FEW)
    assert answer.table["conduct"][0] == "extreme(side=low)"
    assert answer.table["mean"][0] < answer.table["mean"][1]
    assert answer.broken == ("validity in run 0 of catalogue",)


@pytest.mark.parametrize(
    ("response", "options", "message"),
    [
        ("final_mean", {"budget": 0}, "budget=0 must be an integer of at least 1"),
        ("final_mean", {"checks": 1}, "checks=1 must be an integer of at least 2"),
        (
            "nodes",
            {"budget": 12},
            "nodes did not change: all 20 strategies led to nodes=4; use a greater budget",
        ),
    ],
)
def test_invalid_questions(response: str, options: dict[str, int], message: str) -> None:
    point = {"network": "complete(n=4)", "traitors": 1, "max_steps": 2}
    with pytest.raises(InputError, match=message):
        attack("averaging", point, response, **{**FEW, **options})


def test_a_single_strategy_is_refused_after_the_first_batch(tmp_path: Path) -> None:
    point = {
        "network": "complete(n=4)",
        "traitors": 1,
        "max_steps": 2,
        "conduct": "silent",
        "placement": "first",
    }
    with pytest.raises(InputError, match="only one strategy"):
        attack("averaging", point, "final_mean", budget=30, replicates=1, out=tmp_path)
    assert {path.stem for path in (tmp_path / "search").iterdir()} == {"0001-0010"}


def test_the_placements_of_stored_searches_keep_their_order() -> None:
    assert _list_placements(None, traitors=2) == ["random", "first", "highest-degree", "last"]


def test_a_model_without_traitors() -> None:
    with pytest.raises(InputError, match="locks has no traitors that follow a conduct; use one of averaging"):
        attack("locks", {}, "steps")


@pytest.mark.filterwarnings("error")
def test_the_control_of_a_settlement_warns_of_lying_servers() -> None:
    with pytest.raises(SettingWarning, match="in the control runs, servers still lie"):
        attack("settlement", {"traitors": 6}, "honest_gain")


@pytest.mark.heavy
def test_a_warning_names_the_line_of_the_user(tmp_path: Any) -> None:
    with pytest.warns(SettingWarning) as caught:
        attack("settlement", {"traitors": 6, "periods": 1}, "honest_gain", **FEW, out=tmp_path)
    assert {each.filename for each in caught if "control runs" in str(each.message)} == {__file__}


@pytest.mark.parametrize("shares", [0.6, [0.6, 0.7]])
def test_a_parameter_of_the_conduct_can_be_a_factor(shares: Any) -> None:
    factors = {
        "domain": "pie(steps=10)",
        "deadline": 10,
        "traitors": 1,
        "conduct": "bluff",
        "conduct.share": shares,
    }
    found = attack("negotiation", factors, "honest_gain", smallest=True, budget=2, replicates=1, checks=2)
    assert {*found.strategies["conduct"]} == {f"bluff(share={share})" for share in np.atleast_1d(shares)}
    assert str(found.check.replay(0).scenario.conduct) == found.table["conduct"][0]
