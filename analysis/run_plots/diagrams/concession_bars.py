"""Concessions on the links of a negotiation: a bar grows from each party towards its partner.

The length of a bar is the utility that the party has given up, as a share of the range from its best to its worst
outcome. With prices from 0 to 100, a bid of 30 and an ask of 80 thus have the shares 0.3 and 0.2, and the bars meet
when the prices do. With several issues, parties can agree before their bars meet, because they value the issues
differently.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ....models.bargaining.session import Table
from ....models.deals.deal import Ending
from ...labels import shortened
from ...styles.style import GREEN, PURPLE, VERMILION
from .dealings import find_acceptable_outcomes
from .plots import Mark, choose_link_size, ways

__all__ = [
    "is_blocked_by_lies",
    "is_mediated",
    "is_signed",
    "list_shown_sessions",
    "mark_concessions",
    "mark_deadlocks",
]

_START = 0.1  # share of a link before its bar begins, so that the bars of a hub do not hide a traitor's ring
_FIRST_TIP = 0.14  # share of a link at which a bar ends before any concession
_PALE = "66"  # the opacity of the bars behind a deal, as the last two digits of a colour


def is_signed(table: Table) -> bool:
    """Return whether a session has a deal, which may have been broken."""
    return table.deal is not None and table.deal.outcome is not None


def is_mediated(table: Table) -> bool:
    """Return whether a session has offers, and all of them are a mediator's."""
    return len(table) > 0 and not any(table.mine)


def list_shown_sessions(tables: Sequence[Table]) -> list[Table]:
    """Return the sessions that have begun and are not outbid."""
    begun = [table for table in tables if len(table) > 0]
    return [table for table in begun if table.ending is not Ending.OUTBID]


def mark_concessions(tables: Sequence[Table], where: Any, *, has_prices: bool) -> list[Mark]:
    """Return the bars of all sessions that have begun and are not outbid. Those behind a deal are pale."""
    shown = list_shown_sessions(tables)
    if not shown:
        return []
    starts, tips = _locate_bars(shown, where)
    signed = np.array([is_signed(table) for table in shown])
    size = 5 * choose_link_size(len(tables))

    marks = []
    for seat, colour in enumerate((GREEN, PURPLE)):
        bars = ways(starts[:, seat], tips[:, seat])
        name = _name_bars(shown, seat, has_prices=has_prices)
        # An invisible point keeps the entry in the legend.
        unsigned_bars = [(np.nan, np.nan)] if signed.all() else bars[~signed]
        marks.append(Mark("line", name, colour, unsigned_bars, size=size, is_transient=True))
        marks.append(Mark("line", "", colour + _PALE, bars[signed], size=1.7 * size, is_transient=True))
    return marks


def mark_deadlocks(blocked: Sequence[Table], where: Any, texts: Sequence[str]) -> list[Mark]:
    """Return a cross between the bars of each blocked session. `texts` is empty, or has a label for each."""
    if not blocked:
        return []
    _, tips = _locate_bars(blocked, where)
    size = min(0.9, 4 / len(where) ** 0.5)  # it shrinks with the nodes
    name = "Lies leave no room for a deal"
    if len(texts) > 1 and len(set(texts)) == 1:  # the key gives a common label once
        name += f" ({', '.join(texts[0].splitlines())})"
        texts = []
    return [Mark("cross", name, VERMILION, tips.mean(axis=1), texts, size, "around" if texts else "tooltip")]


def is_blocked_by_lies(table: Table) -> bool:
    """Return whether a session has failed, and the true limits permit a deal whereas the claimed ones do not."""
    if table.ending in (None, Ending.OUTBID) or is_signed(table):
        return False
    is_possible = find_acceptable_outcomes(table.bargain.profiles).any()
    seems_possible = find_acceptable_outcomes(table.profiles).any()
    return bool(is_possible and not seems_possible)


def _locate_bars(tables: Sequence[Table], where: Any) -> tuple[Any, Any]:
    """Return the starts and the tips of the bars, each with the shape (sessions, seats, 2)."""
    shares = np.array([[_measure_concession(table, seat) for seat in table.seats] for table in tables])
    shares /= np.maximum(shares.sum(axis=1, keepdims=True), 1)  # bars that would overlap only meet
    reaches = _FIRST_TIP + (1 - 2 * _FIRST_TIP) * shares

    parties = where[np.array([table.nodes for table in tables])]
    to_partners = parties[:, ::-1] - parties
    return parties + _START * to_partners, parties + reaches[:, :, None] * to_partners


def _measure_concession(table: Table, seat: int) -> float:
    """Return the share of its range of utilities that a party gives up in the deal, or else in the latest offer."""
    if table.deal is not None and table.deal.outcome is not None:
        outcome = table.deal.outcome
    elif table.mine[seat]:
        outcome = table.mine[seat][-1]
    elif is_mediated(table):
        outcome = table.heard[seat][-1]
    else:
        return 0.0

    utilities = table.bargain.profiles[seat].utilities
    extent = np.ptp(utilities)
    return float((utilities.max() - utilities[outcome]) / extent) if extent else 0.0


def _name_bars(tables: Sequence[Table], seat: int, *, has_prices: bool) -> str:
    """Return the entry in the legend for the bars of one seat."""
    roles = {table.bargain.profiles[seat].name for table in tables}
    role = roles.pop() if len(roles) == 1 else ""
    ordinal = ("first", "second")[seat]
    party = f"{ordinal} party" if role in ("", ordinal) else shortened(role, 20)
    if is_mediated(tables[0]):
        return f"Proposed concession of {party}"
    if has_prices:
        return ("Buyer's bid", "Seller's ask")[seat]
    return f"Concession of {party}"
