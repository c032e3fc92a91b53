"""The settings of a `Society`, and the check that the user's constructor passes them on unchanged.

accord calls the constructor of the user's class, which passes its arguments on to `Society`. The scenario and the run
are not among these arguments, so `Society` gets them from a context variable.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from typing import Annotated, Any, ClassVar, Self

import numpy as np
from pydantic import PrivateAttr, model_validator

from ...agents.party.parts import Agents
from ...core.errors import InputError
from ...core.side_effects import forbid_side_effects
from ..deals.base import DealingModel, DealingScenario
from ..networks.built import build, size_of
from ..networks.network import Network
from ..networks.topologies import Topology, topologies
from ..parties.tables import Parties, parties_field
from ..scenario import Scenario
from ..shares import SHARE, has_share
from .constructor import constructor

__all__ = ["SETTINGS", "SocietyScenario", "creating", "receive", "roles_in"]

SETTINGS = ("network", "traitors", "conduct", "placement", "parties")
_creator: ContextVar["tuple[SocietyScenario, DealingModel | None] | None"] = ContextVar(
    "creator", default=None
)


class _Checked(BaseException):
    """Ends a call of a constructor that was made only to check its arguments for `Society`."""

    def __init__(self, fault: str) -> None:
        self.fault = fault


class SocietyScenario(DealingScenario):
    """The parameters of every society."""

    network: Annotated[Topology, *topologies.choice] = topologies.option("complete(n=10)", "who meets whom")
    parties: Parties = parties_field()

    acting: ClassVar[tuple[str, ...]] = ("conduct",)
    _society: ClassVar[Any] = None  # the class of the user
    _own_defaults: ClassVar[Sequence[str]] = ()  # the settings that have a default in its constructor
    _is_directed: bool = PrivateAttr(False)
    _is_weighted: bool = PrivateAttr(False)

    @model_validator(mode="after")
    def _lies_about_deals(self) -> Self:
        for part in self.conduct.singles if self.traitors else ():
            if not isinstance(part, Agents):  # a society also calls `quote` and `step`
                part.check_dealing()
        return self

    @model_validator(mode="after")
    def _fits(self) -> Self:
        """Check everything that can be checked before a run."""
        network = build(self.topology, np.random.default_rng(0))
        self._is_directed, self._is_weighted = network.directed, network.edge_weights is not None
        if not self.network.is_random or network.n == size_of(self.network)[0]:
            self.check_seats(network.undirected())
        if self.traitors and any(part.schemes or part.needs_briefing for part in self.conduct.singles):
            raise InputError(f"conduct={self.conduct} works only in accord's models; use one such as bluff")
        if self._society is not None:
            try:
                # a run will report any other error, and repeats the check if the guard has stopped it
                with creating(self), suppress(Exception), forbid_side_effects():
                    constructor(self._society).call(self._arguments(), 0)
            except _Checked as checked:
                if checked.fault:
                    raise InputError(checked.fault) from None
        return self

    def _cast(self) -> tuple[Network, Sequence[str]]:
        network = self._nodes()
        return network, roles_in(network)

    def _unread(self, columns: Sequence[str], others: Sequence[Scenario]) -> list[str]:
        return []  # the agents can read any column in `data`

    def _usual_network(self) -> Topology | None:
        return None if "network" in self._own_defaults else super()._usual_network()

    def _arguments(self) -> dict[str, Any]:
        """Return the settings that the constructor of the user receives."""
        names = (name for name in SETTINGS if name in self.model_fields_set or name in self._own_defaults)
        arguments = {name: getattr(self, name) for name in names}
        if has_share(type(self)):
            share = getattr(self, SHARE)
            if share is not None:
                arguments["traitors"] = self.traitors
            if SHARE in constructor(self._society).settings:
                arguments[SHARE] = share
        return arguments

    def _fault_in(self, arrived: Mapping[str, Any]) -> str:
        """Return how the arguments that have reached `Society` differ from these settings; empty if they do not."""
        sent = {name: value for name, value in self._arguments().items() if value is not None}
        for name in {**sent, **arrived}:
            before, after = sent.get(name), arrived.get(name)
            if before is not after and (type(before) is not type(after) or before != after):
                return (
                    f"{self._society.__name__} {'drops' if after is None else 'changes'} {name}, so the results would "
                    "describe other runs; pass it on to Society as it is, and state its default in the signature"
                )
        return ""

    def cautions(self) -> list[str]:
        directions = (
            "a society ignores directions, so each arc of the network is a link; give an undirected network"
        )
        return [*super().cautions(), *([directions] if self._is_directed else [])]

    def reading_notes(self, others: Sequence[Scenario] = ()) -> list[str]:
        weights = "weights: meetings and imitate ignore them; your code can read initial_network.adjacency"
        return [*super().reading_notes(others), *([weights] if self._is_weighted else [])]


@contextmanager
def creating(scenario: SocietyScenario, run: DealingModel | None = None) -> Iterator[None]:
    """Let the next society belong to a run. Without a run, its constructor ends after the check of its settings."""
    token = _creator.set((scenario, run))
    try:
        yield
    finally:
        _creator.reset(token)


def receive(settings: Mapping[str, Any]) -> DealingModel | None:
    """Check the settings that have reached `Society`, and return the run that is creating it; None outside a run."""
    if (creator := _creator.get()) is None:
        return None
    _creator.set(None)  # a society inside this one has its own network
    scenario, run = creator
    fault = scenario._fault_in(settings)
    if run is None:
        raise _Checked(fault)
    if fault:
        raise InputError(fault)
    return run


def roles_in(network: Network) -> list[str]:
    """Return the attribute `role` of each node as a text, which is empty if it has none; [] without this attribute."""
    return ["" if role is None else str(role) for role in (network.attributes or {}).get("role", ())]
