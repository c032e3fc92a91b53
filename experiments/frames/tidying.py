"""Tidy frames: the frame of runs in the form that statsmodels, seaborn and R expect."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

lazy import pandas as pd

from ...core.columns import choose_unused_column_names
from ...models.verdict import Status
from ..designs.level_forms import level_to_label
from .outcomes import is_property

__all__ = ["tidy_runs_frame"]

_PLAIN_DTYPES = {"Int64": "int64", "boolean": "bool"}
"""Dtypes that statsmodels does not know, and what replaces them."""
_VERDICTS = [str(status) for status in (Status.VIOLATED, Status.INCONCLUSIVE, Status.HELD)]


def tidy_runs_frame(runs: pd.DataFrame, levels: Mapping[str, Iterable[Any]]) -> pd.DataFrame:
    """Return a copy of the frame of runs with ordered categories, plain dtypes and plain names.

    Examples
    --------
    >>> import pandas as pd
    >>> runs = pd.DataFrame({"rule": ["w-msr", "linear"], "network.n": [5, 6], "rounds": pd.array([3, None], "Int64")})
    >>> tidy = tidy_runs_frame(runs, {"rule": ["w-msr", "linear"], "network.n": [5, 6]})
    >>> tidy.dtypes.astype(str).to_dict()
    {'rule': 'category', 'network_n': 'int64', 'rounds': 'float64'}
    """
    # The categories of a factor are its levels, and those of a property are the verdicts, from the worst to the best.
    categories_by_name = {}
    for factor, factor_levels in levels.items():
        categories_by_name[factor] = [str(level_to_label(level)) for level in factor_levels]
    categories_by_name |= {name: _VERDICTS for name in runs.columns if is_property(runs, name)}

    columns: dict[str, Any] = {}
    for name, column in runs.items():
        values: Any = column
        if name in categories_by_name and not pd.api.types.is_numeric_dtype(column):
            # A column such as `rivals` can have values that are not among its levels. They come last.
            categories = dict.fromkeys([*categories_by_name[str(name)], *column.dropna().unique()])
            values = pd.Categorical(column, list(categories), ordered=True)
        elif str(column.dtype) in _PLAIN_DTYPES:
            values = values.astype("float64" if column.hasnans else _PLAIN_DTYPES[str(column.dtype)])

        # "network.n" becomes "network_n". If another column has this name already, it gets further underscores.
        plain_name = re.sub(r"\W", "_", str(name))
        unused_names = choose_unused_column_names([plain_name], columns, "_")
        columns[unused_names[plain_name]] = values
    return pd.DataFrame(columns, index=runs.index)
