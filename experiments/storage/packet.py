"""Packets: finished runs as bytes. An executor makes packets, and the store writes them to the folder of results.

A packet starts with one line of JSON, which has the columns of the runs and the layout of their arrays. The arrays
follow in binary form. A packet contains only numbers, texts and lists of them. It is therefore safe to open a folder
of unknown origin.
"""

# The line of JSON is the header. It has these keys:
#
# - "runs" has the columns run, status, seconds, error and traceback, each as a list with one entry for each run.
# - "outcomes" has the columns that the model has computed, in the same form.
# - Each other key names a frame, such as "steps". Its value is the layout of the frame's arrays, or None if the frame
#   has no rows. In a layout, "runs" has the run numbers and "lengths" their numbers of rows. "columns" has a triple
#   [name, dtype, words] for each array (see `Series`), and "lists", if present, names the columns that contain lists.
#
# The arrays follow in the order of the frames and of their columns.

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from itertools import chain
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.language.speaker import InvalidAnswers, Refused
from ...core.cautions import Caution, CautionKind
from ...models.deals.party_gains import GAINS_COLUMN, NODE_GAINS_COLUMN
from ...models.mesa_model.values import Listed, complete_text
from ...models.records import (
    CALLS_COLUMN,
    COUNTERS_COLUMN,
    EVENTS_COLUMN,
    HONEST_MEAN_PREFIX,
    OBSERVERS_COLUMN,
    SOURCES_COLUMN,
    TURNOVER_COLUMN,
    Record,
    RunColumns,
)
from ..frames.columns import without_own_names
from ..user_code.file_paths import without_folders
lazy from ..user_code.file_accesses import Access

__all__ = [
    "CAUTIONS_COLUMN",
    "Outcome",
    "Packet",
    "RunStatus",
    "Series",
    "Unpacked",
    "count_runs",
    "is_hidden_column",
    "one_line",
    "status_of",
    "unpack",
]

# A dataclass evaluates its hints, which would import this class at once.
type _Access = Access

CAUTIONS_COLUMN = "_cautions_of_accord"
"""The stored column with the cautions of each run, as JSON. It exists only if there are some, and no frame shows it."""

_HIDDEN_COLUMNS = {
    CALLS_COLUMN, CAUTIONS_COLUMN, COUNTERS_COLUMN, EVENTS_COLUMN, GAINS_COLUMN, NODE_GAINS_COLUMN, OBSERVERS_COLUMN,
    SOURCES_COLUMN, TURNOVER_COLUMN,
}  # fmt: skip
_JSON_SCALAR_TYPES = {bool, int, float, type(None)}  # these need no conversion
# `str` writes these completely, whereas it abridges a large array. `Listed` is a list that a Mesa model has reported.
_UNABRIDGED_TYPES = (str, int, float, Listed)
# the check for cycles would take time for each column
_to_json = json.JSONEncoder(check_circular=False).encode
# the beginning of a header; the group has its run numbers, separated by commas
_RUN_NUMBERS = re.compile(rb'\{"runs": \{"run": \[([0-9, ]+)\]')


class RunStatus(StrEnum):
    """The way in which a run ended."""

    OK = "ok"  # the run ended and has a record
    FAILED = "failed"  # the run raised an exception
    INVALID = "invalid"  # a language model gave no valid answer
    REFUSED = "refused"  # a language model refused to answer
    FILTERED = "filtered"  # a content filter stopped the answer of a language model
    TIMEOUT = "timeout"  # the run was killed at the time limit
    CRASHED = "crashed"  # the process of the run died


def status_of(error: BaseException) -> RunStatus:
    """Return the status of a run that has raised an exception."""
    if isinstance(error, Refused):
        return RunStatus.REFUSED if error.kind == "refusal" else RunStatus.FILTERED
    return RunStatus.INVALID if isinstance(error, InvalidAnswers) else RunStatus.FAILED


def one_line(error: BaseException) -> str:
    """Return the type and the message of an exception in one line."""
    message = " ".join(str(error).split())
    return f"{type(error).__name__}: {message[:500]}" if message else type(error).__name__


@dataclass(frozen=True)
class Outcome:
    """One finished run: its number in the sweep, its status, and its record or error."""

    run: int
    status: RunStatus
    seconds: float
    record: Record | None = None
    error: str | None = None
    traceback: str | None = None


@dataclass(frozen=True)
class Series:
    """A column of any frame except `runs`. It has the values of all runs in a packet, one run after the other.

    `values` has an entry for each row. A column of texts has its distinct texts in `words`, and their indices in
    `values`, with -1 for a missing text. For a column of numbers, `words` is None. With `has_lists`, the texts are
    lists in JSON.
    """

    values: NDArray[Any]
    words: list[str] | None = None
    has_lists: bool = False


@dataclass(frozen=True)
class Packet:
    """Finished runs as bytes.

    `runs` and `statuses` have the number and the status of each run. `payload` is the complete content, for `unpack`.
    `changed_values` has the user's values that these runs have changed; see `Watch`. `opened` has the files that the
    user's code has opened in them. `features` has the features that the first run has shown, if they were looked for.
    """

    runs: tuple[int, ...]
    statuses: tuple[str, ...]
    payload: bytes
    changed_values: tuple[str, ...] = ()
    opened: Mapping[str, _Access] = field(default_factory=dict)
    features: frozenset[str] | None = None

    @classmethod
    def of(cls, outcomes: Sequence[Outcome]) -> Packet:
        """Pack finished runs. Raises TypeError or ValueError if a record contains values that a frame cannot store."""
        buffers: list[bytes] = []
        records = [(outcome.run, outcome.record) for outcome in outcomes if outcome.record is not None]
        header: dict[str, Any] = {
            "runs": {
                "run": [outcome.run for outcome in outcomes],
                "status": [outcome.status for outcome in outcomes],
                "seconds": [outcome.seconds for outcome in outcomes],
                "error": [_make_encodable(outcome.error) for outcome in outcomes],
                "traceback": [_make_encodable(outcome.traceback) for outcome in outcomes],
            },
            "outcomes": _columns([_build_row(outcome.record) for outcome in outcomes]),
            "steps": _append_frame(_collect_steps(records), buffers),
            "parties": _append_frame([(run, record.parties) for run, record in records], buffers),
        }
        other_frames = dict.fromkeys(frame for _, record in records for frame in record.frames)
        for frame in other_frames:
            columns_of_runs = [(run, record.frames.get(frame, {})) for run, record in records]
            header[frame] = _append_frame(columns_of_runs, buffers)
        return cls._join_header_and_buffers(header, buffers)

    @classmethod
    def of_columns(cls, runs: Sequence[int], seconds: float, columns: RunColumns) -> Packet:
        """Pack successful runs that took `seconds` each. The packet is the same as that of their records."""
        nothing = [None] * len(runs)
        steps = columns.steps  # each array has a row for each run, and a column for each step
        layout = {
            "runs": runs,
            "lengths": [*map(len, steps.get("step", ()))],
            "columns": [[name, column.dtype.str, None] for name, column in steps.items()],
        }
        header = {
            "runs": {
                "run": runs,
                "status": [RunStatus.OK] * len(runs),
                "seconds": [seconds] * len(runs),
                "error": nothing,
                "traceback": nothing,
            },
            "outcomes": {**columns.runs, **columns.hidden},
            "steps": layout if steps else None,
            "parties": None,
        }
        return cls._join_header_and_buffers(header, [column.tobytes() for column in steps.values()])

    @classmethod
    def _join_header_and_buffers(cls, header: Mapping[str, Any], buffers: Sequence[bytes]) -> Packet:
        payload = b"".join([_to_json(header).encode(), b"\n", *buffers])
        return cls(tuple(header["runs"]["run"]), tuple(header["runs"]["status"]), payload)


@dataclass(frozen=True)
class Unpacked:
    """The content of a packet.

    `runs` has the columns run, status, seconds, error and traceback. `outcomes` has the columns of the records, with
    None for a run without such an outcome. For each other frame, `series` has the column `run` and the recorded
    columns. It is empty if nothing was recorded.
    """

    runs: Mapping[str, list[Any]]
    outcomes: Mapping[str, list[Any]]
    series: Mapping[str, Mapping[str, Series]] = field(default_factory=dict)

    def row(self, run: int) -> dict[str, Any]:
        """Return all values of a run, by column; empty if the run is not in this packet."""
        if run not in self.runs["run"]:
            return {}
        index = self.runs["run"].index(run)
        columns = {**self.runs, **self.outcomes}
        return {name: values[index] for name, values in columns.items()}


def is_hidden_column(name: str) -> bool:
    """Return whether a stored column is one that no frame shows under this name."""
    return name in _HIDDEN_COLUMNS or name.startswith(HONEST_MEAN_PREFIX)


def unpack(payload: bytes) -> Unpacked:
    """Return the content of a packet's payload. The recorded columns are read-only arrays."""
    line, _, buffers = payload.partition(b"\n")
    header = json.loads(line)
    if "rows" in header:  # earlier versions of accord stored one mapping for each run, instead of columns
        rows = header.pop("rows")
        outcomes = _columns([row.pop("outcome") for row in rows])
        runs = _columns(rows)
    else:
        runs, outcomes = header.pop("runs"), header.pop("outcomes")

    # the remaining keys of the header are the frames
    view = memoryview(buffers)
    start = 0  # the offset of the next array, in bytes
    series = {}
    for frame, layout in header.items():
        columns = {}
        if layout:
            run_of_each_row = np.repeat(np.array(layout["runs"], dtype=np.int64), layout["lengths"])
            for name, dtype, words in layout["columns"]:
                stop = start + np.dtype(dtype).itemsize * len(run_of_each_row)
                values = np.frombuffer(view[start:stop], dtype)
                columns[name] = Series(values, words, has_lists=name in layout.get("lists", ()))
                start = stop
            # `without_own_names` renames a model's column if the sweep itself fills one of this name
            columns = {"run": Series(run_of_each_row), **without_own_names(columns, frame)}
        series[frame] = columns
    return Unpacked(runs, without_own_names(outcomes, "runs"), series)


def count_runs(damaged: bytes) -> int | None:
    """Return the number of runs in damaged packets; None if the beginning of the first one is damaged, too."""
    run_lists: list[bytes] = _RUN_NUMBERS.findall(damaged)
    if not run_lists:
        return None
    return sum(run_list.count(b",") + 1 for run_list in run_lists)


def _build_row(record: Record | None) -> Mapping[str, Any]:
    """Return the outcomes of a run together with its hidden values and its cautions."""
    if record is None:
        return {}
    row = {**record.run, **record.hidden} if record.hidden else record.run
    if not record.cautions:
        return row
    cautions = [Caution.of(sentence, CautionKind.RUN) for sentence in record.cautions]
    # the stored sentences must not reveal the folders of the user's paths
    stored = [caution.convert_texts(without_folders).to_json() for caution in cautions]
    return {**row, CAUTIONS_COLUMN: json.dumps(stored)}


def _collect_steps(records: Sequence[tuple[int, Record]]) -> list[tuple[int, Mapping[str, Any]]]:
    """Return each run's number with its columns of the frame "steps", including the hidden ones."""
    return [(run, {**record.steps, **record.hidden_steps} if record.steps else {}) for run, record in records]


def _columns(rows: Sequence[Mapping[str, Any]]) -> dict[str, list[Any]]:
    """Return the columns of some rows, as values that JSON can express."""
    names = [*dict.fromkeys(chain.from_iterable(rows))]
    # most rows have all columns in the same order, and zip is then faster than a look-up of each value
    values_by_row = (row.values() if list(row) == names else map(row.get, names) for row in rows)
    values_by_column = zip(*values_by_row, strict=True)
    columns = {}
    for name, values in zip(names, map(list, values_by_column), strict=True):
        types = set(map(type, values))
        # a look at each value takes time, and most columns need no conversion
        is_plain = types <= _JSON_SCALAR_TYPES or (types == {str} and "".join(values).isascii())
        if not is_plain:
            values = [_convert_for_json(name, value) for value in values]
        columns[name] = values
    return columns


def _convert_for_json(name: str, value: Any) -> Any:
    if isinstance(value, np.generic):
        value = value.item()
    if value is not None and not isinstance(value, bool | int | float | str | Listed):
        raise TypeError(
            f"outcome {name!r:.80} is a {type(value).__name__}; return a number, a string, a boolean or None"
        )
    return _make_encodable(value) if isinstance(value, str) else value


def _make_encodable(text: str | None) -> str | None:
    """Return a text that UTF-8 can encode. Undecodable bytes, as in some file names, become escape sequences."""
    return None if text is None else text.encode("utf-8", "backslashreplace").decode()


def _append_frame(
    runs_with_columns: Sequence[tuple[int, Mapping[str, Any]]], buffers: list[bytes]
) -> dict[str, Any] | None:
    """Append the columns of one frame to the buffers, and return their layout; None if no run has this frame.

    Each pair has the number of a run, and its columns of the frame.
    """
    runs = [run for run, columns in runs_with_columns if columns]
    tables = [columns for _, columns in runs_with_columns if columns]
    if not tables:
        return None
    lengths = _count_rows(tables)

    descriptions = []
    list_columns = []
    for name in dict.fromkeys(chain.from_iterable(tables)):
        values = _concatenate_runs(name, _list_values_of_runs(name, tables, lengths))
        words = None
        if values.dtype.kind not in "biuf":  # neither booleans, signed or unsigned integers, nor floats
            cells = values.tolist()
            if _are_lists(cells):
                cells = [_to_json(cell) if isinstance(cell, Listed) else None for cell in cells]
                list_columns.append(name)
            values, words = _encode_texts(cells)
        elif values.dtype.kind == "f" and values.dtype.itemsize > 8:
            values = values.astype(np.float64)  # Parquet has no floats with more than 64 bits
        buffers.append(np.ascontiguousarray(values).tobytes())
        descriptions.append([name, values.dtype.str, words])

    layout = {"runs": runs, "lengths": lengths, "columns": descriptions}
    return {**layout, "lists": list_columns} if list_columns else layout


def _count_rows(tables: Sequence[Mapping[str, Any]]) -> list[int]:
    """Return the number of rows in each run's table. All columns of a table must have one length."""
    lengths: list[int] = []
    for columns in tables:
        sizes = set(map(len, columns.values()))
        if len(sizes) > 1:
            size_by_name = {name: len(values) for name, values in columns.items()}
            raise ValueError(
                f"recorded columns differ in length: {size_by_name}; record one value for each row"
            )
        lengths.append(sizes.pop())
    return lengths


def _list_values_of_runs(name: str, tables: Sequence[Mapping[str, Any]], lengths: Sequence[int]) -> list[Any]:
    """Return one column of each run's table. A run that lacks the column gets missing values."""
    present = [columns[name] for columns in tables if name in columns]
    if len(present) == len(tables):
        return present
    has_only_numbers = all(np.asarray(values).dtype.kind in "biuf" for values in present)
    missing = np.nan if has_only_numbers else None
    return [
        columns[name] if name in columns else np.full(length, missing)
        for columns, length in zip(tables, lengths, strict=True)
    ]


def _concatenate_runs(name: str, values_of_runs: Sequence[Any]) -> NDArray[Any]:
    """Return the values of one column in all runs as a single array."""
    arrays: list[NDArray[Any]] = [np.asarray(values) for values in values_of_runs]
    dimensions = {array.ndim for array in arrays}
    if dimensions != {1}:
        raise ValueError(
            f"recorded column {name!r:.80} must have one dimension, not {max(dimensions)}; "
            "split it into several columns"
        )
    if len(arrays) == 1:
        return arrays[0]

    # if one run has objects, the column is stored as texts, and NaN in the other runs must stay a missing value
    if any(array.dtype == object for array in arrays):
        arrays = [
            np.where(np.isnan(array), np.array(None), array) if array.dtype.kind == "f" else array
            for array in arrays
        ]
    return np.concatenate(arrays)


def _are_lists(cells: Sequence[Any]) -> bool:
    """Return whether some values are lists of a Mesa model, and all others are missing."""
    if Listed not in set(map(type, cells)):
        return False
    # only a missing value such as NaN differs from itself
    return all(isinstance(cell, Listed) or cell is None or cell != cell for cell in cells)


def _encode_texts(cells: Sequence[Any]) -> tuple[NDArray[Any], list[str]]:
    """Return the index of each value among the distinct texts (-1 if it is missing), and the distinct texts."""
    index_by_text: dict[str, int] = {}
    indices = []
    for cell in cells:
        if cell is None:
            indices.append(-1)
            continue
        text = str(cell) if isinstance(cell, _UNABRIDGED_TYPES) else complete_text(cell)
        if text not in index_by_text:
            index_by_text[text] = len(index_by_text)
        indices.append(index_by_text[text])
    return np.array(indices, dtype=np.int32), [str(_make_encodable(text)) for text in index_by_text]
