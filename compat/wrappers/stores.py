"""Old names of the models in which servers store data for clients."""

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import replace
from math import ceil
from operator import attrgetter

from ...models.stores.base import StoreModel
from ...models.stores.judge import PROPERTIES, judge
from ...models.verdict import Judgement, Status

(TERMINATION,) = PROPERTIES
promise = property(attrgetter("scenario.protocol.promise"))


def termination(self: StoreModel) -> Judgement:
    """Judge whether every honest client got its answers."""
    return judge(self.answers())[0]


def in_rounds(self: StoreModel, judgement: Judgement) -> Judgement:
    """Convert the step of a judgement from an event number to the round of the next request or answer."""
    if judgement.step is None:
        return judgement
    ends = [*self.simulation.invoked.values(), *self.simulation.returned.values()]
    return replace(judgement, step=ceil(min(time for time, event, *_ in ends if event >= judgement.step)))


def preserved(acknowledged: Mapping[Hashable, int], ledgers: Mapping[int, Sequence[Hashable]]) -> Judgement:
    """Judge whether every acknowledged entry is in a ledger. `acknowledged` has the client of each entry."""
    entries = {entry for ledger in ledgers.values() for entry in ledger}
    lost = [entry for entry in acknowledged if entry not in entries]
    if not lost:
        return Judgement(Status.HELD, vacuous=not acknowledged)
    clients = tuple(dict.fromkeys(acknowledged[entry] for entry in lost))
    reason = f"acknowledged and in no ledger: {', '.join(map(repr, lost))}"
    return Judgement(Status.VIOLATED, witnesses=clients, reason=reason)
