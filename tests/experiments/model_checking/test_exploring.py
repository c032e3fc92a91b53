"""Exploring protocols: the answers for known cases, runs that show them, and invalid input."""

from math import inf
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments import explore, read_run, write_run


def test_waiting_for_all_is_safe_but_blocks(tmp_path: Path) -> None:
    found = explore("minimum", inputs=[0, 1, 1], crashes=1)
    assert {name: answer.result for name, answer in found.items()} == {
        "agreement": "proved",
        "validity": "proved",
        "weak_validity": "proved",
        "integrity": "proved",
        "termination": "violated",
    }
    assert not found.stopped
    model = found["termination"].run
    assert model is not None
    assert model.script is not None
    assert model.script.skipped == 0
    assert model.outcome()["ended"] == "blocked"
    again = read_run(write_run(model, tmp_path / "blocked.json"))
    assert again.outcome() == model.outcome()


def test_waiting_for_fewer_inputs_disagrees() -> None:
    found = explore("minimum(missing=1)", inputs=[0, 1, 1], crashes=1, properties="agreement")
    model = found["agreement"].run
    assert model is not None
    assert model.verdict.violated == ("agreement",)
    assert found["agreement"].events == 5  # three starts, and one message to each of two parties
    assert found.decisions == {0, 1}


def test_a_fixed_coin_never_ends() -> None:
    found = explore("ben-or(coin=zero)", inputs=[0, 1, 1], f=1)
    assert found["agreement"].result == "proved"
    assert found["termination"].result == "infinite run"
    assert found.expected_rounds == inf
    model = found["termination"].run
    assert model is not None
    assert model.script is not None
    assert model.script.skipped == 0
    assert model.outcome()["decided"] == 0


def test_inputs_that_make_a_protocol_fail_are_found() -> None:
    one = explore("ben-or(coin=zero)", inputs=[0, 0, 1, 1], crashes=1)
    assert one.is_totally_correct  # n - f = 3 messages cannot show a majority for 1, so all decide 0
    assert "termination    proved for the inputs 0,0,1,1" in str(one)
    for inputs in (None, "all"):
        found = explore("ben-or(coin=zero)", n=4, inputs=inputs, crashes=1)
        assert found.all_inputs
        assert "agreement      proved for all inputs" in str(found)
        assert found["termination"].result == "infinite run"
        assert sum(found["termination"].inputs) == 3


def test_the_conditions_of_a_proof_are_printed() -> None:
    found = explore("flood-set", inputs=[0, 1, 1], crashes=1)
    assert "conditions     3 parties, at most 1 crash, f=1, messages arrive within a round" in str(found)
    assert "messages arrive at any time" in str(explore("minimum", inputs=[0, 1]))
    assert "conditions     2 threads" in str(explore("ticket"))


def test_a_long_search_covers_only_some_inputs_unless_asked(monkeypatch: pytest.MonkeyPatch) -> None:
    whole = explore("minimum", n=3, inputs="all")
    assert len(whole.inputs) == 8
    monkeypatch.setattr("accord.experiments.model_checking.exploring._STATES", whole.states - 1)
    some = explore("minimum", n=3)
    assert not some.all_inputs
    assert some.inputs == whole.inputs[:7]
    assert "agreement      proved for the inputs 0,1,1 and 0,0,0 and 0,0,1 and 0,1,0 and 3 others" in str(
        some
    )
    assert explore("minimum", n=3, inputs="all") == whole


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_only_the_input_of_a_sender_matters() -> None:
    found = explore("signed-messages", n=3, traitors=0)
    assert found.inputs == ((0, 1, 1), (1, 1, 1))
    assert found.all_inputs


def test_a_fair_coin_ends() -> None:
    found = explore("ben-or", inputs=[0, 1, 1], crashes=1)
    assert {answer.result for answer in found.values()} == {"proved"}
    assert found.expected_rounds == pytest.approx(5)  # 2^(n-1) + 1


def test_thresholds_that_are_too_low_are_found_with_the_coins_that_matter() -> None:
    found = explore("ben-or(decide=1)", inputs=[0, 1, 1], crashes=1, properties="agreement")
    model = found["agreement"].run
    assert model is not None
    assert model.script is not None
    assert model.script.skipped == 0
    assert model.verdict.violated == ("agreement",)


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_shortest_counterexample_with_a_traitor() -> None:
    found = explore("bracha(echo=2, amplify=2, deliver=2)", n=4, traitors=1, properties="agreement")
    model = found["agreement"].run
    assert model is not None
    assert model.verdict.violated == ("agreement",)
    assert found["agreement"].events == 11  # the reference found the same number with another program


def test_the_budget_is_reported_with_an_estimate() -> None:
    found = explore("bracha", n=4, traitors=1, max_states=2_000)
    assert found.stopped == "states"
    assert found["agreement"].result == "incomplete"
    assert found.expected_states > 2_000
    assert "the budget of states ended the search" in str(found)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"properties": "safety"}, "unknown property 'safety'"),
        ({"inputs": [0, 1], "n": 3}, "there are 2 inputs for n=3 parties; give 3 inputs"),
        ({"inputs": "0,1"}, "inputs='0,1' must be one number for each party, or all"),
        ({"max_states": 0}, "max_states=0 must be greater than 0"),
        ({"time_limit": 0}, "time_limit=0 must be greater than 0"),
        ({"n": 0}, "n=0 must be at least 1"),
        ({"n": "3"}, "n='3' must be a whole number, such as n=1"),
        ({"inputs": [0] * 1_000_000}, "n=1000000 must be at most 100; use a small number of parties"),
        ({"crashes": 3}, "crashes=3 must be from 0 to 2"),
        ({"crashes": 1, "traitors": 1}, "use only traitors"),
    ],
)
def test_invalid_input(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        explore("minimum", **settings)


def test_a_violation_that_leaves_one_party_has_no_run() -> None:
    found = explore("two-phase-commit", inputs=[0, 1], crashes=1, properties="termination")
    assert (found["termination"].result, found["termination"].run) == ("violated", None)
    assert "termination    violated for the inputs 0,1\n" in str(found)
