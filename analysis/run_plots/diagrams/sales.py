"""Sales: the prices and the endings of the deals that the agents of a Mesa model make with `bargain` and `clear`."""

import numpy as np
import pandas as pd

from ....models.mesa_model.deal_records import RECORD, deals
from ...labels import number, plural
from ...styles.style import BLUE, ORANGE, VERMILION
from . import diagram
from .plots import Mark, Plot, some
from .shares import POINTS, by_step, course
lazy from ....models.agreement import AgreementModel

__all__ = ["sales"]


def _has_dealt(model: AgreementModel) -> bool:
    return hasattr(getattr(model, "mesa_model", None), RECORD)


@diagram("Deals", fits=_has_dealt, place=2, over_time=True)
def sales(model: AgreementModel) -> list[Plot]:
    """Each symbol is one deal. Colours show whether it was kept, and whether the buyer or the seller lied."""
    frame = deals(model)
    kept = frame["ending"] == "agreed"
    broken = frame["ending"] == "breached"
    honest = frame["liars"] == "none"
    agreed = frame.index[kept | broken]
    shown = frame.index.isin(agreed[some(len(agreed), 2 * POINTS)])
    prices, counts = [], []
    for look, rows in (
        (Mark("dot", "Kept, neither side lied", BLUE, (), size=0.6), kept & honest),
        (Mark("square", "Kept, buyer or seller lied", ORANGE, (), size=0.6), kept & ~honest),
        (Mark("cross", "Broken", VERMILION, (), size=0.7), broken),
    ):
        if rows.any():
            so_far = np.bincount(frame["step"][rows], minlength=model.clock + 1).cumsum()
            counts.append(Mark("line", look.name, look.colour, by_step(so_far)))
            prices.append(_mark_deals(look, frame[rows & shown]))
    title = "Prices" if shown.sum() == len(agreed) else f"Prices of {shown.sum()} of the deals"
    total = f"{plural(len(agreed), 'deal')} in {plural(len(frame), 'attempt')}"
    return [
        course(title, "Price", prices, model.clock),
        course(total, "Deals so far", counts, model.clock, 0, counts=True),
    ]


def _mark_deals(look: Mark, frame: pd.DataFrame) -> Mark:
    """Return a mark with a symbol and a tooltip for each deal."""
    texts = [
        f"Agent {row['buyer']} buys from agent {row['seller']} at {number(row['price'])}\n"
        f"Value {number(row['value'])}, cost {number(row['cost'])}, liars: {row['liars']}"
        for row in frame.to_dict("records")
    ]
    return look._replace(
        points=frame[["step", "price"]].to_numpy(), texts=texts, side="tooltip", steps=frame["step"].tolist()
    )
