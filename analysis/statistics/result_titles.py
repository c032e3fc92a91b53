"""The titles of results in tables and figures.

The built-in `quantities`, which accord derives from other columns, have titles of their own. A user's column can have
the same name and another meaning, so its title is only its name, written as a heading.
"""

from collections.abc import Sequence

import pandas as pd

from ...experiments.frames.outcomes import find_quantity, issues
from ...experiments.frames.quantities import UNRESERVED
from ..labels import heading
from ..runs.quantities import quantities

__all__ = ["find_result_title"]


def find_result_title(name: str, columns: Sequence[str] | pd.DataFrame = ()) -> str:
    """Return the name of a result for readers.

    `columns` is the frame of runs, or only the names of its columns. The frame identifies a user's column more
    reliably, because its values can be compared with those of the built-in quantity.

    >>> find_result_title("tolerated"), find_result_title("honest_gain")
    ('Agreed and stayed valid', 'Honest gain')
    """
    if isinstance(columns, pd.DataFrame):
        runs = columns
        may_be_users_column = name in UNRESERVED and name in runs.columns
        if may_be_users_column and find_quantity(runs, name) is None:
            return heading(name)
        columns = list(runs.columns)

    is_negotiation = "outcome_count" in columns or "proposer_share" in columns
    if name == "round" and is_negotiation:  # a deal in the first round has the value 0
        return "Rounds before the deal"
    if name in issues(columns).values():  # a negotiated issue, such as `issue_price`
        return heading(name.removeprefix("issue_"))
    if name in quantities:
        quantity = quantities[name]
        can_be_derived = set(quantity.needs) <= set(columns)
        if can_be_derived or name not in columns:
            return quantity.title
    return heading(name)
