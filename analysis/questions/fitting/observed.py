"""Observed data: a user's table with the results of groups, such as the sessions of an experiment.

The name of a column decides what it is:

* `group` has the names of the groups.
* A column of the model's runs, such as `final_mean`, is a statistic. So is `disagreement@4`, the value of a column of
  the steps at step 4. Truth values and verdicts are 1 (true, yes, held) or 0 (false, no, violated). The
  verdicts "inconclusive" and "not tested" count as empty cells.
* A parameter of the model, such as `network.n`, is a condition under which the group was observed. If an outcome has
  the same name, the column is the condition.
* `step` makes the table a long one, with a row for each group and step. z-Tree calls this column `Period`, and oTree
  `round_number`.

Rows that share a group and a step, such as those of deals or persons, count as their mean.
`docs/tables.md` has the rules for all tables.
"""

import hashlib
import json
import math
import os
import re
from collections.abc import Iterable
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, replace
from difflib import get_close_matches
from logging import getLogger
from statistics import mean
from typing import Any

import pandas as pd

from ....core.errors import InputError, UnknownNameError, quoted
from ....core.parameters import name_of
from ....experiments.designs.levels import label
from ....experiments.designs.tables import parts_of_table
from ....models import files
from ....models.mesa_model import MesaModel
from ....models.spreadsheets import Spreadsheet, checked_table
from ....models.spreadsheets.decimals import is_missing
from ....models.spreadsheets.sources import refuse_sheet
from ....models.spreadsheets.workbook import with_other_sheets
from ..response import check_statistic, outcomes_of, step_outcomes_of
from .exports import OTREE_GROUP, PERIOD, how_to_choose, with_columns, ztree_table

__all__ = [
    "Observed",
    "cells_of",
    "condition_in",
    "group_in",
    "how_to_ignore",
    "number_in",
    "read_observed",
    "reading",
    "step_in",
    "table_of",
]

_MOST_BYTES = 50_000_000
_WORDS = {"true": 1.0, "yes": 1.0, "held": 1.0, "false": 0.0, "no": 0.0, "violated": 0.0}
_UNDECIDED = ("inconclusive", "not tested")
_SUBJECT = re.compile(
    r"subject|participant(?:\.(?:code|id_in_session))?|player|(?:player\.)?id_in_group", re.IGNORECASE
)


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
    notes
        What the user must know about the reading, such as the rows and the columns that were left out.
    panel
        For a panel (see `panel.py`), one row for each answer that is a `statistic`, with its `group`, `party`, `wave`,
        the `step` of the run, the `observed` opinion, and the opinion in the `first` wave if that is an earlier one.
    """

    frame: pd.DataFrame
    statistics: tuple[str, ...]
    conditions: tuple[str, ...]
    source: str
    notes: tuple[str, ...] = ()
    panel: pd.DataFrame | None = None

    @property
    def checksum(self) -> str:
        """The SHA-256 of the conditions and values. The form of the file and the names of groups do not change it."""
        content = json.dumps({str(name): column.tolist() for name, column in self.frame.items()}, default=str)
        return hashlib.sha256(content.encode()).hexdigest()


def read_observed(
    data: pd.DataFrame | str | os.PathLike[str],
    model: Any,
    *,
    columns: Iterable[str] = (),
    ignore: Iterable[str] = (),
    own: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
) -> Observed:
    """Read observed data, and check them against the columns of a model.

    `data` is a DataFrame, the path of a table, or a form such as ``file(path=sessions.xlsx, sheet=2)``. The condition
    `where` chooses rows, and `columns` and `ignore` choose columns. `own` names the statistics that the user
    computes. A Mesa model declares no columns, so every unknown name counts as a statistic.

    Raises InputError if a column is unknown, a cell is no number, or a condition is empty or differs within a group.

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
    table = with_columns(table_of(data, known, None if sheet is None else str(sheet), where), columns, known)
    source = table.file.name
    cells, notes = cells_of(table, known, ignore, parameters, is_open=issubclass(model, MesaModel))
    is_long = "step" in cells
    conditions = [name for name in cells if name.partition(".")[0] in parameters and name not in own]
    conditions = [name for name in conditions if not (is_long and name in of_steps)]
    measured = [name for name in cells if name not in ("group", "step", *conditions)]
    advice = how_to_choose([*cells], [*of_runs, *of_steps, *conditions])
    with files.at(source):
        for name in measured:
            if name not in of_runs and not (is_long and name in of_steps):
                _check_column(model, name, of_runs, of_steps, advice)
    if issubclass(model, MesaModel):
        of_steps = [name for name in measured if name not in of_runs and "@" not in name]

    groups: dict[Any, dict[str, Any]] = {}
    values: dict[tuple[str, int, str], list[float]] = {}  # by group, step and statistic
    steps: dict[str, tuple[int, int]] = {}  # the place of each statistic among the columns
    for row in range(len(next(iter(cells.values()), ()))):
        try:
            found = {name: condition_in(name, cells[name][row]) for name in conditions}
            step = step_in(cells["step"][row]) if is_long else 0
            group = group_in(cells, row, found)
            _add(groups, group, found)
            for place, column in enumerate(measured):
                name = f"{column}@{step}" if is_long and column in of_steps else column
                if not math.isnan(value := number_in(column, cells[column][row])):
                    steps[name] = place, step
                    values.setdefault((group, step, name), []).append(value)
        except InputError as error:
            raise table.fault(row, str(error)) from None
    with files.at(source):
        for (group, _, name), shared in values.items():
            _add(groups, group, {name: mean(shared)})  # this mean of equal values is exact
    if (most := max(map(len, values.values()), default=1)) > 1:
        unnamed = "" if "group" in cells else " (without a column group, equal conditions make one group)"
        notes = (*notes, f"up to {most} rows of one group and step count as their mean{unnamed}")
    statistics = sorted(steps, key=steps.__getitem__)
    empty = [name for place, name in enumerate(measured) if all(place != each for each, _ in steps.values())]
    if not statistics:
        raise InputError(
            f"{source} has no observed values; give one row for each group, and columns such as "
            f"{', '.join([*of_runs[-2:], *(f'{each}@4' for each in of_steps[:1])])}"
        )
    if empty:
        raise InputError(f"{source}: the column {quoted(empty[0])} is empty; {how_to_ignore(empty[0])}")
    frame = pd.DataFrame(
        list(groups.values()), pd.Index(list(groups), name="group"), [*conditions, *statistics]
    )
    for name in conditions:  # pandas would turn None into NaN, and 1 into 1.0
        levels = [each[name] for each in groups.values()]
        if len(set(map(type, levels))) > 1:
            frame[name] = pd.Series(levels, frame.index, dtype=object)
    if notes:
        getLogger(__name__).warning("notes on %s: %s", source, "; ".join(notes))
    return Observed(
        frame.dropna(how="all", subset=statistics), tuple(statistics), tuple(conditions), source, notes
    )


def reading(data: Any, sheet: str | int | None) -> AbstractContextManager[None]:
    """Return a block in which a refusal names the other sheets, if the data are a workbook."""
    if not isinstance(data, str | os.PathLike):
        return nullcontext()
    path, named, _ = parts_of_table(data)
    file = checked_table(path, _MOST_BYTES, "one row for each group")
    return with_other_sheets(file, named if sheet is None else str(sheet))


def table_of(data: Any, known: list[str], sheet: str | None, where: str | None = None) -> Spreadsheet:
    """Return the table of a file or of a data frame. The index of a data frame can have the names of the groups."""
    if isinstance(data, pd.DataFrame):
        refuse_sheet("DataFrame", sheet)
        is_used = any(str(each).lower() in known or PERIOD.fullmatch(str(each)) for each in data.index.names)
        frame = data.reset_index() if is_used else data
        is_arranged = any(
            each.lower() in ("group", "step")
            or (each not in known and PERIOD.fullmatch(each))
            or OTREE_GROUP.fullmatch(each)
            for each in map(str, frame.columns)
        )
        if not is_arranged and frame.index.is_unique:
            frame = frame.assign(group=list(map(str, frame.index)))
        frame = frame.reset_index(drop=True).map(lambda each: label(each) if isinstance(each, dict) else each)
        return replace(Spreadsheet.of_frame(frame, known), labels=[*data.index]).chosen(where)
    if not isinstance(data, str | os.PathLike):
        raise InputError(f"data={quoted(data)} must be a DataFrame or the path of a file")
    path, named, condition = parts_of_table(data)
    for what, given in (("sheet", {sheet, named}), ("condition", {where, condition})):
        if len(given - {None}) > 1:
            raise InputError(f"the {what} is given twice; give it once")
    file = checked_table(path, _MOST_BYTES, "one row for each group")
    table = ztree_table(file, known, sheet or named, _MOST_BYTES)
    table = table or Spreadsheet.of(file, known, sheet=sheet or named, most=_MOST_BYTES)
    return table.chosen(where or condition)


def cells_of(
    table: Spreadsheet, known: list[str], ignore: list[str], parameters: list[str], *, is_open: bool
) -> tuple[dict[str, list[str]], tuple[str, ...]]:
    """Return the texts in each column that is used, and notes. With `is_open`, any name can be that of a statistic."""
    kept = _kept(table.columns, ignore)
    for name in {*kept} & {*table.tested} - {*known}:  # a column such as lab or wave only chooses the rows
        is_measured = (is_open or PERIOD.fullmatch(name)) and len({*table.entries(name)}) > 1
        times = [column for column in kept if column == "step" or PERIOD.fullmatch(column)]
        is_step = times == [name] and not is_open  # the rows of one period are no result of the whole run
        if not (is_measured or is_step or "@" in name or name.partition(".")[0] in parameters):
            kept.remove(name)
    unknown = [name for name in kept if name not in known]
    unused = [
        name
        for name in unknown
        if (table.is_index(name) and not (is_open and name != "index" and name.isalpha()))
        or (_SUBJECT.fullmatch(name) and not is_open and "party" not in known)
    ]
    names = {name: name for name in kept if name not in unused}
    periods = [name for name in unknown if PERIOD.fullmatch(name) and "step" not in kept and not is_open]
    names |= dict.fromkeys(periods[:1], "step")
    if "index" in unused and not {"group", "step"} & {*names.values()}:  # R's names of the rows
        unused.remove("index")
        names["index"] = "group"
    cells = {
        name: table.entries(column)
        if name == "group"
        else table.numbers(column, money=name.partition(".")[0] not in parameters)
        for column, name in names.items()
    }
    similar = table.notes_on_names(*(column for column, name in names.items() if name == "group"))
    return cells, (
        *table.notes_with(unused),
        *similar,
        *(f"the column {each} has the steps" for each in periods[:1]),
    )


def _kept(columns: list[str], ignore: list[str]) -> list[str]:
    """Return the columns that are not ignored. A name also stands for all repeated columns with this name."""
    forms = {column: {column.lower(), re.sub(r" \(\d+\)$", "", column.lower())} for column in columns}
    for name in ignore:
        if not any(name.lower() in each for each in forms.values()):
            raise UnknownNameError("column to ignore", name, columns)
    return [column for column in columns if forms[column].isdisjoint(map(str.lower, ignore))]


def _check_column(model: Any, name: str, of_runs: list[str], of_steps: list[str], advice: str) -> None:
    """Raise InputError unless a column that the runs do not declare is a value at a step, or belongs to Mesa."""
    if "@" in name:
        check_statistic(model, name)
    elif name in of_steps:
        raise InputError(
            f"{name} changes with the steps; name the step, as in {name}@4, or add a column step"
        )
    elif not issubclass(model, MesaModel):
        close = get_close_matches(name.lower(), ["group", *of_runs, *model.Scenario.model_fields], 1, 0.75)
        raise InputError(
            f"{name_of(model)} has no column or parameter {quoted(name)}; "
            + (f"did you mean {quoted(close[0])}? Otherwise " if close else "")
            + f"{advice}, or {how_to_ignore(name)}. Names of groups belong in the column group. "
            + (
                "A panel has the columns party, step and opinion. "
                if "opinion" in model.party_outcomes
                else ""
            )
            + "The runs have "
            f"{', '.join(of_runs)}; the steps have {', '.join(f'{each}@STEP' for each in of_steps)}"
        )


def how_to_ignore(name: str) -> str:
    """Return the advice for a column that cannot be used."""
    return f"leave it out with --ignore {quoted(name)} (in Python, ignore=[{quoted(name)}])"


def number_in(column: str, text: str) -> float:
    """Return the value of a statistic; NaN for an empty cell."""
    if is_missing(text) or text.lower() in _UNDECIDED:
        return math.nan
    if text.lower() in _WORDS:
        return _WORDS[text.lower()]
    with suppress(ValueError):
        if math.isfinite(value := float(text)):
            return value
    raise InputError(
        f"{column} is {quoted(text)}; give a finite number, true or false, or leave the cell empty, or "
        + how_to_ignore(column)
    )


def condition_in(column: str, text: str) -> Any:
    """Return the level of a parameter: a number, a truth value or a text."""
    if is_missing(text):
        raise InputError(f"{column} is empty; it is a parameter of the model, so give its value in every row")
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    with suppress(ValueError):
        return int(value) if (value := float(text)).is_integer() else value
    return text


def step_in(text: str) -> int:
    """Return the number of a step."""
    with suppress(ValueError):
        if (step := float(text)).is_integer() and step >= 0:
            return int(step)
    raise InputError(
        f"step is {quoted(text)}; give a whole number, where 0 is the start, or leave out such rows with --where"
    )


def group_in(cells: dict[str, list[str]], row: int, conditions: dict[str, Any]) -> str:
    """Return the name of a row's group. Without names, a long table has one group for each condition."""
    if "group" not in cells:
        return str(row + 1) if "step" not in cells else ", ".join(map(str, conditions.values())) or "1"
    if not cells["group"][row]:
        raise InputError("the group has no name; give one in every row")
    return cells["group"][row]


def _add(groups: dict[Any, dict[str, Any]], group: str, found: dict[str, Any]) -> None:
    """Add values to a group. Raise InputError if it has other ones."""
    before = groups.setdefault(group, {})
    for name, value in found.items():
        if before.setdefault(name, value) != value:
            raise InputError(
                f"the group {quoted(group)} has two values of {name}; give each group its own name in the column group"
            )
