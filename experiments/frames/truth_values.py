"""Truth values of reporters. No model declares their type, so it follows from the values."""

from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pyarrow as pa
import pyarrow.parquet as pq

from ...models.records import Column
from ..folders.file_names import shard_files

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["convert_truth_columns", "convert_truth_values", "find_truth_columns"]


def convert_truth_values(column: "pd.Series[Any]") -> "pd.Series[Any]":
    """Give the dtype "boolean" to truth values that pandas holds as objects, because some of them are missing.

    >>> import pandas as pd
    >>> convert_truth_values(pd.Series([True, None, False])).tolist()
    [True, <NA>, False]
    """
    import pandas as pd

    if column.dtype == object and pd.api.types.infer_dtype(column, skipna=True) == "boolean":
        return column.astype("boolean")
    return column


def convert_truth_columns(frame: "pd.DataFrame") -> "pd.DataFrame":
    """Apply `convert_truth_values` to the columns of a frame in place, and return the frame."""
    for name in frame.columns[frame.dtypes == "object"]:
        frame[name] = convert_truth_values(frame[name])
    return frame


def find_truth_columns(folder: Path, frame: str) -> dict[str, Column]:
    """Return the columns of a frame that have truth values in the shards of a folder."""
    files = sorted(chain.from_iterable(shard_files(folder).values()))
    schemas = [pq.read_schema(folder / name) for name in files if name.startswith(f"{frame}-")]
    names = [field.name for schema in schemas for field in schema if pa.types.is_boolean(field.type)]
    return {name: Column("bool", "1", name) for name in names}
