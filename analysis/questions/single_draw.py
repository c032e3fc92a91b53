"""The caution about a sensitivity analysis whose points all share one draw of the random numbers."""

from collections.abc import Callable
from logging import getLogger

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution, CautionKind, issue_caution
from ...experiments.plans.plan import Plan

__all__ = ["warn_of_single_draw"]

_TRIAL_RUNS = 32

Trial = Callable[[list[int], int], NDArray[np.float64]]
"""Runs some points with another seed and a number of replicates, and returns their responses, (points, replicates)."""


def warn_of_single_draw(plan: Plan, responses: NDArray[np.float64], run_trial: Trial) -> list[Caution]:
    """Issue and return a caution if each point has one run, although chance can affect the `responses`, (points, 1).

    A few runs with another seed show whether it does. They are left out if they would run the user's code or ask a
    language model.
    """
    if plan.replicates > 1:
        return []
    is_built_in = len(plan.points.scenarios) == len(plan.design)
    if not is_built_in or plan.points.speakers:
        caution = _describe_single_draw("each point has one run; if the model is random,")
        getLogger(__name__).warning(caution)
        return [caution]

    points = np.unique(np.linspace(0, len(plan.design) - 1, _TRIAL_RUNS).round().astype(int)).tolist()
    other_draws = run_trial(points, _TRIAL_RUNS // len(points))
    if np.allclose(other_draws, responses[points], rtol=1e-9, atol=0):
        return []
    caution = _describe_single_draw("the response is random, but each point has one run:")
    issue_caution(caution)
    return [caution]


def _describe_single_draw(opening: str) -> Caution:
    return Caution(
        f"{opening} the indices describe a single random draw",
        CautionKind.FEW_REPLICATES,
        subject="replicates",
        consequence="another seed can change the ranking, and the intervals are too narrow",
        fix="use replicates=10 (on the command line, --replicates 10)",
        plain="each point has only one run, so chance can change the ranking, and the intervals can be too narrow",
    )
