"""The default deadline and grid of impatient parties that play the equilibrium. Both must leave Rubinstein's split."""

from collections.abc import Sequence
from math import ceil, floor, log, log10, prod

import numpy as np

from ...agents.bargaining.profile import Profile
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from .checks import list_playing_tactics
from .domains import GridDomain
from .domains.trade import Trade
from .procedures.alternating_offers import AlternatingOffers
from .seating import Seating
lazy from .scenario import NegotiationScenario

__all__ = ["count_needed_steps", "derive_deadline", "derive_steps", "measure_patience"]

_ROUNDING_ERROR = 0.002  # the greatest change of a share that the grid may cause
_NEGLIGIBLE_GAIN = 0.001  # the share of the gain that may be left at a deadline
_FEWEST_STEPS = 10_000  # they cost little time
_MOST_STEPS = 1_000_000  # of all different sessions together


def measure_patience(scenario: NegotiationScenario) -> float:
    """Return the product of the two parties' discount factors, including the risk of a breakdown.

    The result is 1 unless all parties play the equilibrium of alternating offers.
    """
    if not isinstance(scenario.procedure, AlternatingOffers):
        return 1.0
    if not all(isinstance(tactic, Equilibrium) for tactic in list_playing_tactics(scenario)):
        return 1.0
    products = [prod(profile.discount for profile in met) for met in Seating(scenario).meetings]
    return max(products) * (1 - scenario.break_off) ** 2


def count_needed_steps(domain: GridDomain, patience: float) -> int:
    """Return a round number. Rounding changes the split by at most 2 / (1 - patience) steps."""
    steps = 2 / (1 - patience) / _ROUNDING_ERROR
    if isinstance(domain, Trade):
        (cost, value), (low, high) = domain.zone, domain.ends
        if cost < value:  # only the steps between the limits count
            steps *= max((high - low) / (value - cost), 1)
    steps = max(steps, _FEWEST_STEPS)
    power: int = 10 ** floor(log10(steps))
    return next(factor * power for factor in (1, 2, 5, 10) if factor * power >= steps)


def derive_steps(domain: GridDomain, patience: float, bargain_count: float = 1) -> int:
    """Return the steps of a grid that is fine enough, as far as all bargains of a run fit in little memory."""
    affordable = 10 ** floor(log10(_MOST_STEPS / bargain_count))
    return int(max(min(count_needed_steps(domain, patience), affordable), domain.steps))


def derive_deadline(scenario: NegotiationScenario, patience: float) -> int | None:
    """Return None if all sessions agree at once. Otherwise, return a deadline that is too late to change a split.

    Parties that cannot agree would haggle until the step limit, and their run would be inconclusive.
    """
    do_sessions_differ = scenario.traitors or scenario.domain.varies_by_session
    if not do_sessions_differ and all(map(_agree_at_once, Seating(scenario).meetings)):
        return None
    rounds = 1 + 2 * log(_NEGLIGIBLE_GAIN) / log(patience)
    return 100 * ceil(rounds / 100)


def _agree_at_once(profiles: Sequence[Profile]) -> bool:
    """Return whether some outcome is acceptable to all, and no party gains by discounting a loss."""
    is_acceptable = np.all([profile.utilities >= profile.reservation for profile in profiles], axis=0)
    return bool(is_acceptable.any()) and all(profile.reservation >= 0 for profile in profiles)
