"""The search for the traitors' nodes under which the other parties lose most of their own gains.

The lowest honest gain would be no measure of harm: it is often reached by turning the best earner into a traitor,
whatever this party then does. Each candidate is therefore compared with one trial without traitors.
"""

from functools import partial
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.language.server import HaltError
from ...core.cautions import Caution
from ...core.side_effects import SideEffectError
from ..mesa_bridge.held_values import skip_pictures
from ..placements import Placement
from ..placements._search import draw_candidates, measure_trials
from ..shares import SHARE, has_traitor_share
lazy from .base import DealingModel

__all__ = ["Choice", "choose_nodes_by_loss", "run_without_traitors"]


class Choice(NamedTuple):
    """The traitors' nodes in ascending order, and the cautions about their choice.

    `has_gains` says whether some party gains or loses anything without traitors.
    """

    nodes: NDArray[np.intp]
    cautions: tuple[Caution, ...] = ()
    has_gains: bool = False


def choose_nodes_by_loss(model: DealingModel[Any], placement: Placement) -> Choice:
    """Return the first candidate of a placement under which the honest parties lose most.

    If the trial without traitors fails or has other parties, the model's `_measure_harm` decides, with a caution.
    """
    candidates = draw_candidates(model, model.network, placement, model.scenario.traitors)
    if len(candidates) == 1 and not placement.tries_weak_spots:
        return Choice(np.sort(candidates[0]))

    baseline = run_without_traitors(model)
    measures = measure_trials(model, model.network, candidates, partial(_measure_trial, baseline))
    losses = [loss for loss, _ in measures if loss is not None]
    if baseline is not None and len(losses) == len(candidates):
        return Choice(np.sort(candidates[losses.index(max(losses))]), has_gains=bool(baseline.gains().any()))

    other_harms = [harm for _, harm in measures]
    caution = _describe_fallback(has_failed=baseline is None)
    return Choice(np.sort(candidates[other_harms.index(max(other_harms))]), (caution,))


def _describe_fallback(*, has_failed: bool) -> Caution:
    """Return the caution that the placement could not compare its trials with the run without traitors."""
    if has_failed:
        problem, fix = "failed", "sweep traitors=0 to see the error"
    else:
        problem, fix = (
            "has other nodes, links, classes or roles",
            "keep these the same, or use another placement",
        )
    return Caution.decisive(
        "placement",
        "placement=worst cannot measure what the same parties lose",
        value="worst",
        reason=f"the run without traitors {problem}; it took the lowest honest gain instead, which can merely remove "
        "the best earners",
        fix=fix,
        plain="the worst placement minimises the honest parties' gain, so it may merely turn the best earners into "
        "traitors",
    )


def run_without_traitors(model: DealingModel[Any]) -> DealingModel[Any] | None:
    """Return the finished run with the model's seed and settings, but without traitors; None if it fails."""
    scenario = model.scenario
    has_share = has_traitor_share(type(scenario)) and getattr(scenario, SHARE) is not None
    count = SHARE if has_share else "traitors"  # a society's constructor can read the share
    try:
        with skip_pictures():
            return type(model)(scenario.but(**{count: 0}), rng=model.seed).run()
    except HaltError, SideEffectError:  # these must end the whole run
        raise
    except Exception:  # the user's code can rely on traitors
        return None


def _measure_trial(
    baseline: DealingModel[Any] | None, trial: DealingModel[Any]
) -> tuple[float | None, tuple[float, ...]]:
    """Return the honest parties' total loss, or None without a comparable baseline, and the model's own measure."""
    harm = trial._measure_harm()
    if baseline is None or trial._describe_parties() != baseline._describe_parties():
        return None, harm
    with np.errstate(all="ignore"):  # the gains of a user's agents can be infinite
        return float((baseline.gains() - trial.gains())[trial.honest].sum()), harm
