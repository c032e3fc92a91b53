"""The search for the most harmful candidate of a placement. Each model only defines how it measures harm."""

from collections.abc import Callable, Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from ..seeds import Purpose
from ._base import Placement
from .given import Given

__all__ = ["choose_nodes", "find_worst"]

Harm = Callable[[Any], tuple[float, ...]]
"""Measures the harm in a finished run. A greater tuple means more harm."""


def choose_nodes(model: Any, placement: Placement, count: int, measure_harm: Harm) -> NDArray[np.intp]:
    """Return the nodes of `count` traitors in the network of a model, ascending."""
    candidates = placement.candidates(model.network, count, model.seed.stream(Purpose.PLACEMENT))
    return np.sort(candidates[find_worst(model, model.network, list(candidates), measure_harm)])


def find_worst(model: Any, network: Network, candidates: Sequence[Any], measure_harm: Harm) -> int:
    """Return the index of the first of the most harmful sets of nodes. All trials have the model's seed."""
    if len(candidates) == 1:
        return 0

    harms = []
    for nodes in candidates:
        scenario = model.scenario.but(placement=Given.at(map(int, nodes), network))
        trial = type(model)(scenario, rng=model.seed).run()
        harms.append(measure_harm(trial))
    return harms.index(max(harms))
