"""Find the parameters with which today's version reads a network file as the stored runs have read it.

Up to revision 3, a DL list was undirected, the first of several matrices stood for its file, and accord guessed the
columns of a table from its entries. A square edge list was a matrix, and a matrix lost its last nodes if their
cells were empty. A candidate counts only if it gives a network of the stored size.
"""

import re
import warnings
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from pathlib import Path
from typing import Any, Final

from ...core.errors import InputError
from ...models.networks.formats import dl
from ...models.networks.formats.matrix_gaps import fill_empty_nodes
from ...models.networks.formats.recognition import suffix_by_content
from ...models.networks.formats.square_lists import FIRST_MATRIX
from ...models.networks.network import Network
from ...models.networks.phrases import MATRIX_WEIGHTS
from ...models.networks.topologies.file import File
from ...models.spreadsheets.sheet import Sheet
from ..folders.network_sizes import fits_sizes, select_sizes
from ..stored_code.stored_files import StoredFiles
from .network_summaries import read_network_sizes

__all__ = ["FormerReadings"]

_LAST_REVISION: Final = 3
_NAMED_ENDS: Final = re.compile(r"(?:ends of links in |read as column names \()([^,]+), ([^,)]+)")
# Without a header, the ends were in the first two columns, or behind a column of times.
_NUMBERED_ENDS: Final = (("1", "2"), ("2", "3"))
_MAX_NEIGHBOUR_COLUMNS: Final = 20


class FormerReadings:
    """The network files of some stored runs. Their manifest's `plan` says how they were read.

    A run file has no plan.
    """

    def __init__(self, revision: int, files: StoredFiles, plan: Mapping[str, Any] | None = None) -> None:
        self._revision = revision
        self._files = files
        self._plan = plan or {}

    def find_parameters(self, stored: Mapping[str, Any]) -> dict[str, Any]:
        """Return what the `stored` parameters of a `File` need today; empty if nothing is needed, or nothing helps."""
        if self._revision > _LAST_REVISION:
            return {}
        path = self._files.find_recorded_path(str(stored.get("path")))
        file = self._files.intact(path) if path in self._files.checksums else None
        if file is None:
            return {}
        parameters = {name: value for name, value in stored.items() if name in File.model_fields}
        parameters |= {"path": str(file), "sha256": None}
        sizes = select_sizes(read_network_sizes(self._plan), path)

        today = _read_network(parameters)
        if suffix_by_content(file) == ".dl":  # the weights of a list can differ although its size is the same
            candidates = _list_dl_readings(file, parameters)
        elif _has_empty_last_nodes(file, parameters):
            candidates = iter([{"connected": "giant"}])
        elif today is None or not fits_sizes(today, sizes):
            summaries = [self._plan["networks"][size["line"]] for size in sizes]
            candidates = chain(_list_matrix_readings(parameters), _list_noted_readings(summaries, parameters))
        else:
            return {}

        for candidate in candidates:
            restored = _read_network(parameters | candidate)
            if restored is not None and fits_sizes(restored, sizes):
                return {} if restored == today else candidate
        return {}


def _read_network(parameters: Mapping[str, Any]) -> Network | None:
    """Return the network of a `File` with these parameters; None if it is refused."""
    try:
        with warnings.catch_warnings(action="ignore"):  # the sweep has given its advice
            return File(**parameters).build()
    except InputError:
        return None


def _list_dl_readings(file: Path, parameters: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the parameters for an undirected list, or for the first of several full matrices."""
    try:
        header = dl.read_header(file)
    except InputError:
        return
    if header.format != "fullmatrix" and parameters.get("directed") is None:
        yield {"directed": False}
    if header.format == "fullmatrix" and header.levels > 1 and _has_default_weight(parameters):
        yield {"weight": "1"}


def _has_empty_last_nodes(file: Path, parameters: Mapping[str, Any]) -> bool:
    """Return whether a matrix ends with empty rows and columns, and the nodes before them are its largest component."""
    if parameters.get("connected") not in ("required", "any") or suffix_by_content(file) is not None:
        return False
    try:
        sheet = Sheet.of(file)
    except InputError:
        return False
    if fill_empty_nodes(sheet) is sheet:
        return False
    whole, giant = (_read_network({**parameters, "connected": held}) for held in ("any", "giant"))
    if whole is None or giant is None or giant.n == whole.n:
        return False
    return giant.n == sheet.trimmed().height == len(sheet.trimmed().rows[0])


def _list_matrix_readings(parameters: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the parameter for a matrix that is now refused, because it could be an edge list."""
    is_table = suffix_by_content(Path(parameters["path"])) in (None, ".xlsx")
    if not is_table or not _has_default_weight(parameters):
        return
    network = _read_network({**parameters, "weight": FIRST_MATRIX})
    if network is not None and MATRIX_WEIGHTS in network.notes:  # in a list, this weight would be a column
        yield {"weight": FIRST_MATRIX}


def _list_noted_readings(summaries: Sequence[str], parameters: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the parameters for the readings that the notes in some summaries allow."""
    has_typed_end = parameters.get("source") is not None or parameters.get("target") is not None
    for summary in summaries:
        if "read the first of" in summary and _has_default_weight(parameters):
            yield {"weight": "1"}
        if has_typed_end:
            continue
        if "a node and its neighbours" in summary:
            for width in range(3, _MAX_NEIGHBOUR_COLUMNS + 2):
                yield {"source": "1", "target": [str(column) for column in range(2, width + 1)]}
        else:
            for source, target in (*_NAMED_ENDS.findall(summary), *_NUMBERED_ENDS):
                yield {"source": source, "target": [target]}


def _has_default_weight(parameters: Mapping[str, Any]) -> bool:
    return bool(parameters.get("weight", "weight") == "weight")
