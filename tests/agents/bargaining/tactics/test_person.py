"""The tactic that asks a person."""

import pytest
from accord.agents.bargaining.tactics import tactics
from accord.agents.bargaining.turns import Reply, played_by
from accord.agents.bargaining.view import Answer
from accord.agents.language.asking import ask
from accord.agents.language.records import kept_in
from accord.core.errors import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick


def game(**more: str) -> Negotiation:
    return Negotiation(
        domain="pie(steps=10)", deadline=4, tactic="person", rivals="stubborn", rng=0, **more
    ).run()


@pytest.mark.parametrize("procedure", ["alternating-offers", "monotonic-concession", "sealed-offers"])
def test_a_person_can_give_everything_away_and_the_records_repeat_it(procedure: str) -> None:
    with kept_in({}):
        with played_by(lambda turn: ask(turn.request, lambda _: turn.answer(Reply(0, "Take it.")))):
            played = game(procedure=procedure)
        again = game(procedure=procedure)
    assert played.gains().tolist() == [0, 1]
    assert list(again.tables[0].transcript) == list(played.tables[0].transcript)
    assert again.frame_columns("offers")["text"][0] == "Take it."


def test_a_person_can_leave() -> None:
    with played_by(lambda turn: turn.answer(Reply(Answer.LEAVE))):
        assert game().outcome()["ended"] == "left"


def test_without_a_player_and_records_the_message_names_both_ways_to_play() -> None:
    with kept_in({}), pytest.raises(InputError, match=r"no recorded move.*accord play.*accord watch"):
        game()


@pytest.mark.parametrize("parameter", ["model=a", "temperature=1", "role=a", "tries=2", "accept=constant"])
def test_parameters_without_an_effect_are_refused(parameter: str) -> None:
    with pytest.raises(InputError, match=parameter.partition("=")[0]):
        tactics.choose(f"person({parameter})")


def test_a_person_is_asked_once_and_reads_nothing_about_json() -> None:
    turns = []
    with played_by(lambda turn: turns.append(turn) or "?"):
        assert game().outcome()["ended"] == "invalid"
    (turn,) = turns
    assert "JSON" not in turn.question.rules
    assert turn.request["temperature"] == 0  # records are stored under the checksum of the request
