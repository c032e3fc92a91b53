"""Differences between the tables of stored runs and those of their repeats."""

from collections.abc import Collection, Iterator
from math import isclose
from typing import Any, NamedTuple

import pyarrow as pa

from ...core.errors import shorten_text
from ...models.deals.party_gains import GAINS_COLUMN, decode_gains
from ...models.records import HONEST_MEAN_PREFIX, OBSERVERS_COLUMN
from ..designs.level_forms import make_repr_stable
from ..executors.packet import CAUTIONS_COLUMN
from ..folders.shard_tables import Tables

__all__ = ["are_close_floats", "find_difference", "is_missing_value"]

_MESA_TIMES = "time", "mesa_time"
"""The names of the column with a model's time. Runs on Mesa 3.3 lack it, but have the same results."""


class _CellPair(NamedTuple):
    """The values of one cell in a stored run and in its repeat."""

    column: str
    run: int
    before: Any
    now: Any


def find_difference(recorded: Tables, current: Tables, ignored: Collection[str]) -> tuple[int, str]:
    """Return a run and a text for a value that differs by more than rounding; an empty text if there is none.

    The number of observers is not a result, so it is not compared.
    """
    for (frame, old), new in zip(recorded.items(), current.values(), strict=True):
        if len(old) != len(new):
            return -1, f"the runs had {len(old)} rows of {frame}, and now have {len(new)}"
        if len(old) == 0:
            continue
        for name, run, before, now in _pair_cells_of_unequal_columns(old, new, {*ignored, OBSERVERS_COLUMN}):
            lacks_time = frame != "runs" and name in _MESA_TIMES and (before is None or now is None)
            if lacks_time or _is_close(before, now):
                continue
            if name == GAINS_COLUMN:
                if None not in (before, now) and _are_close_gains(before, now):
                    continue
                return run, f"the parties of run {run} or their gains have changed"
            if name == CAUTIONS_COLUMN:
                return run, f"the cautions of run {run} have changed"
            shown = name.replace(HONEST_MEAN_PREFIX, "honest_", 1)
            return run, f"in run {run}, {shown} was {shorten_text(before)} and is now {shorten_text(now)}"
    return -1, ""


def _pair_cells_of_unequal_columns(
    old: pa.Table, new: pa.Table, ignored: Collection[str]
) -> Iterator[_CellPair]:
    """Yield the cells of each column that differs between two tables. A column that a table lacks counts as empty."""
    old_columns = dict(zip(old.column_names, old.columns, strict=True))
    new_columns = dict(zip(new.column_names, new.columns, strict=True))
    empty = pa.chunked_array([pa.nulls(len(old))])

    for name in old_columns | new_columns:
        earlier = old_columns.get(name, empty)
        later = new_columns.get(name, empty)
        if name in ignored or earlier == later:
            continue
        rows = zip(old["run"].to_pylist(), earlier.to_pylist(), later.to_pylist(), strict=True)
        for run, before, now in rows:
            yield _CellPair(name, run, before, now)


def are_close_floats(before: float, now: float) -> bool:
    """Return whether two floats are equal up to the rounding errors that differ between systems."""
    return isclose(before, now, rel_tol=1e-9, abs_tol=1e-12)


def _are_close_gains(before: str, now: str) -> bool:
    """Return whether two texts of stored gains have the same parties, and the same gains up to rounding."""
    earlier = decode_gains(before)
    later = decode_gains(now)
    if earlier.checksum != later.checksum or len(earlier.numbers) != len(later.numbers):
        return False
    return _is_close(earlier.numbers.tolist(), later.numbers.tolist())


def is_missing_value(value: Any) -> bool:
    """Return whether a cell is None or NaN."""
    return value is None or bool(value != value)  # only NaN differs from itself


def _is_close(before: Any, now: Any) -> bool:
    """Return whether two values are equal up to rounding. A column with mixed types stores its values as texts."""
    if isinstance(before, list) and isinstance(now, list):
        return len(before) == len(now) and all(map(_is_close, before, now))
    if is_missing_value(before) or is_missing_value(now):
        return is_missing_value(before) and is_missing_value(now)
    try:
        return before == now or are_close_floats(float(before), float(now))
    except (TypeError, ValueError):
        texts = {make_repr_stable(str(value)) for value in (before, now)}
        return len(texts if type(before) is type(now) else {*map(str.lower, texts)}) == 1
