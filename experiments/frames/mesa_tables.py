"""The tables of Mesa models, from the form in which they are stored to one DataFrame for each table."""

import json
from collections import defaultdict
from typing import Any

lazy import pandas as pd

from ...core.columns import choose_unused_column_names

__all__ = ["unpack_tables"]


def unpack_tables(stored: pd.DataFrame) -> dict[str, pd.DataFrame]:
    """Return each table with the rows of all runs. `stored` has one row for each run and table.

    The column `run` comes first. If a table has a column with this name, it becomes `run_reported`.
    """
    names: dict[str, dict[str, None]] = defaultdict(lambda: {"run": None})  # also of tables without rows
    rows: dict[str, list[dict[str, Any]]] = defaultdict(list)
    for run, table, text in zip(stored["run"].tolist(), stored["table"], stored["columns"], strict=True):
        given = json.loads(text)
        columns = {
            column: given[name]
            for name, column in choose_unused_column_names(given, {"run"}, "_reported").items()
        }
        names[table] |= dict.fromkeys(columns)
        rows[table] += (
            {"run": run, **dict(zip(columns, row, strict=True))}
            for row in zip(*columns.values(), strict=True)
        )
    return {table: pd.DataFrame(rows[table], columns=[*names[table]]) for table in names}
