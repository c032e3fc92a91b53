"""The parameters of the model `Servers`."""

from collections.abc import Mapping
from typing import Annotated, Any, ClassVar, Self

from ....agents.messages.protocols import Faults, Problem, Protocol, protocols
from ....agents.stores.protocols.pbft import PBFT
from ....agents.stores.protocols.raft import Raft
from ....core.errors import InputError
from ..scenario import StoreScenario
from .idle_clients import describe_idle_selection

__all__ = ["ServersScenario"]


class ServersScenario(StoreScenario):
    """Parameters of `Servers`."""

    problems: ClassVar[frozenset[Problem]] = frozenset({Problem.LEDGER})
    _leader_of_default: ClassVar[Mapping[str, str]] = {"protocol": "conduct"}

    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "pbft",
        "protocol by which the servers replicate the ledger; the default is raft if the conduct only crashes, or "
        "loses or delays messages",
        "Protocol",
    )

    def _assign_party_values(self) -> None:
        """Also choose a protocol that suits the conduct. Honest traitors get that of a run without traitors."""
        super()._assign_party_values()
        if not self._has_own_default("protocol"):
            only_fails = self.conduct.lies and self.conduct.faults is not Faults.BYZANTINE
            self._set_default("protocol", Raft() if only_fails else PBFT())

    def _check_comparable_with(self, other: Self, name: str) -> None:
        """Ask for `protocol` if only one of the two conducts lies."""
        super()._check_comparable_with(other, name)
        if name == "protocol" and self.protocol != other.protocol:
            raise InputError(
                f"the default protocol is {other.protocol} for conduct={other.conduct}, and {self.protocol} for "
                f"conduct={self.conduct}, so the conducts could not be compared",
                "set protocol, as in protocol=pbft",
                setting="protocol",
                changes=[("protocol", "pbft")],
            )

    def __setstate__(self, state: dict[Any, Any]) -> None:
        """Restore a pickled scenario. One from before revision 8 keeps its protocol, as if the user had given it."""
        super().__setstate__(state)
        is_recorded = "protocol" in (self.__pydantic_private__ or {}).get("_defaults", ())
        if not (is_recorded or self._has_own_default("protocol")):
            self.model_fields_set.add("protocol")

    def idle_settings(self) -> list[str]:
        """Also warn of selective clients that leave out no server that they ask."""
        return [*super().idle_settings(), *describe_idle_selection(self)]
