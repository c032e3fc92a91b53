"""The checks that the parameters of a market fit together. Each check raises an InputError."""

from contextlib import suppress

import numpy as np

from ...agents.reputation.rules import Reputation
from ...agents.reputation.rules.accusers import Accusers
from ...agents.trader import Buyer, Seller
from ...core.by_party import PerParty
from ...core.errors import InputError
from ...core.parameters import is_of_accord, list_changed_parameters
from ..networks.built import build, build_undirected_network
from .acting import wrong_side
from .default_range import check_default_range
from .defaults import refuse_missing_trader
from .price_range import Spread, spreads
from .setup import seat_traders_and_name_nodes
from .supply_demand import Schedules
from .ticks import permitted
from .valuations.shocks import Shocks
lazy from .scenario import MarketScenario

__all__ = ["check_scenario", "check_schedules"]

_DRAWS = 20
_MOST_TICKS = 2.0**52  # limit for prices, because larger numbers of ticks would be rounded


def check_scenario(scenario: MarketScenario) -> None:
    """Check everything that can be checked before a run, once the dependent defaults are set."""
    _check_strategies(scenario)
    _check_reputation(scenario)
    if scenario.default_of("trader") is None and "trader" not in scenario.model_fields_set:
        raise refuse_missing_trader(scenario)

    is_referred_to = (
        scenario.interventions or scenario.traders.by_name or isinstance(scenario.valuation, Shocks)
    )
    if is_referred_to or not scenario.valuation.is_random:
        _check_draw(scenario, np.random.default_rng(0))
    elif scenario.traitors or scenario.topology is not None:
        _check_draws(scenario)
    else:  # a draw costs time, and only its price range matters here
        _check_tick(spreads(scenario.valuation)[-1], scenario.tick)
    check_default_range(scenario)


def check_schedules(scenario: MarketScenario, schedules: Schedules) -> None:
    """Raise InputError unless the tick, the interventions and the number of periods suit supply and demand."""
    _check_tick(schedules.stages[-1], scenario.tick)
    scenario.interventions.check(schedules.stages[-1], scenario.tick)
    if schedules.shocks and (last := schedules.shocks[-1][0]) > scenario.periods:
        raise InputError(
            f"the valuation changes in period {last}, but periods={scenario.periods}",
            f"use periods >= {last}",
            changes=[("periods", last)],
        )


def _check_strategies(scenario: MarketScenario) -> None:
    own = scenario.trader.by_node if isinstance(scenario.trader, PerParty) else ()
    if own and (unused := sorted(list_changed_parameters(scenario) & {"sellers", "mix"})):
        raise InputError(f"trader={scenario.trader} gives all traders their strategies", f"omit {unused[0]}")
    if len(scenario.mix.shares) > 1 and not scenario.mix.rest:
        buyers, sellers = scenario.does_mix_apply_to_each_side(scenario.valuation.build_example())
        replaced = {"sellers": sellers, "trader": buyers and (sellers or scenario.sellers is not None)}
        changed = [name for name in replaced if name in list_changed_parameters(scenario)]
        idle = [name for name in changed if replaced[name]]
        if idle:
            name = idle[0]
            raise InputError(
                f"{name}={getattr(scenario, name)} has no effect, because the shares of mix={scenario.mix} sum to 1",
                f"omit {name}, lower the shares, or use mix_side={'buyers' if name == 'sellers' else 'sellers'}",
            )
    for strategy, other in zip(scenario.sides, (Seller, Buyer), strict=True):
        kind = getattr(type(strategy), "agent_class", object)
        if issubclass(kind, other) and not (own or scenario.mix.shares or scenario.traders.by_name):
            raise wrong_side(kind)
    for strategy in scenario.used_strategies:
        strategy.check(scenario.institution, scenario.valuation, disturbed=scenario.disturbed)


def _check_reputation(scenario: MarketScenario) -> None:
    if not isinstance(scenario.reputation, Reputation):
        raise InputError(
            f"reputation={scenario.reputation} is not a reputation system",
            "derive it from accord.agents.Reputation",
        )
    if (
        isinstance(scenario.reputation, Accusers)
        and scenario.reputation.deposit
        and not scenario.reputation.record
    ):
        raise InputError(
            f"reputation={scenario.reputation}: a deposit needs the record",
            "use record=true",
            setting="reputation",
            changes=[("reputation.record", "true")],
        )
    choosers = [f"{own.__name__}.deals_with" for own in scenario.agent_classes if own.defines("deals_with")]
    refuser = f"reputation={scenario.reputation}" if scenario.remembers else next(iter(choosers), "")
    if refuser and not scenario.institution.respects_refusals:
        raise InputError(
            f"{refuser}: institution={scenario.institution} does not let traders refuse each other",
            "use institution=call-auction, continuous-double-auction or posted-prices",
            changes=[("institution", "call-auction"), ("reputation", "none")],
        )
    if refuser and scenario.network is None:
        n = scenario.valuation.build_example().n
        raise InputError(
            f"{refuser} needs a network, because traders can refuse each other only if they deal in pairs",
            f"add network=complete(n={n})",
            changes=[("network", f"complete(n={n})")],
        )


def _check_draw(scenario: MarketScenario, rng: np.random.Generator) -> None:
    schedules = build(scenario.valuation, rng)
    check_schedules(scenario, schedules)
    if scenario.topology is None:
        scenario.check_parties_fit_network(scenario.build_all_to_all_network(schedules))
    elif not scenario.topology.is_random:
        network = build_undirected_network(scenario.topology, rng)
        network, _ = seat_traders_and_name_nodes(network, schedules, scenario, rng)
        scenario.check_parties_fit_network(network)


def _check_draws(scenario: MarketScenario) -> None:
    """Raise InputError if several draws all fail. The draws of a user's valuation can differ in their traders."""
    rng = np.random.default_rng(0)
    for _ in range(0 if is_of_accord(type(scenario.valuation)) else _DRAWS):
        with suppress(InputError):
            return _check_draw(scenario, rng)
    return _check_draw(scenario, rng)


def _check_tick(schedules: Schedules | Spread, tick: float) -> None:
    """Raise InputError unless the tick allows at least two prices, and money can be counted exactly in ticks."""
    largest = max(abs(schedules.low), abs(schedules.high))
    if largest / tick > _MOST_TICKS:
        raise InputError(
            f"tick={tick:g} is too small for exact sums of prices up to {largest:g}",
            f"use tick >= {2 * largest / _MOST_TICKS:.1g}",
        )
    lowest, highest = permitted(schedules.low, schedules.high, tick)
    if highest - lowest < 1:
        raise InputError(
            f"tick={tick:g} allows fewer than two prices from {schedules.low:g} to {schedules.high:g}",
            f"use tick <= {(schedules.high - schedules.low) / 2:g}",
        )
