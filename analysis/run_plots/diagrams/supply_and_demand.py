"""Supply and demand in the latest period, and the prices of the deals in each period."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import numpy as np

from ....models.deals.deal import Ending
from ...labels import number, plural, share, shortened
from ...styles.market_curves import limits, side_curves
from ...styles.style import GREEN, GREY, VERMILION
from . import diagram
from .plots import Axis, Mark, Plot, some, ways

if TYPE_CHECKING:
    from ....models.catalogue.market import Market

__all__ = ["supply_and_demand"]

_POINTS = 400  # largest number of deals of each kind, of periods, and of units in a curve
_NAMED, _LIARS = 12, 3  # largest numbers of units with the name of their trader: of all, and of traitors


@diagram("Supply and demand", model="market", place=0, main=True)
def supply_and_demand(model: "Market") -> list[Plot]:
    """Curves show what buyers would pay and what sellers need. Theory expects deals where they meet."""
    curves = [*_curves(model)]
    deals = [*_deals(model)]
    units = max(float(curve.xy[:, 0].max(initial=1)) for curve in curves)
    periods = max(model.scenario.held_periods, 1)
    if periods > max(4 * model.clock, 50):
        periods = max(model.clock, 10)
    for kind, name, colour, price in limits(model.scenario.interventions):
        curves.append(Mark(kind, name, colour, [(0, price), (units, price)], size=0.7))
        deals.append(Mark(kind, "", colour, [(0.5, price), (periods + 0.5, price)], size=0.7))

    equilibrium = model.equilibrium
    title = "Supply and demand allow no deal"
    if equilibrium.quantity:
        title = f"Supply and demand meet at {plural(equilibrium.quantity, 'unit')}"
        title += f" and a price of {number(equilibrium.price, short=True)}"
        level = [(0, equilibrium.price), (units, equilibrium.price)]
        curves.append(Mark("dashed", "Equilibrium price", GREY, level, size=0.7))
    prices = Axis.around("Price (money)", np.concatenate([mark.xy[:, 1] for mark in (*curves, *deals)]))

    broken = model.breached
    story = f"{plural(len(model.deals), 'deal')} in {plural(model.clock, 'period')}"
    if broken:
        story += f", {broken:,} of them broken"
    if max(broken, len(model.deals) - broken) > _POINTS:
        story += " (some are shown)"
    outcome = model.outcome()
    if outcome["stolen"]:  # efficiency would count the stolen units
        story += f"; traitors stole {number(outcome['stolen'], short=True)}"
    elif model.clock and np.isfinite(outcome["efficiency"]):
        story += f"; {share(outcome['efficiency'], short=True)} of the possible gains"

    return [
        Plot(title, Axis("Units", 0, 1.02 * units, counts=True), prices, curves),
        Plot(story, Axis("Period", 0.4, periods + 0.6, counts=True), prices, deals),
    ]


def _curves(model: "Market") -> Iterator[Mark]:
    """Yield the true curves, and the claimed curves if traitors change them. Traitors' units have rings."""
    session = model.session
    tax = model.scenario.tax
    traitors = set(model.traitors.tolist())
    liars = set(model.liars.tolist())
    count = sum(map(len, session.worths))
    for buys in (True, False):
        nodes = np.flatnonzero(session.buys == buys).tolist()
        owners = np.array([node for node in nodes for _ in session.worths[node]])
        true = np.array([worth for node in nodes for worth in session.worths[node]])
        claimed = true.copy()
        for node in liars.intersection(nodes):
            claims = np.array([*map(session.accounts.amount, session.claims[node])]) - (0 if buys else tax)
            # claims are rounded to ticks, which is no lie
            is_false = np.abs(claims - true[owners == node]) >= model.scenario.tick
            claimed[owners == node] = np.where(is_false, claims, true[owners == node])

        sign = -1 if buys else 1
        order = np.argsort(sign * true, kind="stable")
        lines = side_curves(true[order], tax, buys=buys)
        yield from (Mark(kind, name, colour, _stairs(amounts)) for kind, name, colour, amounts in lines)
        _, name, colour, _ = lines[0]
        lies = claimed[order] != true[order]
        if lies.any():
            yield Mark(
                "dashed", f"Claimed {name.lower()}", colour, _stairs(sign * np.sort(sign * claimed)), size=0.7
            )

        owners = owners[order]
        points = np.column_stack([np.arange(len(true)) + 0.5, true[order]])
        of_traitors = np.flatnonzero(np.isin(owners, [*traitors]))
        of_traitors = of_traitors[some(len(of_traitors), _POINTS // 4)]
        if count <= _NAMED:
            named = np.arange(len(true))
        elif len(traitors) <= _LIARS:
            named = of_traitors
        else:
            named = of_traitors[:0]
        named = named[np.unique(owners[named], return_index=True)[1]]
        texts = [shortened(model.label(node), 12) for node in owners[named].tolist()]
        yield Mark("text", "", "", points[named], texts, side="top" if buys else "bottom")
        yield Mark("ring", "Unit of a traitor", VERMILION, points[of_traitors], size=0.7)

        false = of_traitors[lies[of_traitors]]
        said = np.column_stack([points[false, 0], claimed[order][false]])
        yield Mark("dotted", "", VERMILION, ways(points[false], said), size=0.7)
        yield Mark("diamond", "What it claims", VERMILION, said)


def _stairs(amounts: Any) -> Any:
    shown = some(len(amounts), _POINTS)
    edges = np.append(shown, len(amounts))
    return np.column_stack([np.repeat(edges, 2)[1:-1], np.repeat(amounts[shown], 2)])


def _deals(model: "Market") -> Iterator[Mark]:
    """Yield the equilibrium prices and the deals. The deals of a period are spread over its width, in their order."""
    closes = np.array([0, *model.closes])
    shown = some(len(model.closes), _POINTS).tolist()
    levels = [(at + end, model.predictions[at].equilibrium.price) for at in shown for end in (0.5, 1.5)]
    yield Mark("dashed", "Equilibrium price", GREY, levels, size=0.7)
    is_kept = np.array([deal.ending is Ending.AGREED for deal in model.deals[: closes[-1]]], dtype=bool)
    looks: Any = (("dot", "Deal", GREEN, is_kept, 0.6), ("cross", "Broken deal", VERMILION, ~is_kept, 0.75))
    for kind, name, colour, chosen, size in looks:
        numbers = np.flatnonzero(chosen)
        numbers = numbers[some(len(numbers), _POINTS)]
        period = np.searchsorted(closes, numbers, side="right")
        within = (numbers - closes[period - 1] + 0.5) / np.diff(closes)[period - 1]
        prices = [model.deals[at].outcome for at in numbers.tolist()]
        yield Mark(kind, name, colour, np.column_stack([period + 0.7 * (within - 0.5), prices]), size=size)
