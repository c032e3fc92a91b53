"""The frame `deals`, with one row for each deal of a run. Models can add their own columns."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.columns import Column
from ..agreement import AgreementModel
from .deal import Deal, Ending

__all__ = ["build_deal_columns", "deal_outcomes"]


def deal_outcomes(outcome: Column) -> dict[str, Column]:
    """Return the columns that all models with deals declare. `outcome` describes what the parties agree on."""
    return {
        "step": Column(
            "int64", "steps", "step in which the deal was made, or in which the negotiation ended"
        ),
        "order": Column.of_integer("number of the deal in its run, from 0"),
        "parties": Column.of_text("names of the parties, or their node ids if they have no names"),
        "outcome": outcome,
        "ending": Column.of_text(f"how the negotiation ended: {', '.join(Ending)}"),
    }


def build_deal_columns(
    model: AgreementModel, deals: Sequence[Deal], steps: ArrayLike, outcomes: Sequence[str] | None = None
) -> dict[str, NDArray[Any]]:
    """Return the values of the columns in `deal_outcomes`.

    Parameters
    ----------
    model, deals
        The model, and its deals in order of time.
    steps
        The step of each deal.
    outcomes
        The outcome of each deal as a text. None means that the outcomes are numbers, such as prices.
    """
    return {
        "step": np.asarray(steps, dtype=np.int64),
        "order": np.arange(len(deals)),
        "parties": np.array([model.format_party_names(deal.parties) for deal in deals], dtype=object),
        "outcome": (
            np.array([deal.outcome for deal in deals], dtype=np.float64)
            if outcomes is None
            else np.array(outcomes, dtype=object)
        ),
        "ending": np.array([deal.ending.value for deal in deals], dtype=object),
    }
