"""Observed data: a user's table with the results of groups, such as the sessions of an experiment.

The name of a column decides what it is:

* `group` has the names of the groups. Each `session` has its own groups.
* A column of the model's runs, such as `final_mean`, is a statistic. So is `disagreement@4`, the value of a column of
  the steps at step 4. Truth values and verdicts are 1 (true, yes, held) or 0 (false, no, violated). The
  verdicts "inconclusive" and "not tested" count as empty cells.
* A parameter of the model, such as `network.n`, is a condition under which the group was observed. If an outcome has
  the same name, the column is the condition.
* `step` makes the table a long one, with a row for each group and step. z-Tree calls this column `Period`, and oTree
  `round_number`.

Rows that share a group and a step, such as those of deals or persons, count as their mean. `reader.py` reads the
files, and `docs/tables.md` has the rules for all tables.
"""

import hashlib
import json
import math
import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from difflib import get_close_matches
from fractions import Fraction
from logging import getLogger
from typing import Any, Unpack

import pandas as pd

from ....core.cautions import Caution
from ....core.errors import InputError, UnknownNameError, quote_value
from ....core.frame_copies import ReturnsFrameCopies
from ....core.notes import Note, NoteKind
from ....core.parameters import get_public_name
from ....experiments.frames.gain_changes import refuse_changes, select_possible_changes
from ....models import files
from ....models.agreement import AgreementModel
from ....models.catalogue.negotiation import Negotiation
from ....models.mesa_model import MesaModel
from ....models.spreadsheets.decimals import is_missing
from ..response import check_statistic, outcomes_of, step_outcomes_of
from .exports import PERIOD, Export, how_to_choose
from .reader import ReadingOptions, list_option_names, note_column_source, note_table_size, read_export

__all__ = [
    "Observed",
    "cells_of",
    "condition_in",
    "group_in",
    "how_to_ignore",
    "number_in",
    "read_observed",
    "step_in",
]

_TRUTH_VALUES = {"true": 1.0, "yes": 1.0, "held": 1.0, "false": 0.0, "no": 0.0, "violated": 0.0}
_UNDECIDED = ("inconclusive", "not tested")
# the columns in which laboratory software identifies a person
_SUBJECT = re.compile(
    r"""
    subject
    | participant(?:\.(?:code|id_in_session))?   # alone, or with ".code" or ".id_in_session"
    | player
    | (?:player\.)?id_in_group                   # with or without "player."
    """,
    re.IGNORECASE | re.VERBOSE,
)


# For each group, step and statistic, the value and the weight from each row. The step is 0 if the table has none.
_Samples = dict[tuple[str, int, str], list[tuple[float, float]]]


@dataclass(frozen=True, eq=False)
class Observed(ReturnsFrameCopies):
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


@dataclass(frozen=True, kw_only=True)
class _Columns:
    """The used columns of a table, and their roles in the fit."""

    cells: dict[str, list[str]]  # the texts in each column, by its name in the fit
    conditions: list[str]  # the columns with parameters of the model
    measured: list[str]  # the columns with observed values
    quantities: list[str] | None  # the weight of the price in each row; None if all rows count equally
    has_repetitions: bool  # whether the rounds were separate negotiations, and have become groups

    @property
    def is_long(self) -> bool:
        """Whether the table has a row for each group and step."""
        return "step" in self.cells


def read_observed(
    data: Any,
    model: type[AgreementModel],
    *,
    ignore: Iterable[str] = (),
    own: Iterable[str] = (),
    **options: Unpack[ReadingOptions],
) -> Observed:
    """Read observed data, and check them against the columns of a model.

    `data` is a DataFrame, the path of a table, a form such as ``file(path=sessions.xlsx, sheet=2)``, or a list of them.
    `where` and `keep` choose rows, and `columns` and `ignore` choose columns. `own` names the statistics that the user
    computes. A Mesa model declares no columns, so every unknown name counts as a statistic.

    Raises InputError if a column is unknown, a cell is not a number, or a condition is empty or differs within a group.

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
    ignore = list_option_names(ignore)
    is_mesa_model = issubclass(model, MesaModel)
    is_negotiation = issubclass(model, Negotiation)
    # The data of any other model are read as those of a market if they have prices.
    is_market = not (is_mesa_model or is_negotiation)

    # The model has parameters, outcomes of a whole run, and outcomes of each step.
    parameters = list(model.Scenario.model_fields)
    negotiated_price = ["price"] if is_negotiation else []
    known_run_outcomes = [*outcomes_of(model), *own, *negotiated_price]
    step_outcomes = step_outcomes_of(model)
    known_names = ["group", "step", *known_run_outcomes, *step_outcomes, *parameters]

    table = read_export(
        data, known_names, ignore=ignore, is_market=is_market, is_negotiation=is_negotiation, **options
    )
    source = table.file.name
    cells, reader_notes = cells_of(table, known_names, ignore, parameters, is_open=is_mesa_model)

    # The issues of a negotiation are outcomes too, but only the table knows their names.
    issues = [name for name in cells if re.fullmatch("issue_[^@]+", name)] if is_negotiation else []
    run_outcomes = [*known_run_outcomes, *issues]
    # In the deals of a market, a column of quantities is no statistic, but gives the weight of each price.
    is_weighted = is_market and {"price", "quantity"} <= {*cells} and "quantity" not in known_names
    used = _assign_roles(table, cells, model, own, run_outcomes, step_outcomes, is_weighted=is_weighted)
    with files.at(source):
        _check_measured_columns(model, used, run_outcomes, step_outcomes)

    if is_mesa_model:
        # A Mesa model declares no reporters, so in a long table each unknown column is read as one of the steps.
        names_by_step = [name for name in used.measured if name not in run_outcomes and "@" not in name]
    else:
        names_by_step = step_outcomes
    groups, samples, sort_keys = _read_rows(table, used, names_by_step)
    with files.at(source):
        for (group, _, name), weighted_values in samples.items():
            _add_to_group(groups, group, {name: _compute_weighted_mean(weighted_values)})

    notes = _complete_notes(reader_notes, used, samples)
    statistics = sorted(sort_keys, key=lambda statistic: sort_keys[statistic])
    if not statistics:
        examples = [*run_outcomes[-2:], *(f"{name}@4" for name in names_by_step[:1])]
        omissions = [note for note in notes if isinstance(note, Caution) and note.subject == "keep"]
        hints = "".join(f"; {omission}" for omission in omissions)
        raise InputError(
            f"{source} has no observed values",
            f"give one row for each group, and columns such as {', '.join(examples)}{hints}",
        )
    _check_columns_have_values(source, used.measured, sort_keys)

    frame = _build_frame(groups, used.conditions, statistics)
    if notes:
        getLogger(__name__).warning("notes on %s: %s", source, "; ".join(notes))
    return Observed(frame, tuple(statistics), tuple(used.conditions), source, notes)


def _assign_roles(
    table: Export,
    cells: dict[str, list[str]],
    model: type[AgreementModel],
    own: list[str],
    run_outcomes: list[str],
    step_outcomes: list[str],
    *,
    is_weighted: bool,
) -> _Columns:
    """Decide which columns are conditions, measured values or weights, and whether the periods are steps."""
    other_cells = dict(cells)
    quantities = other_cells.pop("quantity") if is_weighted else None
    has_periods = "step" in cells

    # A column with the name of a parameter is a condition, unless it is one of the user's own statistics, or an outcome
    # of the steps in a table with periods. The remaining columns have measured values.
    parameters = model.Scenario.model_fields
    never_conditions = [*own, *step_outcomes] if has_periods else own
    parameter_columns = [name for name in other_cells if name.partition(".")[0] in parameters]
    conditions = [name for name in parameter_columns if name not in never_conditions]
    measured = [name for name in other_cells if name not in ("session", "group", "step", *conditions)]

    could_repeat = has_periods and issubclass(model, Negotiation)
    has_repetitions = could_repeat and not _are_periods_steps(table, measured, run_outcomes, step_outcomes)
    return _Columns(
        cells=_turn_rounds_into_groups(other_cells) if has_repetitions else other_cells,
        conditions=conditions,
        measured=measured,
        quantities=quantities,
        has_repetitions=has_repetitions,
    )


def _check_measured_columns(
    model: type[AgreementModel], used: _Columns, run_outcomes: list[str], step_outcomes: list[str]
) -> None:
    """Raise InputError if the model has no outcome that corresponds to a measured column."""
    advice = how_to_choose([*used.cells], [*run_outcomes, *step_outcomes, *used.conditions])
    for name in used.measured:
        is_declared = name in run_outcomes or (used.is_long and name in step_outcomes)
        if not is_declared:
            _check_column(model, name, run_outcomes, step_outcomes, advice)


def _complete_notes(notes: tuple[str, ...], used: _Columns, samples: _Samples) -> tuple[str, ...]:
    """Return the reader's notes, together with those on repetitions, weights and means."""
    if used.has_repetitions:
        group_names = {group for group, _, _ in samples}
        notes = _reword_for_rounds(notes, len(group_names))
    if used.quantities is not None:
        notes = (*notes, "prices are weighted by quantity")

    most_rows = max(map(len, samples.values()), default=1)
    if most_rows > 1:
        unit = "one group" if used.has_repetitions else "one group and step"
        note = f"up to {most_rows} rows of {unit} count as their mean"
        if "group" not in used.cells and "session" not in used.cells:
            note += " (without a column group, equal conditions make one group)"
        notes = (*notes, note)
    return notes


def _check_columns_have_values(
    source: str, measured: list[str], sort_keys: dict[str, tuple[int, int]]
) -> None:
    """Raise InputError if a measured column gave no statistic. `sort_keys` comes from `_read_rows`."""
    filled_indices = {index for index, _ in sort_keys.values()}
    for index, name in enumerate(measured):
        if index not in filled_indices:
            raise InputError(f"{source}: the column {quote_value(name)} is empty; {how_to_ignore(name)}")


def _turn_rounds_into_groups(cells: dict[str, list[str]]) -> dict[str, list[str]]:
    """Return the cells without the column of the steps. Each round of a group becomes a group of its own."""
    new_cells = dict(cells)
    rounds = new_cells.pop("step")
    if "group" in cells:
        new_cells["group"] = [
            f"{group} round {number}" for group, number in zip(cells["group"], rounds, strict=True)
        ]
    return new_cells


def _read_rows(
    table: Export, used: _Columns, names_by_step: list[str]
) -> tuple[dict[Any, dict[str, Any]], _Samples, dict[str, tuple[int, int]]]:
    """Return the conditions of each group, the observed values, and a sort key for each statistic.

    In a long table, a column in `names_by_step` gives one statistic for each step, such as "range@4". The sort key is
    the index of the statistic's column in `used.measured`, and its step. Only prices can have a weight other than 1.
    """
    cells, quantities, is_long = used.cells, used.quantities, used.is_long
    groups: dict[Any, dict[str, Any]] = {}
    samples: _Samples = {}
    sort_keys: dict[str, tuple[int, int]] = {}
    row_count = len(next(iter(cells.values()), ()))
    for row in range(row_count):
        try:
            levels = {name: condition_in(name, cells[name][row]) for name in used.conditions}
            step = step_in(cells["step"][row]) if is_long else 0
            group = group_in(cells, row, levels)
            _add_to_group(groups, group, levels)
            for index, column in enumerate(used.measured):
                statistic = f"{column}@{step}" if is_long and column in names_by_step else column
                value = number_in(column, cells[column][row])
                if math.isnan(value):
                    continue
                weight = _parse_quantity(quantities[row]) if quantities and column == "price" else 1
                if weight:
                    sort_keys[statistic] = index, step
                    samples.setdefault((group, step, statistic), []).append((value, weight))
        except InputError as error:
            raise table.fault(row, str(error)) from None
    return groups, samples, sort_keys


def _compute_weighted_mean(weighted_values: list[tuple[float, float]]) -> float:
    """Return the mean of pairs of a value and its weight. With fractions, the mean of equal values is exact."""
    total = sum(Fraction(value) * Fraction(weight) for value, weight in weighted_values)
    return float(total / sum(Fraction(weight) for _, weight in weighted_values))


def _build_frame(
    groups: dict[Any, dict[str, Any]], conditions: list[str], statistics: list[str]
) -> pd.DataFrame:
    """Return a row for each group that has an observed value, as in `Observed.frame`."""
    index = pd.Index(list(groups), name="group")
    frame = pd.DataFrame(list(groups.values()), index, [*conditions, *statistics])
    for name in conditions:
        levels = [row[name] for row in groups.values()]
        if len(set(map(type, levels))) > 1:  # pandas would turn None into NaN, and 1 into 1.0
            frame[name] = pd.Series(levels, frame.index, dtype=object)
    return frame.dropna(how="all", subset=statistics)


def _reword_for_rounds(notes: tuple[str, ...], group_count: int) -> tuple[str, ...]:
    """Return the notes for a table whose rounds are repetitions. The reader has taken the rounds for steps."""
    reworded: list[str] = []
    for note in notes:
        match note:
            case Note(kind=NoteKind.STEP_COLUMN):
                continue
            case Note(kind=NoteKind.COLUMN_SOURCE, values={"column": "step", "source": source}):
                reworded.append(note_column_source("round", source))
            case Note(kind=NoteKind.TABLE_SIZE) if "group" in note.values:
                reworded.append(note_table_size({**note.values, "group": group_count}))
            case _:
                reworded.append(note)
    return (
        *reworded,
        "each round is a new negotiation, and counts as a group (step=COLUMN makes the rounds steps of one)",
        "rounds of the same people are not independent, so the intervals and p-values can be too small",
    )


def _are_periods_steps(
    table: Export, measured: list[str], run_outcomes: list[str], step_outcomes: list[str]
) -> bool:
    """Return whether the periods of a table are the steps of one negotiation.

    Otherwise each period is a new negotiation, as is usual in a laboratory. Each of three signs shows steps.
    """
    # `table.sources` has the file's own names for the column "step". If it has no such entry, all names count.
    period_names = table.sources.get("step", table.columns)

    # 1. The user has asked for a column "step", or the file uses this word.
    if "step" in table.requested or "step" in period_names:
        return True
    # 2. Some measured column is not an outcome of a whole negotiation.
    if any(name not in run_outcomes for name in measured):
        return True
    # 3. The periods are called "round", and some measured column is also an outcome of the steps.
    is_called_round = "round" in map(str.lower, period_names)
    return is_called_round and any(name in step_outcomes for name in measured)


def _parse_quantity(text: str) -> float:
    quantity = number_in("quantity", text)
    if math.isnan(quantity) or quantity < 0:
        raise InputError(f"quantity is {quote_value(text)}", "give the number of units of each deal")
    return quantity


def cells_of(
    table: Export, known: list[str], ignore: list[str], parameters: list[str], *, is_open: bool
) -> tuple[dict[str, list[str]], tuple[str, ...]]:
    """Return the texts in each column that is used, and notes. With `is_open`, any name can be that of a statistic."""
    # `known` has the names that the caller understands. `is_open` is for Mesa models, which declare no columns.
    not_ignored = _drop_ignored_columns(table.columns, _skip_dropped_names(table, ignore))
    columns = _drop_filter_columns(table, not_ignored, known, parameters, is_open=is_open)
    unknown = [name for name in columns if name not in known]
    unused = [name for name in unknown if _identifies_rows_or_persons(table, name, known, is_open=is_open)]

    # `new_names` has the name in the fit for each used column of the table. `PERIOD` matches names such as "Period".
    new_names = {name: name for name in columns if name not in unused}
    period_column = None
    if "step" not in columns and not is_open:
        period_column = next(filter(PERIOD.fullmatch, unknown), None)
    if period_column is not None:
        new_names[period_column] = "step"
    # The column index has the names that R gives to the rows. Without groups and steps, they name the groups.
    has_groups_or_steps = "group" in new_names.values() or "step" in new_names.values()
    if "index" in unused and not has_groups_or_steps:
        unused.remove("index")
        new_names["index"] = "group"

    cells = {}
    for column, name in new_names.items():
        if name in ("session", "group"):
            cells[name] = table.entries(column)
        else:
            may_be_money = name.partition(".")[0] not in parameters
            cells[name] = table.numbers(column, money=may_be_money)  # still texts, in a uniform notation

    group_columns = [column for column, name in new_names.items() if name == "group"]
    notes_on_groups = table.notes_on_names(*group_columns)
    notes = [*table.notes_with(unused), *notes_on_groups]
    if period_column is not None:
        notes.append(Note(f"the column {period_column} has the steps", NoteKind.STEP_COLUMN))
    return cells, tuple(notes)


def _skip_dropped_names(table: Export, ignore: list[str]) -> list[str]:
    """Return the names to ignore, without those of columns that the reader has already dropped.

    Such a name is no mistake of the user, although the table no longer has the column.
    """
    # `table.original` has all columns of the file. `table.sources` has, for each column that the reader has chosen,
    # the columns of the file from which it was made.
    names_in_file = {name.lower() for name in table.original}
    source_columns = [column for columns in table.sources.values() for column in columns]
    names_in_use = {name.lower() for name in (*table.columns, *source_columns)}
    dropped_names = names_in_file - names_in_use
    return [name for name in ignore if name.lower() not in dropped_names]


def _drop_filter_columns(
    table: Export, columns: list[str], known: list[str], parameters: list[str], *, is_open: bool
) -> list[str]:
    """Return the columns without those that only serve to choose rows, such as "lab" in ``where="lab == 2"``."""
    remaining = list(columns)
    # `table.tested` has the columns that `where` names.
    candidates = [name for name in columns if name in table.tested and name not in known]
    for name in reversed(candidates):  # backwards, so that the first of several columns of time stays
        is_parameter = name.partition(".")[0] in parameters
        is_value_at_step = "@" in name
        # A period, or a possible statistic of a Mesa model, is data if it still varies among the chosen rows.
        may_be_data = is_open or PERIOD.fullmatch(name)
        is_varying_data = may_be_data and len(set(table.entries(name))) > 1
        # The only column of time stays even if it is constant, because one period is no result of the whole run.
        time_columns = [column for column in remaining if _is_time(column)]
        gives_steps = time_columns == [name] and not is_open

        is_needed = is_parameter or is_value_at_step or is_varying_data or gives_steps
        if not is_needed:
            remaining.remove(name)
    return remaining


def _identifies_rows_or_persons(table: Export, name: str, known: list[str], *, is_open: bool) -> bool:
    """Return whether a column with an unknown name only numbers the rows or identifies the persons."""
    # `is_index` is true for a column that has a usual name for row numbers, and another number or label in each row.
    # But a Mesa model could have a reporter with such a name, if it is a plain word other than "index".
    may_be_reporter = is_open and name != "index" and name.isalpha()
    if table.is_index(name) and not may_be_reporter:
        return True
    may_need_persons = is_open or "party" in known  # a panel has a column "party"
    return bool(_SUBJECT.fullmatch(name)) and not may_need_persons


def _is_time(column: str) -> bool:
    return column == "step" or bool(PERIOD.fullmatch(column))


def _drop_ignored_columns(columns: list[str], ignore: list[str]) -> list[str]:
    """Return the columns that are not ignored. A name also stands for all repeated columns with this name."""
    # Repeated columns have names such as "price (2)".
    spellings_by_column = {
        column: {column.lower(), re.sub(r" \(\d+\)$", "", column.lower())} for column in columns
    }
    for name in ignore:
        if not any(name.lower() in spellings for spellings in spellings_by_column.values()):
            raise UnknownNameError("column to ignore", name, columns)
    return [column for column in columns if spellings_by_column[column].isdisjoint(map(str.lower, ignore))]


def _check_column(
    model: type[AgreementModel], name: str, run_outcomes: list[str], step_outcomes: list[str], advice: str
) -> None:
    """Raise InputError for an undeclared column, unless it is a value at a step or may be a Mesa model's reporter."""
    if "@" in name:
        check_statistic(model, name)
    elif name in step_outcomes:
        raise InputError(
            f"{name} changes with the steps", f"name the step, as in {name}@4, or add a column step"
        )
    elif not issubclass(model, MesaModel):
        refuse_changes([name], select_possible_changes(model, [name]), "fit")
        valid_names = ["group", *run_outcomes, *model.Scenario.model_fields]
        close = get_close_matches(name.lower(), valid_names, n=1, cutoff=0.75)
        message = f"{get_public_name(model)} has no column or parameter {quote_value(name)}; "
        if close:
            message += f"did you mean {quote_value(close[0])}? Otherwise "
        message += f"{advice}, or {how_to_ignore(name)}. Names of groups belong in the column group. "
        if "opinion" in model.party_outcomes:
            message += "A panel has the columns party, step and opinion. "
        at_steps = ", ".join(f"{column}@STEP" for column in step_outcomes)
        raise InputError(f"{message}The runs have {', '.join(run_outcomes)}; the steps have {at_steps}")


def how_to_ignore(name: str) -> str:
    """Return the advice for a column that cannot be used."""
    return f"leave it out with --ignore {quote_value(name)} (in Python, ignore=[{quote_value(name)}])"


def number_in(column: str, text: str) -> float:
    """Return the value of a statistic; NaN for an empty cell."""
    if is_missing(text) or text.lower() in _UNDECIDED:
        return math.nan
    if text.lower() in _TRUTH_VALUES:
        return _TRUTH_VALUES[text.lower()]
    with suppress(ValueError):
        value = float(text)
        if math.isfinite(value):
            return value
    raise InputError(
        f"{column} is {quote_value(text)}; give a finite number, true or false, or leave the cell empty, or "
        + how_to_ignore(column)
    )


def condition_in(column: str, text: str) -> Any:
    """Return the level of a parameter: a number, a truth value or a text."""
    if is_missing(text):
        raise InputError(f"{column} is empty; it is a parameter of the model, so give its value in every row")
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    with suppress(ValueError):
        value = float(text)
        return int(value) if value.is_integer() else value
    return text


def step_in(text: str) -> int:
    """Return the number of a step."""
    with suppress(ValueError):
        step = float(text)
        if step.is_integer() and step >= 0:
            return int(step)
    raise InputError(
        f"step is {quote_value(text)}",
        "give a whole number, where 0 is the start, or leave out such rows with --where",
    )


def group_in(cells: dict[str, list[str]], row: int, conditions: dict[str, Any]) -> str:
    """Return the name of a row's group. Without names, a long table has one group for each session and condition."""
    session = cells["session"][row] if "session" in cells else ""
    if "group" not in cells:
        if "step" not in cells:
            return str(row + 1)
        return f"{session} {', '.join(map(str, conditions.values()))}".strip() or "1"
    if not cells["group"][row]:
        raise InputError("the group has no name", "give one in every row")
    return f"{session} {cells['group'][row]}".strip()


def _add_to_group(groups: dict[Any, dict[str, Any]], group: str, values: dict[str, Any]) -> None:
    """Add values to a group. Raise InputError if it already has another value under one of the names."""
    group_values = groups.setdefault(group, {})
    for name, value in values.items():
        first_value = group_values.setdefault(name, value)
        if first_value != value:
            raise InputError(
                f"the group {quote_value(group)} has two values of {name}",
                "give each group its own name in the column group",
            )
