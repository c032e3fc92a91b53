"""Stability: the columns that compare the true, undiscounted gains of signed deals with the best and stable deals."""

from collections import Counter
from collections.abc import Sequence
from math import inf, nan
from operator import attrgetter
from typing import Any

import numpy as np
from numpy.typing import NDArray
lazy from scipy.optimize import Bounds, LinearConstraint, milp
lazy from scipy.sparse import csr_array

from ...core.cautions import Caution
from ...core.columns import Column
from .alternatives import has_binding_capacity
from .deal_quality import solve_bargain
from .equal_sessions import measure_each_session
from .history import RecordedSession
from .session import Table
from .stable_deals import draw_lots, find_efficient_outcomes, find_stable_deals, has_two_sides
lazy from ..catalogue.negotiation import Negotiation

__all__ = [
    "PARTY_RANGE",
    "REALISED",
    "STABILITY",
    "find_stable_range",
    "list_price_war_warnings",
    "realised_efficiency",
    "stability",
]

_MOST_OUTCOMES = 1_000_000  # efficient outcomes; a price war can visit all of them
_MOST_PER_SESSION = 1_000
_MOST_SESSIONS = 2_000  # the integer program for the best choice of partners then takes some seconds
_MISSING = "missing without a capacity, or if a session is still open"
_NO_BEST = f"{_MISSING}, or if the market is too large for `realised_efficiency`"
_RANGE = (
    "true gain from all deals if either side proposes in `deferred-acceptance` and nobody lies; with ties, other "
    f"stable results can lie outside; {_MISSING}, or without two sides, or above {_MOST_OUTCOMES:,} efficient "
    f"outcomes without a loss, or above a mean of {_MOST_PER_SESSION:,} for each session"
)
_PRICE_WAR = Caution(
    "parties undercut each other's rival offers until they kept less than a quarter of their lowest stable gain",
    reason="the deadline and the price range decide which side competes, even if it is the scarce side",
    fix="for competitive prices, use procedure=deferred-acceptance",
    plain="the deadline and the price range made parties undercut each other until they kept far less than in any "
    "stable outcome",
)
_ENDS = {"stable_low": "lower", "stable_high": "higher"}

REALISED = Column.of_number(
    "undiscounted gains of all sessions as a share of their greatest possible gains; a session without a deal, or with "
    "a broken one, gains nothing; with a capacity, the greatest gains are those of the best choice of partners; "
    "gains that the price grid prevents do not count as possible; its mean over runs gives small and large stakes the "
    "same weight, unlike that of `total_gain`; missing if no gain is possible, if a session is still open, or if a "
    f"capacity binds among more than {_MOST_SESSIONS:,} sessions that do not form two sides",
    title="Share of possible gains realised",
    worse="lower",
)
PARTY_RANGE = {name: Column.of_value(f"the party's {end} {_RANGE}") for name, end in _ENDS.items()}
STABILITY = {
    "best_gain": Column.of_value(
        f"greatest total gain that the capacities permit; {_NO_BEST}",
        title="Greatest possible total gain",
        worse="neither",
    ),
    "possible_deal_share": Column.of_number(
        "unbroken deals, as a share of the greatest number that the capacities permit; only sessions with a zone of "
        f"agreement count; {_NO_BEST}, or if no deal is possible",
        title="Share of possible deals made",
        worse="lower",
    ),
    "blocking_pairs": Column(
        "float64",
        "sessions",
        "sessions with an outcome that gives both parties more than their worst deal, or than 0 for a free place; "
        "parties that have a deal with each other compare with this deal; a broken deal counts like an honoured one; 0 "
        f"if the deals are stable; {_MISSING}",
        title="Number of blocking pairs",
        worse="higher",
    ),
    "blocking_gain": Column.of_value(
        f"the most that such parties could each add; {_MISSING}",
        title="Largest gain from blocking",
        worse="higher",
    ),
    **{
        name: Column.of_value(
            f"first role's mean {end} {_RANGE}", title=f"First role's {end} stable gain", worse="neither"
        )
        for name, end in _ENDS.items()
    },
}


def stability(model: Negotiation) -> dict[str, float]:
    """Return the values of `STABILITY` for a `Negotiation`."""
    tables = model.tables
    if not _can_measure_stability(model):
        return dict.fromkeys(STABILITY, nan)

    capacities = model.scenario.list_deal_capacities(model.network)
    roles = np.array(model.seating.roles or 0)
    gains = _compute_best_gains(tables)
    blocking_gains = _list_blocking_gains(tables, capacities)
    possible = [table for table in tables if solve_bargain(table.bargain).zone]
    made = sum(table.agreed is not None for table in possible)
    best = _maximise_total_gain(tables, gains, capacities)

    # the greatest number of deals needs no second search if one side is full, or if all sessions are worth the same
    sides = [Counter(table.nodes[seat] for table in possible) for seat in (0, 1)]
    most: float = min(sum(min(count, capacities[node]) for node, count in side.items()) for side in sides)
    if np.ptp(gains) < 1e-12 * gains[0]:
        most = np.rint(best / gains[0])
    elif made < most:
        most = _maximise_total_gain(possible, np.ones(len(possible)), capacities)

    return {
        "best_gain": best,
        "possible_deal_share": float(made / most) if most else nan,
        "blocking_pairs": float(len(blocking_gains)),
        "blocking_gain": max(blocking_gains, default=0.0),
        **{name: float(ends[roles == roles.min()].mean()) for name, ends in find_stable_range(model).items()},
    }


def list_price_war_warnings(model: Negotiation) -> tuple[Caution, ...]:
    """Return a warning if the parties of one side have undercut each other far below their stable gains."""
    fought = [
        table
        for table in model.tables
        if table.undercutting and table.deal and table.deal.outcome is not None
    ]
    if not fought:
        return ()

    sessions = np.bincount(np.ravel(model.seating.seats), minlength=model.network.n)
    places = np.minimum(model.scenario.list_deal_capacities(model.network), sessions)
    lowest = find_stable_range(model)["stable_low"]

    kept, stable = np.zeros((2, 2))  # by seat
    for table in fought:
        assert table.deal is not None
        for seat in table.undercutting:
            profile, node = table.bargain.profiles[seat], table.nodes[seat]
            kept[seat] += max(profile.utilities[table.deal.outcome] - profile.reservation, profile.rounding)
            stable[seat] += lowest[node] / places[node]
    return (_PRICE_WAR,) if (kept < stable / 4).any() else ()


def _can_measure_stability(model: Negotiation) -> bool:
    return model.scenario.capacity is not None and all(table.deal for table in model.tables)


def realised_efficiency(tables: Sequence[RecordedSession], possible: float | None = None) -> float:
    """Return the gains of all sessions as a share of the `possible` gains; by default, the greatest of all sessions."""
    if any(table.deal is None for table in tables):
        return nan

    realised = 0.0
    for gain in measure_each_session(_compute_realised_gain, tables):
        realised += gain  # `sum` would round differently, and change stored runs
    possible = sum(_compute_best_gains(tables).tolist()) if possible is None else possible
    return realised / possible if possible > 0 else nan


def _compute_realised_gain(table: RecordedSession) -> float:
    """Return the sum of the parties' undiscounted gains from a session."""
    if table.agreed is None:
        return 0.0
    return float((table.agreed_utilities() - table.bargain.disagreement).sum())


def _compute_best_gains(tables: Sequence[RecordedSession]) -> NDArray[np.float64]:
    """Return the greatest sum of gains that all parties of a session would accept, (sessions,)."""
    return np.array(measure_each_session(_compute_best_gain, tables, attrgetter("bargain")))


def _compute_best_gain(table: RecordedSession) -> float:
    # NumPy reduces a few long rows much faster than many short ones
    gains = (solve_bargain(table.bargain).frontier - table.bargain.disagreement).T.copy()
    return float(gains.sum(axis=0).max(initial=0.0, where=gains.min(axis=0) >= 0))


def _maximise_total_gain(
    tables: Sequence[Table], gains: NDArray[np.float64], capacities: Sequence[float]
) -> float:
    """Return the greatest sum of gains of sessions that all parties can sign together; NaN if there are too many."""
    pairs = [table.nodes for table in tables]
    if not gains.any() or not has_binding_capacity(pairs, capacities):
        return float(sum(gains.tolist()))
    is_linear = has_two_sides(pairs)  # the linear program then has a solution in whole numbers
    if len(tables) > _MOST_SESSIONS and not is_linear:
        return nan

    # Each session is a variable, which is 1 for a deal. The matrix, (nodes, sessions), counts the deals of each party.
    nodes = np.ravel(pairs)
    seats = csr_array(
        (np.ones(len(nodes)), (nodes, np.arange(len(nodes)) // 2)), (len(capacities), len(tables))
    )
    limits = LinearConstraint(seats, ub=np.array(capacities))
    whole = np.full(len(gains), 0 if is_linear else 1)
    exact: Any = {"mip_rel_gap": 0.0}
    signed: Any = milp(
        -gains / gains.max(), integrality=whole, bounds=Bounds(0, 1), constraints=limits, options=exact
    ).x
    return float(gains[signed > 0.5].sum())


def _list_blocking_gains(tables: Sequence[Table], capacities: Sequence[float]) -> list[float]:
    """Return, for each session that blocks, the most that both parties could each add."""
    signed: list[dict[Table, float]] = [{} for _ in capacities]
    for table in tables:
        if table.deal is not None and table.deal.outcome is not None:
            for node, profile in zip(table.nodes, table.bargain.profiles, strict=True):
                signed[node][table] = profile.utilities[table.deal.outcome] - profile.reservation

    # A new deal replaces the worst one of a party, or takes a free place. With the capacity 0, no gain is enough.
    worst = [
        min([*gains.values(), 0.0] if len(gains) < capacity else gains.values(), default=inf)
        for gains, capacity in zip(signed, capacities, strict=True)
    ]

    blocking_gains = []
    for table in tables:
        profiles, frontier = table.bargain.profiles, solve_bargain(table.bargain).frontier
        first, second = (
            frontier[:, seat] - (profiles[seat].reservation + signed[node].get(table, worst[node]))
            for seat, node in enumerate(table.nodes)
        )
        if (blocks := (first > profiles[0].rounding) & (second > profiles[1].rounding)).any():
            blocking_gains.append(float(np.minimum(first, second)[blocks].max()))
    return blocking_gains


def find_stable_range(model: Negotiation) -> dict[str, NDArray[np.float64]]:
    """Return the values of `PARTY_RANGE` for each node of a `Negotiation`."""
    seating = model.seating
    unknown = dict.fromkeys(_ENDS, np.full(model.network.n, nan))
    if not _can_measure_stability(model) or seating.roles is None or not has_two_sides(seating.seats):
        return unknown

    if seating.stable_range is None:
        seating.stable_range = _compute_stable_gains(model)
    if seating.stable_range is None:
        return unknown
    return dict(zip(_ENDS, seating.stable_range, strict=True))


def _compute_stable_gains(model: Negotiation) -> NDArray[np.float64] | None:
    """Return each party's lower and higher gain from deferred acceptance, (2, n); None for too many outcomes."""
    seats = model.seating.seats
    outcomes_left = min(_MOST_OUTCOMES, _MOST_PER_SESSION * len(seats))
    gains = []
    for bargain in model.bargains:
        outcomes, link_gains = find_efficient_outcomes(*bargain.profiles)
        gains.append(link_gains)
        outcomes_left -= len(outcomes)
        if outcomes_left < 0:
            return None

    capacities = model.scenario.list_deal_capacities(model.network)
    lots = draw_lots(model.seed, len(seats))
    totals = np.zeros((2, model.network.n))  # (proposing side, nodes)
    for side in (0, 1):
        for link, place in find_stable_deals(seats, gains, capacities, lots, side).items():
            totals[side, list(seats[link])] += gains[link][:, place]
    return np.sort(totals, axis=0)
