"""The search for the most harmful candidate of a placement. Each model only defines how it measures harm."""

from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING, Any, TypeVar

import numpy as np

from ...core.array_types import Indices
from ..networks.network import Network
from ..scenario import Scenario
from ..seeds import Purpose
from ._base import Placement
from ._weak_spots import draw_with_weak_spots
from .given import Given

if TYPE_CHECKING:
    from ..agreement import AgreementModel

__all__ = ["choose_traitor_nodes", "draw_candidates", "find_worst_placement", "measure_trials"]


_Model = TypeVar("_Model", bound="AgreementModel[Scenario]")
_Value = TypeVar("_Value")

Harm = Callable[[_Model], tuple[float, ...]]
"""Measures the harm in a finished run. A greater tuple means more harm."""


def choose_traitor_nodes(
    model: _Model, network: Network, placement: Placement, count: int, measure_harm: Harm[_Model]
) -> Indices:
    """Return the nodes of `count` traitors in the network of a model, ascending."""
    candidates = draw_candidates(model, network, placement, count)
    return np.sort(candidates[find_worst_placement(model, network, candidates, measure_harm)])


def draw_candidates(model: _Model, network: Network, placement: Placement, count: int) -> list[Indices]:
    """Return the sets of `count` nodes among which a placement chooses."""

    def draw_nodes(source: Placement) -> Indices:
        return source.candidates(network, count, model.seed.stream(Purpose.PLACEMENT))

    return draw_with_weak_spots(model.scenario, placement, draw_nodes)


def find_worst_placement(
    model: _Model, network: Network, candidates: Sequence[Any], measure_harm: Harm[_Model]
) -> int:
    """Return the index of the first of the most harmful sets of nodes."""
    if len(candidates) == 1:
        return 0

    harms = measure_trials(model, network, candidates, measure_harm)
    return harms.index(max(harms))


def measure_trials(
    model: _Model, network: Network, candidates: Iterable[Any], measure: Callable[[_Model], _Value]
) -> list[_Value]:
    """Return a measure of one trial for each set of nodes. All trials have the model's settings and seed."""
    return [measure(_run_trial(model, network, nodes)) for nodes in candidates]


def _run_trial(model: _Model, network: Network, nodes: Iterable[int]) -> _Model:
    scenario = model.scenario.but(placement=Given.at(map(int, nodes), network))
    return type(model)(scenario, rng=model.seed).run()
