"""FittedScenario: a default, such as a market's valuation, that adapts to the size of the user's network."""

from abc import abstractmethod
from collections.abc import Sequence
from typing import ClassVar

from ...core.parameters import Parameters
from ..networks.built import count_nodes_and_edges
from ..scenario import Scenario
from .scenario import PartyScenario

__all__ = ["FittedScenario"]


class FittedScenario(PartyScenario):
    """Parameters of a model in which both the network and another parameter state the number of parties."""

    fitted: ClassVar[str]
    """The other parameter. It adapts only if the user omits it, and the network cannot take its usual size."""

    @abstractmethod
    def _fit_default(self, nodes: int) -> Parameters:
        """Return the default of the parameter `fitted` for a number of parties."""

    @property
    def has_fitted_default(self) -> bool:
        """Whether the network has kept its size, and the parameter `fitted` follows it."""
        return self.fitted in self._defaults

    @property
    def _can_fit_default(self) -> bool:
        """Whether neither the user nor a class of the user has chosen the parameter `fitted`."""
        return not self._has_own_default(self.fitted) and self.fitted not in self.model_fields_set

    def _size_network(self) -> None:
        super()._size_network()
        if not self._can_fit_default:
            return
        nodes = int(count_nodes_and_edges(self.network)[0])
        if nodes >= 2 and nodes != self._needed_nodes():
            self._set_default(self.fitted, self._fit_default(nodes))
            self._check_size_limits()

    def list_notes_on_inputs(self, others: Sequence[Scenario] = ()) -> list[str]:
        """Return the notes on the parameters, including a default that accord adapted."""
        notes = super().list_notes_on_inputs(others)
        if self.has_fitted_default:
            chosen = self._defaults[self.fitted]
            notes.append(
                f"the network has {self._needed_nodes()} nodes, so accord chose {self.fitted}={chosen}"
            )
        return notes
