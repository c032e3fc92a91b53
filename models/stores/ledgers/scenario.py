"""The parameters of the model `Servers`."""

from typing import Annotated, ClassVar

from ....agents.messages.protocols import Problem, Protocol, protocols
from ..scenario import StoreScenario
from .idle_clients import describe_idle_selection

__all__ = ["ServersScenario"]


class ServersScenario(StoreScenario):
    """Parameters of `Servers`."""

    problems: ClassVar[frozenset[Problem]] = frozenset({Problem.LEDGER})

    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "raft", "protocol by which the servers replicate the ledger", "Protocol"
    )

    def idle_settings(self) -> list[str]:
        """Also warn of selective clients that leave out no server that they ask."""
        return [*super().idle_settings(), *describe_idle_selection(self)]
