"""The defaults of a market that depend on its other parameters: the strategy, the periods and the shouts."""

from typing import Final

from ...agents.language.speaker import find_language_model_parts
from ...agents.market.traders.equilibrium import Equilibrium
from ...core.by_party import walk_named_parts
from ...core.errors import InputError
from .valuations import Valuation
from .valuations.common_values import CommonValues
from .valuations.private_values import PrivateValues
lazy from .scenario import MarketScenario

__all__ = ["count_default_shouts", "implies_equilibrium_bids", "repeats_first_period"]

_SHOUTS_PER_UNIT: Final = 50
_FIXED_SHOUTS: Final = 200


def count_default_shouts(scenario: MarketScenario) -> int:
    """Return 50 shouts for each unit, unless each shout is a request to a language model or a person.

    A language model as a conduct is not asked for shouts, so its runs get as many as their honest controls.
    """
    if not scenario.institution.counts_shouts:
        return _FIXED_SHOUTS
    if any(trader.needs_briefing or find_language_model_parts(trader) for trader in scenario.used_strategies):
        return _FIXED_SHOUTS
    return _SHOUTS_PER_UNIT * scenario.valuation.count_units()


def implies_equilibrium_bids(scenario: MarketScenario) -> bool:
    """Return whether the default strategy is `equilibrium`. Raise InputError if an auction has no default strategy."""
    if not _has_auction_values(scenario.valuation):
        return False
    if _is_equilibrium_known(scenario, disturbed=scenario.disturbed):
        return True
    if "trader" not in scenario.model_fields_set and _needs_trader(scenario):
        changes = [("trader", "truthful")]
        if scenario.disturbed == "network":
            changes.append(("network", "None"))
        raise InputError(_ask_for_trader(scenario), changes=changes)
    return False


def repeats_first_period(scenario: MarketScenario) -> bool:
    """Return whether equilibrium bidders would make the same bids in each period."""
    return isinstance(scenario.trader, Equilibrium) and not scenario.valuation.redraws


def _has_auction_values(valuation: Valuation) -> bool:
    """Return whether a valuation is `private-values` or `common-values`, or is made from one of them."""
    parts = [valuation, *(part for _, part in walk_named_parts(valuation))]
    return any(isinstance(part, PrivateValues | CommonValues) for part in parts)


def _is_equilibrium_known(scenario: MarketScenario, *, disturbed: str) -> bool:
    try:
        Equilibrium().check(scenario.institution, scenario.valuation, disturbed=disturbed)
    except InputError:
        return False
    return True


def _needs_trader(scenario: MarketScenario) -> bool:
    """Return whether `sellers`, `mix` and `traders` leave somebody with the strategy `trader`."""
    schedules = scenario.valuation.build_example()
    named = scenario.traders.by_name
    if len(named) == schedules.n:
        return False

    has_rest = bool(scenario.mix.rest)
    mixes_buyers, mixes_sellers = scenario.does_mix_apply_to_each_side(schedules)
    users: list[str] = []
    if has_rest or not mixes_buyers:
        users += schedules.labels[: schedules.buyers]
    if scenario.sellers is None and (has_rest or not mixes_sellers):
        users += schedules.labels[schedules.buyers :]
    return any(name not in named for name in users)


def _ask_for_trader(scenario: MarketScenario) -> str:
    valuation, institution = scenario.valuation, scenario.institution
    finding = f"valuation={valuation} implies equilibrium bids, but none are known"
    fix = "choose a trader, such as trader=truthful, shaded or zero-intelligence"
    if not isinstance(valuation, PrivateValues | CommonValues):
        return f"{finding} for shifted or changing values; {fix}"
    if _is_equilibrium_known(scenario, disturbed=""):
        return f"{finding} with the parameter {scenario.disturbed}; {fix}"

    formats = valuation.beliefs.formats
    if getattr(institution, "format", None) not in formats:
        fix += f", or use institution={formats[0]}"
    return f"{finding} for institution={institution}; {fix}"
