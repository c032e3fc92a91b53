"""The defaults of a market that depend on its other parameters: the strategy, the periods and the shouts."""

from typing import Final

from ...agents.language.speaker import find_language_model_parts
from ...agents.market.traders import Trader
from ...agents.market.traders.equilibrium import Equilibrium
from ...agents.market.traders.truthful import Truthful
from ...agents.market.traders.zero_intelligence import ZeroIntelligence
from ...core.by_party import walk_named_parts
from ...core.errors import InputError
from .institutions.call_auction import CallAuction
from .institutions.second_price import SecondPrice
from .valuations import Valuation
from .valuations.common_values import CommonValues
from .valuations.private_values import PrivateValues
lazy from .scenario import MarketScenario

__all__ = [
    "count_default_shouts",
    "derive_default_trader",
    "needs_trader",
    "refuse_missing_trader",
    "repeats_first_period",
]

_SHOUTS_PER_UNIT: Final = 50
_FIXED_SHOUTS: Final = 200
_CHOOSE_TRADER: Final = "choose a trader, such as trader=truthful, shaded or zero-intelligence"


def count_default_shouts(scenario: MarketScenario) -> int:
    """Return 50 shouts for each unit, unless each shout is a request to a language model or a person.

    A language model as a conduct is not asked for shouts, so its runs get as many as their honest controls.
    """
    if not scenario.institution.counts_shouts:
        return _FIXED_SHOUTS
    if any(trader.needs_briefing or find_language_model_parts(trader) for trader in scenario.used_strategies):
        return _FIXED_SHOUTS
    return _SHOUTS_PER_UNIT * scenario.valuation.count_units()


def derive_default_trader(scenario: MarketScenario) -> Trader | None:
    """Return the default strategy; None if the user must choose one."""
    valuation, institution = scenario.valuation, scenario.institution
    has_auction_values = _is_made_from(valuation, PrivateValues, CommonValues)
    if has_auction_values and _is_equilibrium_known(scenario, disturbed=scenario.disturbed):
        return Equilibrium()
    if not needs_trader(scenario):
        return ZeroIntelligence()
    # a bidder who bids its signal of a common value suffers the winner's curse
    if isinstance(institution, CallAuction | SecondPrice) and not _is_made_from(valuation, CommonValues):
        return Truthful()
    # random quotes find the deals only if traders can try again
    return ZeroIntelligence() if institution.counts_shouts and not has_auction_values else None


def refuse_missing_trader(scenario: MarketScenario) -> InputError:
    """Return the error for a market without a default strategy."""
    changes = [("trader", "truthful")]
    if not _is_made_from(scenario.valuation, PrivateValues, CommonValues):
        return InputError(
            f"institution={scenario.institution} has no default trader, because each trader quotes only once, so "
            "its strategy decides the results",
            _CHOOSE_TRADER,
            changes=changes,
        )
    if scenario.disturbed == "network":
        changes.append(("network", "None"))
    return InputError(_ask_for_trader(scenario), changes=changes)


def repeats_first_period(scenario: MarketScenario) -> bool:
    """Return whether equilibrium bidders would make the same bids in each period."""
    return isinstance(scenario.trader, Equilibrium) and not scenario.valuation.redraws


def _is_made_from(valuation: Valuation, *kinds: type[Valuation]) -> bool:
    """Return whether a valuation or one of its parts belongs to one of these classes."""
    parts = [valuation, *(part for _, part in walk_named_parts(valuation))]
    return any(isinstance(part, kinds) for part in parts)


def _is_equilibrium_known(scenario: MarketScenario, *, disturbed: str) -> bool:
    try:
        Equilibrium().check(scenario.institution, scenario.valuation, disturbed=disturbed)
    except InputError:
        return False
    return True


def needs_trader(scenario: MarketScenario) -> bool:
    """Return whether `sellers`, `mix` and `traders` leave somebody with the strategy `trader`."""
    named = scenario.traders.by_name
    if not (named or scenario.mix.shares):
        return True  # a random valuation costs time

    schedules = scenario.valuation.build_example()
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
    fix = _CHOOSE_TRADER
    if not isinstance(valuation, PrivateValues | CommonValues):
        return f"{finding} for shifted or changing values; {fix}"
    if _is_equilibrium_known(scenario, disturbed=""):
        return f"{finding} with the parameter {scenario.disturbed}; {fix}"

    formats = valuation.beliefs.formats
    if getattr(institution, "format", None) not in formats:
        fix += f", or use institution={formats[0]}"
    return f"{finding} for institution={institution}; {fix}"
