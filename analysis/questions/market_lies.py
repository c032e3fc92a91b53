"""The lies that a search tries in a market with theft or a reputation, and the values of their parameters.

A parameter is searched only if it can change the runs of the market, and only in the range in which it does so.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.breach import Breach
from ...agents.conducts.slander import Slander
from ...models.market.scenario import MarketScenario
from ...models.networks.built import build
from ...models.scenario import Scenario

__all__ = ["STARTS", "Options", "market_options", "takes_accusations"]

Options = Mapping[tuple[type[Conduct], str], Sequence[Any]]
"""For a class of conducts and one of its parameters, the values that are searched after the default, in order."""

STARTS: tuple[Mapping[str, float], ...] = (
    {"lure": 0},
    {"lure": 0, "rename": 0},
    {"lure": 0, "prey": 0},
    {"lure": 0, "start": 0.5},
    {"lure": 0, "prey": 0, "share": 0.5},
    {"lure": 0, "drain": 0},
    {"lure": 0, "careful": 0, "quiet": 0, "start": 0.8},
    {"lure": 0, "defenceless": 0},
)
"""The attacks with which a search begins: the parameters that are set, and their places in `Options`, from 0 to 1.

They need several parameters at once, so random proposals rarely find them.
"""

_DIVISIONS = 20  # number of equal intervals into which the ranges of the prices and probabilities are divided


def takes_accusations(scenario: Scenario) -> bool:
    """Return whether a scenario is a market in which traders can accuse each other."""
    return isinstance(scenario, MarketScenario) and scenario.reputation.takes_accusations


def market_options(scenario: Scenario, conduct: Conduct) -> Options:
    """Return the values of the parameters of `breach` and `slander`; none without theft and without a reputation.

    If the conduct joins several others, the traitors can take different roles.
    """
    if not isinstance(scenario, MarketScenario):
        return {}
    if scenario.escrow and not scenario.remembers:  # escrow prevents theft, and there is no reputation
        return {}

    periods = min(scenario.periods, scenario.max_steps)
    traitors = scenario.traitors
    # `low` and `high` limit the prices in the last stage of the market.
    schedules = build(scenario.valuation, np.random.default_rng(0)).stages[-1]
    # Prices and probabilities leave out both ends of their ranges.
    prices = np.linspace(schedules.low, schedules.high, _DIVISIONS + 1)[1:-1]
    rounded_prices = [float(f"{price:.4g}") for price in prices]
    probabilities = [step / _DIVISIONS for step in range(1, _DIVISIONS)]

    # In a joined conduct such as "breach + slander", `share` is the share of the traitors that take one of the roles.
    # The shares 1/traitors, 2/traitors, ... are rounded down to three decimals, because a conduct rounds its number of
    # traitors up.
    shares = []
    if len(conduct.joined) > 1:
        shares = [((1000 * count) // traitors) / 1000 for count in range(1, traitors)]

    has_accusations = takes_accusations(scenario)
    has_quota = has_accusations and getattr(scenario.reputation, "quota", None) is not None
    # A parameter with an empty list keeps its default.
    true_with_accusations = [True] if has_accusations else []
    true_with_quota = [True] if has_quota else []
    return {
        (Breach, "p"): probabilities,
        (Breach, "start"): range(2, periods + 1),
        (Breach, "above"): rounded_prices,
        (Breach, "prey"): true_with_accusations,
        (Breach, "rename"): range(periods - 1) if scenario.remembers else [],
        (Breach, "lure"): [True],
        (Breach, "share"): shares,
        (Breach, "careful"): true_with_accusations,
        (Breach, "defenceless"): true_with_quota,
        (Breach, "drain"): true_with_quota if traitors > 1 else [],
        (Slander, "quiet"): true_with_accusations,
        (Slander, "start"): range(2, periods + 1),
        (Slander, "patient"): true_with_accusations,
        (Slander, "share"): shares,
    }
