"""What an agent knows when it deals, and how accord calls its methods.

An agent gets all that it may know as an argument, so its own attributes, such as ``price``, stay free. The methods
that accord calls are the hooks. The page docs/agent-interface.md lists them.
"""

from collections.abc import Iterator, Mapping, Sequence
from difflib import get_close_matches
from functools import lru_cache
from inspect import isfunction
from math import inf, isfinite
from numbers import Real
from types import CodeType
from typing import Any, NamedTuple

import numpy as np

from ...core.code_owners import is_own_definition
from ...core.errors import InputError, quote_value
from ...core.signatures import read_members
from ..bargaining.outcomes import Continuous
from ..bargaining.view import View
from .acting import Acting

__all__ = ["HOOKS", "KnownDeal", "MarketTurn", "TableTurn", "call", "hooks", "sold", "unnamed_methods"]

HOOKS = ("name_price", "answer_offer", "deals_with", "honours", "remember_deal")


class MarketTurn(NamedTuple):
    """What a trader knows when ``name_price`` is called. All amounts are in units of money."""

    value: float  # of the next unit: a buyer's value or a seller's cost
    buys: bool
    low: float
    high: float
    best: float | None  # the best standing quote that the agent can meet
    prices: Sequence[float]  # of the deals that the agent has heard of
    period: int
    fines: float = 0.0  # the deposits that the agent has lost so far, minus those that it has received


class TableTurn:
    """The argument of ``answer_offer``. Offers are dicts by issue.

    Gains are relative to the outside option, and are not discounted.
    """

    offer: dict[str, Any] | None  # the offer to answer; None for the agent that begins
    partner: int
    round: int
    time: float  # from 0 to 1 at the deadline
    best: float  # the greatest possible gain

    def __init__(self, view: View, offer: int | None) -> None:
        self._space = view.space
        self._profile = view.profile
        self.offer = None if offer is None else view.space.outcome(offer)
        self.partner = view.partners[0]
        self.round = view.round
        self.time = view.time
        self.best = view.profile.best - view.profile.reservation

    def gain(self, offer: Mapping[str, Any] | None) -> float:
        """Return the agent's gain from an offer; minus infinity for None."""
        if offer is None:
            return -inf
        return round(float(self._profile.utilities[self.index(offer)]) - self._profile.reservation, 12)

    def asking(self, gain: float) -> dict[str, Any]:
        """Return the most modest offer that gives the agent at least this gain, or else its best offer."""
        least = self._profile.reservation
        wanted = max(least + gain - self._profile.rounding, least)
        return self._space.outcome(int(self._profile.above(wanted)))

    def index(self, offer: Mapping[str, Any]) -> int:
        """Return the number of an offer. A number that is not on the grid of its issue goes to the nearest step."""
        if not isinstance(offer, Mapping):
            raise InputError(f"{quote_value(offer)} is not an offer", f"give a dict such as {self.asking(0)}")
        nearest = dict(offer)
        for issue, size in zip(self._space.issues, self._space.shape, strict=True):
            number = offer.get(issue.name)
            if isinstance(issue, Continuous) and isinstance(number, Real) and isfinite(number):
                share = min(max((float(number) - issue.low) / (issue.high - issue.low), 0), 1)
                nearest[issue.name] = issue.value(round(share * (size - 1)))
        return self._space.index(nearest)


class KnownDeal(NamedTuple):
    """The argument of ``honours`` and ``remember_deal``: one party's view of a deal or a failed negotiation."""

    partner: int
    terms: dict[str, Any] | None  # such as {"price": 40.0}; None without an agreement
    gain: float  # in `honours`: if both keep the deal; in `remember_deal`: as it turned out
    loot: float = 0.0  # the gain if only this party breaks the deal
    ending: str = "agreed"
    cheated: bool = False  # whether the partner broke the deal
    deposit: float = 0.0  # the money that each trader pledges; `gain` and `loot` do not include it
    stake: float = 0.0  # the deposit if the partner's accusation for this deal would take it, or else 0
    fines: float = 0.0  # as in `MarketTurn`

    @property
    def price(self) -> float | Any:  # with None in the type, users would have to test it in every sum
        """The agreed price; None without an agreement, or if no issue is called "price"."""
        return (self.terms or {}).get("price")


def sold(
    partner: int, price: float, worth: float, broke: Sequence[bool], *, buys: bool, escrow: bool, tax: float
) -> KnownDeal:
    """Return the sale of a unit as one party knows it. `broke` says whether it and its partner broke the deal."""
    if escrow:
        loot, loss = 0.0, 0.0
    elif buys:
        loot, loss = worth, price
    else:
        loot, loss = price, worth

    if not any(broke):
        gain = worth - price if buys else price - tax - worth
        return KnownDeal(partner, {"price": price}, gain, loot)

    if all(broke):
        gain = 0.0
    elif broke[0]:
        gain = loot
    else:
        gain = 0.0 - loss
    return KnownDeal(partner, {"price": price}, gain, loot, "breached", broke[1])


@lru_cache(maxsize=256)
def hooks(kind: type, names: tuple[str, ...] = HOOKS) -> frozenset[str]:
    """Return the hooks that a class has.

    Raises InputError if a method has nearly the name of a missing hook, and no other method calls it.
    """
    methods = [name for name in dir(kind) if callable(getattr(kind, name, None))]
    unnamed = unnamed_methods(kind)
    uncalled = [name for name in methods if name in unnamed or not isfunction(getattr(kind, name))]
    for missing in sorted({*names} - {*methods}):
        if similar := get_close_matches(missing, uncalled, 1, 0.85):
            raise InputError(f"{kind.__name__}.{similar[0]} would not be called", f"name it {missing}")
    return frozenset(names).intersection(methods)


def call(agent: object, hook: str, *values: Any, otherwise: Any = None) -> Any:
    """Call a hook of an agent, or return `otherwise` if it has none. A boolean `otherwise` demands a boolean."""
    method: Any = getattr(agent, hook, None)
    if not callable(method):
        return otherwise
    if isinstance(agent, Acting) and agent._acts:
        answer = agent._stage.call(agent, lambda _: method(*values))
    else:
        answer = method(*values)
    if isinstance(otherwise, bool) and not isinstance(answer, bool | np.bool_):
        raise InputError(
            f"{type(agent).__name__}.{hook} returned {quote_value(answer)}", "return True or False"
        )
    return answer


def unnamed_methods(kind: type, *callers: type) -> set[str]:
    """Return the methods that the user has written, and that no other method of this class or the callers names."""
    named: set[str] = set()
    for caller in (kind, *callers):
        for name, code in _find_own_methods(caller).items():
            named |= set(_names(code)) - {name}
    return _find_own_methods(kind).keys() - named


def _find_own_methods(kind: type) -> dict[str, CodeType]:
    methods = {name: method for base in reversed(kind.__mro__) for name, method in read_members(base).items()}
    return {
        name: method.__code__
        for name, method in methods.items()
        if isfunction(method) and is_own_definition(method)
    }


def _names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names(constant)
