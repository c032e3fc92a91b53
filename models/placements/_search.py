"""The search for the most harmful candidate of a placement. Each model only defines how it measures harm."""

from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Any, TypeVar

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from ..scenario import Scenario
from ..seeds import Purpose
from ._base import Placement
from .given import Given

if TYPE_CHECKING:
    from ..agreement import AgreementModel

__all__ = ["choose_traitor_nodes", "find_worst_placement", "run_trial"]


_Model = TypeVar("_Model", bound="AgreementModel[Scenario]")

Harm = Callable[[_Model], tuple[float, ...]]
"""Measures the harm in a finished run. A greater tuple means more harm."""


def choose_traitor_nodes(
    model: _Model, network: Network, placement: Placement, count: int, measure_harm: Harm[_Model]
) -> NDArray[np.intp]:
    """Return the nodes of `count` traitors in the network of a model, ascending."""
    candidates = placement.candidates(network, count, model.seed.stream(Purpose.PLACEMENT))
    return np.sort(candidates[find_worst_placement(model, network, list(candidates), measure_harm)])


def find_worst_placement(
    model: _Model, network: Network, candidates: Sequence[Any], measure_harm: Harm[_Model]
) -> int:
    """Return the index of the first of the most harmful sets of nodes. All trials have the model's seed."""
    if len(candidates) == 1:
        return 0

    harms = [measure_harm(run_trial(model, network, nodes)) for nodes in candidates]
    return harms.index(max(harms))


def run_trial(model: _Model, network: Network, nodes: Iterable[int]) -> _Model:
    """Return the finished run with the settings and the seed of a model, and with traitors at the given nodes."""
    scenario = model.scenario.but(placement=Given.at(map(int, nodes), network))
    return type(model)(scenario, rng=model.seed).run()
