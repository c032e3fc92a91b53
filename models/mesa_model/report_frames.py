"""The reports of a Mesa model as columns of the frames `steps`, `parties` and `tables`."""

import json
from collections.abc import Iterable, Mapping, Sequence
from itertools import compress
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.columns import choose_unused_column_names
from ..records import COUNTERS_COLUMN
from .agent_values import gather_agent_values
from .moments import Moments
from .reports import Reports, make_distinct_texts
from .values import values_to_column

__all__ = ["Columns", "build_model_columns", "build_parties", "build_steps", "build_tables"]

type Columns = dict[str, NDArray[Any]]


def build_steps(reports: Reports, moments: Moments) -> Columns:
    """Return the columns of the frame `steps`, with one row for each moment."""
    row_count = len(moments.times)
    counters = {
        name: (_place_values(values, data.times, moments.row_of_time, row_count), columns)
        for name, (data, values, columns) in reports.counters.items()
    }
    return {
        "step": np.arange(moments.first_number, moments.first_number + row_count),
        _name_time_column(reports): np.array(moments.times, dtype=np.float64),
        **build_model_columns(reports, moments.row_of_time, row_count),
        **_describe_counters(counters),
    }


def build_model_columns(reports: Reports, row_of_time: Mapping[float, int], row_count: int) -> Columns:
    """Return a column for each model reporter with data."""
    columns = {}
    for data in reports.sources:
        for column, values in data.model_values.items():
            if values:
                columns[column] = values_to_column(_place_values(values, data.times, row_of_time, row_count))
    return columns


def build_parties(reports: Reports, moments: Moments, *, every: bool) -> Columns:
    """Return the columns of the frame `parties`, at every moment, or at the first and the last one of each source."""
    selections = []
    for data in reports.sources:
        time_of_row = {moments.row_of_time[time]: time for time in data.list_agent_times()}
        if time_of_row and not every:
            time_of_row = {row: time_of_row[row] for row in (min(time_of_row), max(time_of_row))}
        selections += [(group, time_of_row) for group in data.agent_groups]
    if not selections:
        return {}

    agents = gather_agent_values(selections, reports.taken)
    rows = np.array(agents.steps, dtype=np.int64)
    return {
        "step": rows + moments.first_number,
        _name_time_column(reports): np.array(moments.times, dtype=np.float64)[rows],
        "party": np.array(agents.agent_ids, dtype=None if agents.agent_ids else np.int64),
        **{column: values_to_column(values) for column, values in agents.values.items()},
        **_describe_counters(agents.counters),
    }


def build_tables(reports: Reports) -> Columns:
    """Return the columns of the frame `tables`, with one row for each table.

    Tables differ in their columns, so each one is stored as a text. JSON keeps the types of the values.
    """
    tables = {name: read() for data in reports.sources for name, read in data.table_readers.items()}
    json_texts = [
        json.dumps({heading: table[column] for column, heading in make_distinct_texts(table).items()})
        for table in tables.values()
    ]
    return {
        "table": np.array([*make_distinct_texts(tables).values()], dtype=object),
        "columns": np.array(json_texts, dtype=object),
    }


def _place_values(
    values: Iterable[Any], times: Iterable[float], row_of_time: Mapping[float, int], row_count: int
) -> list[Any]:
    """Return the value of each row, or None. If several values belong to the same row, the last one counts."""
    value_of_row = dict(zip(map(row_of_time.get, times), values, strict=False))
    return [*map(value_of_row.get, range(row_count))]


def _name_time_column(reports: Reports) -> str:
    if "time" not in reports.taken:
        return "time"
    column: str = choose_unused_column_names(["mesa_time"], reports.taken, "_")["mesa_time"]
    return column


def _describe_counters(counters: Mapping[str, tuple[Sequence[Any], list[str]]]) -> Columns:
    """Return the hidden column that names the counters of each row. `counters` has their values and their columns."""
    if not counters:
        return {}
    are_present = ([value is not None for value in values] for values, _ in counters.values())
    patterns = [*zip(*are_present, strict=True)]
    text_of_pattern = {}
    for pattern in {*patterns}:
        present = {name: counters[name][1] for name in compress(counters, pattern)}
        text_of_pattern[pattern] = json.dumps(present)
    return {COUNTERS_COLUMN: np.array([text_of_pattern[pattern] for pattern in patterns], dtype=object)}
