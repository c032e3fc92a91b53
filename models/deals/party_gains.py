"""What a run stores so that its parties can later be compared with themselves in the run without traitors.

The parties of a run form *groups*: its roles in a market or a negotiation, and its classes in a society. A run without
traitors stores the gain of each party, because any of them can be a traitor in another run. A run with traitors needs
only the total gains of the honest parties and of the traitors in each group.

The stored text has a JSON object, a space, and the numbers as little-endian doubles in base64. All runs of a batch
share the object, and base64 is many times faster than decimal numbers.
"""

import json
from binascii import a2b_base64, b2a_base64
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from hashlib import sha256
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ..networks.everybody import Everybody
from ..networks.network import Network
from ..records import Column

__all__ = [
    "CHANGES",
    "GAINS_COLUMN",
    "GROUP_CHANGES",
    "Parties",
    "StoredGains",
    "compute_checksum",
    "decode_gains",
    "describe_parties",
    "encode_gains",
    "encode_gains_without_traitors",
    "find_distinct_groups",
    "sum_gains_by_group",
]

GAINS_COLUMN = "_gains_of_accord"
"""The stored column with the text of each run. No frame shows it."""

_MISSING = "missing without a comparable run with `traitors=0`"
CHANGES = {
    "honest_change": Column(
        "float64",
        "value",
        f"mean change of the honest parties' own gains, against the run without traitors; {_MISSING}",
    ),
    "traitor_change": Column(
        "float64",
        "value",
        f"mean change of the traitors' own gains, against the run without traitors; {_MISSING}, "
        "and without traitors",
    ),
}
"""The changes of all honest parties and of all traitors."""

GROUP_CHANGES = {
    f"{change}_<role>": Column(
        "float64",
        "value",
        f"`{change}` of one role, such as `buyer`; missing also if it has no such parties",
    )
    for change in CHANGES
}
"""The changes of one role, as lists of columns show them."""

Values = NDArray[np.float64]
Nodes = NDArray[np.intp]


@dataclass(frozen=True)
class Parties:
    """The parties of a run. Two runs have the same parties if their checksums are equal.

    `checksum` covers the nodes, the initial links, the classes and the roles. `groups` has the group of each node, and
    is empty if the parties have no groups.
    """

    checksum: str
    groups: Sequence[str] = ()


class StoredGains(NamedTuple):
    """The content of a stored text.

    Attributes
    ----------
    checksum
        That of the run's `Parties`.
    groups
        The names of the groups, in alphabetical order.
    traitors
        The nodes of the traitors.
    members
        For each node, the index of its group. It is empty in a run with traitors, or without groups.
    numbers
        Without traitors, the gain of each node. Otherwise, the flattened result of `sum_gains_by_group`.
    """

    checksum: str
    groups: list[str]
    traitors: list[int]
    members: list[int]
    numbers: Values


def compute_checksum(texts: Iterable[Sequence[str]], arrays: Iterable[NDArray[np.integer[Any]]]) -> str:
    """Return a short checksum of some lists of texts and some arrays of integers. It is the same on all systems."""
    digest = sha256(json.dumps([list(words) for words in texts]).encode())
    for array in arrays:
        digest.update(array.astype("<i8").tobytes())
    return digest.hexdigest()[:16]


def describe_parties(network: Network, roles: Sequence[str], groups: Sequence[str]) -> Parties:
    """Return the parties on a network whose links never change."""
    links = [network.indptr]
    if not isinstance(network, Everybody):  # its links may not fit in memory
        links.append(network.indices)
    return Parties(compute_checksum([network.labels or (), roles], links), groups)


def sum_gains_by_group(gains: Values, members: Sequence[int], traitors: Sequence[int]) -> Values:
    """Return the total gain of the honest parties and of the traitors in each group, (2, groups).

    `members` has the index of each node's group. If it is empty, all parties form one group.

    >>> sum_gains_by_group(np.array([1.0, 2.0, 4.0, 8.0]), [0, 0, 0, 1], traitors=[1]).tolist()
    [[5.0, 8.0], [2.0, 0.0]]
    """
    cells = np.array(members, dtype=np.intp) if members else np.zeros(len(gains), dtype=np.intp)
    group_count = int(cells.max(initial=0)) + 1
    cells[list(traitors)] += group_count
    totals = np.bincount(cells, weights=gains, minlength=2 * group_count)
    return np.asarray(totals, dtype=np.float64).reshape(2, group_count)


def encode_gains(parties: Parties, gains: Values, traitors: Nodes) -> str:
    """Return the text of a run, given the gain of each node."""
    if not len(traitors):
        return encode_gains_without_traitors(parties, gains[np.newaxis])[0]

    names, members = _number_groups(parties.groups)
    nodes = traitors.tolist()
    totals = sum_gains_by_group(gains, members, nodes)
    header = _encode_header(parties.checksum, names, traitors=nodes, members=[])
    return header + b2a_base64(totals.astype("<f8").tobytes(), newline=False).decode()


def encode_gains_without_traitors(parties: Parties, gains: Values) -> list[str]:
    """Return the texts of some runs that have the same parties and no traitors. `gains` has the shape (runs, n)."""
    names, members = _number_groups(parties.groups)
    header = _encode_header(parties.checksum, names, traitors=[], members=members)
    rows = np.ascontiguousarray(gains, dtype="<f8")
    return [header + b2a_base64(row.tobytes(), newline=False).decode() for row in rows]


def decode_gains(text: str) -> StoredGains:
    """Return the content of a run's text."""
    header, _, numbers = text.rpartition(" ")
    return StoredGains(**json.loads(header), numbers=np.frombuffer(a2b_base64(numbers), dtype="<f8"))


def find_distinct_groups(texts: Iterable[str]) -> tuple[Nodes, list[list[str]]]:
    """Return the place of each text in a list, and this list, which has the names of the groups of such texts.

    This is much faster than `decode_gains` if many runs have the same parties and traitors.
    """
    place_of_header: dict[str, int] = {}
    places = [place_of_header.setdefault(text.rpartition(" ")[0], len(place_of_header)) for text in texts]
    return np.array(places, dtype=np.intp), [json.loads(header)["groups"] for header in place_of_header]


def _number_groups(groups: Sequence[str]) -> tuple[list[str], list[int]]:
    """Return the distinct names in alphabetical order, and the index of each node's name among them."""
    names = sorted(set(groups))
    index_of_name = {name: index for index, name in enumerate(names)}
    return names, [index_of_name[name] for name in groups]


def _encode_header(checksum: str, groups: list[str], *, traitors: list[int], members: list[int]) -> str:
    header = {"checksum": checksum, "groups": groups, "traitors": traitors, "members": members}
    return json.dumps(header, separators=(",", ":")) + " "
