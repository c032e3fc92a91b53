"""The main pictures of negotiations, markets and other models whose panels are plots."""

from collections.abc import Callable
from functools import partial
from typing import Any

from matplotlib.axes import Axes

from ....agents.parameters import name_of
from ...diagrams.accusations import has_accusations
from ...diagrams.dealings import has_sessions_on_links, is_small
from ...diagrams.majority import majority
from ...diagrams.market_prices import market_prices
from ...diagrams.offers import offers as concessions
from ...diagrams.pairs import pairs
from ...diagrams.plots import Plot
from ...diagrams.ratifications import ratifications
from ...diagrams.sessions import sessions
from ...diagrams.shares import gained, holdings, membership, proposal, schedule
from ...diagrams.traced_run import traced
from ...drawing.plots import draw_plot
from ..accusation_network import accusation_network
from . import MainPicture, Paint

__all__ = ["deals"]

_FEW = 10  # largest number of parties that fit a panel of the usual size


def _negotiation(model: Any) -> list[Plot]:
    if not has_sessions_on_links(model):
        return concessions(model)
    return [sessions(model), gained(model)] if is_small(model) else [gained(model)]


_PLOTS: dict[str, Callable[[Any], list[Plot]]] = {
    "negotiation": _negotiation,
    "market": market_prices,
    "matching": lambda model: [pairs(model), gained(model)] if is_small(model) else [gained(model)],
    "legislature": proposal,
    "coalition": membership,
    "treaty": lambda model: [ratifications(traced(model))],
    "exchange": holdings,
    "dispatch": schedule,
    "sampling": lambda model: [majority(model)],
}


def _plots(model: Any) -> list[Plot]:
    names = (name for name in map(name_of, type(model).__mro__) if name in _PLOTS)
    return next((_PLOTS[name](model) for name in names), [])


def _paint(plot: Plot, ax: Axes, model: Any) -> None:
    draw_plot(ax, plot)


def _is_accused(model: Any) -> bool:
    return has_accusations(model) and model.network.n <= 500


def _panels(model: Any) -> list[Paint]:
    panels: list[Paint] = [partial(_paint, each) for each in _plots(model)]
    return [accusation_network, panels[-1]] if _is_accused(model) else panels


def _scale(model: Any) -> tuple[float, float]:
    """Return a larger size for networks and rows with many names."""
    plots = _plots(model)
    first = plots[0]
    is_network = _is_accused(model) or not (first.x.name or first.y.names)
    if is_network and model.network.n > _FEW:
        return 1.5, 1.8
    return 1.0 if len(plots) > 1 else 1.15, 1.2 + 0.035 * max(sum(map(bool, first.y.names)) - _FEW, 0)


deals = MainPicture("", _panels, _scale)
