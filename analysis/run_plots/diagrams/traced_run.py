"""What the pictures of runs with messages share: the recorded messages, and the choice of parties that get a row."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ....agents.messages.machine import Effect
from ....models.messages.simulation import TIMER, Choice, Coin
from ...runs.comparing import repeat_model
lazy from ....models.messages.base import MessageModel

__all__ = ["Trace", "first_of", "read_trace"]


class Trace(NamedTuple):
    """The events of a run and their effects, as in `Simulation.trace` and `Simulation.deeds`.

    A long run with code of the user has kept only its latest events. The `omitted` ones come before them. Of these, the
    trace has only the crashes and restarts, as timers.
    """

    choices: Sequence[Choice | Coin]
    deeds: Sequence[Sequence[Effect]]
    omitted: int = 0

    def describe_omission(self) -> list[str]:
        """Return a sentence about the omitted events, if there are any."""
        return [f"The messages of the first {self.omitted:,} events were not kept."] if self.omitted else []


def read_trace(model: MessageModel) -> Trace:
    """Return the events of a run so far. A run that has recorded none is repeated up to the same step."""
    simulation = model.simulation
    if simulation.trace is not None:
        return Trace(simulation.trace, simulation.deeds)
    if simulation.latest is None:
        return read_trace(repeat_model(model, traced=True))

    events = simulation.latest.list_events(simulation.events)
    omitted = simulation.events - len(events)
    choices = []
    deeds: list[Sequence[Effect]] = []
    for number, time, node, fault in simulation.latest.faults:
        if number <= omitted:
            choices.append(Choice(node, TIMER, None, time))
            deeds.append([fault])
    for (time, _, node, sender, what), effects in events:
        choices.append(Choice(node, sender, what, time))
        deeds.append(effects)
    return Trace(choices, deeds, omitted)


def first_of(most: int, *groups: Iterable[int]) -> list[int]:
    """Return at most `most` parties in ascending order. Those of earlier groups are preferred.

    >>> first_of(3, [7], range(10))
    [0, 1, 7]
    """
    return sorted([*dict.fromkeys(party for group in groups for party in group)][:most])
