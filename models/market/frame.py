"""The columns that a market adds to the frame `deals`, and its frame `offers`."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.columns import Column
from ...core.errors import InputError
from ..deals.frame import deal_outcomes
from ..records import PARTY_POSITION
from .judge import Account
from .session import Session

__all__ = ["DEAL_OUTCOMES", "OFFER_OUTCOMES", "build_offer_columns", "build_transaction_columns"]

DEAL_OUTCOMES: dict[str, Column] = {
    **deal_outcomes(Column.of_money("price of the unit")),
    "period": Column.of_integer("trading period, from 1"),
    "buyer": Column.of_text("name of the buyer, as in the column `label` of `parties`"),
    "seller": Column.of_text("name of the seller"),
    "buyer_type": Column.of_text("strategy of the buyer"),
    "seller_type": Column.of_text("strategy of the seller"),
    "value": Column.of_value("true value of the unit to the buyer"),
    "cost": Column.of_value("true cost of the unit to the seller, without the tax"),
    "price": Column.of_money("price that the buyer pays; it includes the tax"),
    "buyer_surplus": Column.of_value("value minus price; a broken deal counts only what moved"),
    "seller_surplus": Column.of_value("price minus tax and cost; a broken deal counts only what moved"),
    "broken_by": Column.of_text(
        "who broke the deal, on purpose or by accident: buyer, seller or both; empty if it was honoured"
    ),
}
"""All columns of the frame `deals` of a market."""

OFFER_OUTCOMES: dict[str, Column] = {
    "period": DEAL_OUTCOMES["period"],
    "deals_before": Column.of_deals("number of the run's deals before this offer"),
    "party": PARTY_POSITION,
    "label": Column.of_text("name of the trader"),
    "move": Column.of_text("bid or ask"),
    "price": Column.of_money("price that the trader quoted or submitted; it includes the tax"),
    "listener": Column.of_integer(
        "position of the listener among the nodes, if a traitor quotes to each one; otherwise -1"
    ),
}


def build_offer_columns(session: Session) -> dict[str, NDArray[Any]]:
    """Return the columns of `OFFER_OUTCOMES`, in the order of time."""
    if session.offers is None:
        raise InputError("this market does not record its offers", 'create it with record=["offers"]')
    period, deals, party, listener, _ = np.array(session.offers).reshape(-1, 5).T.astype(np.int64)
    return {
        "period": period,
        "deals_before": deals,
        "party": party,
        "label": np.array(session.network.node_labels, dtype=object)[party],
        "move": np.where(session.buys[party], "bid", "ask").astype(object),
        "price": np.array([session.accounts.amount(offer[-1]) for offer in session.offers], dtype=np.float64),
        "listener": listener,
    }


def build_transaction_columns(account: Account, types: Sequence[str]) -> dict[str, NDArray[Any]]:
    """Return the columns of `DEAL_OUTCOMES` that only markets have. `types` has the strategy of each trader."""
    session = account.session
    entries = list(account.entries())
    buyers, sellers = np.array([deal.parties for _, deal, _ in entries], dtype=np.intp).reshape(-1, 2).T
    worths = [
        [session.history[period - 1].worths[node][unit] for node, unit in units]
        for period, _, units in entries
    ]
    value, cost = np.array(worths, dtype=np.float64).reshape(-1, 2).T
    price = np.array([deal.outcome for _, deal, _ in entries], dtype=np.float64)

    broken = [session.broken_by.get(place, ()) for place in range(len(entries))]
    unpaid, unsent = (
        np.array([node in nodes for node, nodes in zip(side.tolist(), broken, strict=True)], dtype=np.bool_)
        for side in (buyers, sellers)
    )
    kept = ~(unpaid | unsent)
    paid, sent = (kept, kept) if session.escrow else (~unpaid, ~unsent)

    names = np.array(session.network.node_labels, dtype=object)
    strategies = np.array(types, dtype=object)
    return {
        "period": np.array([period for period, _, _ in entries], dtype=np.int64),
        "buyer": names[buyers],
        "seller": names[sellers],
        "buyer_type": strategies[buyers],
        "seller_type": strategies[sellers],
        "value": value,
        "cost": cost,
        "price": price,
        "buyer_surplus": np.where(sent, value, 0.0) - np.where(paid, price, 0.0),
        "seller_surplus": np.where(paid, price - kept * session.interventions.tax, 0.0)
        - np.where(sent, cost, 0.0),
        "broken_by": np.array(["", "buyer", "seller", "both"], dtype=object)[unpaid + 2 * unsent],
    }
