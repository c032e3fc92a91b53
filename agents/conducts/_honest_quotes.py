"""Honest quotes: a conduct shows that its traitors do not lie yet by returning `View.own` itself."""

import numpy as np
from numpy.typing import NDArray

from ._base import Conduct, Values, View
from ._several import Several, _entries

__all__ = ["ask_for_quotes"]


def ask_for_quotes(
    conduct: Conduct, speakers: NDArray[np.intp], view: View
) -> tuple[Values, NDArray[np.bool_]]:
    """Return the quotes of `Conduct.quote_by`, and for each one whether its conduct has returned `View.own` itself."""
    if not isinstance(conduct, Several):
        quotes = conduct.quote_by(speakers, view)
        return quotes, np.full(len(speakers), quotes is view.own)

    quotes = np.empty(len(speakers))
    is_passed_on = np.zeros(len(speakers), dtype=np.bool_)
    for part, is_of_part in conduct.parts_for(speakers, quotes.shape):
        if hasattr(part, "stands_for"):  # the model itself asks the agents of a user's class
            continue
        view_of_part = View(**_entries(view, is_of_part), step=view.step)
        quotes_of_part = part.quote(view_of_part)
        quotes[is_of_part] = quotes_of_part
        is_passed_on[is_of_part] = quotes_of_part is view_of_part.own
    return quotes, is_passed_on
