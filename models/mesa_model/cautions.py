"""The warnings of `bargain` and `clear` about settings that cost honest agents their deals, or decide who gains.

A single call seldom shows whether a setting matters, so the calls of a model are counted together. A warning contains
no counts, so that a sweep can merge those of its runs.
"""

from collections import Counter
from collections.abc import Sequence
from math import sqrt
from typing import Any

import numpy as np

from ...core.cautions import Caution, issue_caution
from ...core.parameters import is_of_accord
from ..bargaining.procedures.alternating_offers import AlternatingOffers
from ..bargaining.session import Table
from ..deals.deal import Ending
from ..market.price_range import LEAST_SHARE
from ..market.ticks import limits

__all__ = ["Cautions", "exceeds", "get_caution_counts"]

_ATTRIBUTE = "_cautions_of_accord"
_NOTICEABLE = 0.05  # share of the deals from which both agents would gain
_LOSS = f"honest agents at least {100 * _NOTICEABLE:g} % of the deals from which both would gain"
_PROBES = 10  # deals that are examined for each deadline, because a probe takes as long as a bargain
_ROUNDING = 1e-12  # share of an amount
_SHIFT = 0.125  # share of the gain that must move to the other agent
_ULTIMATUM = 0.75  # share of the gain for the author of the last offer


def get_caution_counts(model: object) -> Cautions:
    """Return the counts of a Mesa model."""
    found: Cautions = vars(model).get(_ATTRIBUTE) or vars(model).setdefault(_ATTRIBUTE, Cautions())
    return found


def exceeds(value: Any, cost: Any) -> Any:
    """Return whether a value exceeds a cost by more than a rounding error. Both can be arrays."""
    return value - cost > _ROUNDING * abs(value)


class Cautions:
    """The counts of one model's calls. Each kind of warning is issued once."""

    def __init__(self) -> None:
        self._told: set[str] = set()
        self._bargains = self._lost_bargains = self._units = self._lost_units = 0
        self._failed: set[tuple[float, ...]] = set()  # the agents, the value and the cost of each lost deal
        self._probes: Counter[int] = Counter()  # by deadline
        self._reversals: Counter[int] = Counter()

    def tell(self, key: str, caution: Caution) -> None:
        """Issue a caution, unless the model has had one with this key."""
        if key not in self._told:
            self._told.add(key)
            issue_caution(caution)

    def passes(self, price: float | None, last_round: int, deadline: int) -> bool:
        """Count a bargain if `bargained` would not examine its offers, and return whether it was counted."""
        if price is None:
            if "range" not in self._told:
                return False
        elif self._probes[deadline] < _PROBES and "parity" not in self._told:
            if last_round >= deadline - 2:
                return False
            self._probes[deadline] += 1
        self._bargains += 1
        return True

    def bargained(
        self, table: Table, value: float, cost: float, deadline: int, prices: tuple[float, float] | None
    ) -> None:
        """Count a closed session of two honest agents who could both gain."""
        self._bargains += 1
        if table.agreed is not None and self._probes[deadline] < _PROBES and "parity" not in self._told:
            self._probes[deadline] += 1
            if _parity_decides(table, deadline):
                self._reversals[deadline] += 1
                # in a narrow zone, the last concessions are large at any deadline
                is_wide = prices is None or value - cost >= LEAST_SHARE * (prices[1] - prices[0])
                if is_wide or 2 * self._reversals[deadline] >= _PROBES:
                    self.tell("parity", _describe_parity(deadline, is_wide=is_wide))
        elif table.ending is Ending.DEADLINE and "range" not in self._told and _was_prevented(table):
            deal = (*table.nodes, value, cost)
            if deal in self._failed and self._lost_bargains < self._bargains - 1:
                self._bargains -= 1  # agents who meet again would outweigh those who needed one meeting
                return
            self._failed.add(deal)
            self._lost_bargains += 1
            # a few deals with small gains can be lost by chance
            margin = 0 if value - cost > 0.1 * abs(value) else 2 + sqrt(self._bargains) / 2
            if self._lost_bargains >= _NOTICEABLE * self._bargains + margin:
                self.tell("range", _describe_lost_bargains(deadline, has_prices=prices is not None))

    def cleared(self, values: Sequence[float], costs: Sequence[float], tick: float) -> None:
        """Count the units of honest agents that trade in a competitive market, and those that the tick excludes."""
        number = min(len(values), len(costs))
        pairs = np.array([sorted(values, reverse=True)[:number], sorted(costs)[:number]])
        bids, asks = limits(pairs[:, exceeds(*pairs)], np.array([True, False]), tick)
        self._units += len(bids)
        self._lost_units += (lost := int(np.count_nonzero(bids < asks)))
        if lost and self._lost_units >= _NOTICEABLE * self._units:
            caution = Caution(
                f"{tick=:g} in clear has cost {_LOSS}",
                fix=f"use a smaller tick, such as {tick / 100:g}",
                plain=f"the tick size cost {_LOSS}",
            )
            self.tell("tick", caution)


def _describe_parity(deadline: int, *, is_wide: bool) -> Caution:
    other_fixes = "use a much longer one" if is_wide else "omit prices, or use a much longer one"
    return Caution(
        f"with {deadline=} in bargain, an odd or even deadline decides who gains more",
        fix=f"compare with deadline={deadline + 1}, or {other_fixes}",
        plain="who gains more from a bargain depends on whether the deadline is odd or even",
    )


def _describe_lost_bargains(deadline: int, *, has_prices: bool) -> Caution:
    if has_prices:
        finding = f"the price range, its number of steps and {deadline=} in bargain have cost {_LOSS}"
        fix = "omit prices, or use more steps and a longer deadline"
    else:
        finding = f"{deadline=} in bargain has cost {_LOSS}"
        fix = "use a longer one"
    return Caution(finding, fix=fix, plain=f"the rules of bargaining cost {_LOSS}")


def _was_prevented(table: Table) -> bool:
    """Return whether no price suited both agents, or one of them was still conceding at the deadline."""
    is_conceding = any(len(own) < 2 or own[-1] != own[(len(own) - 1) // 2] for own in table.mine)
    return is_conceding or not (table.bargain.utilities >= 0).all(axis=1).any()


def _parity_decides(table: Table, deadline: int) -> bool:
    """Return whether the other agent would gain more with one round more or less.

    The user's code must not run again. With it, and with tactics that have no plan, the result is whether the last
    offer was a successful ultimatum.
    """
    if table.latest < deadline - 2:
        return False
    lead = _lead(table)
    if all(is_of_accord(type(tactic)) and tactic.keeps_to_plan for tactic in table.tactics):
        for rounds in filter(None, (deadline + 1, deadline - 1)):
            other = Table(
                table.nodes, table.bargain, table.tactics, deadline=rounds, informed=False, luck=float
            )
            if not AlternatingOffers().settle(other):
                break
            if other.agreed is not None and lead * _lead(other) < 0 and abs(lead - _lead(other)) > _SHIFT:
                return True
        else:
            return False
    return table.latest == deadline - 1 and 0.5 + (lead if deadline % 2 else -lead) >= _ULTIMATUM


def _lead(table: Table) -> float:
    """Return the buyer's share of the gain from a deal, minus one half."""
    gains = table.gains()
    return round(float(gains[0] / (gains.sum() or np.inf)) - 0.5, 9)
