"""The record of the deals that the agents of a Mesa model have made with `bargain` and `clear`."""

from math import nan

import mesa
import numpy as np
import pandas as pd

from ...core.columns import Column
from ...core.errors import InputError
from ..agreement import AgreementModel
from ..records import by_column

__all__ = ["DEAL_COLUMNS", "RECORD", "TOTALS", "deals", "sum_up_deals"]


TOTALS = {
    "contracts": "Number of deals kept",
    "price": "Mean transaction price",
    "lies": "Number of lies in deals",
}
"""The results of a model that deals, with their titles."""
RECORD = "_deals_of_accord"  # the attribute of a Mesa model with its rows of `DEAL_COLUMNS`
DEAL_COLUMNS: dict[str, Column] = {
    "step": Column("int64", "steps", "step of the model in which it called `bargain` or `clear`"),
    **{side: Column.of_integer(f"`unique_id` of the {side}") for side in ("buyer", "seller")},
    "value": Column.of_money("true value of the buyer"),
    "cost": Column.of_money("true cost of the seller"),
    "price": Column.of_money("agreed price; missing without an agreement"),
    "ending": Column.of_text("agreed, breached, deadline or left"),
    "liars": Column.of_text("who lied or broke the deal: buyer, seller, both or none"),
}


def deals(model: mesa.Model) -> pd.DataFrame:
    """Return a row for each call of `bargain` in a Mesa model, and for each unit that `clear` has matched."""
    model = getattr(model, "mesa_model", model)
    if not isinstance(model, mesa.Model) or (isinstance(model, AgreementModel) and RECORD not in vars(model)):
        raise InputError(
            f"{type(model).__name__} is not a plain Mesa model", "read its attribute deals instead"
        )
    return pd.DataFrame(by_column(vars(model).get(RECORD, ()), DEAL_COLUMNS))


def sum_up_deals(model: mesa.Model) -> tuple[int, float, int]:
    """Return the `TOTALS` of a Mesa model: the kept deals, their mean price, and the rows with a lie or a breach."""
    rows = vars(model).get(RECORD, ())
    prices = [price for *_, price, ending, _ in rows if ending == "agreed"]
    lies = sum(liars != "none" for *_, liars in rows)
    mean_price = float(np.mean(prices)) if prices else nan
    return len(prices), mean_price, lies
