"""Properties of distributed optimisation, and a judge that checks them in one run."""

from dataclasses import dataclass

import numpy as np
from scipy.optimize import nnls

from ...core.array_types import Indices, Values
from ..opinions.rounding import advise_on_rounding
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["PROPERTIES", "Account", "judge"]


PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "at the end of the run, the honest estimates of each coefficient have a range within the tolerance",
        "the initial range was greater than the tolerance, or a traitor lied or stayed silent",
        violation="the run ended, and the estimates of honest parties still differed",
        success="all honest parties had the same estimate",
        dates_violation=False,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "the mean of the honest estimates minimises some weighted mean of the honest losses, up to the tolerance",
        "the run ended",
        violation="the run ended with an estimate that is not the best one for any weighting of the honest parties",
    ),
    Property(
        "optimality",
        Kind.SAFETY,
        "every honest estimate is within the tolerance of the optimum, which minimises the mean of the honest losses",
        "an initial estimate was not optimal, or a traitor lied or stayed silent",
        violation="the run ended, and the honest parties had missed the best estimate",
        success="all honest parties had found the best estimate",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "the honest estimates come to rest",
        "an honest estimate changed",
        violation="the estimates of honest parties still changed",
        success="the estimates of honest parties came to rest",
    ),
)


@dataclass(frozen=True, eq=False)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Parameters
    ----------
    steps
        Number of steps so far.
    end
        How the run ended: "settled", "diverged" or "limit" (of the number of steps); "running" if it is not over.
    tolerance
        Largest distance between estimates that counts as zero.
    first, last : (h, coefficients)
        The initial and the current estimates of the honest parties.
    nodes : (h,)
        The nodes of the honest parties.
    optimum : (coefficients,)
        The coefficients that minimise the mean of the honest losses.
    gradients : (h, coefficients)
        The gradients of the honest parties' losses at the mean of their estimates, divided by the mean curvature.
    curvature
        The greatest curvature of the losses, on the same scale.
    lied
        Whether a traitor sent a false value or stayed silent.
    awaits_lie
        Whether the estimates are at rest, but a changing lie can still move them.
    """

    steps: int
    end: str
    tolerance: float
    first: Values
    last: Values
    nodes: Indices
    optimum: Values
    gradients: Values
    curvature: float
    lied: bool = False
    awaits_lie: bool = False


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    spread, error = np.ptp(account.last, axis=0), np.abs(account.last - account.optimum).max(axis=1)
    widest, worst = int(np.argmax(spread)), int(np.argmax(error))
    ends = account.last[:, widest]
    return [
        _judge_final_size(
            account,
            float(spread[widest]),
            (int(account.nodes[np.argmin(ends)]), int(account.nodes[np.argmax(ends)])),
            "the estimates differ by",
            vacuous=not account.lied and bool((np.ptp(account.first, axis=0) <= account.tolerance).all()),
        ),
        _judge_final_size(
            account,
            _imbalance(account.gradients),
            (),
            "every weighted mean of the honest losses has a scaled gradient of at least",
            scale=account.curvature,
        ),
        _judge_final_size(
            account,
            float(error[worst]),
            (int(account.nodes[worst]),),
            "an estimate differs from the optimum by",
            vacuous=not account.lied
            and bool((np.abs(account.first - account.optimum) <= account.tolerance).all()),
        ),
        _termination(account),
    ]


def _judge_final_size(
    account: Account,
    size: float,
    witnesses: tuple[int, ...],
    text: str,
    *,
    scale: float = 1.0,
    vacuous: bool = False,
) -> Judgement:
    """Return the judgement on a number that must be within `scale` times the tolerance at the end of the run."""
    if account.awaits_lie:
        reason = f"not finished after {account.steps} steps; a changing lie can still move the estimates"
        return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=vacuous)
    if size <= scale * account.tolerance:
        return Judgement(Status.HELD, account.steps, vacuous=vacuous)

    distance = size / scale if scale else np.inf
    # algorithms with a memory keep the rounding errors of their first steps
    largest_estimate = float(np.abs([account.first, account.last]).max())
    advice = advise_on_rounding(distance, size=largest_estimate, steps=account.steps)
    reason = f"{text} {size:.3g}{advice}"
    if advice and account.end == "settled":
        return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=vacuous)
    if account.end in ("limit", "running"):
        return Judgement(
            Status.INCONCLUSIVE, reason=f"not finished after {account.steps} steps; {reason}", vacuous=vacuous
        )
    return Judgement(Status.VIOLATED, account.steps, witnesses, reason)


def _imbalance(gradients: Values) -> float:
    """Return the length of the shortest weighted mean of gradients, with weights that are not negative.

    If it is 0, the gradients are those of an optimum for some weights. Otherwise, a step in one direction would reduce
    the losses of all parties.
    """
    scale = float(np.abs(gradients).max(initial=0.0))
    if not 0 < scale < np.inf:
        return scale
    balance = np.vstack([gradients.T / scale, np.ones(len(gradients))])
    weights, _ = nnls(balance, np.append(np.zeros(gradients.shape[1]), 1.0))
    return float(np.linalg.norm(weights @ gradients) / weights.sum())


def _termination(account: Account) -> Judgement:
    if account.end == "settled":
        return Judgement(Status.HELD, account.steps, vacuous=bool((account.first == account.last).all()))
    if account.end == "diverged":
        return Judgement(Status.VIOLATED, account.steps, reason="the estimates diverged")
    return Judgement(Status.INCONCLUSIVE, reason=f"not finished after {account.steps} steps")
