"""The parameters of the model `Servers`."""

from typing import Annotated, ClassVar

from ....agents.messages.protocols import Problem, Protocol, protocols
from ..scenario import StoreScenario

__all__ = ["ServersScenario"]


class ServersScenario(StoreScenario):
    """Parameters of `Servers`."""

    problems: ClassVar[frozenset[Problem]] = frozenset({Problem.LEDGER})

    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "raft", "protocol by which the servers replicate the ledger", "Protocol"
    )
