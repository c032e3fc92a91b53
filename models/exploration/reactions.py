"""Reactions: everything that a machine does after one event, for each result of its coin flips."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from ...agents.messages.machine import Effect, Flip, Machine, Message, Send, State
from ...core.errors import InputError
from ..messages.simulation import START, TIMER, Coin

__all__ = ["Reaction", "reactions"]

_COINS, _EFFECTS = 100, 10_000  # more of them in one reaction are a sign of an endless one


class Reaction(NamedTuple):
    """What a machine did after an event.

    `effects` has no coin flips. `coins` has their results, and `chance` is the probability of these results.
    """

    state: State
    effects: tuple[Effect, ...] = ()
    coins: tuple[Coin, ...] = ()
    chance: float = 1.0


def reactions(
    machine: Machine, state: State, sender: int, what: Any = None, *, prompt: bool = True
) -> Iterator[Reaction]:
    """Return the possible reactions of a machine to one event, in the order of its coin flips.

    `sender` and `what` are the event, as in `Choice`. With `prompt`, the machine immediately receives the messages that
    it sends to itself. They are then no effects.
    """
    if sender == START:
        state, effects = machine.start()
    elif sender == TIMER:
        state, effects = machine.timeout(state, what)
    else:
        state, effects = machine.receive(state, sender, what)
    return _apply_effects(machine, Reaction(state), tuple(effects), (), prompt)


def _apply_effects(
    machine: Machine, done: Reaction, waiting: tuple[Effect, ...], own: tuple[Message, ...], prompt: bool
) -> Iterator[Reaction]:
    """Carry out effects in the order of the event queue."""
    node = machine.seat.node
    while waiting or own:
        if not waiting:
            state, effects = machine.receive(done.state, node, own[0])
            done, waiting, own = done._replace(state=state), tuple(effects), own[1:]
            continue
        if len(done.coins) > _COINS or len(done.effects) > _EFFECTS:
            raise InputError(
                f"party {node} reacts to its own messages without end",
                "use a smaller f, so that it waits for others",
            )
        effect, waiting = waiting[0], waiting[1:]
        if isinstance(effect, Flip):
            for value in effect.domain:
                state, more = machine.flip(done.state, effect.key, value)
                coins, chance = (*done.coins, Coin(node, effect.key, value)), done.chance / len(effect.domain)
                flipped = Reaction(state, done.effects, coins, chance)
                yield from _apply_effects(machine, flipped, (*more, *waiting), own, prompt)
            return
        if isinstance(effect, Send) and prompt and node in effect.to:
            own = (*own, *[effect.message] * effect.to.count(node))
            effect = Send(tuple(to for to in effect.to if to != node), effect.message)
        done = done._replace(effects=(*done.effects, effect))
    yield done
