"""Properties of robot swarms, and a judge that checks them in one run."""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from ..verdict import Judgement, Kind, Property, Status

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "at the end of the run, the honest robots have reached their common goal, up to the tolerance",
        "they had not reached it at the start",
        "not reached",
        violation="the run ended, and the robots had not reached their common goal",
        success="the robots reached their common goal",
        dates_violation=False,
        times_success=True,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "no two honest robots are ever nearer to each other than the clearance",
        "the clearance is greater than 0, and two honest robots saw each other",
        violation="two robots came too near to each other",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "the honest robots come to rest, or all have the same velocity",
        "a robot moved",
        violation="the robots still changed their motion",
        success="the robots came to rest, or all moved alike",
    ),
)

_ROUNDING = 1e-9


@dataclass(frozen=True, eq=False)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Parameters
    ----------
    steps
        Number of steps so far.
    running
        Whether the run is not over.
    tolerance
        Largest difference that counts as zero.
    first, last : (h, 2)
        The vectors that are equal if the honest robots have reached their goal, at the start and now.
    nodes : (h,)
        The numbers of the honest robots.
    at_rest
        Whether no honest robot moves any more.
    groups
        Number of groups of honest robots that do not see each other.
    clearance
        The smallest permitted distance between two robots.
    nearest
        The smallest distance between two honest robots that see each other, over all steps; infinite if there were
        none.
    nearest_step, nearest_pair
        The step and the two robots to which `nearest` belongs.
    """

    steps: int
    running: bool
    tolerance: float
    first: NDArray[np.float64]
    last: NDArray[np.float64]
    nodes: NDArray[np.intp]
    at_rest: bool
    groups: int
    clearance: float
    nearest: float
    nearest_step: int
    nearest_pair: tuple[int, ...]
    together_since: int | None = None
    """The step since which the robots have been at their common goal; None if it is unknown."""


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    spread = float(np.ptp(account.last, axis=0).max())
    agreed = spread <= account.tolerance
    return [_agreement(account, spread), _validity(account), _termination(account, agreed=agreed)]


def _agreement(account: Account, spread: float) -> Judgement:
    if spread <= account.tolerance:
        vacuous = bool((np.ptp(account.first, axis=0) <= account.tolerance).all())
        step = account.steps if account.together_since is None else account.together_since
        return Judgement(Status.HELD, step, vacuous=vacuous)
    reason = f"the robots differ by {spread:.3g}"
    if account.groups > 1:
        reason += f", in {account.groups} groups that do not see each other"
    if not account.at_rest:
        return Judgement(Status.INCONCLUSIVE, reason=f"not finished after {account.steps} steps; {reason}")
    place = int(np.argmax(np.ptp(account.last, axis=0)))
    ends = account.last[:, place]
    witnesses = int(account.nodes[np.argmin(ends)]), int(account.nodes[np.argmax(ends)])
    return Judgement(Status.VIOLATED, account.steps, witnesses, reason)


def _validity(account: Account) -> Judgement:
    if account.nearest < account.clearance * (1 - _ROUNDING):
        reason = f"their distance was {account.nearest:.3g}"
        return Judgement(Status.VIOLATED, account.nearest_step, account.nearest_pair, reason)
    return Judgement(Status.HELD, vacuous=not account.clearance or not account.nearest_pair)


def _termination(account: Account, *, agreed: bool) -> Judgement:
    if account.at_rest or (agreed and not account.running):
        return Judgement(Status.HELD, account.steps, vacuous=account.steps == 0)
    return Judgement(Status.INCONCLUSIVE, reason=f"not finished after {account.steps} steps")
