"""Signs: the results that cannot be negative. A picture ends their intervals at 0, and can use a logarithmic axis."""

import pandas as pd

from ...experiments.frames.populations import list_gains
from ...experiments.frames.trade_names import ROLE_GAINS
from ...models.records import Column

__all__ = ["can_be_negative"]

# accord's results in these units have a sign, except for the distances, whose names have these endings
_SIGNED_UNITS = ("value", "utility", "opinion")
_DISTANCES = ("disagreement", "dispersion", "distance", "error", "loss", "price", "range", "sd", "stolen")


def can_be_negative(runs: pd.DataFrame, name: str, column: Column | None, values: pd.DataFrame) -> bool:
    """Return whether a result has a sign. A user's reporter declares nothing, so only its `values` can show this."""
    if (values < 0).any(axis=None) or name in (*list_gains(runs), *ROLE_GAINS):
        return True
    return column is not None and column.unit in _SIGNED_UNITS and not name.endswith(_DISTANCES)
