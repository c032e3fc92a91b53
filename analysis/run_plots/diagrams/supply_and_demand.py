"""Supply and demand in the latest period, and the prices of the deals in each period."""

from collections.abc import Iterator
from typing import Any

import numpy as np

from ....models.deals.deal import Ending
from ...labels import number, plural, share, shortened
from ...styles.market_curves import limits, side_curves
from ...styles.style import GREEN, GREY, VERMILION
from . import diagram
from .plots import Axis, Mark, Plot, some, ways
lazy from ....models.catalogue.market import Market

__all__ = ["supply_and_demand"]

_MAX_POINTS = 400  # largest number of deals of each kind, of periods, and of units in a curve
_MAX_NAMED_UNITS = 12  # in a market with at most so many units, all traders are named
_MAX_NAMED_TRAITORS = 3  # in a larger one, only the traitors are named, if there are at most so many


@diagram("Supply and demand", model="market", place=0, main=True)
def supply_and_demand(model: Market) -> list[Plot]:
    """Curves show what buyers would pay and what sellers need. Theory expects deals where they meet."""
    curve_marks = [*_mark_curves(model)]
    deal_marks = [*_mark_deals(model)]
    # The horizontal axes of the two panels end at these numbers of units and of periods.
    units = max(float(curve.xy[:, 0].max(initial=1)) for curve in curve_marks)
    periods = max(model.scenario.held_periods, 1)
    if periods > max(4 * model.clock, 50):  # early in a long run, most of the panel would be empty
        periods = max(model.clock, 10)
    for kind, name, colour, price in limits(model.scenario.interventions):  # such as a price ceiling
        curve_marks.append(Mark(kind, name, colour, [(0, price), (units, price)], size=0.7))
        deal_marks.append(Mark(kind, "", colour, [(0.5, price), (periods + 0.5, price)], size=0.7))

    equilibrium = model.equilibrium
    title = "Supply and demand allow no deal"
    if equilibrium.quantity:
        title = f"Supply and demand meet at {plural(equilibrium.quantity, 'unit')}"
        title += f" and a price of {number(equilibrium.price, short=True)}"
        price_line = [(0, equilibrium.price), (units, equilibrium.price)]
        curve_marks.append(Mark("dashed", "Equilibrium price", GREY, price_line, size=0.7))

    all_prices = np.concatenate([mark.xy[:, 1] for mark in (*curve_marks, *deal_marks)])
    price_axis = Axis.around("Price (monetary units)", all_prices)
    deals_title = _describe_deals(model)
    return [
        Plot(title, Axis("Units", 0, 1.02 * units, counts=True), price_axis, curve_marks),
        Plot(deals_title, Axis("Trading period", 0.4, periods + 0.6, counts=True), price_axis, deal_marks),
    ]


def _describe_deals(model: Market) -> str:
    """Return the title of the panel with the deals."""
    broken = model.breached
    title = f"{plural(len(model.deals), 'deal')} in {plural(model.clock, 'period')}"
    if broken:
        title += f", {broken:,} of them broken"
    if max(broken, len(model.deals) - broken) > _MAX_POINTS:
        title += " (some are shown)"
    outcome = model.outcome()
    if outcome["stolen"]:  # efficiency would count the stolen units
        title += f"; traitors stole {number(outcome['stolen'], short=True)}"
    elif model.clock and np.isfinite(outcome["efficiency"]):
        title += f"; {share(outcome['efficiency'], short=True)} of the possible gains"
    return title


def _mark_curves(model: Market) -> Iterator[Mark]:
    """Yield the true curves, and the claimed curves if traitors change them. Traitors' units have rings."""
    for buys in (True, False):
        owners, true_worths, claimed_worths = _list_units(model, buys=buys)
        # The first curve is demand or supply. With a tax, supply has a second curve that includes it.
        curves = side_curves(true_worths, model.scenario.tax, buys=buys)
        for kind, name, colour, amounts in curves:
            yield Mark(kind, name, colour, _build_stairs(amounts))

        is_lie = claimed_worths != true_worths
        if is_lie.any():
            _, side_name, side_colour, _ = curves[0]
            sign = -1 if buys else 1  # demand falls, and supply rises
            sorted_claims = sign * np.sort(sign * claimed_worths)
            stairs = _build_stairs(sorted_claims)
            yield Mark("dashed", f"Claimed {side_name.lower()}", side_colour, stairs, size=0.7)

        # The point of a unit is in the middle of its step of the curve.
        points = np.column_stack([np.arange(len(owners)) + 0.5, true_worths])
        traitor_units = np.flatnonzero(np.isin(owners, model.traitors))
        traitor_units = traitor_units[some(len(traitor_units), _MAX_POINTS // 4)]  # thinned out evenly
        named_units = _choose_named_units(model, owners, traitor_units)
        texts = [shortened(model.label(node), 12) for node in owners[named_units].tolist()]
        yield Mark("text", "", "", points[named_units], texts, side="top" if buys else "bottom")
        yield Mark("ring", "Unit of a traitor", VERMILION, points[traitor_units], size=0.7)

        # A dotted line leads from the true worth of a unit to the claimed one.
        false_units = traitor_units[is_lie[traitor_units]]
        claim_points = np.column_stack([points[false_units, 0], claimed_worths[false_units]])
        yield Mark("dotted", "", VERMILION, ways(points[false_units], claim_points), size=0.7)
        yield Mark("diamond", "What it claims", VERMILION, claim_points)


def _choose_named_units(model: Market, owners: Any, traitor_units: Any) -> Any:
    """Return the indices of the units on one curve that show their owner's name. No trader is named twice."""
    unit_count = sum(map(len, model.session.worths))
    if unit_count <= _MAX_NAMED_UNITS:
        candidates = np.arange(len(owners))
    elif len(model.traitors) <= _MAX_NAMED_TRAITORS:
        candidates = traitor_units
    else:
        candidates = np.empty(0, dtype=np.intp)
    _, first_of_owner = np.unique(owners[candidates], return_index=True)
    return candidates[first_of_owner]


def _list_units(model: Market, *, buys: bool) -> tuple[Any, Any, Any]:
    """Return the owner, the true worth and the claimed worth of each unit of one side, in the order of its curve."""
    session = model.session
    nodes = np.flatnonzero(session.buys == buys).tolist()
    owners = np.array([node for node in nodes for _ in session.worths[node]])
    true_worths = np.array([worth for node in nodes for worth in session.worths[node]])
    claimed_worths = true_worths.copy()
    tax = 0 if buys else model.scenario.tax  # the claims of sellers include it
    for node in set(model.liars.tolist()).intersection(nodes):
        is_owned = owners == node
        # `amount` converts a claim from ticks to money
        claims = np.array([*map(session.accounts.amount, session.claims[node])]) - tax
        # claims are rounded to ticks, which is no lie
        is_false = np.abs(claims - true_worths[is_owned]) >= model.scenario.tick
        claimed_worths[is_owned] = np.where(is_false, claims, true_worths[is_owned])

    order = np.argsort(-true_worths if buys else true_worths, kind="stable")
    return owners[order], true_worths[order], claimed_worths[order]


def _build_stairs(amounts: Any) -> Any:
    """Return the corners of a staircase with a step for each amount. Many amounts are thinned out evenly."""
    shown = some(len(amounts), _MAX_POINTS)
    edges = np.append(shown, len(amounts))
    # Each step has a left and a right corner, so all edges but the first and the last belong to two steps.
    x = np.repeat(edges, 2)[1:-1]
    y = np.repeat(amounts[shown], 2)
    return np.column_stack([x, y])


def _mark_deals(model: Market) -> Iterator[Mark]:
    """Yield the equilibrium prices and the deals. The deals of a period are spread over its width, in their order."""
    # The period with the index i is drawn from i + 0.5 to i + 1.5.
    period_indices = some(len(model.closes), _MAX_POINTS).tolist()
    equilibrium_points = [
        (index + end, model.predictions[index].equilibrium.price)
        for index in period_indices
        for end in (0.5, 1.5)
    ]
    yield Mark("dashed", "Equilibrium price", GREY, equilibrium_points, size=0.7)

    # `deals_until[p]` is the number of deals until the end of period p. Periods count from 1.
    deals_until = np.array([0, *model.closes])
    deal_counts = np.diff(deals_until)
    is_kept = np.array([deal.ending is Ending.AGREED for deal in model.deals[: deals_until[-1]]], dtype=bool)
    looks: Any = (("dot", "Deal", GREEN, is_kept, 0.6), ("cross", "Broken deal", VERMILION, ~is_kept, 0.75))
    for kind, name, colour, is_of_kind, size in looks:
        deal_numbers = np.flatnonzero(is_of_kind)
        deal_numbers = deal_numbers[some(len(deal_numbers), _MAX_POINTS)]
        periods = np.searchsorted(deals_until, deal_numbers, side="right")
        # the position of each deal among those of its period, from 0 to 1
        positions = (deal_numbers - deals_until[periods - 1] + 0.5) / deal_counts[periods - 1]
        x = periods + 0.7 * (positions - 0.5)  # the deals fill the middle 70 % of their period
        prices = [model.deals[deal_number].outcome for deal_number in deal_numbers.tolist()]
        yield Mark(kind, name, colour, np.column_stack([x, prices]), size=size)
