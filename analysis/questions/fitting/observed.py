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
from typing import Any

import pandas as pd

from ....core.errors import InputError, UnknownNameError, quote_value
from ....core.parameters import get_public_name
from ....models import files
from ....models.agreement import AgreementModel
from ....models.catalogue.negotiation import Negotiation
from ....models.mesa_model import MesaModel
from ....models.spreadsheets.decimals import is_missing
from ...labels import plural
from ..response import check_statistic, outcomes_of, step_outcomes_of
from .acceptance import Codes
from .exports import PERIOD, Export, how_to_choose
from .reader import read_export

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
    data: Any,
    model: type[AgreementModel],
    *,
    columns: Iterable[str] = (),
    ignore: Iterable[str] = (),
    own: Iterable[str] = (),
    sheet: str | int | None = None,
    where: str | None = None,
    keep: Iterable[str] = (),
    accepted: Codes = None,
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
    ignore = [ignore] if isinstance(ignore, str) else list(ignore)
    parameters = list(model.Scenario.model_fields)
    of_runs = [*outcomes_of(model), *own]
    of_steps = step_outcomes_of(model)
    is_negotiation = issubclass(model, Negotiation)
    if is_negotiation:
        of_runs.append("price")
    known = ["group", "step", *of_runs, *of_steps, *parameters]
    is_market = not issubclass(model, MesaModel | Negotiation)  # if its data have prices
    options: dict[str, Any] = {"columns": columns, "sheet": sheet, "where": where, "keep": keep}
    table = read_export(
        data,
        known,
        **options,
        accepted=accepted,
        ignore=ignore,
        is_market=is_market,
        is_negotiation=is_negotiation,
    )

    source = table.file.name
    cells, notes = cells_of(table, known, ignore, parameters, is_open=issubclass(model, MesaModel))
    if is_negotiation:
        of_runs += [name for name in cells if re.fullmatch("issue_[^@]+", name)]
    is_long = "step" in cells
    is_weighted = is_market and {"price", "quantity"} <= {*cells} and "quantity" not in known
    quantities = cells.pop("quantity") if is_weighted else []
    changing = of_steps if is_long else []
    conditions = [name for name in cells if name.partition(".")[0] in parameters]
    conditions = [name for name in conditions if name not in (*own, *changing)]
    measured = [name for name in cells if name not in ("session", "group", "step", *conditions)]

    is_repeated = is_long and is_negotiation and _has_repetitions(table, measured, of_runs, of_steps)
    if is_repeated:
        rounds = cells.pop("step")
        is_long = False
        if "group" in cells:
            cells["group"] = [
                f"{group} round {number}" for group, number in zip(cells["group"], rounds, strict=True)
            ]

    advice = how_to_choose([*cells], [*of_runs, *of_steps, *conditions])
    with files.at(source):
        for name in measured:
            if name not in of_runs and not (is_long and name in of_steps):
                _check_column(model, name, of_runs, of_steps, advice)
    if issubclass(model, MesaModel):
        undeclared = [name for name in measured if name not in of_runs]
        of_steps = [name for name in undeclared if "@" not in name]

    groups: dict[Any, dict[str, Any]] = {}
    # the values with their weights, by group, step and statistic
    values: dict[tuple[str, int, str], list[tuple[float, float]]] = {}
    steps: dict[str, tuple[int, int]] = {}  # the place of each statistic among the columns
    for row in range(len(next(iter(cells.values()), ()))):
        try:
            levels = {name: condition_in(name, cells[name][row]) for name in conditions}
            step = step_in(cells["step"][row]) if is_long else 0
            group = group_in(cells, row, levels)
            _add(groups, group, levels)
            for place, column in enumerate(measured):
                name = f"{column}@{step}" if is_long and column in of_steps else column
                value = number_in(column, cells[column][row])
                if math.isnan(value):
                    continue
                weight = _quantity_in(quantities[row]) if is_weighted and column == "price" else 1
                if weight:
                    steps[name] = place, step
                    values.setdefault((group, step, name), []).append((value, weight))
        except InputError as error:
            raise table.fault(row, str(error)) from None

    with files.at(source):
        for (group, _, name), shared in values.items():
            # with fractions, the mean of equal values is exact
            total = sum(Fraction(value) * Fraction(weight) for value, weight in shared)
            _add(groups, group, {name: float(total / sum(Fraction(weight) for _, weight in shared))})

    if is_repeated:
        notes = _reword_for_rounds(notes, len({group for group, _, _ in values}))
    if is_weighted:
        notes = (*notes, "prices are weighted by quantity")
    most = max(map(len, values.values()), default=1)
    if most > 1:
        note = f"up to {most} rows of one group{'' if is_repeated else ' and step'} count as their mean"
        if not {"group", "session"} & {*cells}:
            note += " (without a column group, equal conditions make one group)"
        notes = (*notes, note)

    statistics = sorted(steps, key=steps.__getitem__)
    filled = {place for place, _ in steps.values()}
    empty = [name for place, name in enumerate(measured) if place not in filled]
    if not statistics:
        examples = [*of_runs[-2:], *(f"{name}@4" for name in of_steps[:1])]
        hints = "".join(f"; {note}" for note in notes if "keep=" in note)
        raise InputError(
            f"{source} has no observed values; give one row for each group, and columns such as "
            f"{', '.join(examples)}{hints}"
        )
    if empty:
        raise InputError(f"{source}: the column {quote_value(empty[0])} is empty; {how_to_ignore(empty[0])}")

    frame = pd.DataFrame(
        list(groups.values()), pd.Index(list(groups), name="group"), [*conditions, *statistics]
    )
    for name in conditions:  # pandas would turn None into NaN, and 1 into 1.0
        of_groups = [of_group[name] for of_group in groups.values()]
        if len(set(map(type, of_groups))) > 1:
            frame[name] = pd.Series(of_groups, frame.index, dtype=object)
    if notes:
        getLogger(__name__).warning("notes on %s: %s", source, "; ".join(notes))
    return Observed(
        frame.dropna(how="all", subset=statistics), tuple(statistics), tuple(conditions), source, notes
    )


def _reword_for_rounds(notes: tuple[str, ...], groups: int) -> tuple[str, ...]:
    """Return the notes for a table whose rounds are repetitions. The reader has taken the rounds for steps."""
    count = plural(groups, "group")
    reworded = []
    for note in notes:
        if not note.endswith(" has the steps"):
            of_rounds = re.sub("^step is ", "round is ", note)
            reworded.append(re.sub(r"^(read .*, )[\d,]+ groups?", rf"\g<1>{count}", of_rounds))
    return (
        *reworded,
        "each round is a new negotiation, and counts as a group (step=COLUMN makes the rounds steps of one)",
        "rounds of the same people are not independent, so the intervals and p-values can be too small",
    )


def _has_repetitions(table: Export, measured: list[str], of_runs: list[str], of_steps: list[str]) -> bool:
    """Return whether the periods of a table of negotiations are repetitions, as in a laboratory, and not steps."""
    periods = table.sources.get("step", table.columns)
    if "step" in table.requested or "step" in periods or not {*measured} <= {*of_runs}:
        return False
    return {*measured}.isdisjoint(of_steps) or "round" not in map(str.lower, periods)


def _quantity_in(text: str) -> float:
    quantity = number_in("quantity", text)
    if not quantity >= 0:
        raise InputError(f"quantity is {quote_value(text)}; give the number of units of each deal")
    return quantity


def cells_of(
    table: Export, known: list[str], ignore: list[str], parameters: list[str], *, is_open: bool
) -> tuple[dict[str, list[str]], tuple[str, ...]]:
    """Return the texts in each column that is used, and notes. With `is_open`, any name can be that of a statistic."""
    used = [*table.columns, *(column for source in table.sources.values() for column in source)]
    dropped = {*map(str.lower, table.original)} - {*map(str.lower, used)}  # the reader has left these out
    columns = _drop_ignored_columns(table.columns, [name for name in ignore if name.lower() not in dropped])
    for name in {*columns} & {*table.tested} - {*known}:  # a column such as lab or wave only chooses the rows
        is_measured = (is_open or PERIOD.fullmatch(name)) and len({*table.entries(name)}) > 1
        times = [column for column in columns if _is_time(column)]
        is_step = times == [name] and not is_open  # the rows of one period are no result of the whole run
        if not (is_measured or is_step or "@" in name or name.partition(".")[0] in parameters):
            columns.remove(name)

    def is_unused(name: str) -> bool:
        may_be_reporter = is_open and name != "index" and name.isalpha()
        if table.is_index(name) and not may_be_reporter:
            return True
        return bool(_SUBJECT.fullmatch(name)) and not is_open and "party" not in known

    unknown = [name for name in columns if name not in known]
    unused = [name for name in unknown if is_unused(name)]
    names = {name: name for name in columns if name not in unused}
    periods = []
    if "step" not in columns and not is_open:
        periods = [name for name in unknown if PERIOD.fullmatch(name)]
    names |= dict.fromkeys(periods[:1], "step")
    if "index" in unused and not {"group", "step"} & {*names.values()}:  # R's names of the rows
        unused.remove("index")
        names["index"] = "group"

    cells = {}
    for column, name in names.items():
        if name in ("session", "group"):
            cells[name] = table.entries(column)
        else:
            cells[name] = table.numbers(column, money=name.partition(".")[0] not in parameters)
    similar = table.notes_on_names(*(column for column, name in names.items() if name == "group"))
    return cells, (
        *table.notes_with(unused),
        *similar,
        *(f"the column {period} has the steps" for period in periods[:1]),
    )


def _is_time(column: str) -> bool:
    return column == "step" or bool(PERIOD.fullmatch(column))


def _drop_ignored_columns(columns: list[str], ignore: list[str]) -> list[str]:
    """Return the columns that are not ignored. A name also stands for all repeated columns with this name."""
    forms = {column: {column.lower(), re.sub(r" \(\d+\)$", "", column.lower())} for column in columns}
    for name in ignore:
        if not any(name.lower() in spellings for spellings in forms.values()):
            raise UnknownNameError("column to ignore", name, columns)
    return [column for column in columns if forms[column].isdisjoint(map(str.lower, ignore))]


def _check_column(
    model: type[AgreementModel], name: str, of_runs: list[str], of_steps: list[str], advice: str
) -> None:
    """Raise InputError unless a column that the runs do not declare is a value at a step, or belongs to Mesa."""
    if "@" in name:
        check_statistic(model, name)
    elif name in of_steps:
        raise InputError(
            f"{name} changes with the steps; name the step, as in {name}@4, or add a column step"
        )
    elif not issubclass(model, MesaModel):
        close = get_close_matches(name.lower(), ["group", *of_runs, *model.Scenario.model_fields], 1, 0.75)
        message = f"{get_public_name(model)} has no column or parameter {quote_value(name)}; "
        if close:
            message += f"did you mean {quote_value(close[0])}? Otherwise "
        message += f"{advice}, or {how_to_ignore(name)}. Names of groups belong in the column group. "
        if "opinion" in model.party_outcomes:
            message += "A panel has the columns party, step and opinion. "
        at_steps = ", ".join(f"{column}@STEP" for column in of_steps)
        raise InputError(f"{message}The runs have {', '.join(of_runs)}; the steps have {at_steps}")


def how_to_ignore(name: str) -> str:
    """Return the advice for a column that cannot be used."""
    return f"leave it out with --ignore {quote_value(name)} (in Python, ignore=[{quote_value(name)}])"


def number_in(column: str, text: str) -> float:
    """Return the value of a statistic; NaN for an empty cell."""
    if is_missing(text) or text.lower() in _UNDECIDED:
        return math.nan
    if text.lower() in _WORDS:
        return _WORDS[text.lower()]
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
        f"step is {quote_value(text)}; give a whole number, where 0 is the start, or leave out such rows with --where"
    )


def group_in(cells: dict[str, list[str]], row: int, conditions: dict[str, Any]) -> str:
    """Return the name of a row's group. Without names, a long table has one group for each session and condition."""
    session = cells["session"][row] if "session" in cells else ""
    if "group" not in cells:
        if "step" not in cells:
            return str(row + 1)
        return f"{session} {', '.join(map(str, conditions.values()))}".strip() or "1"
    if not cells["group"][row]:
        raise InputError("the group has no name; give one in every row")
    return f"{session} {cells['group'][row]}".strip()


def _add(groups: dict[Any, dict[str, Any]], group: str, values: dict[str, Any]) -> None:
    """Add values to a group. Raise InputError if it has other ones."""
    before = groups.setdefault(group, {})
    for name, value in values.items():
        if before.setdefault(name, value) != value:
            raise InputError(
                f"the group {quote_value(group)} has two values of {name}; "
                "give each group its own name in the column group"
            )
