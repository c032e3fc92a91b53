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
        return Samples.of(features, content.targets, network, _find_owners(content.parties, network))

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
        return _read_content(Same(self))


def _find_owners(table: Spreadsheet, network: Network) -> NDArray[np.intp] | None:
    """Return the node of each sample's party; None if the table has no parties."""
    if not table.columns:
        return None
    # A table can name a party by its id or by its label. If a text is both, it means the label.
    node_by_label = {str(node): node for node in range(network.n)}
    node_by_label |= {label: node for node, label in enumerate(network.node_labels)}

    names = table.entries(table.columns[0])
    # a table can write one party in several ways, such as 3 and 3.0
    node_by_name = {}
    for name in set(names):
        spelling = name if name in node_by_label else spelled_like([name], node_by_label)[0]
        node_by_name[name] = node_by_label.get(spelling, -1)

    for row, name in enumerate(names):
        if node_by_name[name] < 0:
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
    target, party = data_set.target, data_set.party
    table = data_set.spreadsheet((target, party))
    required = {"target": target}
    if party != PARTY:
        required["party"] = party
    for field, column in required.items():
        if column not in table.columns:
            unknown = UnknownNameError("column", column, table.columns, most=80)
            raise InputError(f"{table.file}: {unknown}; choose the column with data.{field}=COLUMN")
    if not table.rows:
        raise InputError(f"{table.file}: the table has no samples; add a line for each sample")

    feature_columns = [column for column in table.columns if column not in (target, party)]
    # `tested` has the columns that the condition `where` names. Such a column, for example wave or split, is no feature
    # if it has only one value or no numbers.
    for column in {*feature_columns} & {*table.tested}:
        entries = {*table.entries(column)}
        if len(entries) == 1 or not any(map(is_amount, entries)):
            feature_columns.remove(column)

    index_columns = [column for column in feature_columns if _may_number_rows(table, column)]
    unused_columns = [column for column in index_columns if _is_automatic_name(column)]
    features = [_parse_numbers(table, column) for column in feature_columns if column not in unused_columns]
    doubts = (
        f"the column {column} counts as a feature; delete it if it only numbers the rows"
        for column in index_columns
        if column not in unused_columns
    )

    party_columns = [party] if party in table.columns else []
    party_rows = [[entry] for name in party_columns for entry in table.entries(name)]
    no_features = np.empty((len(table.rows), 0))  # `column_stack` needs at least one array
    return _Content(
        features=np.column_stack([no_features, *features]),
        targets=_parse_numbers(table, target),
        parties=Spreadsheet(
            table.file, table.first, party_columns, table.lines, party_rows, labels=table.labels
        ),
        notes=(*table.notes_with(unused_columns), *doubts),
    )


def _may_number_rows(table: Spreadsheet, column: str) -> bool:
    """Return whether a column seems to number the rows. A column with the name x is always a feature."""
    return column.lower() != "x" and table.is_index(column)


def _is_automatic_name(column: str) -> bool:
    """Return whether programs give this name to a column of row numbers."""
    return column in ("index", "#", "...1") or column.startswith("Unnamed: ")


def _parse_numbers(table: Spreadsheet, column: str) -> NDArray[np.float64]:
    """Return a column as finite numbers."""
    import pandas as pd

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
