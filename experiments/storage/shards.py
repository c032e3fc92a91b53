"""Shards: Parquet files with the results of a sweep. They are written from the journal and read as DataFrames.

A shard has one file for each recorded frame.
"""

# A frame is a table of results, such as "runs" (one row for each run) or "steps". A sweep first appends its finished
# runs to a journal, which is a file of packets. The journal later becomes the shard with the same number, so readers
# must handle both. The `Layout` of a sweep has its design and the declared columns of each frame.

import os
import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from hashlib import sha256
from io import BytesIO
from itertools import compress
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq
from numpy.typing import NDArray
lazy import pandas as pd

from ...core.columns import Column
from ...core.errors import InputError
from ...core.files_in_use import FileInUseError, retry_while_in_use
from ...core.frame_types import AnySeries
from ...core.shell import format_shell_command
from ...core.whole_files import write_file_atomically
from ..folders.file_names import (
    CHECKSUMS,
    FRAMES,
    journal_file,
    recorded_checksums,
    shard_file,
    shard_files,
    shard_numbers,
)
from ..folders.journal import read_journal
from ..folders.layout import ARROW, Layout
from ..frames.honest_means import name_honest_means
from ..frames.unanswered import has_llm_negotiation_columns, without_unanswered
from .packet import CAUTIONS_COLUMN, is_hidden_column, unpack
from .shard_tables import Tables, joined, tables_of

__all__ = [
    "DamageError",
    "check_file",
    "encode_table",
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

_MAX_BYTES_FOR_ONE_THREAD = 10_000_000  # several threads read a larger file faster


class DamageError(InputError):
    """A file of a shard is damaged or missing. `accord.experiments.resume` repeats its runs."""


def write_shards(folder: Path, number: int, layout: Layout) -> None:
    """Convert the journal with the given number to Parquet files with the same number."""
    entries = read_journal(folder / journal_file(number))
    write_tables(folder, number, tables_of(entries, layout, FRAMES))


def write_tables(folder: Path, number: int, tables: Tables) -> None:
    """Write the files of a shard. `tables` has the frames in the order of `FRAMES`."""
    for frame, table in tables.items():
        path = folder / shard_file(frame, number)
        if len(table):
            _write_table(path, table)
        else:
            # a file with this name belongs to an earlier shard whose runs were deleted
            retry_while_in_use(path.unlink, missing_ok=True)


def encode_table(table: pa.Table) -> bytes:
    """Return the content of a shard's file with this table."""
    buffer = BytesIO()
    pq.write_table(table, buffer, compression="zstd", write_page_checksum=True)
    return buffer.getvalue()


def _write_table(path: Path, table: pa.Table) -> None:
    """Record the checksum of a shard's file, and then write the file."""
    content = encode_table(table)
    _record_checksum(path, content)
    write_file_atomically(path, lambda file: file.write(content))


def _record_checksum(path: Path, content: bytes) -> None:
    checksums_file = path.with_name(CHECKSUMS)
    with retry_while_in_use(checksums_file.open, "a+b") as lines:
        # a kill or a full disk can leave an incomplete line at the end, which must be closed first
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
) -> pd.DataFrame:
    """Return a frame with all finished runs, sorted by run. The columns have the dtypes of the schema.

    If `kept` is given, the frame has only the runs with these numbers, and files without such runs are not read. If
    `columns` is given, other columns of a recorded frame, such as "steps", are not read. `columns` must include "run".
    With `keeps_hidden`, the frame also has the hidden values of the records, from which its caller derives columns.
    """
    table = read_table(folder, frame, layout, kept, columns)
    table = _complete_table(table, folder, frame, layout)
    declared = layout.columns[frame]
    names = _order_columns(table.column_names, declared, frame, keeps_hidden=keeps_hidden)
    names = [name for name in names if columns is None or name in columns]
    series = {name: _convert_column(table.column(name), declared.get(name)) for name in names}
    # Converting a column from several shards has already made a new array, so the long frame of steps needs no second
    # copy. Other arrays can be read-only, and are copied.
    has_new_arrays = frame == "steps" and all(column.num_chunks > 1 for column in table.columns)
    rows = pd.DataFrame(series, copy=not has_new_arrays)

    # If a language model gave no valid answer in a negotiation, the results of the run do not count. The run keeps
    # its row in "runs", with a status that says so, and loses its rows in "steps" and "parties".
    if not has_llm_negotiation_columns(layout.columns["runs"]):
        return rows
    if frame == "runs":
        return without_unanswered(rows)
    if frame in ("steps", "parties"):
        successful_runs = read_frame(folder, "runs", layout, kept).query("status == 'ok'")["run"]
        return rows[rows["run"].isin(successful_runs)].reset_index(drop=True)
    return rows


def _complete_table(table: pa.Table, folder: Path, frame: str, layout: Layout) -> pa.Table:
    """Return a stored table with the present labels of the levels, and with the columns that shards do not store."""
    declared = layout.columns[frame]
    # Labels change if the folder moves or a default changes, and further levels can change the type of a column.
    if frame == "runs" and table.num_columns:
        table = layout.replace_levels(table)

    # shards do not store the model and the folder, because they are the same for all runs
    constants = {"model": layout.model_name or layout.model} if frame == "runs" else {}
    if "results_folder" in declared:
        constants["results_folder"] = str(folder.absolute())
    for name in constants.keys() - set(table.column_names):
        table = table.append_column(name, pa.array([constants[name]] * len(table), pa.string()))

    # "runs" and an empty frame get all declared columns; other frames have only those that were recorded
    if frame == "runs" or not table.num_columns:
        for name in declared.keys() - set(table.column_names):
            table = table.append_column(name, pa.nulls(len(table), ARROW.get(declared[name].dtype)))
    return table


def _order_columns(
    stored: list[str], declared: Collection[str], frame: str, *, keeps_hidden: bool
) -> list[str]:
    """Return the names of the columns that a frame shows: first the declared ones in their order, then the others."""
    present = set(stored)
    declared_names = [name for name in declared if name in present]
    undeclared_names = [name for name in stored if name not in declared and name != CAUTIONS_COLUMN]
    if not keeps_hidden:
        undeclared_names = [name for name in undeclared_names if not is_hidden_column(name)]
    if frame == "deals":
        # Each negotiated issue has a column. Runs can have different issues, and the order must not depend on which
        # run finished first.
        undeclared_names.sort()

    names = declared_names + undeclared_names
    if frame == "runs":
        last_names: list[str] = [name for name in ("seconds", "error", "traceback") if name in declared_names]
        names = [name for name in names if name not in last_names] + last_names
    return names


def read_table(
    folder: Path,
    frame: str,
    layout: Layout,
    kept: NDArray[np.int64] | None = None,
    columns: Collection[str] | None = None,
) -> pa.Table:
    """Return the stored columns of a frame, sorted by run. The arguments are those of `read_frame`."""
    if layout.growth is not None:
        # The folder has gained runs since the caller read its layout. Use the present layout, but skip the new runs.
        layout, earlier_runs = layout.growth
        kept = earlier_runs if kept is None else np.intersect1d(kept, earlier_runs)

    wanted_runs = None if kept is None else pa.array(kept)
    all_tables = _read_tables_of_frame(folder, frame, layout, wanted_runs, columns)
    tables = (shard for shard in all_tables if shard.num_columns)
    if wanted_runs is not None:  # filter each shard at once, so that the other runs never fill the memory
        tables = (shard.filter(pc.is_in(shard["run"], wanted_runs)) for shard in tables)
    table = joined(list(tables))
    if table.num_columns:
        runs = table.column("run").to_numpy()
        is_unsorted = (runs[1:] < runs[:-1]).any()
        if is_unsorted:
            table = table.take(pa.array(np.argsort(runs, kind="stable")))
        if frame == "runs":
            _check_distinct(runs, folder)
    return table


def _read_tables_of_frame(
    folder: Path, frame: str, layout: Layout, wanted_runs: pa.Array | None, columns: Collection[str] | None
) -> Iterator[pa.Table]:
    """Yield the table of a frame from each journal, and from each shard that has a wanted run. None wants all runs."""
    for number in shard_numbers(folder):
        journal_entries = _read_unconverted_journal(folder, number)
        if journal_entries is not None:
            yield tables_of(journal_entries, layout, [frame])[frame]
            continue
        runs_file = folder / shard_file("runs", number)
        if frame == "runs":
            _check_sweep(runs_file, layout)
        if wanted_runs is not None:
            runs = _read(runs_file, ["run"])["run"]
            has_wanted_run = pc.any(pc.is_in(runs, wanted_runs)).as_py()
            if not has_wanted_run:
                continue
        if has_rows(folder, frame, number, layout):
            yield _read(folder / shard_file(frame, number), optional=columns)


def has_rows(folder: Path, frame: str, number: int, layout: Layout) -> bool:
    """Return whether a shard has rows of a recorded frame, so that the file of this frame must exist."""
    path = folder / shard_file(frame, number)
    if path.exists() or path.name in recorded_checksums(folder):
        return True

    # A shard can lack the checksums that would reveal a lost file. But each successful run has rows of
    # "steps". It also has rows of "parties" and "operations", if the model fills these frames at all.
    if frame != "steps":
        if frame not in ("parties", "operations"):
            return False
        model_columns = layout.columns.get(frame, {}).keys() - {"run", "step", "party"}
        is_in_other_shard = any(
            shard_file(frame, shard) in names for shard, names in shard_files(folder).items()
        )
        if not model_columns and not is_in_other_shard:
            return False
    statuses = _read(folder / shard_file("runs", number), ["status"])["status"]
    return "ok" in statuses.unique().to_pylist()


def read_shards(folder: Path, numbers: Iterable[int], layout: Layout) -> Iterator[dict[str, pa.Table]]:
    """Yield the tables of each shard with one of the given numbers. If it has no files yet, read its journal.

    A damaged or missing file raises InputError. A caller that replaces the shards therefore loses no runs.
    """
    for number in numbers:
        journal_entries = _read_unconverted_journal(folder, number)
        if journal_entries is not None:
            tables = tables_of(journal_entries, layout, FRAMES)
            yield {frame: table for frame, table in tables.items() if len(table)}
            continue
        paths = {frame: folder / shard_file(frame, number) for frame in FRAMES}
        _check_sweep(paths["runs"], layout)
        checksums = recorded_checksums(folder)
        # a missing file that has a checksum is lost, and `_read` raises the error
        yield {frame: _read(path) for frame, path in paths.items() if path.exists() or path.name in checksums}


def _read_unconverted_journal(folder: Path, number: int) -> list[bytes] | None:
    """Return the entries of a journal that is not a shard yet; None for a shard."""
    runs_file = folder / shard_file("runs", number)
    if runs_file.exists():
        return None
    entries = list(read_journal(folder / journal_file(number)))
    # another process may have converted the journal in the meantime
    return None if runs_file.exists() else entries


def find_undeclared_columns(folder: Path, layout: Layout) -> dict[str, dict[str, Column]]:
    """Return the columns in the shards and journals that the model does not declare, by frame."""
    dtypes_by_frame: dict[str, dict[str, str]] = {}
    for frame, schema in _read_schemas(folder, layout):
        for field in schema:
            if field.name not in layout.columns[frame] and (dtype := _find_dtype(field.type)):
                frame_dtypes = dtypes_by_frame.setdefault(frame, {})
                frame_dtypes.setdefault(field.name, dtype)  # the first shard with a column decides its dtype

    undeclared = {}
    for frame, stored in dtypes_by_frame.items():
        shown = {name: dtype for name, dtype in stored.items() if not is_hidden_column(name)}
        # means over the honest agents are stored as hidden columns, and shown under names such as "honest_age"
        visible_names = name_honest_means([*layout.columns[frame], *stored]).values()
        shown |= dict.fromkeys(visible_names, "float64")
        undeclared[frame] = {name: Column(dtype, unit="1", meaning=name) for name, dtype in shown.items()}
    return undeclared


def _read_schemas(folder: Path, layout: Layout) -> Iterator[tuple[str, pa.Schema]]:
    """Yield the name and the schema of each frame in each shard. A killed or running sweep also has a journal."""
    present_layout = layout if layout.growth is None else layout.growth.layout
    frames = [frame for frame in FRAMES if frame in layout.columns]
    for number in shard_numbers(folder):
        journal_entries = _read_unconverted_journal(folder, number)
        if journal_entries is not None:
            tables = tables_of(journal_entries, present_layout, frames)
            yield from ((frame, table.schema) for frame, table in tables.items())
            continue
        for frame in frames:
            path = folder / shard_file(frame, number)
            if path.exists():
                yield frame, _read_schema(path)


def _find_dtype(arrow_type: pa.DataType) -> str | None:
    """Return the pandas dtype for a stored type; None for other types than lists, booleans, numbers and texts."""
    if pa.types.is_list(arrow_type):
        return "object"
    if pa.types.is_boolean(arrow_type):
        return "bool"
    for dtype in ("int64", "float64", "str"):
        if arrow_type == ARROW[dtype]:
            return dtype
    return None


def read_runs(folder: Path, number: int, layout: Layout) -> tuple[NDArray[np.int64], list[str]]:
    """Return the numbers and statuses of the runs in a shard, or in its journal.

    Raises InputError if the file is damaged, or belongs to another sweep.
    """
    journal_entries = _read_unconverted_journal(folder, number)
    if journal_entries is not None:
        return runs_in(journal_entries, folder / journal_file(number), layout)
    path = folder / shard_file("runs", number)
    _check_sweep(path, layout)
    table = _read(path, ["run", "status"])
    # make one Python string for each distinct status, and not one for each run, which saves memory
    encoded = pc.dictionary_encode(table.column("status").combine_chunks())
    distinct_statuses = np.array(encoded.dictionary.to_pylist(), dtype=object)
    statuses = distinct_statuses[encoded.indices.to_numpy()]
    return table.column("run").to_numpy(), statuses.tolist()


def runs_in(payloads: Iterable[bytes], journal: Path, layout: Layout) -> tuple[NDArray[np.int64], list[str]]:
    """Return the numbers and statuses of the runs in entries of a journal."""
    packets = [unpack(payload).runs for payload in payloads]
    runs = np.array([run for columns in packets for run in columns["run"]], dtype=np.int64)
    if runs.max(initial=-1) >= layout.total:
        raise _build_other_sweep_error(journal)
    return runs, [status for columns in packets for status in columns["status"]]


def _check_sweep(path: Path, layout: Layout) -> None:
    """Raise InputError if a file of runs comes from another sweep.

    A file with a recorded checksum belongs to its folder. In other files, the settings of each run must be those that
    its number has in this sweep.
    """
    if path.name in recorded_checksums(path.parent):
        return
    table = _read(path)
    if not {"run", "status"}.issubset(table.column_names) or not pa.types.is_integer(table["run"].type):
        raise _build_damage_error(path)
    runs = table["run"].to_numpy()
    if runs.max(initial=-1) >= layout.total:
        raise _build_other_sweep_error(path)
    for name, expected in layout.settings_of(runs).items():
        if name in table.column_names and not _have_same_settings(table[name], expected):
            raise _build_other_sweep_error(path)


def _have_same_settings(column: pa.ChunkedArray, expected: pa.Array) -> bool:
    """Return whether two columns have the same settings. Columns with paths always pass, because files can move."""
    texts = [array for array in (column, expected) if pa.types.is_string(array.type)]
    if any(pc.any(pc.match_substring_regex(array, r"[/\\]")).as_py() for array in texts):
        return True
    if len(texts) == 2:
        pairs = set(zip(column.to_pylist(), expected.to_pylist(), strict=True))
        return all(_can_be_earlier_label(stored, label) for stored, label in pairs if stored is not None)
    try:
        equal = pc.equal(column, expected)  # other versions of accord can have other types of numbers
    except pa.ArrowNotImplementedError:  # pyarrow cannot compare these types, such as text and numbers
        return False
    return pc.all(equal).as_py() is not False  # None means that there were no values to compare


def _can_be_earlier_label(stored: str, label: str) -> bool:
    """Return whether a label equals a stored one, apart from parameters that the migration may have added.

    >>> [_can_be_earlier_label(stored, "raft(initial_election=True)") for stored in ("raft", "raft(heartbeat=9)")]
    [True, False]
    """
    words = iter(re.findall(r"[^\s(),]+", label))
    return all(word in words for word in re.findall(r"[^\s(),]+", stored))  # in the same order


def read_run_numbers_and_statuses(folder: Path, layout: Layout) -> tuple[NDArray[np.int64], list[str]]:
    """Return the numbers and statuses of the finished runs, in the order in which they were written."""
    if layout.growth is not None:  # skip the runs that the folder has gained since the caller read its layout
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
    if not len(runs):
        return
    distinct_count = np.count_nonzero(np.bincount(runs))
    if distinct_count < len(runs):
        raise InputError(
            f"{folder} has some runs twice, perhaps because a shard was copied; accord verify names the shard, and "
            "accord resume removes it"
        )


def read_recorded_values_of_run(folder: Path, run: int) -> dict[str, Any]:
    """Return the recorded values of a run, by column. The dict is empty if the run is missing."""
    for number in shard_numbers(folder):
        journal_entries = _read_unconverted_journal(folder, number)
        if journal_entries is None:
            table = _read(folder / shard_file("runs", number))
            rows = table.filter(pc.equal(table["run"], run)).to_pylist()
        else:
            rows = [row for packet in map(unpack, journal_entries) if (row := packet.row(run))]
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
        # Avoid threads for small files: if a program ends soon after Arrow has started threads, Arrow can abort it.
        table = file.read(columns, use_threads=len(content) > _MAX_BYTES_FOR_ONE_THREAD)
    except FileInUseError:  # the file is not damaged, so nothing may repair it
        raise
    except (pa.ArrowException, OSError) as error:
        raise _build_damage_error(path) from error
    if columns is not None and not set(columns).issubset(table.column_names):
        raise _build_damage_error(path)
    return table


def check_file(path: Path) -> None:
    """Compare a file of a shard with its checksum. If it has none, check that the file can be read.

    Raises DamageError if the file is damaged or missing.
    """
    recorded = recorded_checksums(path.parent).get(path.name)
    if recorded is None or not path.exists():
        _read(path)  # raises the error if the file is missing or unreadable
    elif sha256(retry_while_in_use(path.read_bytes)).hexdigest() != recorded:
        raise _build_damage_error(path)


def _read_schema(path: Path) -> pa.Schema:
    try:
        return pq.read_schema(path)
    except (pa.ArrowException, OSError) as error:
        raise _build_damage_error(path) from error


def _build_damage_error(path: Path) -> DamageError:
    problem = "damaged" if path.exists() else "missing"
    resume = format_shell_command("accord", "resume", path.parent)
    return DamageError(f"{path} is {problem}; {resume} repeats the runs of this shard")


def _build_other_sweep_error(path: Path) -> InputError:
    return InputError(f"{path} belongs to another sweep", f"remove it from {path.parent}")


def _convert_column(column: pa.ChunkedArray, declared: Column | None) -> Any:
    """Return a column as a series, or as an array, which takes less time, if it needs no conversion."""
    if pa.types.is_list(column.type):  # pandas would make an array of arrays from a nested list
        return pd.Series(column.to_pylist(), dtype=object)
    # "str" also serves for undeclared columns, because it leaves the choice of the dtype to Arrow
    dtype = declared.dtype if declared else "str"
    if dtype in ("float64", "int64") and column.type == ARROW[dtype] and not column.null_count:
        return column.to_numpy()

    # pandas' dtypes "Int64" and "boolean" can hold missing values
    nullable: dict[Any, Any] = {pa.int64(): pd.Int64Dtype(), pa.bool_(): pd.BooleanDtype()}
    if column.type in nullable and nullable[column.type].name == dtype:
        return nullable[column.type].__from_arrow__(column)
    series: AnySeries = column.to_pandas(types_mapper=nullable.get if dtype in ("Int64", "boolean") else None)
    if dtype != "str" and str(series.dtype) != dtype:
        with suppress(TypeError, ValueError):  # values that do not fit the declared dtype stay unchanged
            series = series.astype(dtype)  # type: ignore[call-overload]
    return series
