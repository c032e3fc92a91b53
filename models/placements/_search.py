"""The search for the most harmful candidate of a placement. Each model only defines how it measures harm."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

import numpy as np

from ...core.array_types import Indices
from ..mesa_bridge.held_values import skip_pictures
from ..networks.network import Network
from ..scenario import Scenario
from ..seeds import Purpose
from ._base import Placement
from ._weak_spots import draw_with_weak_spots
from .given import Given
lazy from ..agreement import AgreementModel

__all__ = ["choose_traitor_nodes", "draw_candidates", "find_worst_placement", "measure_trials"]


type Harm[Model] = Callable[[Model], tuple[float, ...]]
"""Measures the harm in a finished run. A greater tuple means more harm."""


def choose_traitor_nodes[Model: AgreementModel[Scenario]](
    model: Model, network: Network, placement: Placement, count: int, measure_harm: Harm[Model]
) -> Indices:
    """Return the nodes of `count` traitors in the network of a model, ascending."""
    candidates = draw_candidates(model, network, placement, count)
    return np.sort(candidates[find_worst_placement(model, network, candidates, measure_harm)])


def draw_candidates[Model: AgreementModel[Scenario]](
    model: Model, network: Network, placement: Placement, count: int
) -> list[Indices]:
    """Return the sets of `count` nodes among which a placement chooses."""

    def draw_nodes(source: Placement) -> Indices:
        return source.candidates(network, count, model.seed.stream(Purpose.PLACEMENT))

    return draw_with_weak_spots(model.scenario, placement, draw_nodes)


def find_worst_placement[Model: AgreementModel[Scenario]](
    model: Model, network: Network, candidates: Sequence[Any], measure_harm: Harm[Model]
) -> int:
    """Return the index of the first of the most harmful sets of nodes."""
    if len(candidates) == 1:
        return 0

    harms = measure_trials(model, network, candidates, measure_harm)
    return harms.index(max(harms))


def measure_trials[Model: AgreementModel[Scenario], Value](
    model: Model, network: Network, candidates: Iterable[Any], measure: Callable[[Model], Value]
) -> list[Value]:
    """Return a measure of one trial for each set of nodes. All trials have the model's settings and seed."""
    return [measure(_run_trial(model, network, nodes)) for nodes in candidates]


def _run_trial[Model: AgreementModel[Scenario]](
    model: Model, network: Network, nodes: Iterable[int]
) -> Model:
    scenario = model.scenario.but(placement=Given.at(map(int, nodes), network))
    with skip_pictures():
        return type(model)(scenario, rng=model.seed).run()
