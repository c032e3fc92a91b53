"""An adversary delays all messages of some parties as long as it can, but does not see the content of messages.

**Order.** The parties whose messages are delayed are the victims. A message from or to a victim arrives only when no
other message can arrive. Otherwise the order is random. While a timer is set and the channel promises a bound, the
victims' messages still arrive within this bound, after the other messages.
By default, party 0 is the only victim.
**Effect.** The other parties have to work without the victims, as if the victims had crashed. Later they receive the
victims' old messages all at once. This reveals protocols that treat a slow party as faulty. It also reveals protocols
that wait for more than n - f of the n parties, although f parties may be faulty.
**Names.** Oblivious adversary, content-blind adversary, starvation, slow node.

References
----------
.. [1] H. Attiya, J. Welch, "Distributed Computing", 2nd ed., Wiley 2004, doi:10.1002/0471478210, chapter 14
       (types of adversaries, by what they can see).
"""

from collections.abc import Iterator
from typing import ClassVar

import numpy as np
from pydantic import Field

from ....core.errors import InputError
from ....core.nodes import Node, WithNodes
from ..pool import Pool, drawn
from . import Event, Queue, Scheduler
lazy from ..simulation import Simulation

__all__ = ["Blind"]


class Blind(Scheduler, WithNodes):
    """Delay all messages from and to some parties."""

    node_field: ClassVar[str] = "victims"

    victims: tuple[Node, ...] = Field(
        (0,),
        min_length=1,
        title="Parties whose messages are delayed",
        description="node ids or names of the parties whose messages are delayed",
    )

    def check(self, n: int) -> None:
        """Raise InputError if a victim does not exist."""
        for node in self.find_ids(self.victims):
            if node >= n:
                raise InputError(
                    f"victims={list(self.victims)}: there is no party {node} among {n} parties",
                    f"use ids from 0 to {n - 1}, or names in quotes",
                    owners=["blind"],
                )

    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Queue:
        """Return a pool in which the victims' messages come last."""
        return _Starved(simulation, rng, frozenset(self.find_ids(self.victims)))


class _Starved(Pool):
    def __init__(self, simulation: Simulation, rng: np.random.Generator, victims: frozenset[int]) -> None:
        super().__init__(simulation, rng)
        self.victims = victims
        self._fed: list[Event] = []
        self._starved: list[Event] = []

    def put(self, event: Event) -> None:
        starved = event[2] in self.victims or event[3] in self.victims
        (self._starved if starved else self._fed).append(event)

    def take(self) -> Event:
        return drawn(self._fed or self._starved, self.rng)

    def ready(self) -> Iterator[Event]:
        yield from self._fed
        yield from self._starved

    def __len__(self) -> int:
        return len(self._fed) + len(self._starved)
