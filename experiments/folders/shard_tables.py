"""Tables of shards: the results of runs as Arrow tables, one for each frame."""

import json
from collections.abc import Iterable, Mapping, Sequence
from itertools import chain
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from ...models.records import Column
from ..executors.packet import Series, unpack
from .layout import ARROW, Layout

__all__ = ["Tables", "joined", "tables_of"]

Tables = Mapping[str, pa.Table]
"""Some runs: one table for each frame."""

_INCOMPATIBLE = (pa.ArrowInvalid, pa.ArrowTypeError, pa.ArrowNotImplementedError)


def tables_of(payloads: Iterable[bytes], layout: Layout, frames: Sequence[str]) -> dict[str, pa.Table]:
    """Return a table for each frame, with the results of some packets."""
    basics: dict[str, list[Any]] = {name: [] for name in ("run", "status", "seconds", "error", "traceback")}
    outcomes: dict[str, list[Any]] = {}
    parts: dict[str, list[Mapping[str, Series]]] = {frame: [] for frame in frames}
    # The lists of a packet are freed before the next one is read. Thousands of them would occupy the garbage collector.
    for packet in map(unpack, payloads):
        _extend(outcomes, packet.outcomes, len(basics["run"]), len(packet.runs["run"]))
        for name, values in basics.items():
            values += packet.runs[name]
        for frame in parts.keys() & packet.series.keys():
            if packet.series[frame]:
                parts[frame].append(packet.series[frame])
    return {
        frame: _runs_table(basics, outcomes, layout) if frame == "runs" else _series_table(parts[frame])
        for frame in frames
    }


def _extend(columns: dict[str, list[Any]], more: Mapping[str, list[Any]], before: int, added: int) -> None:
    """Add some rows to columns that have `before` rows. A column that some rows lack has None there."""
    if more.keys() != columns.keys():
        columns |= {name: [None] * before for name in more if name not in columns}
        more = {name: more.get(name, [None] * added) for name in columns}
    for name, values in more.items():
        columns[name] += values


def _runs_table(
    basics: Mapping[str, list[Any]], outcomes: Mapping[str, list[Any]], layout: Layout
) -> pa.Table:
    columns = layout.settings_of(np.array(basics["run"], dtype=np.int64))
    declared = layout.columns["runs"]
    for name, values in chain(basics.items(), outcomes.items()):
        if name not in columns:
            columns[name] = _array(values, declared.get(name))
    return pa.table(columns)


def _series_table(parts: list[Mapping[str, Series]]) -> pa.Table:
    names = dict.fromkeys(name for part in parts for name in part)
    columns = {}
    for name in names:
        if all(name in part and part[name].words is None for part in parts):
            columns[name] = pa.array(np.concatenate([part[name].values for part in parts]))
            continue
        arrays = []
        for part in parts:
            series = part.get(name)
            if series is None:
                arrays.append(pa.nulls(len(part["run"].values)))
            elif series.words is None:
                arrays.append(pa.array(series.values, from_pandas=True))  # NaN is a missing value of any type
            else:
                places = pa.array(series.values, mask=series.values < 0)
                if series.has_lists:
                    distinct = _array([*map(json.loads, series.words)], None)
                else:
                    distinct = pa.array(series.words, pa.string())
                arrays.append(distinct.take(places))
        columns[name] = joined([pa.table({name: array}) for array in arrays]).column(name).combine_chunks()
    return pa.table(columns)


def _array(values: list[Any], column: Column | None) -> pa.Array:
    """Return an array with the declared type of its column. Values that do not fit keep their type, or become text."""
    kind = ARROW.get(column.dtype) if column else None
    if column is None and list in {*map(type, values)}:
        values = [None if value != value else value for value in values]  # NaN is a missing value of any type
    try:
        array = pa.array(values)
    except (pa.ArrowInvalid, pa.ArrowTypeError, OverflowError):
        return pa.array([None if value is None else str(value) for value in values], pa.string())
    try:
        return array if kind is None else array.cast(kind)
    except (pa.ArrowInvalid, pa.ArrowNotImplementedError):  # the cast would lose data, such as the .5 of 1.5
        return array


def joined(tables: Sequence[pa.Table]) -> pa.Table:
    """Return one table with the rows of all tables. A column with incompatible types becomes text."""
    if not tables:
        return pa.table({})
    try:
        return pa.concat_tables(tables, promote_options="permissive")
    except _INCOMPATIBLE:
        columns: dict[str, list[pa.ChunkedArray]] = {}
        for table in tables:
            for name in table.column_names:
                columns.setdefault(name, []).append(table[name])
    fitting = {name: iter(_compatible(parts)) for name, parts in columns.items()}
    tables = [pa.table({name: next(fitting[name]) for name in table.column_names}) for table in tables]
    return pa.concat_tables(tables, promote_options="permissive")


def _compatible(parts: list[pa.ChunkedArray]) -> list[pa.ChunkedArray]:
    """Return the parts of a column with types that Arrow can join."""
    if _can_join(parts):
        return parts
    if any(pa.types.is_list(part.type) for part in parts):  # runs without any list have only NaN
        parts = [pa.nulls(len(part)) if _is_empty(part) else part for part in parts]
    return parts if _can_join(parts) else [*map(_as_text, parts)]


def _can_join(parts: list[pa.ChunkedArray]) -> bool:
    try:
        pa.concat_tables([pa.table({"": part}) for part in parts], promote_options="permissive")
    except _INCOMPATIBLE:
        return False
    return True


def _is_empty(column: pa.ChunkedArray) -> bool:
    """Return whether a column of numbers has only missing values."""
    return pa.types.is_floating(column.type) and pc.all(pc.is_nan(column)).as_py() is not False


def _as_text(column: pa.ChunkedArray) -> pa.ChunkedArray:
    """Convert a column to text. NaN becomes a missing value."""
    if pa.types.is_list(column.type):
        return pa.array([None if value is None else str(value) for value in column.to_pylist()], pa.string())
    if pa.types.is_floating(column.type):
        column = pc.if_else(pc.is_nan(column), None, column)
    return column.cast(pa.string())
