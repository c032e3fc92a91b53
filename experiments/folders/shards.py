"""Shards: Parquet files with the results of a sweep. They are written from the journal and read as DataFrames.

A shard has one file for each recorded frame.
"""

import os
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from hashlib import sha256
from io import BytesIO
from itertools import chain, compress
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.files_in_use import FileInUseError, retry_while_in_use
from ...core.shell import format_shell_command
from ...models.records import Column
from ..executors.packet import CAUTIONS_COLUMN, is_hidden_column, unpack
from ..frames.honest_means import name_honest_means
from ..frames.unanswered import has_llm_negotiation_columns, without_unanswered
from .file_names import (
    CHECKSUMS,
    FRAMES,
    journal_file,
    recorded_checksums,
    shard_file,
    shard_files,
    shard_numbers,
)
from .journal import read_journal
from .layout import ARROW, Layout
from .shard_tables import Tables, joined, tables_of
from .writing import write_file_atomically

if TYPE_CHECKING:
    import pandas as pd

__all__ = [
    "DamageError",
    "check_file",
    "find_undeclared_columns",
    "has_rows",
    "read_frame",
    "read_recorded_values_of_run",
    "read_run_numbers_and_statuses",
    "read_runs",
    "read_shards",
    "read_table",
    "runs_in",
    "write_shards",
    "write_tables",
]

_LARGE = 10_000_000  # bytes of a file that several threads read faster


class DamageError(InputError):
    """A file of a shard is damaged or missing. `accord.experiments.resume` repeats its runs."""


def write_shards(folder: Path, number: int, layout: Layout) -> None:
    """Convert the journal with the given number to Parquet files with the same number."""
    write_tables(folder, number, tables_of(read_journal(folder / journal_file(number)), layout, FRAMES))


def write_tables(folder: Path, number: int, tables: Tables) -> None:
    """Write the files of a shard. `tables` has the frames in the order of `FRAMES`."""
    for frame, table in tables.items():
        path = folder / shard_file(frame, number)
        if len(table):
            _write(path, table)
        else:
            retry_while_in_use(
                path.unlink, missing_ok=True
            )  # it belongs to an earlier shard whose runs were deleted


def _write(path: Path, table: pa.Table) -> None:
    """Write a file of a shard, and before it its checksum."""
    buffer = BytesIO()
    pq.write_table(table, buffer, compression="zstd", write_page_checksum=True)
    content = buffer.getvalue()
    _record_checksum(path, content)
    write_file_atomically(path, lambda file: file.write(content))


def _record_checksum(path: Path, content: bytes) -> None:
    sums = path.with_name(CHECKSUMS)
    with retry_while_in_use(sums.open, "a+b") as lines:
        # a kill or a full disk can leave an incomplete line at the end
        if lines.tell():
            lines.seek(-1, os.SEEK_END)
            if lines.read() != b"\n":
                lines.write(b"\n")
        lines.write(f"{sha256(content).hexdigest()}  {path.name}\n".encode())


def read_frame(
    folder: Path,
    frame: str,
    layout: Layout,
    kept: NDArray[np.int64] | None = None,
    columns: Collection[str] | None = None,
    *,
    keeps_hidden: bool = False,
) -> "pd.DataFrame":
    """Return a frame with all finished runs, sorted by run. The columns have the dtypes of the schema.

    If `kept` is given, the frame has only the runs with these numbers, and files without such runs are not read. If
    `columns` is given, other columns of a recorded frame, such as "steps", are not read. `columns` must include "run".
    With `keeps_hidden`, the frame also has the hidden values of the records, from which its caller derives columns.
    """
    import pandas as pd

    table = read_table(folder, frame, layout, kept, columns)
    declared = layout.columns[frame]
    # the paths in levels change if the folder moves, and further levels can change the type of a factor's column
    has_other_labels = "results_folder" in declared or (frame == "runs" and layout.growth is not None)
    if has_other_labels and table.num_columns:
        table = layout.replace_levels(table)
    # shards do not store the model and the folder, because they are the same for all runs
    same = {"model": layout.model_name or layout.model} if frame == "runs" else {}
    if "results_folder" in declared:
        same["results_folder"] = str(folder.absolute())
    for name in same.keys() - set(table.column_names):
        table = table.append_column(name, pa.array([same[name]] * len(table), pa.string()))
    if frame == "runs" or not table.num_columns:  # the other frames have only the recorded columns
        for name in declared.keys() - set(table.column_names):
            table = table.append_column(name, pa.nulls(len(table), ARROW.get(declared[name].dtype)))
    present = set(table.column_names)
    order = [name for name in declared if name in present]
    others = [name for name in table.column_names if name not in declared and name != CAUTIONS_COLUMN]
    if not keeps_hidden:
        others = [name for name in others if not is_hidden_column(name)]
    # domains have different issues, whose order must not depend on the run that finished first
    names = order + (sorted(others) if frame == "deals" else others)
    if frame == "runs":  # columns that the model does not declare come before the last three columns
        ending = [name for name in ("seconds", "error", "traceback") if name in order]
        names = [name for name in names if name not in ending] + ending
    names = [name for name in names if columns is None or name in columns]
    series = {name: _series(table.column(name), declared.get(name)) for name in names}
    # Columns from several shards are new arrays, which long frames need not copy again. Others can be read-only.
    is_new = frame == "steps" and all(column.num_chunks > 1 for column in table.columns)
    rows = pd.DataFrame(series, copy=not is_new)
    if frame not in ("runs", "steps", "parties") or not has_llm_negotiation_columns(layout.columns["runs"]):
        return rows
    if frame == "runs":
        return without_unanswered(rows)
    finished = read_frame(folder, "runs", layout, kept).query("status == 'ok'")["run"]
    return rows[rows["run"].isin(finished)].reset_index(drop=True)


def read_table(
    folder: Path,
    frame: str,
    layout: Layout,
    kept: NDArray[np.int64] | None = None,
    columns: Collection[str] | None = None,
) -> pa.Table:
    """Return the stored columns of a frame, sorted by run. The arguments are those of `read_frame`."""
    if layout.growth is not None:
        layout, earlier_runs = layout.growth
        kept = earlier_runs if kept is None else np.intersect1d(kept, earlier_runs)

    numbers = None if kept is None else pa.array(kept)
    tables = (shard for shard in _tables(folder, frame, layout, numbers, columns) if shard.num_columns)
    if numbers is not None:  # filter each shard at once, so that the other runs never fill the memory
        tables = (shard.filter(pc.is_in(shard["run"], numbers)) for shard in tables)
    table = joined(list(tables))
    if table.num_columns:
        runs = table.column("run").to_numpy()
        if (runs[1:] < runs[:-1]).any():
            table = table.take(pa.array(np.argsort(runs, kind="stable")))
        if frame == "runs":
            _check_distinct(runs, folder)
    return table


def _tables(
    folder: Path, frame: str, layout: Layout, kept: pa.Array | None, columns: Collection[str] | None
) -> Iterator[pa.Table]:
    """Yield the table of a frame from each journal, and from each shard that has one of the runs in `kept`."""
    for number in shard_numbers(folder):
        waiting = _waiting(folder, number)
        if waiting is not None:
            yield tables_of(waiting, layout, [frame])[frame]
            continue
        runs_file = folder / shard_file("runs", number)
        if frame == "runs":
            _check_sweep(runs_file, layout)
        if kept is not None and not pc.any(pc.is_in(_read(runs_file, ["run"])["run"], kept)).as_py():
            continue
        if has_rows(folder, frame, number, layout):
            yield _read(folder / shard_file(frame, number), optional=columns)


def has_rows(folder: Path, frame: str, number: int, layout: Layout) -> bool:
    """Return whether a shard has rows of a recorded frame, so that the file of this frame must exist."""
    path = folder / shard_file(frame, number)
    if path.exists() or path.name in recorded_checksums(folder):
        return True
    # Shards of earlier versions have no checksums. But each of their successful runs has rows of these frames.
    if frame != "steps":
        declared = layout.columns.get(frame, {}).keys() - {"run", "step"}
        others = any(shard_file(frame, shard) in names for shard, names in shard_files(folder).items())
        if frame not in ("parties", "operations") or not (declared or others):
            return False
    return "ok" in _read(folder / shard_file("runs", number), ["status"])["status"].unique().to_pylist()


def read_shards(folder: Path, numbers: Iterable[int], layout: Layout) -> Iterator[dict[str, pa.Table]]:
    """Yield the tables of each shard with one of the given numbers. If it has no files yet, read its journal.

    A damaged or missing file raises InputError. A caller that replaces the shards therefore loses no runs.
    """
    for number in numbers:
        waiting = _waiting(folder, number)
        if waiting is not None:
            tables = tables_of(waiting, layout, FRAMES)
            yield {frame: table for frame, table in tables.items() if len(table)}
            continue
        paths = {frame: folder / shard_file(frame, number) for frame in FRAMES}
        _check_sweep(paths["runs"], layout)
        recorded = recorded_checksums(folder)
        yield {frame: _read(path) for frame, path in paths.items() if path.exists() or path.name in recorded}


def _waiting(folder: Path, number: int) -> list[bytes] | None:
    """Return the entries of a journal that is not a shard yet; None for a shard."""
    runs_file = folder / shard_file("runs", number)
    if runs_file.exists():
        return None
    entries = list(read_journal(folder / journal_file(number)))
    # another process may have converted the journal in the meantime
    return None if runs_file.exists() else entries


def find_undeclared_columns(folder: Path, layout: Layout) -> dict[str, dict[str, Column]]:
    """Return the columns in the shards that the model does not declare, by frame."""
    dtypes = {str(arrow): dtype for dtype, arrow in ARROW.items() if dtype in ("int64", "float64", "str")}
    dtypes_by_frame: dict[str, dict[str, str]] = {}
    for file in sorted(chain.from_iterable(shard_files(folder).values())):
        frame = file.partition("-")[0]
        if frame in layout.columns:
            for field in _schema(folder / file):
                dtype = "object" if pa.types.is_list(field.type) else dtypes.get(str(field.type))
                dtype = "bool" if pa.types.is_boolean(field.type) else dtype
                if field.name not in layout.columns[frame] and dtype:
                    dtypes_by_frame.setdefault(frame, {}).setdefault(field.name, dtype)

    undeclared = {}
    for frame, stored in dtypes_by_frame.items():
        shown = {name: dtype for name, dtype in stored.items() if not is_hidden_column(name)}
        shown |= dict.fromkeys(name_honest_means([*layout.columns[frame], *stored]).values(), "float64")
        undeclared[frame] = {name: Column(dtype, "1", name) for name, dtype in shown.items()}
    return undeclared


def read_runs(folder: Path, number: int, layout: Layout) -> tuple[NDArray[np.int64], list[str]]:
    """Return the numbers and statuses of the runs in a shard, or in its journal.

    Raises InputError if the file is damaged, or belongs to another sweep.
    """
    waiting = _waiting(folder, number)
    if waiting is not None:
        return runs_in(waiting, folder / journal_file(number), layout)
    path = folder / shard_file("runs", number)
    _check_sweep(path, layout)
    table = _read(path, ["run", "status"])
    # equal statuses are the same object, which saves memory
    words = pc.dictionary_encode(table.column("status").combine_chunks())
    statuses = np.array(words.dictionary.to_pylist(), dtype=object)[words.indices.to_numpy()]
    return table.column("run").to_numpy(), statuses.tolist()


def runs_in(payloads: Iterable[bytes], journal: Path, layout: Layout) -> tuple[NDArray[np.int64], list[str]]:
    """Return the numbers and statuses of the runs in entries of a journal."""
    packets = [unpack(payload).runs for payload in payloads]
    runs = np.array([run for columns in packets for run in columns["run"]], dtype=np.int64)
    if runs.max(initial=-1) >= layout.total:
        raise _another_sweep(journal)
    return runs, [status for columns in packets for status in columns["status"]]


def _check_sweep(path: Path, layout: Layout) -> None:
    """Raise InputError if a file of runs comes from another sweep.

    A file with a recorded checksum belongs to its folder. In other files, the settings of each run must be those that
    its number has in this sweep.
    """
    if path.name in recorded_checksums(path.parent):
        return
    table = _read(path)
    if not {"run", "status"} <= {*table.column_names} or not pa.types.is_integer(table["run"].type):
        raise _build_damage_error(path)
    runs = table["run"].to_numpy()
    if runs.max(initial=-1) >= layout.total:
        raise _another_sweep(path)
    for name, expected in layout.settings_of(runs).items():
        if name in table.column_names and not _agree(table[name], expected):
            raise _another_sweep(path)


def _agree(column: pa.ChunkedArray, expected: pa.Array) -> bool:
    """Return whether two columns have the same settings. Paths can differ, because files can move."""
    texts = [array for array in (column, expected) if pa.types.is_string(array.type)]
    if any(pc.any(pc.match_substring_regex(array, r"[/\\]")).as_py() for array in texts):
        return True
    try:
        equal = pc.equal(column, expected)  # other versions of accord can have other types of numbers
    except pa.ArrowNotImplementedError:  # pyarrow cannot compare these types, such as text and numbers
        return False
    return pc.all(equal).as_py() is not False


def read_run_numbers_and_statuses(folder: Path, layout: Layout) -> tuple[NDArray[np.int64], list[str]]:
    """Return the numbers and statuses of the finished runs, in the order in which they were written."""
    if layout.growth is not None:
        all_numbers, all_statuses = read_run_numbers_and_statuses(folder, layout.growth.layout)
        is_earlier = np.isin(all_numbers, layout.growth.earlier_runs)
        return all_numbers[is_earlier], list(compress(all_statuses, is_earlier))

    runs: list[NDArray[np.int64]] = [np.zeros(0, dtype=np.int64)]
    statuses: list[str] = []
    for number in shard_numbers(folder):
        runs_of_shard, statuses_of_shard = read_runs(folder, number, layout)
        runs.append(runs_of_shard)
        statuses += statuses_of_shard
    numbers = np.concatenate(runs)
    _check_distinct(numbers, folder)
    return numbers, statuses


def _check_distinct(runs: NDArray[np.int64], folder: Path) -> None:
    if len(runs) and np.count_nonzero(np.bincount(runs)) < len(runs):
        raise InputError(
            f"{folder} has some runs twice, perhaps because a shard was copied; accord verify names the shard, and "
            "accord resume removes it"
        )


def read_recorded_values_of_run(folder: Path, run: int) -> dict[str, Any]:
    """Return the recorded values of a run, by column. The dict is empty if the run is missing."""
    for number in shard_numbers(folder):
        waiting = _waiting(folder, number)
        if waiting is None:
            table = _read(folder / shard_file("runs", number))
            rows = table.filter(pc.equal(table["run"], run)).to_pylist()
        else:
            rows = [row for packet in map(unpack, waiting) if (row := packet.row(run))]
        if rows:
            return {name: value for name, value in rows[0].items() if not is_hidden_column(name)}
    return {}


def _read(
    path: Path, columns: list[str] | None = None, *, optional: Collection[str] | None = None
) -> pa.Table:
    """Read a file of a shard. Compare it with its checksum, because Parquet protects only the values.

    The table has all columns, or `columns`, which the file must have, or those in `optional` that the file has.
    """
    recorded = recorded_checksums(path.parent).get(path.name)
    try:
        content = retry_while_in_use(path.read_bytes)
        if recorded is not None and sha256(content).hexdigest() != recorded:
            raise _build_damage_error(path)
        file = pq.ParquetFile(pa.BufferReader(content), page_checksum_verification=True, pre_buffer=False)
        if optional is not None:
            columns = [name for name in file.schema_arrow.names if name in optional]
        # if a program ends soon after Arrow has started threads, Arrow can abort it
        table = file.read(columns, use_threads=len(content) > _LARGE)
    except FileInUseError:  # the file is not damaged, so nothing may repair it
        raise
    except (pa.ArrowException, OSError) as error:
        raise _build_damage_error(path) from error
    if not {*(columns or ())} <= {*table.column_names}:
        raise _build_damage_error(path)
    return table


def check_file(path: Path) -> None:
    """Compare a file of a shard with its checksum. If it has none, check that the file can be read.

    Raises DamageError if the file is damaged or missing.
    """
    recorded = recorded_checksums(path.parent).get(path.name)
    if recorded is None or not path.exists():
        _read(path)
    elif sha256(retry_while_in_use(path.read_bytes)).hexdigest() != recorded:
        raise _build_damage_error(path)


def _schema(path: Path) -> pa.Schema:
    try:
        return pq.read_schema(path)
    except (pa.ArrowException, OSError) as error:
        raise _build_damage_error(path) from error


def _build_damage_error(path: Path) -> DamageError:
    problem = "damaged" if path.exists() else "missing"
    resume = format_shell_command("accord", "resume", path.parent)
    return DamageError(f"{path} is {problem}; {resume} repeats the runs of this shard")


def _another_sweep(path: Path) -> InputError:
    return InputError(f"{path} belongs to another sweep; remove it from {path.parent}")


def _series(column: pa.ChunkedArray, declared: Column | None) -> Any:
    """Return a column as a series, or as an array, which takes less time, if it needs no conversion."""
    import pandas as pd

    if pa.types.is_list(column.type):  # pandas would make an array of arrays from a nested list
        return pd.Series(column.to_pylist(), dtype=object)
    nullable: dict[Any, Any] = {pa.int64(): pd.Int64Dtype(), pa.bool_(): pd.BooleanDtype()}
    dtype = declared.dtype if declared else "str"
    if dtype in ("float64", "int64") and column.type == ARROW[dtype] and not column.null_count:
        return column.to_numpy()
    if column.type in nullable and nullable[column.type].name == dtype:
        return nullable[column.type].__from_arrow__(column)
    series: pd.Series[Any] = column.to_pandas(
        types_mapper=nullable.get if dtype in ("Int64", "boolean") else None
    )
    if dtype != "str" and str(series.dtype) != dtype:
        with suppress(TypeError, ValueError):  # values that do not fit the declared dtype stay unchanged
            series = series.astype(dtype)  # type: ignore[call-overload]
    return series
