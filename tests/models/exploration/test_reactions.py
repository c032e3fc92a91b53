from typing import Any

import pytest
from accord.agents.messages.machine import Decide, Flip, Machine, Message, Seat, Send
from accord.agents.messages.protocols import protocols
from accord.core.errors import InputError
from accord.models.exploration.reactions import reactions
from accord.models.messages.simulation import START, Coin


def test_a_party_hears_itself_at_once() -> None:
    machine = protocols.choose("minimum").machine(Seat(0, 2, 0, 1))
    (prompt,) = reactions(machine, None, START)
    (late,) = reactions(machine, None, START, prompt=False)
    assert prompt.state == ((0, 1),)
    assert late.state == ()
    assert [each.to for each in prompt.effects if isinstance(each, Send)] == [(1,)]
    assert [each.to for each in late.effects if isinstance(each, Send)] == [(0, 1)]


def test_an_endless_reaction_is_an_error() -> None:
    # its own messages are enough for each round
    machine = protocols.choose("ben-or").machine(Seat(0, 2, 1, 1))
    with pytest.raises(InputError, match="party 0 reacts to its own messages without end"):
        next(reactions(machine, None, START))


class Gambler(Machine):
    """A party that flips two coins."""

    seat = Seat(0, 1, 0)

    def start(self) -> Any:
        return 0, (Flip("first"),)

    def receive(self, state: Any, sender: int, message: Message) -> Any:
        return state, ()

    def flip(self, state: int, key: str, value: int) -> Any:
        return state + value, (Flip("second"),) if key == "first" else (Decide(state + value),)


def test_each_result_of_the_coins_is_one_reaction() -> None:
    found = [*reactions(Gambler(), None, START)]
    assert [each.state for each in found] == [0, 1, 1, 2]
    assert {each.chance for each in found} == {1 / 4}
    assert found[1].coins == (Coin(0, "first", 0), Coin(0, "second", 1))
