"""Sealed orders from outside: the checks of the prices that a program submits before a period."""

from collections.abc import Mapping
from typing import Any

import numpy as np

from ...agents.market.traders import ROUNDING
from ...core.errors import InputError, quote_value
from .institutions import Institution, SealedBids
from .institutions.all_pay import AllPay
from .institutions.call_auction import CallAuction
from .session import Session

__all__ = ["prices_to_sealed_orders", "require_sealed_bids"]


def require_sealed_bids(institution: Institution) -> None:
    """Raise InputError unless traders can name all their prices before a period."""
    if not isinstance(institution, SealedBids | AllPay | CallAuction):
        raise InputError(
            f"institution={institution} has no sealed orders, so its prices cannot be given before a period",
            "use institution=first-price, second-price, all-pay, call-auction or uniform-price",
            changes=[("institution", "first-price")],
        )


def prices_to_sealed_orders(
    session: Session, prices: Mapping[int, Any], ends: tuple[float, float]
) -> dict[int, list[float]]:
    """Return the price of each unit of some traders in ticks. Raise InputError if a node or a price is invalid.

    `ends` has the lowest and the highest price that some period permits, in ticks. The session treats the ends of a
    narrower range like a floor and a ceiling.
    """
    low, high = ends
    n = len(session.buys)
    amount = session.accounts.amount

    orders = {}
    for node, given in prices.items():
        if not (isinstance(node, int | np.integer) and 0 <= node < n):
            raise InputError(f"{quote_value(node)} is not a trader", f"use a node from 0 to {n - 1}")

        units = len(session.claims[node])
        try:
            ticks = np.broadcast_to(np.asarray(given, dtype=float), units) / session.tick
        except TypeError, ValueError:
            raise InputError(
                f"the trader {node} got the prices {quote_value(given)}",
                f"give one number, or a list of {units}",
            ) from None

        whole = np.round(ticks) + 0.0  # 0, and not -0
        if ((whole < low) | (whole > high)).any() or (abs(ticks - whole) > ROUNDING).any():
            raise InputError(
                f"the trader {node} cannot name {quote_value(given)}",
                f"use multiples of {session.tick:g} from "
                f"{amount(low):g} to {amount(high):g}, or None for no order",
            )
        orders[int(node)] = whole.tolist()
    return orders
