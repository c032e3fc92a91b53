"""Honest quotes: a conduct shows that its traitors do not lie yet by returning `View.own` itself."""

import numpy as np
from numpy.typing import NDArray

from ._base import Conduct, Values, View
from ._each_traitor import quote_and_mark_truths
from ._several import Several, _entries

__all__ = ["ask_for_quotes"]

_NODES_PER_RUN = 2**32  # more than any network has


def ask_for_quotes(
    conduct: Conduct, speakers: NDArray[np.intp], view: View, runs: NDArray[np.intp] | None = None
) -> tuple[Values, NDArray[np.bool_]]:
    """Return the quotes of `Conduct.quote_by`, and for each one whether its conduct has returned `View.own` itself.

    `runs` has the run or the coordinate of each entry, if there can be several.
    """
    if not isinstance(conduct, Several):
        if conduct._is_called_for_each_traitor("quote") and not conduct.defines("quote_by"):
            return quote_and_mark_truths(conduct, _number_traitors(speakers, runs), view)
        quotes = conduct.quote_by(speakers, view)
        return quotes, np.full(len(speakers), quotes is view.own)

    quotes = np.empty(len(speakers))
    is_passed_on = np.zeros(len(speakers), dtype=np.bool_)
    for part, is_of_part in conduct.parts_for(speakers, quotes.shape):
        if hasattr(part, "stands_for"):  # the model itself asks the agents of a user's class
            continue
        view_of_part = View(**_entries(view, is_of_part), step=view.step)
        traitors = _number_traitors(speakers, runs)[is_of_part]
        quotes[is_of_part], is_passed_on[is_of_part] = quote_and_mark_truths(part, traitors, view_of_part)
    return quotes, is_passed_on


def _number_traitors(speakers: NDArray[np.intp], runs: NDArray[np.intp] | None) -> NDArray[np.intp]:
    """Return a different number for each pair of a traitor and a run."""
    return speakers if runs is None else speakers + runs * _NODES_PER_RUN
