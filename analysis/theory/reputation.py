"""Reputation in markets: how much harm traitors can do, whatever their lies and whatever the network.

The bounds count traders and deals, and not money. Each new name of a traitor counts as a further traitor. The bounds of
`accusers` need the record, one unit for each trader in a period, and accusations that never lapse.

*Bans.* A ban needs q accusations. An honest trader is accused by a traitor, which has `quota` accusations, or after an
accident. *Broken deals.* A traitor has one deal in a period, so q victims that can accuse ban it before its next deal.
Any other victim has used up its quota with true accusations, and each traitor can cheat it only once.
"""

from math import nan
from typing import NamedTuple

from ...agents.reputation.rules import Reputation
from ...agents.reputation.rules.accusers import Accusers
from ...core.errors import InputError

__all__ = ["Bounds", "bounds", "gain_of_last_breach", "most_cheated_by_experience"]


class Bounds(NamedTuple):
    """How many honest traders can be banned, and how many deals with them traitors can break; NaN if unknown."""

    banned: float = nan
    cheated: float = nan


def most_cheated_by_experience(traitors: int, partners: int, units: int = 1) -> int:
    """Return how many deals with honest traders the traitors can break under the rule `own`, or under `accusers`.

    Each traitor has at most `partners` honest neighbours on the other side, and trades at most `units` units in a
    period. It cheats each of them in at most one period. All arguments must be at least 0.

    >>> most_cheated_by_experience(traitors=4, partners=20)
    80
    """
    _check_counts(traitors=traitors, partners=partners, units=units)
    return traitors * partners * units


def bounds(rule: Reputation, traitors: int, accidents: int = 0, units: int = 1) -> Bounds:
    """Return the bounds of the rule `accusers`. They are NaN for other rules, and if an assumption does not hold.

    Parameters
    ----------
    rule
        The reputation system.
    traitors, accidents
        The number of names that the traitors use, and the number of accidents of honest traders; at least 0.
    units
        The greatest number of units of a trader in a period; at least 0.

    Examples
    --------
    >>> bounds(Accusers(q=3, quota=2), traitors=4), bounds(Accusers(q=3, quota=None), traitors=4)
    (Bounds(banned=2, cheated=36), Bounds(banned=inf, cheated=12))
    >>> bounds(Accusers(record=False), traitors=4)
    Bounds(banned=nan, cheated=nan)
    """
    _check_counts(traitors=traitors, accidents=accidents, units=units)
    if type(rule) is not Accusers or not rule.record or rule.forget is not None or units > 1:
        return Bounds()
    return Bounds(rule.most_banned(traitors, accidents), rule.most_cheated(traitors, accidents))


def gain_of_last_breach(loot: float, gain: float, remaining: int) -> float:
    """Return what a trader gains by the breach that ends its trade. The breach pays if the result is positive.

    Parameters
    ----------
    loot
        What the trader keeps by breaking the deal: a buyer keeps the price, and a seller the cost of its unit.
    gain
        Its expected gain in each later period if it stays honest.
    remaining
        The number of later periods; at least 0.

    Examples
    --------
    >>> [gain_of_last_breach(loot=2, gain=0.5, remaining=periods) for periods in (1, 4, 10)]
    [1.5, 0.0, -3.0]
    """
    _check_counts(remaining=remaining)
    return loot - gain * remaining


def _check_counts(**counts: int) -> None:
    for name, count in counts.items():
        if count < 0:
            raise InputError(f"{name}={count} is negative", f"use {name} >= 0")
