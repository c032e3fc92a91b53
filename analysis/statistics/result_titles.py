"""The titles of results in the console, where they stay close to the names that can be typed.

The built-in `quantities`, which accord derives from other columns, have titles of their own. A user's column can have
the same name and another meaning, so its title is only its name, written as a heading.
"""

from collections.abc import Collection, Sequence

import pandas as pd

from ...experiments.frames.declarations import find_declared_column
from ...experiments.frames.outcomes import find_deal_counts, issues
from ..labels import heading
from ..runs.quantities import quantities
from ..vocabulary.results import is_built_in_quantity

__all__ = ["counts_lies_in_deals", "find_result_title"]


def find_result_title(name: str, columns: Sequence[str] | pd.DataFrame = ()) -> str:
    """Return the name of a result for readers.

    `columns` is the frame of runs, or only the names of its columns. The frame identifies a user's column more
    reliably, because its values can be compared with those of the built-in quantity.

    >>> find_result_title("tolerated"), find_result_title("honest_gain")
    ('Agreed and stayed valid', 'Honest gain')
    """
    column_names = columns.columns if isinstance(columns, pd.DataFrame) else columns
    declared = find_declared_column(columns, name) if isinstance(columns, pd.DataFrame) else None
    if declared is not None and declared.heading:
        return declared.heading
    if name in issues(column_names).values():  # a negotiated issue, such as `issue_price`
        return heading(name.removeprefix("issue_"))
    if counts_lies_in_deals(name, column_names):
        return "Lies in deals"
    if is_built_in_quantity(columns, name):
        return quantities[name].title
    return heading(name)


def counts_lies_in_deals(name: str, columns: Collection[str]) -> bool:
    """Return whether a result is accord's count of lies in a Mesa model, which ignores what agents only hear."""
    return name in find_deal_counts(columns)[1:]  # the first one counts the contracts
