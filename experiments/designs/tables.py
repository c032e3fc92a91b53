"""Tables of points: a design that the user lists in a DataFrame or in a file, with one row for each point."""

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from logging import getLogger
from os import PathLike, fspath
from typing import TYPE_CHECKING, Any, Final

import numpy as np
from pydantic import TypeAdapter, ValidationError

from ...core.errors import InputError, UnknownNameError, quote_value, shorten_text
from ...core.hints import find_similar_names
from ...core.parameter_names import remove_suffix
from ...core.permissions import is_existing_permitted_file
from ...core.text_form import parse_text_form, text_to_value
from ...models.files import Encoding, use_encoding
from ...models.spreadsheets import SUFFIXES, Spreadsheet, checked_table
from ...models.spreadsheets.decimals import is_amount, is_missing, with_points
from ...models.spreadsheets.sources import refuse_encoding
from ...models.spreadsheets.workbook import with_other_sheets
from .levels import MOST_LEVELS, level_to_key

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["Points", "is_table", "parts_of_table", "read_table_points"]

_MOST_BYTES: Final = 100_000_000
_FORMULA_ERROR: Final = re.compile(r"#[A-Z/0]+[!?]?", re.IGNORECASE)  # such as #DIV/0! in a spreadsheet
_MISSING: Any = object()


class Points(dict[str, tuple[Any, ...]]):
    """The level of each factor at each point. `notes` has a sentence if the user must know how the table was read."""

    notes: tuple[str, ...] = ()


def is_table(design: Any) -> bool:
    """Return whether a design is a table: a DataFrame, or a file.

    >>> is_table("points.csv"), is_table("file(path=points.xlsx, sheet=2)"), is_table("sobol")
    (True, True, False)
    """
    has_path = isinstance(design, Mapping) and "path" in design
    if hasattr(design, "columns") or isinstance(design, PathLike) or has_path:
        return True
    text = str(design)
    return text.lower().endswith(SUFFIXES) or text.startswith("file(") or is_existing_permitted_file(text)


def parts_of_table(given: Any) -> tuple[str, str | None, str | None, str | None]:
    """Return the path, the sheet, the condition and the encoding of a table: a path, a text form or a mapping.

    >>> parts_of_table("points.csv"), parts_of_table("file(path=points.xlsx, sheet=2, where='f > 1')")
    (('points.csv', None, None, None), ('points.xlsx', '2', 'f > 1', None))
    """
    if not isinstance(given, Mapping):
        text = fspath(given)
        if not (text.startswith("file(") and text.endswith(")")):
            return text, None, None, None
        _, positional, named = parse_text_form(text)
        # a third positional value gets the key "further", which is refused below
        given = dict(zip(("path", "sheet", "further"), positional, strict=False)) | named
    unknown = given.keys() - {"name", "path", "sheet", "where", "encoding"}
    if unknown:
        raise UnknownNameError("parameter of a table", unknown.pop(), ("path", "sheet", "where", "encoding"))
    if "path" not in given:
        raise InputError("the table has no path; write file(path=FILE, sheet=SHEET)")
    sheet, where, encoding = (
        None if given.get(key) is None else str(given[key]) for key in ("sheet", "where", "encoding")
    )
    try:
        TypeAdapter(Encoding).validate_python(encoding)
    except ValidationError as error:
        raise InputError(error.errors()[0]["msg"].removeprefix("Value error, ")) from None
    return str(given["path"]), sheet, where, encoding


def read_table_points(
    table: "pd.DataFrame | str | PathLike[str] | Mapping[str, Any]", factors: Iterable[str]
) -> Points:
    """Return the levels of each factor at the points of a table. The columns of the table are the factors.

    `table` is a DataFrame, the path of a file, or a form such as ``file(path=points.xlsx, sheet=2)``. `docs/tables.md`
    has the rules for all tables. `factors` names the parameters of a model. A column can also name a parameter of a
    part, such as "network.n".

    An InputError names the column and the row if a column is unknown and no index, a value is missing, two rows are
    equal, or there are more than a million rows.
    """
    parameters = list(factors)
    # a field such as `run_parameter` also has the name of the constructor's parameter, `run`
    constructor_names = [remove_suffix(name, ()) for name in parameters]
    parameters = list(dict.fromkeys([*parameters, *constructor_names]))
    if not isinstance(table, str | PathLike | Mapping):
        sheet, objects = _convert_frame(table, parameters, "the table")
        return _read_points(sheet, objects, parameters, "the table")

    path, sheet_name, where, encoding = parts_of_table(table)
    file = checked_table(path, _MOST_BYTES, "a file with fewer points")
    refuse_encoding(file, encoding)
    with with_other_sheets(file, sheet_name), use_encoding(encoding):
        sheet = Spreadsheet.of(file, parameters, sheet=sheet_name, most=_MOST_BYTES)
        return _read_points(sheet.chosen(where), None, parameters, path)


def _read_points(
    sheet: Spreadsheet, objects: dict[str, list[Any]] | None, parameters: list[str], name: str
) -> Points:
    """Return the points of a table. `objects` has the columns of a data frame, and is None for a file."""
    if len(sheet.rows) > MOST_LEVELS:
        raise InputError(
            f"{name} has {len(sheet.rows)} points and can have at most {MOST_LEVELS}; split the sweep"
        )
    unused = [column for column in sheet.columns if column.partition(".")[0] not in parameters]
    for column in unused:
        is_in_condition = column in sheet.tested
        if not sheet.is_index(column) and not is_in_condition:
            similar = find_similar_names(column, parameters)
            hint = f"did you mean {quote_value(similar[0])}? Otherwise " if similar else ""
            raise InputError(
                f"{name}: the column {quote_value(column)} is not a parameter of the model; "
                f"{hint}remove it, or rename it to one of {', '.join(parameters)}"
            )
    if not sheet.rows or len(unused) == len(sheet.columns):
        raise InputError(f"{name} has no points; add a row for each point, and a column for each factor")

    points = Points()
    for column in sheet.columns:
        if column not in unused:
            points[column] = (
                _read_file_column(sheet, column) if objects is None else _read_frame_column(objects[column])
            )
    _check_rows(sheet, points, name)

    with_texts = [column for column, levels in points.items() if _has_text(levels)]
    if notes := (*sheet.notes_with(unused), *sheet.notes_on_names(*with_texts)):
        points.notes = (f"notes on {sheet.file.name}: {'; '.join(notes)}",)
        getLogger(__name__).warning("%s", *points.notes)
    return points


def _has_text(levels: Iterable[Any]) -> bool:
    return any(isinstance(level, str) for level in levels)


def _check_rows(sheet: Spreadsheet, points: Points, name: str) -> None:
    """Raise InputError if a row lacks a value, or repeats an earlier row."""
    first_rows: dict[tuple[str, ...], int] = {}
    for row, values in enumerate(zip(*points.values(), strict=True)):
        for column, value in zip(points, values, strict=True):
            if value is _MISSING:
                entry = sheet.entries(column)[row]
                if _FORMULA_ERROR.fullmatch(entry):
                    raise sheet.fault(
                        row,
                        f"{shorten_text(column)} is {quote_value(entry)}, the error of a formula; correct the formula",
                    )
                raise sheet.fault(row, f"{shorten_text(column)} is missing; give a value in each row")

        first = first_rows.setdefault(tuple(map(level_to_key, values)), row)
        if first != row:
            raise InputError(
                f"{name}, {sheet.place(row)} repeats {sheet.place(first)}, and would have equal results; remove it, "
                "and use replicates"
            )


def _convert_frame(
    frame: "pd.DataFrame", parameters: Collection[str], name: str
) -> tuple[Spreadsheet, dict[str, list[Any]]]:
    """Return the table of a data frame, and the objects in each of its columns."""
    labels = [*frame.index] if frame.index.is_unique else [*range(len(frame))]

    # a level of the index that is named after a parameter becomes a column
    lower_case_parameters = {factor.lower() for factor in parameters}
    index_names = [index_name for index_name in frame.index.names if index_name is not None]
    factors = [
        index_name
        for index_name in index_names
        if str(index_name).partition(".")[0].lower() in lower_case_parameters
    ]
    factors = [index_name for index_name in factors if index_name not in frame.columns]
    if factors:
        frame = frame.reset_index(factors)

    names = [str(label).strip() or f"Unnamed: {position}" for position, label in enumerate(frame.columns)]
    frame = frame.set_axis(names, axis=1).reset_index(drop=True)
    sheet = Spreadsheet.of_frame(frame, parameters, name)
    objects = {
        column: frame.iloc[sheet.lines, position].tolist() for position, column in enumerate(sheet.columns)
    }
    return replace(sheet, labels=labels), objects


def _read_frame_column(values: list[Any]) -> tuple[Any, ...]:
    """Return the levels in a column of a data frame. A None that the user wrote is a value, and NaN is not."""
    texts = [value for value in values if isinstance(value, str)]
    # `with_points` writes numbers as Python does, so "1,5" becomes "1.5"
    pairs = zip(texts, with_points(texts, money=False), strict=True)
    amounts = [(text, rewritten) for text, rewritten in pairs if is_amount(text)]
    numbers = {}
    # the scenario reads plain numbers in texts itself
    if any(text != rewritten for text, rewritten in amounts):
        numbers = {text: text_to_value(rewritten) for text, rewritten in amounts if "," not in rewritten}

    def read_level(value: Any) -> Any:
        value = value.item() if isinstance(value, np.generic) else value
        if (isinstance(value, float) and np.isnan(value)) or str(value) in ("<NA>", "NaT"):
            return _MISSING
        return numbers.get(value, value) if isinstance(value, str) else value

    return tuple(map(read_level, values))


def _read_file_column(sheet: Spreadsheet, column: str) -> tuple[Any, ...]:
    """Return the levels in a column of a file. Among words, NA is a word, such as the code of Namibia."""
    texts = sheet.numbers(column, money=False)
    ordinary_words = () if any(map(is_amount, texts)) else ("na", "null", ".")

    def read_level(text: str) -> Any:
        is_empty = is_missing(text) and text.lower() not in ordinary_words
        return _MISSING if is_empty or _FORMULA_ERROR.fullmatch(text) else text_to_value(text)

    return tuple(map(read_level, texts))
