"""Differences between the tables of stored runs and those of their repeats."""

from collections.abc import Collection
from math import isclose
from typing import Any

import pyarrow as pa

from ...core.errors import shorten_text
from ..designs.levels import make_repr_stable
from ..folders.shard_tables import Tables

__all__ = ["find_difference"]


def find_difference(
    recorded: Tables, current: Tables, ignored: Collection[str], added: Collection[str] = ()
) -> tuple[int, str]:
    """Return a run and a text for a value that differs by more than rounding; an empty text if there is none.

    Recorded runs may lack a decimal in the columns `added`.
    """
    for (frame, old), new in zip(recorded.items(), current.values(), strict=True):
        if len(old) != len(new):
            return -1, f"the runs had {len(old)} rows of {frame}, and now have {len(new)}"
        columns = [dict(zip(table.column_names, table.columns, strict=True)) for table in (old, new)]
        for name in (name for name in columns[0] | columns[1] if name not in ignored and len(old)):
            earlier, later = (known.get(name, pa.chunked_array([pa.nulls(len(old))])) for known in columns)
            parts = () if earlier == later else (old["run"], earlier, later)
            for run, before, now in zip(*(part.to_pylist() for part in parts), strict=True):
                is_new = frame == "runs" and name in added and before is None and isinstance(now, float)
                if not (is_new or _is_close(before, now)):
                    return (
                        run,
                        f"in run {run}, {name} was {shorten_text(before)} and is now {shorten_text(now)}",
                    )
    return -1, ""


def _is_close(before: Any, now: Any) -> bool:
    """Return whether two values are equal up to rounding. A column with mixed types stores its values as texts."""
    if isinstance(before, list) and isinstance(now, list):
        return len(before) == len(now) and all(map(_is_close, before, now))
    if missing := [value for value in (before, now) if value is None or value != value]:
        return len(missing) == 2
    try:
        return before == now or isclose(float(before), float(now), rel_tol=1e-9, abs_tol=1e-12)
    except (TypeError, ValueError):
        texts = {make_repr_stable(str(value)) for value in (before, now)}
        return len(texts if type(before) is type(now) else {*map(str.lower, texts)}) == 1
