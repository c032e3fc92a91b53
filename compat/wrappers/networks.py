"""Released functions that convert networks, and read them from tables."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError
from ...models.networks.formats.columns import Asked, Columns
from ...models.networks.formats.edges import Edges
from ...models.networks.formats.neighbours import _of_rows, columns_of
from ...models.networks.formats.numbering import numbered
from ...models.networks.network import Network
from ...models.spreadsheets.header import Known
from ...models.spreadsheets.sheet import Sheet
from ...models.spreadsheets.tidying import tidy_sheet


def convert_to_network(
    today: Callable[..., dict[str, Any]], kind: type[Network], *args: Any, **kwargs: Any
) -> Network:
    """Return the network of a networkx graph or of an adjacency matrix, as an instance of `kind`."""
    return kind.from_edges(**today(*args, **kwargs))


def to_networkx(network: Network) -> Any:
    """Return a networkx graph with the nodes 0..n-1."""
    return replace(network, graph_data=None).to_networkx()


def of_named_edges(names: "pd.Series[Any]", weights: NDArray[np.float64] | None, *, title: str) -> Network:
    """Return the network of edges between named nodes. `names` has all sources, and then all targets."""
    ids, labels = numbered(names)
    return Network.from_edges(int(ids.max()) + 1, ids[0], ids[1], weights, labels=labels, name=title)


def are_in(table: pd.DataFrame, header: Sequence[str] | None, *, has_index: bool = False) -> bool | None:
    """Return whether each row of a table has a node and all its neighbours; None if this is not clear."""
    if has_index and table.shape[1] == 3 and (table != "").all(axis=None):
        return False  # each row has its number and the ends of an edge
    columns = Columns(file=Path("given"), table=table, header=header, place=str, asked=Asked())
    try:
        found = columns_of(columns, has_index=has_index)
    except InputError:
        return None
    return found is not None and found[0] == 0


def of_rows(file: Path, lines: Sequence[int], rows: Sequence[Sequence[str]]) -> Edges:
    """Return the edges from the first entry of each row to all others. Empty entries do not count."""
    return _of_rows(Sheet(file, "", (), None), lines, rows, Asked(nobody=()))


def list_of_nodes(sheet: Sheet, header: Sequence[str]) -> InputError:
    """Return the error for a table that seems to have one row for each node."""
    return InputError(
        f"{sheet.file}: this table seems to list nodes, not edges ({', '.join(header):.80}); use the file with the "
        "edges, or name the columns with the ends of edges source and target; give a table of people as parties=FILE"
    )


def init_sheet(
    today: Callable[..., None],
    self: Sheet,
    file: Path,
    text: str,
    comments: tuple[str, ...],
    separator: str | None,
    rows: list[list[str]],
    **more: Any,
) -> None:
    """Initialise a sheet whose first rows are given, and not read from its text."""
    today(self, file, text, comments, separator, **more)
    vars(self)["rows"] = rows


def tidied(sheet: Sheet, known: Known, *, has_header: bool = False) -> Sheet:
    """Return the sheet with only its header and its data."""
    return tidy_sheet(sheet, known, has_header=has_header)
