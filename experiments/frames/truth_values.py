"""Truth values of reporters. No model declares their type, so it follows from the values."""

lazy import pandas as pd

from ...core.frame_types import AnySeries

__all__ = ["convert_truth_columns", "convert_truth_values"]


def convert_truth_values(column: AnySeries) -> AnySeries:
    """Give the dtype "boolean" to truth values that pandas holds as objects, because some of them are missing.

    >>> import pandas as pd
    >>> convert_truth_values(pd.Series([True, None, False])).tolist()
    [True, <NA>, False]
    """
    if column.dtype == object and pd.api.types.infer_dtype(column, skipna=True) == "boolean":
        return column.astype("boolean")
    return column


def convert_truth_columns(frame: pd.DataFrame) -> pd.DataFrame:
    """Apply `convert_truth_values` to the columns of a frame in place, and return the frame."""
    for name in frame.columns[frame.dtypes == "object"]:
        frame[name] = convert_truth_values(frame[name])
    return frame
