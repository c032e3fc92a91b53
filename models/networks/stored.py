"""Networks that were made in Python, stored as files in the folders of results.

The text form of such a network has its name and the beginning of its digest, such as ``given(trade#95074eb2)``. The
digest leads to the file, which scipy can also read as an adjacency matrix. accord searches all folders that this
process has opened. The digest does not cover the attributes of nodes, which can differ between folders, so the reader
of a run first puts the right folder at the front. Networks that follow from other parameters, such as the links of a
trust matrix, have no file. The process keeps the latest ones.
"""

import json
import re
import zlib
from collections.abc import Iterable
from dataclasses import replace
from functools import lru_cache
from io import BytesIO
from pathlib import Path
from typing import Any, Final, Self
from zipfile import BadZipFile

import numpy as np
from scipy.sparse import save_npz

from .. import files
from ..spreadsheets.flags import convert_flags
from .formats.matrix import matrix_in
from .network import Network
from .roster import Roster

__all__ = [
    "find",
    "has_node_attributes",
    "is_network_file_intact",
    "list_digest_prefixes",
    "prefer_copies_without_attributes",
    "read_network_file",
    "remember_network",
    "search_in",
    "serialise_networks",
]

_DETAILS: Final = "details"  # the array with everything that is not in the matrix, as JSON
_folders: list[Path] = []  # the folders that `find` searches, the latest first
_kept: dict[str, Network] = {}  # the networks without files, by their digests, the oldest first
_MAX_REMEMBERED: Final = 100
_GIVEN_LABEL: Final = re.compile(r"\bgiven\(.*?#([0-9a-f]{8})", re.DOTALL)


class _TextFlags(tuple[Any, ...]):
    """Booleans that version 0.14.0 stored as `texts`. Its manifests have a checksum of the `repr` of these texts."""

    texts: tuple[str | None, ...]

    @classmethod
    def of(cls, texts: tuple[str | None, ...]) -> Self:
        flags = cls(convert_flags(texts))
        flags.texts = texts
        return flags

    def __repr__(self) -> str:
        return repr(self.texts)


def serialise_networks(networks: Iterable[Network]) -> dict[str, bytes]:
    """Return the content of the file of each network, by the name of the file."""
    return {f"{network.digest}.npz": _serialise_network(network) for network in networks}


def search_in(folder: Path) -> None:
    """Let `find` search a folder before all others."""
    if folder.is_dir():
        _folders[:] = [folder, *(other for other in _folders if other != folder)]


def prefer_copies_without_attributes(digest_prefix: str) -> None:
    """Let `find` begin with a folder in which a network has no attributes of nodes, if there is such a folder."""
    for folder in _folders:
        if any(not _stores_node_attributes(file) for file in folder.glob(f"{digest_prefix}*.npz")):
            search_in(folder)
            return


def list_digest_prefixes(text: str) -> list[str]:
    """Return the beginnings of the digests of the given networks that a text names.

    >>> list_digest_prefixes("shuffled(of=given(trade#95074eb2))"), list_digest_prefixes("given(nodes=[3])")
    (['95074eb2'], [])
    """
    return _GIVEN_LABEL.findall(text)


def has_node_attributes(folder: Path) -> bool:
    """Return whether the nodes of some network in a folder have attributes, including positions."""
    return any(map(_stores_node_attributes, folder.glob("*.npz")))


def remember_network(network: Network) -> Network:
    """Let `find` return a network without a file, and return this network."""
    _kept.pop(network.digest, None)  # so that a known network moves to the end
    _kept[network.digest] = network
    if len(_kept) > _MAX_REMEMBERED:
        oldest_digest = next(iter(_kept))
        del _kept[oldest_digest]
    return network


def find(text: str) -> Network | None:
    """Return the network whose text form contains a text such as "trade#95074eb2"; None if it is unknown."""
    name, _, digest_prefix = text.rpartition("#")
    if not digest_prefix.isalnum():
        return None
    # A remembered network with this name comes first, then a file, and then a remembered network with another name.
    remembered = next(
        (network for full_digest, network in _kept.items() if full_digest.startswith(digest_prefix)), None
    )
    if remembered is not None and remembered.name == name:
        return remembered
    file = next((file for folder in _folders for file in folder.glob(f"{digest_prefix}*.npz")), None)
    if file is None:
        return remembered
    try:
        return _read_cached_network(file, name, files.digest(file)) or remembered
    except OSError:
        return remembered


def read_network_file(file: Path) -> Network | None:
    """Return the network or the table in a file; None unless it is the one that the name of the file says."""
    return _read(file, file.stem)


def is_network_file_intact(file: Path) -> bool:
    """Return whether a file contains the network that its name says."""
    return read_network_file(file) is not None


def _stores_node_attributes(file: Path) -> bool:
    """Return whether a file has attributes or positions that its digest does not cover. A table's digest covers all."""
    try:
        return _read_cached_presence(file, file.stat().st_mtime_ns)
    except OSError:
        return False


@lru_cache(maxsize=4096)  # a manifest is read many times, and its sweep can have many networks
def _read_cached_presence(file: Path, _modified: int) -> bool:
    network = _read(file, file.stem)
    if network is None or isinstance(network, Roster):
        return False
    return bool(network.attributes) or network.positions is not None


def _serialise_network(network: Network) -> bytes:
    labels = None if network.labels is None else list(network.labels)
    positions = None if network.positions is None else network.positions.tolist()
    mean_weights = None if network.mean_weights is None else network.mean_weights.tolist()
    details = {
        "labels": labels,
        "directed": network.directed,
        "attributes": network.attributes,
        "positions": positions,
        "mean_weights": mean_weights,
        "has_zero_entries": network.has_zero_entries,
    }
    if network.has_ids:
        details["has_ids"] = True
    attributes = network.attributes or {}
    texts = {name: column.texts for name, column in attributes.items() if isinstance(column, _TextFlags)}
    if texts:
        details |= {"attributes": {**attributes, **texts}, "flags": [*texts]}

    stream = BytesIO()
    # Let scipy write its own format, and then add the details as one more array, so that scipy can still read the file.
    save_npz(stream, network.adjacency)
    arrays: dict[str, Any] = dict(np.load(BytesIO(stream.getvalue())))

    stream = BytesIO()
    text = json.dumps(details, default=str).encode()
    arrays[_DETAILS] = np.frombuffer(text, dtype=np.uint8)
    np.savez_compressed(stream, **arrays)
    return stream.getvalue()


@lru_cache(maxsize=16)
def _read_cached_network(file: Path, name: str, _checksum: str) -> Network | None:
    """Return the network in a file. The checksum is only in the key of the cache, so a changed file is read again."""
    return _read(file, name)


def _read(file: Path, name: str) -> Network | None:
    """Return the network in a file; None if the file is damaged, or contains another network than its name says."""
    try:
        adjacency = matrix_in(file)
        with np.load(file, allow_pickle=False) as arrays:
            details = json.loads(arrays[_DETAILS].tobytes())
        attributes = {key: tuple(values) for key, values in (details["attributes"] or {}).items()}
        for column in details.get("flags", ()):
            attributes[column] = _TextFlags.of(attributes[column])
        # The labels and the positions stay None if the network has none.
        labels = details["labels"] and tuple(details["labels"])
        positions = details["positions"] and np.array(details["positions"], dtype=np.float64)
        network = Network.from_adjacency(adjacency, name=name, directed=details["directed"])
        means = details.get("mean_weights")
        if means is not None:
            means = np.array(means, dtype=np.float64).reshape(network.indices.shape)
        network = replace(network, mean_weights=means, has_zero_entries=bool(details.get("has_zero_entries")))
    except (
        OSError,
        ValueError,
        KeyError,
        TypeError,
        AttributeError,
        BadZipFile,
        zlib.error,
        NotImplementedError,  # zipfile raises it for an unknown compression, as in a damaged file
    ):
        return None

    network = replace(network, labels=labels, notes=(), attributes=attributes or None, positions=positions)
    network = replace(network, has_ids=bool(details.get("has_ids")))
    # The name of the file must be the digest of its network. If they differ and there are no links, the file may hold
    # a `Roster`, which is a table of parties. Its digest is different, because it also covers the attributes.
    if file.stem != network.digest and not network.m:
        network = Roster.of(name, attributes)
    return network if file.stem == network.digest else None
