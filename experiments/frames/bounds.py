"""Bounds: where the interval of a mean ends, in summaries, plots and the estimates of `until`."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from ...models.records import Column
from ..user_code.loading import find_known_model
from .outcomes import find_quantity, is_count
from .padding import is_within

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["declare_shares", "find_bounds", "find_declaration", "has_declared_share", "is_declared_share"]


def find_bounds(frame: "pd.DataFrame", name: str, column: Column | None) -> tuple[float | None, float | None]:
    """Return the smallest and the greatest possible mean of a column with numbers; None if there is none.

    `column` is the model's declaration. A reporter declares nothing, so only its values can show that it is a share.

    >>> import pandas as pd
    >>> frame = pd.DataFrame({"poor": [0.1, 0.7], "gain": [-0.1, 0.7], "sales": [1, 7]})
    >>> [find_bounds(frame, name, None) for name in frame]
    [(0, 1), (None, None), (0, None)]
    """
    quantity = find_quantity(frame, name)
    if quantity is not None and not quantity.is_fraction:
        return 0, None

    values = frame[name].dropna()
    if column is None or column.meaning == name:
        can_be_share = values.dtype.kind == "f" and name != "seconds"
    else:
        can_be_share = is_declared_share(name, column)

    if values.dtype.kind == "b" or (can_be_share and is_within(values, (0, 1))):
        return 0, 1
    return (0 if is_count(frame, name) else None), None


def is_declared_share(name: str, column: Column | None) -> bool:
    """Return whether a column is declared as a share of something. A reporter has only its name as its meaning."""
    if column is None or column.meaning == name:
        return False
    return column.dtype == "float64" and column.unit == "1" and "share of" in column.meaning


def declare_shares(runs: "pd.DataFrame", columns: Mapping[str, Column]) -> None:
    """Note the declared shares in a frame of runs, for the case that its model cannot be looked up."""
    if shares := [name for name, column in columns.items() if is_declared_share(name, column)]:
        runs.attrs["shares"] = shares


def has_declared_share(runs: "pd.DataFrame", name: str) -> bool:
    """Return whether a column of the runs is a share that the model declares, or that accord has derived."""
    if quantity := find_quantity(runs, name):
        return quantity.is_fraction
    return name in runs.attrs.get("shares", ()) or is_declared_share(name, find_declaration(runs, name))


def find_declaration(runs: "pd.DataFrame", name: str) -> Column | None:
    """Return the declaration of an outcome, if the model of the runs is known and has one."""
    kind = find_known_model(str(runs["model"].iloc[0])) if "model" in runs.columns and len(runs) else None
    return None if kind is None else kind.outcomes.get(name)
