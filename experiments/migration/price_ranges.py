"""State the former price range of the trades for which a negotiation now asks for `low` and `high`.

Up to version 0.14.0, prices went from 0 to 100, or from the cost to the value if none of these permitted a deal. The
limits can come from dotted factors or from a table, so no row of `FORMER_DEFAULTS` can give the range.
"""

import warnings
from typing import Any

from ...core.errors import InputError
from ...models.agreement import AgreementModel
from ...models.bargaining.default_range import can_default_range_decide
from ...models.bargaining.domains import domains
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.scenario import NegotiationScenario
from ..folders.layout import read_design
from ..folders.manifest_keys import Manifest
from ..folders.restored_levels import restore_factors

__all__ = ["find_former_price_ranges"]

_SOURCES_OF_LIMITS = ("domain", "network", "parties", "roles")


def find_former_price_ranges(manifest: Manifest, model: type[AgreementModel]) -> dict[str, dict[int, Any]]:
    """Return `domain.low` and `domain.high` at the points that need them."""
    if not issubclass(model.Scenario, NegotiationScenario):
        return {}
    design = read_design(manifest["plan"])
    factors = _keep_parts(restore_factors(manifest), _SOURCES_OF_LIMITS)

    ends_by_places: dict[tuple[int, ...], dict[str, float]] = {}
    former: dict[str, dict[int, Any]] = {}
    for point in range(len(design)):
        places = design.find_level_indices(point)
        key = tuple(int(places[factor]) for factor in factors)
        if key not in ends_by_places:
            ends_by_places[key] = _find_former_ends({name: factors[name][places[name]] for name in factors})
        for name, end in ends_by_places[key].items():
            former.setdefault(name, {})[point] = end
    return former


def _keep_parts(settings: dict[str, Any], parts: tuple[str, ...]) -> dict[str, Any]:
    return {name: value for name, value in settings.items() if name.partition(".")[0] in parts}


def _find_former_ends(levels: dict[str, Any]) -> dict[str, float]:
    """Return the ends that a point needs and lacks; none if its limits cannot be read."""
    if not str(levels.get("domain")).startswith("trade"):
        return {}
    try:
        trade = _read_trade(levels)
    except InputError:
        return {}
    return _list_missing_ends(trade) if can_default_range_decide(trade) else {}


def _list_missing_ends(trade: Trade) -> dict[str, float]:
    ends = zip(("domain.low", "domain.high"), trade.ends, trade.given_ends, strict=True)
    return {name: end for name, end, given in ends if given is None}


def _read_trade(levels: dict[str, Any]) -> Trade:
    """Return the trade of a point, with the limits of all parties."""
    merged = NegotiationScenario.merge_dotted_parameters(_keep_parts(levels, ("domain",)))
    trade: Any = domains.choose(merged["domain"])
    if trade.reads_limits and (missing := _list_missing_ends(trade)):
        with warnings.catch_warnings(action="ignore"):  # the sweep has given its advice
            with_range = NegotiationScenario(**levels | missing).domain
        low, high = trade.given_ends
        trade = with_range.model_copy(update={"low": low, "high": high})
    assert isinstance(trade, Trade)
    return trade
