"""Answer: the sentences with which the author of a study answers its question, from named cells of its tables."""

from collections.abc import Mapping
from string import Formatter
from typing import TYPE_CHECKING, Any, Literal, Self

from pydantic import Field, model_validator

from ..core.errors import InputError, quote_value
from ..core.parameters import Parameters

__all__ = ["Answer", "Cell", "cell"]


class Cell(Parameters):
    """One value in a table of a study. `cell` creates it."""

    column: str = Field(description="column of the table")
    row: dict[str, Any] = Field({}, description="values of other columns, which select the row")
    where: str | None = Field(None, description="further condition on the row, in the language of `where`")
    table: str | None = Field(
        None,
        description="a measure, or summary; none: the first measure of the study whose table has the column",
    )
    of_rows: Literal["one", "least", "greatest", "count"] = Field(
        "one",
        description="one: exactly one row must fit; otherwise the least or greatest value, or the number of rows",
    )


def cell(column: str, /, **row: Any) -> Cell:
    """Return the cell of a column in the row with these values, such as ``cell("gain", traitors=8)``.

    The keywords `where`, `table` and `of_rows` are the fields of `Cell`.
    """
    fields = {name: row.pop(name) for name in ("where", "table", "of_rows") if name in row}
    return Cell(column=column, row=row, **fields)


class Answer(Parameters):
    """The answer of a study: a few sentences, whose numbers are cells of its tables.

    A report shows the answer only if all cells exist and meet the condition `holds`. The first sentence answers the
    question. Write `holds` so that it is false whenever a word of the text would be false.

    Examples
    --------
    >>> answer = Answer(
    ...     "Partly. Honest traders keep {escrow:.0%} with escrow, and {bare:.0%} without it.",
    ...     escrow=cell("kept", escrow=True),
    ...     bare=cell("kept", escrow=False),
    ...     holds="bare < escrow < 1",
    ... )
    >>> [*answer.cells]
    ['escrow', 'bare']
    """

    text: str = Field(
        description="the sentences, with names of cells in braces and optional formats, as in {gain:.0%}; "
        "{gain!i:.0%} adds the interval"
    )
    holds: str = Field(description="condition on the names of the cells, in the language of `where`")
    cells: dict[str, Cell] = Field(description="the cells by name; in Python, they can also be keywords")

    if TYPE_CHECKING:

        def __init__(self, text: str, *, holds: str, **cells: Cell) -> None: ...

    @model_validator(mode="before")
    @classmethod
    def _with_named_cells(cls, given: Any) -> Any:
        if not isinstance(given, Mapping):
            return given
        cells = {name: value for name, value in given.items() if isinstance(value, Cell)}
        return {
            **{name: given[name] for name in given if name not in cells},
            "cells": {**given.get("cells", {}), **cells},
        }

    @model_validator(mode="after")
    def _is_complete(self) -> Self:
        for _, name, form, _ in Formatter().parse(self.text):
            if name is not None and name not in self.cells:
                raise InputError(
                    f"the answer names {quote_value(name)}, which is not a cell",
                    f"use {', '.join(self.cells)}",
                )
            if form and len(form) > 5:  # a folder of unknown origin could ask for a huge text
                raise InputError(f"the format {quote_value(form)} is too long", "use one such as .0% or ,.1f")
        return self
