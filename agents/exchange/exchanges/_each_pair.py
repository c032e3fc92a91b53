"""Calls of an exchange rule: one for each pair or party, unless the rule takes arrays."""

from dataclasses import fields
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....core.array_types import Indices
from ....core.party_calls import call_for_each_party, takes_arrays
from ._base import ExchangeRule, TradingPairs, Units, Values

__all__ = ["apply_rule", "compute_transfers", "measure_wealth"]


def compute_transfers(rule: ExchangeRule, pairs: TradingPairs) -> Units:
    """Return the result of `ExchangeRule.transfer` for all pairs."""
    if rule.meets_many_pairs:
        return rule.transfer(pairs)

    count = len(pairs.price)
    arrays = [_give_entry_to_each(getattr(pairs, field.name), count) for field in fields(pairs)]

    def transfer(pair: Indices) -> Units:
        return rule.transfer(TradingPairs(*(array[..., pair] for array in arrays)))

    return call_for_each_party(rule.transfer, np.arange(count), transfer, np.int64, (rule.goods,))


def apply_rule(rule: ExchangeRule, name: str, *arguments: NDArray[Any]) -> NDArray[Any]:
    """Return the result of `price`, `rates` or `better`, (k,). The last axis of each argument has k entries."""
    method = getattr(rule, name)
    if rule.meets_many_pairs or getattr(type(rule), name) is getattr(ExchangeRule, name):
        results: NDArray[Any] = method(*arguments)
        return results

    count = arguments[0].shape[-1]
    arrays = [_give_entry_to_each(argument, count) for argument in arguments]

    def apply(entry: Indices) -> Any:
        return method(*(array[..., entry] for array in arrays))

    return call_for_each_party(method, np.arange(count), apply, bool if name == "better" else float)


def measure_wealth(rule: ExchangeRule, holdings: Values, exponents: Values) -> Values:
    """Return the result of `ExchangeRule.wealth` for all parties, (n,)."""
    if takes_arrays(rule, "wealth") or type(rule).wealth is ExchangeRule.wealth:
        return rule.wealth(holdings, exponents)

    def measure(party: Indices) -> Values:
        return rule.wealth(holdings[party], exponents[party])

    return call_for_each_party(rule.wealth, np.arange(len(holdings)), measure, float)


def _give_entry_to_each(array: NDArray[Any], count: int) -> NDArray[Any]:
    """Return an array whose last axis has `count` entries. The odds for money are one number for all."""
    return np.broadcast_to(array, (*np.shape(array)[:-1], count))
