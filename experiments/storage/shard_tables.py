"""Tables of shards: the results of runs as Arrow tables, one for each frame."""

import json
from collections.abc import Iterable, Mapping, Sequence
from itertools import chain
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from ...core.columns import Column
from ..folders.layout import ARROW, Layout
from .packet import Series, unpack

__all__ = ["Tables", "joined", "tables_of"]

Tables = Mapping[str, pa.Table]
"""Some runs: one table for each frame."""

_INCOMPATIBLE_TYPE_ERRORS = (pa.ArrowInvalid, pa.ArrowTypeError, pa.ArrowNotImplementedError)


def tables_of(payloads: Iterable[bytes], layout: Layout, frames: Sequence[str]) -> dict[str, pa.Table]:
    """Return a table for each frame, with the results of some packets."""
    # A packet has some finished runs, and a payload is a packet as bytes. The frame `runs` consists of the columns that
    # all models have in common, and of the model's outcomes. The columns of the other frames are called series.
    common_columns: dict[str, list[Any]] = {
        name: [] for name in ("run", "status", "seconds", "error", "traceback")
    }
    outcomes: dict[str, list[Any]] = {}
    series_by_frame: dict[str, list[Mapping[str, Series]]] = {frame: [] for frame in frames}
    # Unpack one packet at a time, because the lists of thousands of packets would keep the garbage collector busy.
    for packet in map(unpack, payloads):
        _append_rows(
            outcomes,
            packet.outcomes,
            old_length=len(common_columns["run"]),
            new_length=len(packet.runs["run"]),
        )
        for name, values in common_columns.items():
            values += packet.runs[name]
        for frame in series_by_frame:
            if packet.series.get(frame):
                series_by_frame[frame].append(packet.series[frame])
    return {
        frame: _build_runs_table(common_columns, outcomes, layout)
        if frame == "runs"
        else _build_series_table(series_by_frame[frame])
        for frame in frames
    }


def _append_rows(
    columns: dict[str, list[Any]], new_columns: Mapping[str, list[Any]], old_length: int, new_length: int
) -> None:
    """Append `new_length` rows to columns that have `old_length` rows. A column that some rows lack has None there."""
    if new_columns.keys() != columns.keys():
        columns |= {name: [None] * old_length for name in new_columns if name not in columns}
        new_columns = {name: new_columns.get(name, [None] * new_length) for name in columns}
    for name, values in new_columns.items():
        columns[name] += values


def _build_runs_table(
    common_columns: Mapping[str, list[Any]], outcomes: Mapping[str, list[Any]], layout: Layout
) -> pa.Table:
    columns = layout.settings_of(np.array(common_columns["run"], dtype=np.int64))
    declared = layout.columns["runs"]
    for name, values in chain(common_columns.items(), outcomes.items()):
        if name not in columns:
            columns[name] = _build_array(values, declared.get(name))
    return pa.table(columns)


def _build_series_table(packets: list[Mapping[str, Series]]) -> pa.Table:
    """Return the table of a frame other than `runs`. `packets` has the columns of this frame from each packet."""
    names = dict.fromkeys(name for packet in packets for name in packet)
    columns = {}
    for name in names:
        # only a column of texts has `words`
        has_only_numbers = all(name in packet and packet[name].words is None for packet in packets)
        if has_only_numbers:
            columns[name] = pa.array(np.concatenate([packet[name].values for packet in packets]))
            continue
        tables = [pa.table({name: _decode_column(packet, name)}) for packet in packets]
        columns[name] = joined(tables).column(name).combine_chunks()
    return pa.table(columns)


def _decode_column(packet: Mapping[str, Series], name: str) -> pa.Array:
    """Return a column of a packet as an array; missing values if the packet lacks it."""
    series = packet.get(name)
    if series is None:
        return pa.nulls(len(packet["run"].values))
    if series.words is None:
        return pa.array(series.values, from_pandas=True)  # NaN is a missing value of any type

    # `words` has the distinct texts, and `values` the index of each row's text, or -1 if it is missing
    indices = pa.array(series.values, mask=series.values < 0)
    if series.has_lists:
        distinct = _build_array([*map(json.loads, series.words)], None)
    else:
        distinct = pa.array(series.words, pa.string())
    return distinct.take(indices)


def _build_array(values: list[Any], column: Column | None) -> pa.Array:
    """Return an array with the declared type of its column. Values that do not fit keep their type, or become text."""
    arrow_type = ARROW.get(column.dtype) if column else None
    if column is None and _has_lists(values):
        # among lists, NaN stands for a missing value; only NaN differs from itself
        values = [None if value != value else value for value in values]
    try:
        array = pa.array(values)
    except pa.ArrowInvalid, pa.ArrowTypeError, OverflowError:
        return pa.array([None if value is None else str(value) for value in values], pa.string())
    try:
        return array if arrow_type is None else array.cast(arrow_type)
    except pa.ArrowInvalid, pa.ArrowNotImplementedError:  # the cast would lose data, such as the .5 of 1.5
        return array


def _has_lists(values: list[Any]) -> bool:
    return list in set(map(type, values))


def joined(tables: Sequence[pa.Table]) -> pa.Table:
    """Return one table with the rows of all tables. A column with incompatible types becomes text."""
    if not tables:
        return pa.table({})
    try:
        return pa.concat_tables(tables, promote_options="permissive")
    except _INCOMPATIBLE_TYPE_ERRORS:
        return pa.concat_tables(_convert_incompatible_columns(tables), promote_options="permissive")


def _convert_incompatible_columns(tables: Sequence[pa.Table]) -> list[pa.Table]:
    """Return the tables with types that Arrow can join. Each table has one piece of each of its columns."""
    pieces_by_name: dict[str, list[pa.ChunkedArray]] = {}
    for table in tables:
        for name in table.column_names:
            pieces_by_name.setdefault(name, []).append(table[name])

    # Convert the pieces of each column together. Each table then takes its piece back, in the same order.
    converted = {name: iter(_make_joinable(pieces)) for name, pieces in pieces_by_name.items()}
    return [pa.table({name: next(converted[name]) for name in table.column_names}) for table in tables]


def _make_joinable(pieces: list[pa.ChunkedArray]) -> list[pa.ChunkedArray]:
    """Return the pieces of a column with types that Arrow can join."""
    if _can_join(pieces):
        return pieces
    if any(pa.types.is_list(piece.type) for piece in pieces):
        # A piece whose runs all lack a list consists of NaN. Arrow can join lists with nulls, but not with floats.
        pieces = [pa.nulls(len(piece)) if _is_empty(piece) else piece for piece in pieces]
    return pieces if _can_join(pieces) else [*map(_convert_to_text, pieces)]


def _can_join(pieces: list[pa.ChunkedArray]) -> bool:
    try:
        pa.concat_tables([pa.table({"": piece}) for piece in pieces], promote_options="permissive")
    except _INCOMPATIBLE_TYPE_ERRORS:
        return False
    return True


def _is_empty(column: pa.ChunkedArray) -> bool:
    """Return whether a column of numbers has only missing values."""
    # `pc.all` skips nulls, and its result is None if there are no other values
    return pa.types.is_floating(column.type) and pc.all(pc.is_nan(column)).as_py() is not False


def _convert_to_text(column: pa.ChunkedArray) -> pa.ChunkedArray:
    """Convert a column to text. NaN becomes a missing value."""
    if pa.types.is_list(column.type):
        return pa.array([None if value is None else str(value) for value in column.to_pylist()], pa.string())
    if pa.types.is_floating(column.type):
        column = pc.if_else(pc.is_nan(column), None, column)
    return column.cast(pa.string())
