"""A network from the user's own file.

**Network.** The beginning or the suffix of the file determines the format. The formats include:

* GraphML (.graphml), GEXF (.gexf), GML (.gml), Pajek (.net, .paj, .pajek), UCINET (.dl) and JSON (.json, .cyjs).
* A table or a list of edges, as a text with any common separator or as a workbook. Each row has the two ends of an
  edge, and possibly a weight. The first row can name the columns, such as source, target and weight. The parameters
  `source` and `target` choose other columns, and `where` chooses rows.
* A list of neighbours (.adjlist, or a table). Each line has a node and all its neighbours.
* An adjacency matrix (.npy, .npz, .mtx, or a table).

All formats can be compressed (.gz, .bz2, .xz, .zip). `docs/files.md` explains how they are read.

**Weights.** By default, the column or attribute weight or value has the weights.
**Relations.** If a Pajek or UCINET file has several relations or networks, `weight` must choose one by its name or its
number.
**Directions.** The network is directed if the file says so. A matrix or a UCINET list is directed unless it is
symmetric. The arc u→v means that v hears u. In a drawing of yEd, only a line with exactly one arrowhead is one-way.
**Repairs.** Self-loops are dropped. Parallel edges are merged, and their weights are added. The notes of the network
report these changes.
**Limits.** A table or a matrix can have up to 4 GB, and other files up to 512 MB. A network can have up
to 5e7 nodes and 1e8 edges.
**Names.** Edge list, adjacency matrix, imported network.

Examples
--------
>>> File("my friends.csv", weight=None)
Traceback (most recent call last):
...
accord.core.errors.InputError: file: my friends.csv: there is no such file; check the path, ...
"""

from typing import Any, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ...files import Encoding
from ...files.checksums import require_checksum
from ...spreadsheets import SheetName, Where
from ...spreadsheets.separators import DOUBTFUL_COMMAS
from ...spreadsheets.workbook import with_other_sheets
from ..files import checked_path, digest, read
from ..formats.columns import Asked, Nobody, Source, Target, Weight
from ..network import Network
from . import Held, Reverse, Topology, Undirected, held_connected

__all__ = ["File"]

_OF_TABLES = ("source", "target", "nobody", "sheet", "where")


class File(Topology):
    """The network of a user's own file."""

    path: str = Field(
        title="Network file",
        description="path of the file; its beginning or its suffix determines the format",
    )
    weight: Weight = "weight"
    connected: Held = "required"
    sha256: str | None = Field(
        None,
        title="File checksum",
        description="SHA-256 checksum that the file must have; none: the content is not checked",
    )
    directed: bool | None = Field(
        None,
        title="Directed links",
        description="whether edges have directions, from the first node of a line to the second; none: as the file "
        "says, and otherwise undirected",
    )
    reverse: Reverse = False
    undirected: Undirected = None
    source: Source = None
    target: Target = None
    nobody: Nobody = None
    sheet: SheetName = None
    where: Where = None
    encoding: Encoding = None

    @model_validator(mode="after")
    def _is_there(self) -> Self:
        checked_path(self.path)
        require_checksum(self.path, self.sha256)
        return self

    def build(self, rng: np.random.Generator | None = None) -> Network:
        with with_other_sheets(checked_path(self.path), self.sheet):
            network = self.read_network()
            must_be_connected = self.connected in ("required", "strong")
            if must_be_connected and DOUBTFUL_COMMAS in network.notes and not network.is_connected:
                raise InputError(f"{self.path}: the network is not connected with its {DOUBTFUL_COMMAS}")
            return held_connected(network, self.connected, reverse=self.reverse, undirected=self.undirected)

    def read_network(self) -> Network:
        """Return the network as the file has it, before `connected`, `reverse` and `undirected` apply."""
        asked = Asked(**{name: getattr(self, name) for name in _OF_TABLES})
        return read(
            self.path, weight=self.weight, directed=self.directed, asked=asked, encoding=self.encoding
        )

    def canonical(self) -> dict[str, Any]:
        """Return all parameters, except the unused ones that the identities of stored sweeps leave out."""
        unused = {name for name in (*_OF_TABLES, "encoding") if getattr(self, name) is None}
        used = {name: value for name, value in super().canonical().items() if name not in unused}
        return {**used, "sha256": digest(self.path)}
