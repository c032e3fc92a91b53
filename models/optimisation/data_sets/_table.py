"""Samples in a table, with one row for each sample. `file.py` describes the columns."""

from collections.abc import Collection
from functools import lru_cache
from typing import TYPE_CHECKING, Annotated, Final, NamedTuple, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError, UnknownNameError, quote_value, shorten_text
from ....core.parameters import is_complete
from ...networks.built import Same
from ...networks.names import spelled_like
from ...networks.network import Network
from ...networks.phrases import count
from ...parties.table_parts import FromTable
from ...spreadsheets import Spreadsheet
from ...spreadsheets.decimals import is_amount
from . import DataSet, Samples
from ._base import require_finite

__all__ = ["PARTY", "Party", "Standardise", "Tabulated", "Target"]

PARTY: Final = "party"

Target = Annotated[str, Field(description="name of the column with the targets")]
Party = Annotated[
    str,
    Field(
        description="name of the column with the parties; if there is no column `party`, the parties get the lines in "
        "turn"
    ),
]
Standardise = Annotated[
    bool, Field(description="whether to shift and scale each feature to mean 0 and standard deviation 1")
]


class _Content(NamedTuple):
    """The content of a table. `parties` has only the column of the parties, or no column."""

    features: NDArray[np.float64]
    targets: NDArray[np.float64]
    parties: Spreadsheet
    notes: tuple[str, ...]


class Tabulated(FromTable, DataSet):
    """Base of the data sets that read a table. A subclass declares the fields `target`, `party` and `standardise`."""

    if TYPE_CHECKING:
        target: str = "target"
        party: str = PARTY
        standardise: bool = False

        def spreadsheet(self, known: Collection[str]) -> Spreadsheet: ...

    @model_validator(mode="after")
    def _can_be_read(self) -> Self:
        if is_complete():
            with self.reading("data"):
                self._content()
        return self

    def samples(self, network: Network, rng: np.random.Generator) -> Samples:
        """Return the samples, in the order of the rows."""
        content = self._content()
        features = content.features
        if self.standardise:
            spread = features.std(axis=0)
            features = (features - features.mean(axis=0)) / np.where(spread > 0, spread, 1.0)
        return Samples.of(features, content.targets, network, _owners(content.parties, network))

    @property
    def notes(self) -> tuple[str, ...]:
        return self._content().notes

    @property
    def summary(self) -> str:
        samples, features = self._content().features.shape
        return ", ".join(
            [f"{self.title}: {count(samples, 'sample')}", count(features, "feature"), *self.notes]
        )

    def _content(self) -> _Content:
        return _read(Same(self))


def _owners(table: Spreadsheet, network: Network) -> NDArray[np.intp] | None:
    """Return the node of each sample's party; None if the table has no parties."""
    if not table.columns:
        return None
    nodes = {str(node): node for node in range(network.n)}
    nodes |= {label: node for node, label in enumerate(network.node_labels)}

    names = table.entries(table.columns[0])
    # a table can write one party in several ways, such as 3 and 3.0
    node_by_name = {}
    for name in set(names):
        spelling = name if name in nodes else spelled_like([name], nodes)[0]
        node_by_name[name] = nodes.get(spelling, -1)

    for row, name in enumerate(names):
        if node_by_name[name] < 0:
            raise table.fault(
                row,
                f"{network.name} has no party {quote_value(name)}; use the names of its nodes, or the numbers "
                f"0..{network.n - 1}",
            )
    return np.array([node_by_name[name] for name in names], dtype=np.intp)


@lru_cache(maxsize=4)  # each run needs the samples
def _read(same: Same) -> _Content:
    part: Tabulated = same.part
    target, party = part.target, part.party
    table = part.spreadsheet((target, party))
    required = {"target": target}
    if party != PARTY:
        required["party"] = party
    for field, column in required.items():
        if column not in table.columns:
            unknown = UnknownNameError("column", column, table.columns, most=80)
            raise InputError(f"{table.file}: {unknown}; choose the column with data.{field}=COLUMN")
    if not table.rows:
        raise InputError(f"{table.file}: the table has no samples; add a line for each sample")

    others = [column for column in table.columns if column not in (target, party)]
    for column in {*others} & {*table.tested}:  # a column such as wave or split only chooses the rows
        entries = {*table.entries(column)}
        if len(entries) == 1 or not any(map(is_amount, entries)):
            others.remove(column)

    indices = [column for column in others if _may_number_rows(table, column)]
    unused = [column for column in indices if _is_automatic_name(column)]
    features = [_numbers(table, column) for column in others if column not in unused]
    doubts = (
        f"the column {column} counts as a feature; delete it if it only numbers the rows"
        for column in indices
        if column not in unused
    )

    names = [party] if party in table.columns else []
    rows = [[entry] for name in names for entry in table.entries(name)]
    return _Content(
        np.column_stack([np.empty((len(table.rows), 0)), *features]),
        _numbers(table, target),
        Spreadsheet(table.file, table.first, names, table.lines, rows, labels=table.labels),
        (*table.notes_with(unused), *doubts),
    )


def _may_number_rows(table: Spreadsheet, column: str) -> bool:
    return column.lower() != "x" and table.is_index(column)


def _is_automatic_name(column: str) -> bool:
    """Return whether programs give this name to a column of row numbers."""
    return column in ("index", "#", "...1") or column.startswith("Unnamed: ")


def _numbers(table: Spreadsheet, column: str) -> NDArray[np.float64]:
    """Return a column as finite numbers."""
    import pandas as pd

    entries = table.numbers(column)
    numbers = pd.to_numeric(pd.Series(entries, dtype=object), errors="coerce").to_numpy(dtype=float)
    if np.isnan(numbers).any():
        row = int(np.argmax(np.isnan(numbers)))
        raise table.fault(
            row,
            f"{shorten_text(column)}={quote_value(entries[row])} is not a finite number; "
            "correct it, or delete the line or the "
            "column",
        )
    require_finite(numbers, f"{table.file}: the column {shorten_text(column)}")
    return numbers
