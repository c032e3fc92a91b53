"""Packets: finished runs as bytes. An executor makes packets, and the store writes them to the folder of results.

A packet starts with one line of JSON, which has the columns of the runs and the layout of their arrays. The arrays
follow in binary form. A packet contains only numbers, texts and lists of them. It is therefore safe to open a folder
of unknown origin.
"""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from itertools import chain
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution, CautionKind
from ...models.deals.party_gains import GAINS_COLUMN
from ...models.mesa_model.values import Listed, complete_text
from ...models.records import HONEST_MEAN_PREFIX, Record, RunColumns
from ..frames.columns import without_own_names
from ..user_code.stored_files import without_folders

__all__ = [
    "CAUTIONS_COLUMN",
    "Outcome",
    "Packet",
    "RunStatus",
    "Series",
    "Unpacked",
    "count_runs",
    "is_hidden_column",
    "unpack",
]

CAUTIONS_COLUMN = "_cautions_of_accord"
"""The stored column with the cautions of each run, as JSON. It exists only if there are some, and no frame shows it."""

_NUMBERS = {bool, int, float, type(None)}
_COMPLETE = (str, int, float, Listed)  # their texts omit nothing
_encoded = json.JSONEncoder(check_circular=False).encode  # the check takes time for each column
_RUNS = re.compile(rb'\{"runs": \{"run": \[([0-9, ]+)\]')


class RunStatus(StrEnum):
    """The way in which a run ended."""

    OK = "ok"  # the run ended and has a record
    FAILED = "failed"  # the run raised an exception
    INVALID = "invalid"  # a language model gave no valid answer
    REFUSED = "refused"  # a language model refused to answer
    FILTERED = "filtered"  # a content filter stopped the answer of a language model
    TIMEOUT = "timeout"  # the run was killed at the time limit
    CRASHED = "crashed"  # the process of the run died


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
    `carried` has the user's values that these runs have changed, and `lasting` those that accord cannot restore; see
    `Watch`. `features` has the features that the first run has shown, if they were looked for.
    """

    runs: tuple[int, ...]
    statuses: tuple[str, ...]
    payload: bytes
    carried: tuple[str, ...] = ()
    lasting: tuple[str, ...] = ()
    features: frozenset[str] | None = None

    @classmethod
    def of(cls, outcomes: Sequence[Outcome]) -> "Packet":
        """Pack finished runs. Raises TypeError or ValueError if a record contains values that a frame cannot store."""
        buffers: list[bytes] = []
        records = [(outcome.run, outcome.record) for outcome in outcomes if outcome.record is not None]
        header = {
            "runs": {
                "run": [outcome.run for outcome in outcomes],
                "status": [outcome.status for outcome in outcomes],
                "seconds": [outcome.seconds for outcome in outcomes],
                "error": [_text(outcome.error) for outcome in outcomes],
                "traceback": [_text(outcome.traceback) for outcome in outcomes],
            },
            "outcomes": _columns([_build_row(outcome.record) for outcome in outcomes]),
            "steps": _lay_out(_collect_steps(records), buffers),
            "parties": _lay_out([(run, record.parties) for run, record in records], buffers),
            **{
                frame: _lay_out([(run, record.frames.get(frame, {})) for run, record in records], buffers)
                for frame in dict.fromkeys(frame for _, record in records for frame in record.frames)
            },
        }
        return cls._packed(header, buffers)

    @classmethod
    def of_columns(cls, runs: Sequence[int], seconds: float, columns: RunColumns) -> "Packet":
        """Pack successful runs that took `seconds` each. The packet is the same as that of their records."""
        nothing = [None] * len(runs)
        steps = columns.steps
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
        return cls._packed(header, [column.tobytes() for column in steps.values()])

    @classmethod
    def _packed(cls, header: Mapping[str, Any], buffers: Sequence[bytes]) -> "Packet":
        payload = b"".join([_encoded(header).encode(), b"\n", *buffers])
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
        place = self.runs["run"].index(run)
        return {name: values[place] for name, values in {**self.runs, **self.outcomes}.items()}


def is_hidden_column(name: str) -> bool:
    """Return whether a stored column is one that no frame shows under this name."""
    return name in (CAUTIONS_COLUMN, GAINS_COLUMN) or name.startswith(HONEST_MEAN_PREFIX)


def unpack(payload: bytes) -> Unpacked:
    """Return the content of a packet's payload. The recorded columns are read-only arrays."""
    line, _, buffers = payload.partition(b"\n")
    header = json.loads(line)
    view = memoryview(buffers)
    start = 0
    series = {}
    if "rows" in header:  # a journal of an earlier version
        rows = header.pop("rows")
        outcomes = _columns([row.pop("outcome") for row in rows])
        runs = _columns(rows)
    else:
        runs, outcomes = header.pop("runs"), header.pop("outcomes")
    for frame, layout in header.items():
        columns = {}
        if layout:
            numbers = np.repeat(np.array(layout["runs"], dtype=np.int64), layout["lengths"])
            for name, dtype, words in layout["columns"]:
                stop = start + np.dtype(dtype).itemsize * len(numbers)
                columns[name] = Series(
                    np.frombuffer(view[start:stop], dtype), words, name in layout.get("lists", ())
                )
                start = stop
            columns = {"run": Series(numbers), **without_own_names(columns, frame)}
        series[frame] = columns
    return Unpacked(runs, without_own_names(outcomes, "runs"), series)


def count_runs(damaged: bytes) -> int | None:
    """Return the number of runs in damaged packets; None if the beginning of the first one is damaged, too."""
    lists = _RUNS.findall(damaged)
    return sum(numbers.count(b",") + 1 for numbers in lists) if lists else None


def _build_row(record: Record | None) -> Mapping[str, Any]:
    """Return the outcomes of a run together with its hidden values and its cautions."""
    if record is None:
        return {}
    row = {**record.run, **record.hidden} if record.hidden else record.run
    if not record.cautions:
        return row
    cautions = [Caution.of(sentence, CautionKind.RUN) for sentence in record.cautions]
    stored = [caution.reword(without_folders(caution)).to_json() for caution in cautions]
    return {**row, CAUTIONS_COLUMN: json.dumps(stored)}


def _collect_steps(records: Sequence[tuple[int, Record]]) -> list[tuple[int, Mapping[str, Any]]]:
    """Return the number and the columns of steps of each run. A hidden column that only other runs have is NaN."""
    hidden_names = dict.fromkeys(name for _, record in records for name in record.hidden_steps)
    steps = []
    for run, record in records:
        columns = record.steps
        if hidden_names and columns:
            missing = np.full(len(columns["step"]), np.nan)
            columns = {**columns, **{name: record.hidden_steps.get(name, missing) for name in hidden_names}}
        steps.append((run, columns))
    return steps


def _columns(rows: Sequence[Mapping[str, Any]]) -> dict[str, list[Any]]:
    """Return the columns of some rows, as values that JSON can express."""
    names = [*dict.fromkeys(chain.from_iterable(rows))]
    # most rows have all columns in the same order, and zip is then faster than a look-up of each value
    table = zip(*(row.values() if [*row] == names else map(row.get, names) for row in rows), strict=True)
    columns = {}
    for name, values in zip(names, map(list, table), strict=True):
        kinds = set(map(type, values))
        # a look at each value takes time, and most columns need no conversion
        if not (kinds <= _NUMBERS or (kinds == {str} and "".join(values).isascii())):
            values = [_plain(name, value) for value in values]
        columns[name] = values
    return columns


def _plain(name: str, value: Any) -> Any:
    if isinstance(value, np.generic):
        value = value.item()
    if value is not None and not isinstance(value, bool | int | float | str | Listed):
        raise TypeError(
            f"outcome {name!r:.80} is a {type(value).__name__}; return a number, a string, a boolean or None"
        )
    return _text(value) if isinstance(value, str) else value


def _text(text: str | None) -> str | None:
    """Return a text that UTF-8 can encode. Undecodable bytes, as in some file names, become escape sequences."""
    return None if text is None else text.encode("utf-8", "backslashreplace").decode()


def _lay_out(frames: Sequence[tuple[int, Mapping[str, Any]]], buffers: list[bytes]) -> dict[str, Any] | None:
    """Append the arrays of some runs to the buffers, and return the layout of these arrays."""
    frames = [(run, columns) for run, columns in frames if columns]
    if not frames:
        return None
    names = list(frames[0][1])
    lengths: list[int] = []
    for _, columns in frames:
        if list(columns) != names:
            raise ValueError(
                f"the runs have different columns, {names} and {list(columns)}; record the same columns in all runs"
            )
        sizes = set(map(len, columns.values()))
        if len(sizes) > 1:
            raise ValueError(
                f"recorded columns differ in length: { {n: len(v) for n, v in columns.items()} }; "
                "record one value for each row"
            )
        lengths += sizes
    layout, lists = [], []
    for name, arrays in zip(
        names, zip(*(columns.values() for _, columns in frames), strict=True), strict=True
    ):
        parts = [*map(np.asarray, arrays)]
        if {part.ndim for part in parts} != {1}:
            raise ValueError(
                f"recorded column {name!r:.80} must have one dimension, not {max(part.ndim for part in parts)}; "
                "split it into several columns"
            )
        if len(parts) > 1 and any(part.dtype == object for part in parts):  # NaN must not become a text
            parts = [
                np.where(np.isnan(part), np.array(None), part) if part.dtype.kind == "f" else part
                for part in parts
            ]
        values = parts[0] if len(parts) == 1 else np.concatenate(parts)
        words = None
        if values.dtype.kind not in "biuf":
            cells = values.tolist()
            if _are_lists(cells):
                cells = [_encoded(cell) if isinstance(cell, Listed) else None for cell in cells]
                lists.append(name)
            values, words = _encode_texts(cells)
        elif values.dtype.kind == "f" and values.dtype.itemsize > 8:
            values = values.astype(np.float64)  # Parquet has no floats with more than 64 bits
        buffers.append(np.ascontiguousarray(values).tobytes())
        layout.append([name, values.dtype.str, words])
    description = {"runs": [run for run, _ in frames], "lengths": lengths, "columns": layout}
    return {**description, "lists": lists} if lists else description


def _are_lists(cells: Sequence[Any]) -> bool:
    """Return whether some values are lists of a Mesa model, and all others are missing."""
    return Listed in {*map(type, cells)} and all(
        isinstance(cell, Listed) or cell is None or cell != cell for cell in cells
    )


def _encode_texts(cells: Sequence[Any]) -> tuple[NDArray[Any], list[str]]:
    """Return the index of each value among the distinct texts (-1 if it is missing), and the distinct texts."""
    numbers: dict[str, int] = {}
    places = [
        -1
        if cell is None
        else numbers.setdefault(
            str(cell) if isinstance(cell, _COMPLETE) else complete_text(cell), len(numbers)
        )
        for cell in cells
    ]
    return np.array(places, dtype=np.int32), [str(_text(text)) for text in numbers]
