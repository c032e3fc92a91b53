"""Deal quality: the theoretical solutions of a bargain, and the distance of actual deals from them."""

from math import nan, sqrt
from typing import NamedTuple
from weakref import WeakKeyDictionary

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining import solutions
from ...core.columns import Column
from .bargain import Bargain
from .history import RecordedSession

__all__ = ["GAINED", "POINTS", "Standing", "compute_nash_gains", "measure_session", "solve_bargain"]

POINTS = ("nash", "kalai_smorodinsky", "egalitarian", "utilitarian")
_SOLUTION_NAMES = ("Nash", "Kalai-Smorodinsky", "egalitarian", "utilitarian")
_DISTANCES = tuple(f"{name}_distance" for name in POINTS)

GAINED = {
    "utility": Column.of_utility(
        "discounted utility of the first party of a session; mean over sessions",
        title="Utility of the first party",
        worse="neither",
    ),
    "rival_utility": Column.of_utility(
        "discounted utility of all parties except the first; mean over parties and sessions",
        title="Mean utility of the other parties",
        worse="neither",
    ),
    "advantage": Column.of_number(
        "gain of the first party of a session, divided by its greatest utility minus its reservation value; 0 without "
        "a deal, or if the party can gain nothing; mean over sessions",
        title="Normalised gain of the first party",
        worse="neither",
        note="A normalised gain is divided by the party's greatest possible gain, and is 0 without a deal.",
    ),
    "rival_advantage": Column.of_number(
        "`advantage` of all parties except the first; mean over parties and sessions",
        title="Normalised gain of the other parties",
        worse="neither",
        note="A normalised gain is divided by the party's greatest possible gain, and is 0 without a deal.",
    ),
    "welfare": Column.of_utility(
        "sum of the parties' discounted utilities in a session; mean over sessions",
        title="Social welfare",
        worse="lower",
        note="Welfare is the sum of the parties' discounted utilities.",
    ),
    "efficiency": Column.of_number(
        "sum of the parties' undiscounted utilities, as a share of the greatest possible sum; mean over deals; "
        "missing without deals, or if no outcome has a positive sum",
        title="Efficiency of deals",
        worse="lower",
        note="Efficiency is the sum of the utilities, as a share of the greatest possible sum.",
    ),
    "nash_product": Column.of_number(
        "product of the parties' gains (discounted utility minus the utility of no deal at that time); mean over "
        "sessions",
        title="Nash product",
        worse="lower",
        note="The Nash product multiplies the parties' gains.",
    ),
    "share": Column.of_number(
        "gain of the first party, divided by the sum of all parties' gains; mean over sessions; missing without gains",
        title="First party's share of the gains",
        worse="neither",
    ),
    "frontier_distance": Column.of_utility(
        "mean distance of the deals from the Pareto frontier; missing without deals",
        title="Distance from the Pareto frontier",
        worse="neither",
        is_magnitude=True,
    ),
    **{
        name: Column.of_utility(
            f"mean distance of the deals from the {solution} solution; missing if there is no deal or no solution",
            title=f"Distance from the {solution} solution",
            worse="neither",
            is_magnitude=True,
        )
        for name, solution in zip(_DISTANCES, _SOLUTION_NAMES, strict=True)
    },
}
"""The columns of a run. Each column is the mean, over all sessions, of one value that `measure_session` returns."""


class Standing(NamedTuple):
    """The theoretical solutions and properties of a bargain.

    Parameters
    ----------
    frontier : (k, parties)
        Utilities of the k outcomes on the Pareto frontier.
    points
        Utilities of the solutions in `POINTS`, each (parties,); None for a solution that does not exist.
    opposition
        Least distance of an outcome from the ideal point, at which every party has its greatest utility; NaN if some
        party has no positive utility.
    zone
        True if some outcome is at least as good as no deal for every party.
    """

    frontier: NDArray[np.float64]
    points: tuple[NDArray[np.float64] | None, ...]
    opposition: float
    zone: bool

    def measure_frontier_distance(self, utilities: NDArray[np.float64]) -> float:
        """Return the distance of the utilities of a deal from the Pareto frontier."""
        # the same numbers as from `np.linalg.norm`, whose checks take longer than these short sums
        return sqrt(np.square(self.frontier - utilities).sum(axis=1).min())


def solve_bargain(bargain: Bargain) -> Standing:
    """Return the theoretical solutions of a bargain. The result is cached as long as the bargain exists."""
    known = _KNOWN.get(bargain)
    if known is None:
        known = _KNOWN[bargain] = _compute_solutions(bargain)
    return known


def _compute_solutions(bargain: Bargain) -> Standing:
    utilities = levelled = bargain.utilities
    if any(profile.has_ties for profile in bargain.profiles):
        levelled = np.stack([profile.levelled for profile in bargain.profiles], axis=1)

    # prices have an order of their own, in which the lower one wins a tie
    is_price = bargain.is_about_price and bargain.space.issues[0].is_ordered
    found = solutions.solve(levelled, bargain.disagreement, by_party=not is_price)
    numbers = (getattr(found, name) for name in POINTS)
    points = tuple(None if outcome is None else utilities[outcome] for outcome in numbers)

    frontier = utilities[found.frontier]
    opposed = solutions.opposition(frontier) if frontier.max(axis=0).min() > 0 else nan
    return Standing(frontier, points, opposed, found.nash is not None)


_KNOWN: WeakKeyDictionary[Bargain, Standing] = WeakKeyDictionary()


def compute_nash_gains(table: RecordedSession) -> NDArray[np.float64]:
    """Return each party's gain in the Nash solution of a session, (parties,); zeros if there is no solution."""
    point = solve_bargain(table.bargain).points[0]
    return np.zeros(len(table.nodes)) if point is None else point - table.bargain.disagreement


def measure_session(table: RecordedSession) -> dict[str, float]:
    """Return the utilities reached in a session, and the distances of its deal from the theoretical solutions.

    Utilities are discounted for each round before the end. Without a deal, they are the utilities of no deal.
    Efficiency and distances are computed from undiscounted utilities, and are NaN without a deal. Sessions with equal
    keys in `identify_result` share these values.
    """
    measures = _measure_payoffs(table) | dict.fromkeys(("efficiency", "frontier_distance", *_DISTANCES), nan)
    if table.agreed is None:
        return measures | {"nash_product": 0.0, "share": nan}

    theory = solve_bargain(table.bargain)
    utilities = table.agreed_utilities()
    measures["frontier_distance"] = theory.measure_frontier_distance(utilities)
    for name, point in zip(_DISTANCES, theory.points, strict=True):
        if point is not None:
            difference = utilities - point
            measures[name] = sqrt(difference.dot(difference))

    utilitarian = theory.points[-1]
    best = 0.0 if utilitarian is None else float(utilitarian.sum())
    measures["efficiency"] = float(utilities.sum()) / best if best > 0 else nan
    return measures


def _measure_payoffs(table: RecordedSession) -> dict[str, float]:
    """Return the measures that depend on the discounted utilities and on the utilities of no deal."""
    payoffs = table.payoffs()
    gains = payoffs - table.no_deal()
    total = float(gains.sum())

    advantages = []
    for gain, profile in zip(gains.tolist(), table.bargain.profiles, strict=True):
        best_gain = profile.best - profile.reservation
        advantages.append(gain / best_gain if gain and best_gain > 0 else 0.0)
    first, *others = advantages

    return {
        "utility": float(payoffs[0]),
        "rival_utility": float(payoffs[1:].sum()) / (len(payoffs) - 1),
        "advantage": first,
        "rival_advantage": sum(others) / len(others),
        "welfare": float(payoffs.sum()),
        "nash_product": float(gains.prod()),
        "share": float(gains[0]) / total if total > 0 else nan,
    }
