"""Gains: a bar for what each party has gained from its deals."""

from typing import Any

from ....models.deals.base import DealingModel
from ...labels import axis_label
from ...styles.style import GREY
from ...subjects.mesa_model import is_society
from . import diagram, is_model
from .dealings import has_sessions_on_links
from .plots import NAMED, Plot, rows
from .shares import sides

__all__ = ["gains"]


def _fits(model: Any) -> bool:
    if is_society(model) and not model.gains().any():  # many societies have no gains
        return False
    return isinstance(model, DealingModel) and len(model.gains()) <= NAMED


def _deals_on_links(model: Any) -> bool:
    return is_model(model, "matching") or (is_model(model, "negotiation") and has_sessions_on_links(model))


@diagram("Gains", features=("deals",), fits=_fits, place=2, main=_deals_on_links)
def gains(model: Any) -> Plot:
    """Bars show what each party has gained so far, compared with no deal."""
    name = axis_label("Gain", model.shared_party_outcomes["gain"].unit)
    theory: Any = [("diamond", "Theory, if nobody lies", GREY, model.dues())]
    return rows("What each party has gained", name, model, model.gains(), sides(model), theory)
