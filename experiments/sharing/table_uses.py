"""Table uses: which columns of the user's files, graphs and data frames the parts of one scenario read."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from ...core.parameters import Parameters
from ...models.networks.network import SELF_WEIGHT, Network
from ...models.networks.schemes.trust import Trust
from ...models.networks.topologies.file import File
from ...models.networks.topologies.given import Given
from ...models.parties.scenario import PartyScenario
from ...models.parties.table_parts import FromFile, FromFrame, FromTable
from ...models.parties.tables import Table
from ...models.spreadsheets.choice import find_excluded_rows, names_in
from ...models.spreadsheets.column_use import ColumnUse
from ...models.spreadsheets.workbook import find_sheet_name, is_workbook, list_sheets_with_content

__all__ = ["NODES", "PartyReading", "TableUse", "describe_node_attributes", "list_table_uses"]

NODES = "attributes of nodes"
"""The section of a graph that has the data of its nodes."""

_SHEETS = "whole sheets"


@dataclass(frozen=True)
class TableUse:
    """The use of one table.

    Parameters
    ----------
    source
        The path of a file, or the digest of a graph or a data frame.
    section
        Which of several tables in the source this is, such as "sheet People"; empty for the only or the main one.
    columns
    is_party_data
        Whether the parties get these columns as their `data`, where the user's code can read them.
    excluded_rows
        The rows that a condition `where` leaves out, with one bit for each row.
    """

    source: str
    section: str
    columns: ColumnUse
    is_party_data: bool = False
    excluded_rows: int = 0


@dataclass(frozen=True)
class PartyReading:
    """The columns of the table `parties`, and the attributes of the network's nodes, that a scenario reads."""

    columns: tuple[str, ...] = ()
    node_attributes: tuple[str, ...] = ()

    @classmethod
    def of(cls, scenario: PartyScenario) -> PartyReading:
        """Return what a scenario reads."""
        return cls(scenario.list_read_columns(), tuple(scenario.list_read_node_attributes()))


def list_table_uses(part: Parameters, reading: PartyReading) -> Iterator[TableUse]:
    """Yield the use of each table that a part reads itself. The caller visits the parts in its parameters."""
    if isinstance(part, Given):
        # A folder stores the graph before and after `reverse` or `undirected`, both without attributes of edges.
        for network in (part.network, part.linked):
            attributes = describe_node_attributes(network).add_read(reading.node_attributes)
            yield TableUse(network.digest, NODES, attributes, is_party_data=True)
    elif isinstance(part, File):
        network = part.read_network()
        columns = _add_tested_columns(network.column_use, part.where)
        use = TableUse(part.path, "", columns, excluded_rows=find_excluded_rows(network.notes))
        yield from _list_file_uses(use, part.sheet)
        attributes = describe_node_attributes(network).add_read(reading.node_attributes)
        yield TableUse(part.path, NODES, attributes, is_party_data=True)
    elif isinstance(part, Trust) and part.path is not None and part.given is not None:
        columns = ColumnUse()  # a matrix has no further columns
        use = TableUse(part.path, "", columns, excluded_rows=find_excluded_rows(part.given.notes))
        yield from _list_file_uses(use, part.sheet)
    elif isinstance(part, FromTable):
        is_party_data = isinstance(part, Table)
        columns = _add_tested_columns(part.describe_column_use(), part.where)
        if is_party_data:
            columns = columns.add_read(reading.columns)
        excluded_rows = find_excluded_rows(part.notes)
        if isinstance(part, FromFrame):
            yield TableUse(part.frame.digest, "", columns, is_party_data, excluded_rows)
        elif isinstance(part, FromFile):
            use = TableUse(part.path, "", columns, is_party_data, excluded_rows)
            yield from _list_file_uses(use, part.sheet)


def describe_node_attributes(network: Network) -> ColumnUse:
    """Return the attributes of the nodes as unread columns. The weights of self-loops belong to the links."""
    attributes = network.attributes or ()
    names = [name for name in attributes if name != SELF_WEIGHT]
    if network.positions is not None:
        names.append("pos")
    return ColumnUse(unread=tuple(names))


def _list_file_uses(use: TableUse, sheet: str | None) -> Iterator[TableUse]:
    """Yield the use of the table in a file. A workbook also has a list of its sheets, of which one is read."""
    file = Path(use.source).expanduser()
    if not is_workbook(file):
        yield use
        return
    sheet_name = find_sheet_name(file, sheet)
    yield replace(use, section=f"sheet {sheet_name}")
    sheets = ColumnUse(read=(sheet_name,)).add_unread(list_sheets_with_content(file))
    yield TableUse(use.source, _SHEETS, sheets)


def _add_tested_columns(columns: ColumnUse, where: str | None) -> ColumnUse:
    """Return the use with the columns that a condition on the rows names."""
    for name in names_in(where or ""):
        columns = columns.add_read(_match_columns(name, (*columns.read, *columns.unread)))
    return columns


def _match_columns(name: str, columns: Iterable[str]) -> list[str]:
    """Return the column with a name, or else those that differ from it only in capitals."""
    alike = [column for column in columns if column.lower() == name.lower()]
    return [name] if name in alike else alike
