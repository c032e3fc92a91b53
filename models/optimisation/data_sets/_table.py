"""Samples in a table, with one row for each sample. `file.py` describes the columns."""

from collections.abc import Collection
from dataclasses import replace
from functools import lru_cache
from typing import TYPE_CHECKING, Annotated, Final, NamedTuple, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator
lazy import pandas as pd

from ....core.errors import InputError, UnknownNameError, quote_value, shorten_text
from ....core.parameters import is_complete
from ...networks.built import Same
from ...networks.names import spelled_like
from ...networks.network import Network
from ...networks.phrases import count
from ...parties.table_parts import FromTable
from ...spreadsheets import Spreadsheet
from ...spreadsheets.column_use import ColumnUse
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
    """The content of a table of samples.

    `parties` is a table, so that errors can name its lines. It has only the column that says which party owns each
    sample, or no column if the user's table lacks one.
    """

    features: NDArray[np.float64]
    targets: NDArray[np.float64]
    parties: Spreadsheet
    notes: tuple[str, ...]
    column_use: ColumnUse


class Tabulated(FromTable, DataSet):
    """Base of the data sets that read a table. A subclass declares the fields `target`, `party` and `standardise`."""

    # These members are declared only for the type checker. Subclasses provide them.
    if TYPE_CHECKING:
        target: str = "target"
        party: str = PARTY
        standardise: bool = False

        def spreadsheet(self, known: Collection[str]) -> Spreadsheet: ...

    @model_validator(mode="after")
    def _can_be_read(self) -> Self:
        """Read the table during the validation, so that its mistakes are reported before a run."""
        if is_complete():
            with self.reading("data"):  # if a sheet is refused, the error names the other sheets
                self._get_content()
        return self

    def samples(self, network: Network, rng: np.random.Generator) -> Samples:
        """Return the samples, in the order of the rows."""
        content = self._get_content()
        features = content.features
        if self.standardise:
            spread = features.std(axis=0)
            features = (features - features.mean(axis=0)) / np.where(spread > 0, spread, 1.0)
        return Samples.of(features, content.targets, network, _find_owners(content.parties, network))

    @property
    def notes(self) -> tuple[str, ...]:
        return self._get_content().notes

    @property
    def summary(self) -> str:
        n_samples, n_features = self._get_content().features.shape
        sizes = [f"{self.title}: {count(n_samples, 'sample')}", count(n_features, "feature")]
        return ", ".join([*sizes, *self.notes])

    def describe_column_use(self) -> ColumnUse:
        return self._get_content().column_use

    def _get_content(self) -> _Content:
        return _read_content(Same(self))


def _find_owners(table: Spreadsheet, network: Network) -> NDArray[np.intp] | None:
    """Return the node of each sample's party; None if the table has no parties."""
    if not table.columns:
        return None
    # A table can name a party by its id or by its label. If a text is both, it means the label.
    node_by_label = {str(node): node for node in range(network.n)}
    node_by_label |= {label: node for node, label in enumerate(network.node_labels)}

    names = table.entries(table.columns[0])
    # A table can write one party in several ways, such as 3 and 3.0. `spelled_like` finds the spelling of the network.
    node_by_name = {}
    for name in set(names):
        spelling = name if name in node_by_label else spelled_like([name], node_by_label)[0]
        if spelling in node_by_label:
            node_by_name[name] = node_by_label[spelling]

    for row, name in enumerate(names):
        if name not in node_by_name:
            raise table.fault(
                row,
                f"{network.name} has no party {quote_value(name)}; use the names of its nodes, or the numbers "
                f"0..{network.n - 1}",
            )
    return np.array([node_by_name[name] for name in names], dtype=np.intp)


@lru_cache(maxsize=4)  # each run needs the samples
def _read_content(cache_key: Same) -> _Content:
    """Return the content of a data set's table. `Same` wraps the data set, so that it can be a key of the cache."""
    data_set: Tabulated = cache_key.part
    target_column, party_column = data_set.target, data_set.party
    table = data_set.spreadsheet((target_column, party_column))
    _require_column(table, target_column, parameter="target")
    if party_column != PARTY:  # only the default column of the parties may be missing
        _require_column(table, party_column, parameter="party")
    if not table.rows:
        raise InputError(f"{table.file}: the table has no samples", "add a line for each sample")

    other_columns = [column for column in table.columns if column not in (target_column, party_column)]
    possible_features = [column for column in other_columns if not _only_selects_rows(table, column)]

    # A column that seems to number the rows is left out if a program has named it. Otherwise, it gets a note.
    index_columns = [column for column in possible_features if _may_number_rows(table, column)]
    unused_columns = [column for column in index_columns if _is_automatic_name(column)]
    doubts = [
        f"the column {column} counts as a feature; delete it if it only numbers the rows"
        for column in index_columns
        if column not in unused_columns
    ]

    features = [_parse_numbers(table, column) for column in possible_features if column not in unused_columns]
    no_features = np.empty((len(table.rows), 0))  # `column_stack` needs at least one array
    return _Content(
        features=np.column_stack([no_features, *features]),
        targets=_parse_numbers(table, target_column),
        parties=_extract_column(table, party_column),
        notes=(*table.notes_with(unused_columns), *doubts),
        column_use=table.describe_column_use(read=set(table.columns) - set(unused_columns)),
    )


def _require_column(table: Spreadsheet, column: str, *, parameter: str) -> None:
    """Raise an InputError if the table lacks the column that a parameter of the data set names."""
    if column not in table.columns:
        unknown = UnknownNameError("column", column, table.columns, most=80)
        raise InputError(f"{table.file}: {unknown}", f"choose the column with data.{parameter}=COLUMN")


def _only_selects_rows(table: Spreadsheet, column: str) -> bool:
    """Return whether the user's condition `where` names a column, such as wave, that has one value or no numbers."""
    if column not in table.tested:
        return False
    entries = set(table.entries(column))
    return len(entries) == 1 or not any(map(is_amount, entries))


def _extract_column(table: Spreadsheet, column: str) -> Spreadsheet:
    """Return a table with only this column; one without columns and rows if there is no such column."""
    if column not in table.columns:
        return replace(table, columns=[], rows=[])
    return replace(table, columns=[column], rows=[[entry] for entry in table.entries(column)])


def _may_number_rows(table: Spreadsheet, column: str) -> bool:
    """Return whether a column seems to number the rows. A column with the name x is always a feature."""
    return column.lower() != "x" and table.is_index(column)


def _is_automatic_name(column: str) -> bool:
    """Return whether programs, such as pandas and R, give this name to a column of row numbers."""
    return column in ("index", "#", "...1") or column.startswith("Unnamed: ")


def _parse_numbers(table: Spreadsheet, column: str) -> NDArray[np.float64]:
    """Return a column as finite numbers."""
    entries = table.numbers(column)
    numbers = pd.to_numeric(pd.Series(entries, dtype=object), errors="coerce").to_numpy(dtype=float)
    if np.isnan(numbers).any():
        row = int(np.argmax(np.isnan(numbers)))
        raise table.fault(
            row,
            f"{shorten_text(column)}={quote_value(entries[row])} is not a finite number; "
            "correct it, or delete the line or the column",
        )
    require_finite(numbers, f"{table.file}: the column {shorten_text(column)}")
    return numbers
