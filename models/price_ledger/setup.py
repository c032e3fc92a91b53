"""The set-up of a run of `price-ledger`: the traitors' nodes and conducts, and the task of the servers."""

from collections.abc import Sequence
from functools import partial
from math import inf, isnan

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct
from ...agents.conducts._several import Several, map_nodes_to_conducts
from ..dissemination.task import Task
from ..placements import Placement
from ..placements._search import find_worst_placement
from ..placements._weak_spots import draw_with_weak_spots
from ..seeds import Purpose
from .base import LedgerModel
from .stalls import aim_at_stall

__all__ = ["assign_conducts", "build_dissemination_task", "draw_ledger_candidates", "place_traitors"]


def place_traitors(model: LedgerModel) -> NDArray[np.intp]:
    """Return the traitors' nodes. Of several candidates, choose the one that leaves the fewest true entries."""
    scenario = model.scenario
    if not scenario.traitors:
        return np.empty(0, dtype=np.intp)

    candidates = draw_with_weak_spots(scenario, scenario.placement, partial(draw_ledger_candidates, model))
    return np.sort(candidates[find_worst_placement(model, model.network, candidates, _measure_harm)])


def draw_ledger_candidates(model: LedgerModel, placement: Placement) -> list[NDArray[np.intp]]:
    """Return the sets of nodes that a placement draws, given the model's witnesses and its mechanism."""
    scenario = model.scenario
    network = model.network
    rng = model.seed.stream(Purpose.PLACEMENT)
    drawn = placement.with_witnesses(model.witness_nodes).candidates(network, scenario.traitors, rng)
    witnesses = sorted(model.witness_nodes)
    return [aim_at_stall(scenario, placement, network, witnesses, nodes, rng) for nodes in drawn]


def _measure_harm(model: LedgerModel) -> tuple[float, float]:
    outcome = model.outcome()
    true, false = outcome["true_share"], outcome["false_share"]
    return (-inf, 0) if isnan(true) else (-true, false)


def assign_conducts(model: LedgerModel) -> dict[int, Conduct]:
    """Return the conduct of each traitor, by node."""
    conduct = model.scenario.conduct
    if isinstance(conduct, Several):
        conduct = conduct.copy_for_nodes(model.network.node_labels, ())
    return map_nodes_to_conducts(conduct, model.traitors)


def build_dissemination_task(model: LedgerModel, prices: Sequence[float]) -> Task:
    """Return the task of spreading some prices among the servers of a model."""
    scenario = model.scenario
    seed = model.seed
    truth = np.array(prices)
    errors = seed.stream(Purpose.INITIAL).uniform(-1, 1, (len(prices), model.network.n)).T

    return Task(
        network=model.network,
        mechanism=scenario.mechanism,
        witnesses=model.witness_nodes,
        conducts=model.conducts,
        prices=tuple(prices),
        guesses=truth * (1 + scenario.guess_error * errors),
        hull=(truth * (1 - scenario.guess_error), truth * (1 + scenario.guess_error)),
        tolerance=scenario.relative_tolerance,
        scales=np.maximum(truth, 1.0),  # the user's negotiators can agree on 0, and the next price is 1
        head_start=scenario.head_start,
        channel=scenario.channel.with_network(model.network),
        lies_use_channel=scenario.lies_use_channel,
        resends=scenario.resends,
        patience=scenario.patience,
        secret=seed.stream(Purpose.COIN).bytes(16),
        conduct_rng=seed.stream(Purpose.CONDUCT),
        channel_rng=seed.stream(Purpose.CHANNEL),
    )
