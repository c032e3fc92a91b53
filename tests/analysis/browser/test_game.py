"""Runs in which a visitor is a party."""

import re
from dataclasses import replace
from io import BytesIO
from itertools import product
from zipfile import ZipFile

import pytest
from accord.agents.bargaining.turns import Reply
from accord.agents.bargaining.view import Answer
from accord.analysis.browser.address import Address
from accord.analysis.browser.download import frames_of
from accord.analysis.browser.game import best_reply, next_game
from accord.analysis.browser.home import GAME as JOB
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.transcript import said
from accord.core.errors import InputError
from accord.models import Negotiation

GAME = Address("negotiation", {"domain": "pie(steps=10)", "deadline": "6", "tactic": "person"})


def test_a_game_waits_and_its_address_repeats_the_moves() -> None:
    mine, other = Playback(Negotiation, GAME), Playback(Negotiation, GAME)
    mine.play(Reply(8, "a&move=b #ü"))
    assert (mine.step, mine.running, mine.is_secret) == (2, False, True)
    assert said(other) == said(Playback(Negotiation, GAME)) == []
    mine.play(Reply(Answer.ACCEPT))
    assert (mine.turn, mine.is_secret) == (None, False)
    moves = said(mine)
    assert said(Playback(Negotiation, Address.read(str(mine.here)))) == moves
    assert "a&move=b #ü" in ZipFile(BytesIO(frames_of(mine))).read("offers.csv").decode()
    mine.go(1)
    assert said(mine) == moves[:1]


@pytest.mark.parametrize(
    ("address", "reason"),
    [
        (replace(GAME, moves=("8", "99")), "move 2 of the address: there is no outcome 99"),
        (replace(GAME, moves=("leave", "8")), "ends after move 1"),
        (Address("negotiation", moves=("8",)), "no party is a person"),
    ],
)
def test_impossible_moves_in_an_address_are_refused(address: Address, reason: str) -> None:
    with pytest.raises(InputError, match=reason):
        Playback(Negotiation, address)


def test_a_full_address_has_room_for_the_last_move() -> None:
    full = replace(GAME, moves=("8:" + "x" * 200,) * 37)
    with pytest.raises(InputError, match="no room"):
        full.after("8:" + "x" * 200)
    assert Address.read(str(full.after("accept").at(1000))).moves[-1] == "accept"


def told(address: Address, *moves: str) -> str:
    game = Playback(Negotiation, replace(address, moves=moves))
    return "".join(best_reply(game.model, address))


@pytest.mark.heavy
def test_each_opponent_of_the_game_gives_the_points_that_the_page_names() -> None:
    address, most = JOB, []
    for _ in range(5):
        pattern = r"won (\d+) points: hold out until round (\d+), and close at \D+(\d+)\D+(\d+)"
        points, last, *terms = re.findall(pattern, re.sub(r"(?<=\d),(?=\d)", "", told(address, "leave")))[0]
        game = Playback(Negotiation, address)
        while game.turn:
            if game.turn.view.round >= int(last):
                game.play(Reply(Answer.ACCEPT))
            else:
                is_time = game.turn.view.round + 1 == int(last)
                game.play(Reply(game.turn.outcome(terms if is_time else ["55000", "30"])))
        assert game.model.gains()[0] == pytest.approx(int(points))
        assert told(address, *game.address.moves).startswith("No play wins more")
        most.append(int(points))
        address = next_game(game.address, game.scenario)
    assert len(set(most)) == 5
    assert max(most) < 100
    assert address.scenario(Negotiation) == JOB.scenario(Negotiation)


@pytest.mark.parametrize(("person", "opponent"), [("tactic", "rivals"), ("rivals", "tactic")])
def test_no_sequence_of_moves_wins_more(person: str, opponent: str) -> None:
    settings = {"domain": "pie(size=7, steps=7, discount=0.9)", "deadline": "4", person: "person"}
    address = Address("negotiation", {**settings, opponent: "time-dependent(beta=0.7)"})
    scenario, gains, seat = address.scenario(Negotiation), [], int(person == "rivals")
    for acts in product([*range(8), Answer.ACCEPT], repeat=2):
        model = Negotiation(scenario, rng=0)
        turn = model.wait_for([seat])
        for act in (*acts, Answer.ACCEPT):
            turn = turn and model.move(0 if act is Answer.ACCEPT and turn.offer is None else act)
        gains.append(model.gains()[seat])
    assert f"won {max(gains):.4g} points" in told(address, "leave")


def test_an_opponent_that_reacts_gives_a_lower_bound() -> None:
    assert "won at least" in told(replace(JOB, settings={**JOB.settings, "rivals": "tit-for-tat"}), "leave")


def test_two_persons_have_no_best_reply_and_play_again_with_another_seed() -> None:
    address = replace(JOB, settings={**JOB.settings, "rivals": "person"})
    assert told(address, "leave") == ""
    assert next_game(address, address.scenario(Negotiation)) == replace(address, seed=1)
