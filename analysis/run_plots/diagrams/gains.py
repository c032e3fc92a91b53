"""Gains: a bar for what each party has gained from its deals."""

from typing import Any

from ....models.deals.base import DealingModel
from ...styles.style import GREY
from ...subjects.mesa_model import is_society
from ...subjects.model_types import has_tables
from . import diagram, is_model
from .dealings import has_sessions_on_links
from .plots import NAMED, Plot, rows
from .shares import sides

__all__ = ["gains"]


def _fits(model: DealingModel) -> bool:
    # many societies have no gains, and the bars need fixed parties
    if is_society(model) and (model.has_turnover or not model.gains().any()):
        return False
    return isinstance(model, DealingModel) and len(model.gains()) <= NAMED


def _deals_on_links(model: DealingModel) -> bool:
    if is_model(model, "matching"):
        return True
    return is_model(model, "negotiation") and has_tables(model) and has_sessions_on_links(model)


@diagram("Gains", features=("deals",), fits=_fits, place=2, main=_deals_on_links)
def gains(model: DealingModel) -> Plot:
    """Bars show what each party has gained so far, compared with no deal."""
    name = "Gain (monetary units)" if is_model(model, "market") else "Gain"
    benchmark = "Nash solution" if is_model(model, "negotiation") else "Theory"
    theory: Any = [("diamond", f"{benchmark}, if nobody lies", GREY, model.dues())]
    return rows("What each party has gained", name, model, model.gains(), sides(model), theory)
