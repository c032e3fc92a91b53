"""Old names of the models whose parties send messages."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any, NamedTuple, Protocol

from ...agents.messages.routes import Routes
from ...agents.party.acting import Said
from ...models.messages.batch import BatchResult
from ...models.messages.judge import Account, judge
from ...models.messages.scenario import MessageScenario
from ...models.networks.built import count_nodes_and_edges
from ...models.verdict import Judgement


def _borne(self: MessageScenario) -> int:
    return self.tolerated(int(count_nodes_and_edges(self.network)[0]))


borne = property(_borne)


class _Hop(NamedTuple):
    """A party's position on a route: the parties before and after it."""

    before: int
    after: int | None  # None where the route ends


def _list_hops(self: Routes) -> tuple[dict[tuple[int, int, int], _Hop], ...]:
    """Return each party's position on each route through it, by origin, target and number of the route."""
    by_party: tuple[dict[tuple[int, int, int], _Hop], ...] = tuple({} for _ in self.neighbours)
    for (origin, target), routes in self.between.items():
        for number, route in enumerate(routes):
            for before, node, after in zip(route, route[1:], (*route[2:], None), strict=False):
                by_party[node][origin, target, number] = _Hop(before, after)
    return by_party


hops = property(_list_hops)


def judged(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`. An old account has no claims, so 0, 1 and all inputs count as proposed."""
    return judge(replace(account, claims={0, 1, *account.inputs, *account.claims}))


def minutes(initialise: Callable[..., None], self: BatchResult, *args: Any, **kwargs: Any) -> None:
    """Create the results of a run from fields that lack `claims`."""
    initialise(self, *args[:6], frozenset(), *args[6:], **kwargs)


def build_server_messages(self: Any, node: int, value: float, topic: str, data: Any) -> tuple[Said]:
    """Return the message for what a server of the user says in `price-ledger`."""
    return (Said(value, topic, data),)


class MessageScenarioLike(Protocol):
    """The type of scenarios in annotations of version 0.5. Only derived scenarios have some of its members."""

    network: Any
    topology: Any
    relay: Any
    protocol: Any
    problems: Any
    initial: Any
    channel: Any
    scheduler: Any
    pace: Any
    traitors: Any
    conduct: Any
    placement: Any
    f: Any
    least_honest: Any
    allow_below_bound: Any
    clients: Any
    liars: Any
    client_conduct: Any
    model_fields_set: Any
    choices: Any
    senders: Any
    tolerated: Any
