"""Observed data: a user's table with one row for each group, such as a session of an experiment.

The name of a column decides what it is:

* `group` has the names of the groups.
* A column of the model's runs, such as `final_mean`, is a statistic. So is `disagreement@4`, the value of a column of
  the steps at step 4. Truth values and verdicts are 1 (true, yes, held) or 0 (false, no, violated). The
  verdicts "inconclusive" and "not tested" count as empty cells.
* A parameter of the model, such as `network.n`, is a condition under which the group was observed. If an outcome has
  the same name, the column is the condition.
* `step` makes the table a long one, with a row for each group and step.
"""

import hashlib
import json
import math
import os
from collections.abc import Callable, Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass
from difflib import get_close_matches
from pathlib import Path
from typing import Any

import pandas as pd

from ....agents.errors import InputError, UnknownNameError, quoted
from ....agents.parameters import name_of
from ....experiments.designs.levels import label
from ....models import files
from ....models.mesa_model import MesaModel
from ....models.spreadsheets import SUFFIXES, Spreadsheet
from ..response import check_statistic, outcomes_of, step_outcomes_of

__all__ = ["Observed", "read_observed"]

_LIMITS = dict.fromkeys(SUFFIXES, (50_000_000, "one row for each group"))
_EMPTY = ("", "na", "n/a", "#n/a", "nan", "<na>", "null", ".")  # as R, pandas, Excel, SQL and Stata write it
_WORDS = {"true": 1.0, "yes": 1.0, "held": 1.0, "false": 0.0, "no": 0.0, "violated": 0.0}
_UNDECIDED = ("inconclusive", "not tested")

_Fault = Callable[[int, str], InputError]


@dataclass(frozen=True, eq=False)
class Observed:
    """Observed values of statistics.

    Parameters
    ----------
    frame
        One row for each group, with the names of the groups as the index. It has a column for each condition and each
        statistic. Statistics are floats, and NaN if they were not observed.
    statistics
        Names such as "final_mean" or "disagreement@4".
    conditions
        The columns that are parameters of the model.
    source
        The name of the file, or "DataFrame".
    """

    frame: pd.DataFrame
    statistics: tuple[str, ...]
    conditions: tuple[str, ...]
    source: str

    @property
    def checksum(self) -> str:
        """The SHA-256 of the conditions and values. The form of the file and the names of groups do not change it."""
        content = json.dumps({str(name): column.tolist() for name, column in self.frame.items()}, default=str)
        return hashlib.sha256(content.encode()).hexdigest()


def read_observed(
    data: pd.DataFrame | str | os.PathLike[str],
    model: Any,
    *,
    ignore: Iterable[str] = (),
    own: Iterable[str] = (),
) -> Observed:
    """Read observed data, and check them against the columns of a model.

    Parameters
    ----------
    data
        A DataFrame, or the path of a table in any form that `accord.models.spreadsheets.Spreadsheet` reads.
    model
        The class of the model. A Mesa model declares no columns, so every unknown name counts as a statistic.
    ignore
        Columns to leave out.
    own
        Names of statistics that a function of the user computes.

    Raises
    ------
    InputError
        If a column is unknown, a cell is no number, a condition is empty, or a group occurs twice.

    Examples
    --------
    >>> from accord.models import Averaging
    >>> long = pd.DataFrame({"group": ["A", "A", "B"], "step": [1, 4, 1], "range": [2, 1, 3], "traitors": [0, 0, 1]})
    >>> read_observed(long, Averaging).frame.reset_index()
      group  traitors  range@1  range@4
    0     A         0      2.0      1.0
    1     B         1      3.0      NaN
    """
    own = list(own)
    ignore = [ignore] if isinstance(ignore, str) else list(ignore)
    parameters = list(model.Scenario.model_fields)
    of_runs, of_steps = [*outcomes_of(model), *own], step_outcomes_of(model)
    known = ["group", "step", *of_runs, *of_steps, *parameters]
    cells, source, fault = _cells(data, known, ignore)
    is_long = "step" in cells
    conditions = [name for name in cells if name.partition(".")[0] in parameters and name not in own]
    conditions = [name for name in conditions if not (is_long and name in of_steps)]
    measured = [name for name in cells if name not in ("group", "step", *conditions)]
    with files.at(source):
        for name in measured:
            if name not in of_runs and not (is_long and name in of_steps):
                _check_column(model, name, of_runs, of_steps)
    if issubclass(model, MesaModel):
        of_steps = [name for name in measured if name not in of_runs and "@" not in name]

    groups: dict[Any, dict[str, Any]] = {}
    steps: dict[str, tuple[int, int]] = {}  # the place of each statistic among the columns
    for row in range(len(next(iter(cells.values()), ()))):
        try:
            found = {name: _condition(name, cells[name][row]) for name in conditions}
            step = _step(cells["step"][row]) if is_long else 0
            group = _group(cells, row, found)
            for place, column in enumerate(measured):
                name = f"{column}@{step}" if is_long and column in of_steps else column
                if not math.isnan(value := _number(column, cells[column][row])):
                    found[name], steps[name] = value, (place, step)
            _add(groups, group, found, is_long, of_steps)
        except InputError as error:
            raise fault(row, str(error)) from None
    statistics = sorted(steps, key=steps.__getitem__)
    empty = [name for place, name in enumerate(measured) if all(place != each for each, _ in steps.values())]
    if not statistics:
        raise InputError(
            f"{source} has no observed values; give one row for each group, and columns such as "
            f"{', '.join([*of_runs[-2:], *(f'{each}@4' for each in of_steps[:1])])}"
        )
    if empty:
        raise InputError(f"{source}: the column {quoted(empty[0])} is empty; {_how_to_ignore(empty[0])}")
    frame = pd.DataFrame(
        list(groups.values()), pd.Index(list(groups), name="group"), [*conditions, *statistics]
    )
    for name in conditions:  # pandas would turn None into NaN, and 1 into 1.0
        levels = [each[name] for each in groups.values()]
        if len(set(map(type, levels))) > 1:
            frame[name] = pd.Series(levels, frame.index, dtype=object)
    return Observed(frame.dropna(how="all", subset=statistics), tuple(statistics), tuple(conditions), source)


def _cells(data: Any, known: list[str], ignore: list[str]) -> tuple[dict[str, list[str]], str, _Fault]:
    """Return the texts in each column, the name of the source, and a function that names a row in an error."""
    if isinstance(data, pd.DataFrame):
        table = data.reset_index() if any(each in known for each in data.index.names) else data
        if "group" not in table and "step" not in table and table.index.is_unique:
            table = table.assign(group=list(map(str, table.index)))
        if table.columns.has_duplicates:
            twice = table.columns[table.columns.duplicated()][0]
            raise InputError(f"DataFrame: the column {quoted(twice)} occurs twice; remove one of them")
        kept = _kept(list(map(str, table.columns)), ignore)
        cells = {
            str(name): ["" if pd.isna(each) is True else str(label(each)).strip() for each in column.tolist()]
            for name, column in table.items()
            if str(name) in kept
        }
        return cells, "DataFrame", lambda row, text: InputError(f"DataFrame, row {data.index[row]}: {text}")
    if not isinstance(data, str | os.PathLike):
        raise InputError(f"data={quoted(data)} must be a DataFrame or the path of a CSV file")
    sheet = Spreadsheet.of(files.checked_path(str(Path(data)), _LIMITS), known)
    cells = {
        _spelled(name, known): sheet.entries(name) if name == "group" else sheet.numbers(name)
        for name in _kept(sheet.columns, ignore)
    }
    if len(cells) < len(_kept(sheet.columns, ignore)):
        raise InputError(
            f"{sheet.file.name}: two columns have the same name, except for capitals; remove one"
        )
    return cells, sheet.file.name, sheet.fault


def _spelled(name: str, known: list[str]) -> str:
    """Return a name such as "Disagreement @ 4" in the spelling of the model."""
    column, at, step = (each.strip() for each in name.partition("@"))
    return (column.lower() if column not in known and column.lower() in known else column) + at + step


def _kept(columns: list[str], ignore: list[str]) -> list[str]:
    """Return the columns that are not ignored."""
    for name in ignore:
        if name.lower() not in map(str.lower, columns):
            raise UnknownNameError("column to ignore", name, columns)
    return [name for name in columns if name.lower() not in map(str.lower, ignore)]


def _check_column(model: Any, name: str, of_runs: list[str], of_steps: list[str]) -> None:
    """Raise InputError unless a column that the runs do not declare is a value at a step, or belongs to Mesa."""
    if "@" in name:
        check_statistic(model, name)
    elif name in of_steps:
        raise InputError(
            f"{name} changes with the steps; name the step, as in {name}@4, or add a column step"
        )
    elif not issubclass(model, MesaModel):
        close = get_close_matches(name, ["group", *of_runs, *model.Scenario.model_fields], 1, 0.75)
        raise InputError(
            f"{name_of(model)} has no column or parameter {quoted(name)}; "
            + (f"did you mean {quoted(close[0])}? Otherwise " if close else "")
            + f"{_how_to_ignore(name)}. Names of groups belong in the column group. The runs have "
            f"{', '.join(of_runs)}; the steps have {', '.join(f'{each}@STEP' for each in of_steps)}"
        )


def _how_to_ignore(name: str) -> str:
    return f"leave it out with --ignore {quoted(name)} (in Python, ignore=[{quoted(name)}])"


def _number(column: str, text: str) -> float:
    """Return the value of a statistic; NaN for an empty cell."""
    if text.lower() in (*_EMPTY, *_UNDECIDED):
        return math.nan
    if text.lower() in _WORDS:
        return _WORDS[text.lower()]
    with suppress(ValueError):
        value = float(text[:-1].replace(",", ".")) / 100 if text.endswith("%") else float(text)
        if math.isfinite(value):
            return value
    raise InputError(
        f"{column} is {quoted(text)}; give a finite number, true or false, or leave the cell empty, or "
        + _how_to_ignore(column)
    )


def _condition(column: str, text: str) -> Any:
    """Return the level of a parameter: a number, a truth value or a text."""
    if text.lower() in _EMPTY:
        raise InputError(f"{column} is empty; it is a parameter of the model, so give its value in every row")
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    with suppress(ValueError):
        return int(value) if (value := float(text)).is_integer() else value
    return text


def _step(text: str) -> int:
    with suppress(ValueError):
        if (step := float(text)).is_integer() and step >= 0:
            return int(step)
    raise InputError(
        f"step is {quoted(text)}; give a whole number, where 0 is the state before the first step"
    )


def _group(cells: dict[str, list[str]], row: int, conditions: dict[str, Any]) -> str:
    """Return the name of a row's group. Without names, a long table has one group for each condition."""
    if "group" not in cells:
        return str(row + 1) if "step" not in cells else ", ".join(map(str, conditions.values())) or "1"
    if not cells["group"][row]:
        raise InputError("the group has no name; give one in every row")
    return cells["group"][row]


def _add(
    groups: dict[Any, dict[str, Any]],
    group: str,
    found: dict[str, Any],
    is_long: bool,
    of_steps: Collection[str],
) -> None:
    """Add the values of a row to its group."""
    advice = "give each group its own name in the column group"
    if group in groups and not is_long:
        raise InputError(f"the group {quoted(group)} occurs twice; {advice}, or add a column step")
    before = groups.setdefault(group, {})
    for name, value in found.items():
        if name in before and (before[name] != value or name.rpartition("@")[0] in of_steps):
            raise InputError(f"the group {quoted(group)} has two values of {name}; {advice}")
    before |= found
