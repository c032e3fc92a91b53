"""What a run stores so that its parties can later be compared with themselves in the run without traitors.

The parties of a run form *groups*: its roles in a market or a negotiation, and its classes in a society. A run without
traitors stores the gain of each party, because any of them can be a traitor in another run. A run with traitors needs
only the total gains of the honest parties and of the traitors in each group.

The stored text has a header in JSON, a space, and the numbers in base64. It is short because a batch of markets needs
only microseconds for a run, and each further byte then costs noticeable time on its way to the folder.
"""

import json
from binascii import a2b_base64, b2a_base64
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from hashlib import sha256
from itertools import groupby, pairwise
from math import ceil
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...core.columns import Column
from ..networks.everybody import Everybody
from ..networks.network import Network

__all__ = [
    "CHANGES",
    "GAINS_COLUMN",
    "GROUP_CHANGES",
    "NODE_GAINS_COLUMN",
    "Parties",
    "StoredGains",
    "compute_checksum",
    "count_group_members",
    "count_groups",
    "decode_gains",
    "describe_parties",
    "drop_rounding_errors",
    "encode_gains",
    "encode_gains_without_traitors",
    "find_distinct_groups",
    "read_checksum",
    "read_header",
    "read_traitors",
    "sum_gains_by_group",
]

GAINS_COLUMN = "_gains_of_accord"
"""The stored column with the text of each run. No frame shows it."""
NODE_GAINS_COLUMN = "_node_gains_of_accord"
"""The stored column in which a society with honest traitors has the gain of each node, as if it had no traitors."""

_MISSING = "missing without a comparable run with `traitors=0`"
_HONEST_CHANGE = "mean change of the honest parties' own gains, against the run without traitors"
_TRAITOR_CHANGE = "mean change of the traitors' own gains, against the run without traitors"
CHANGES = {
    "honest_change": Column.of_value(
        f"{_HONEST_CHANGE}; {_MISSING}",
        title="Change in gain per honest party",
        worse="lower",
        definition=_HONEST_CHANGE,
    ),
    "traitor_change": Column.of_value(
        f"{_TRAITOR_CHANGE}; {_MISSING}, and without traitors",
        title="Change in gain per traitor",
        worse="higher",
        definition=_TRAITOR_CHANGE,
    ),
}
"""The changes of all honest parties and of all traitors."""

GROUP_CHANGES = {
    f"{change}_<role>": Column.of_value(
        f"`{change}` of one role, such as `buyer`; missing also if it has no such parties"
    )
    for change in CHANGES
}
"""The changes of one role, as lists of columns show them."""

_DOUBLE = np.dtype("<f8")
_RELATIVE_ROUNDING = 1e-12  # allows for the errors of thousands of additions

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
        For each node, the index of its group; empty without groups. In a run with traitors, the indices are sorted,
        so they show only the sizes of the groups.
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


def drop_rounding_errors(sums: Values, magnitudes: Values) -> Values:
    """Return some sums with 0 in place of those that are negligible beside the `magnitudes` of their terms.

    >>> drop_rounding_errors(np.array([0.1 + 0.2 - 0.3, 1e-20]), np.array([0.6, 3e-20])).tolist()
    [0.0, 1e-20]
    """
    return np.where(np.abs(sums) < _RELATIVE_ROUNDING * magnitudes, 0.0, sums)


def encode_gains(parties: Parties, gains: Values, traitors: Nodes) -> str:
    """Return the text of a run, given the gain of each node."""
    if not len(traitors):
        return encode_gains_without_traitors(parties, gains[np.newaxis])[0]

    names, members = _number_groups(parties.groups)
    totals = sum_gains_by_group(gains, members, traitors.tolist())
    magnitudes = sum_gains_by_group(np.abs(gains), members, traitors.tolist())
    totals = drop_rounding_errors(totals, magnitudes)  # a reader of the totals cannot know these magnitudes
    header = _encode_header(
        parties.checksum, names, traitors.tolist(), members=sorted(members), count=totals.size
    )
    return header + _encode_rows(totals.reshape(1, -1))[0]


def encode_gains_without_traitors(parties: Parties, gains: Values) -> list[str]:
    """Return the texts of some runs that have the same parties and no traitors. `gains` has the shape (runs, n)."""
    names, members = _number_groups(parties.groups)
    header = _encode_header(parties.checksum, names, [], members=members, count=gains.shape[1])
    return [header + numbers for numbers in _encode_rows(gains)]


def decode_gains(text: str) -> StoredGains:
    """Return the content of a run's text.

    >>> text = encode_gains(Parties("c0ffee", ["b", "b", "a"]), np.array([0.0, 2.5, -1.0]), np.arange(0))
    >>> text
    '["c0ffee",["a","b"],[],[[1,2],[0,1]],3] YAAAAAAAAARAAAAAAAAA8L8='
    >>> decode_gains(text).members, decode_gains(text).numbers.tolist()
    ([1, 1, 0], [0.0, 2.5, -1.0])
    """
    header, _, numbers = text.rpartition(" ")
    checksum, groups, traitors, stretches, count = json.loads(header)
    return StoredGains(checksum, groups, traitors, _list_members(stretches), _decode_row(numbers, count))


def read_header(text: str) -> str:
    """Return the part of a run's text that describes its parties and traitors."""
    return text.rpartition(" ")[0]


def read_traitors(header: str) -> list[int]:
    """Return the nodes of the traitors in the header of a run's text."""
    traitors: list[int] = json.loads(header)[2]
    return traitors


def count_group_members(headers: Iterable[str], group: str) -> dict[str, list[int]]:
    """Return for each header the numbers of honest parties and of traitors in a group.

    Only runs without traitors store the group of each node. A header is left out if no such run has its parties.
    """
    fields_by_header = {header: json.loads(header) for header in headers}
    members_by_checksum = {
        checksum: _list_members(stretches)
        for checksum, _, traitors, stretches, _ in fields_by_header.values()
        if not traitors
    }

    counts = {}
    for header, (checksum, groups, traitors, _, _) in fields_by_header.items():
        if group not in groups:
            counts[header] = [0, 0]
        elif members := members_by_checksum.get(checksum):
            sizes = sum_gains_by_group(np.ones(len(members)), members, traitors)
            counts[header] = sizes[:, groups.index(group)].astype(int).tolist()
    return counts


def count_groups(headers: Iterable[str]) -> dict[str, dict[str, int]]:
    """Return for each header the size of each group. Without groups, a header is left out.

    In old folders, only runs without traitors have the sizes. A header is then also left out if no such run has its
    parties.
    """
    fields_by_header = {header: json.loads(header) for header in headers}
    sizes_by_checksum = {
        checksum: Counter(groups[index] for index in _list_members(stretches))
        for checksum, groups, _, stretches, _ in fields_by_header.values()
        if stretches
    }
    return {
        header: dict(sizes_by_checksum[checksum])
        for header, (checksum, *_) in fields_by_header.items()
        if checksum in sizes_by_checksum
    }


def read_checksum(text: str) -> str:
    """Return the checksum of the parties in a run's text."""
    checksum: str = json.loads(read_header(text))[0]
    return checksum


def find_distinct_groups(texts: Iterable[str]) -> tuple[Nodes, list[list[str]]]:
    """Return the place of each text in a list, and this list, which has the names of the groups of such texts.

    This is much faster than `decode_gains` if many runs have the same parties and traitors.
    """
    place_of_header: dict[str, int] = {}
    places = [place_of_header.setdefault(read_header(text), len(place_of_header)) for text in texts]
    return np.array(places, dtype=np.intp), [json.loads(header)[1] for header in place_of_header]


def _number_groups(groups: Sequence[str]) -> tuple[list[str], list[int]]:
    """Return the distinct names in alphabetical order, and the index of each node's name among them."""
    names = sorted(set(groups))
    index_of_name = {name: index for index, name in enumerate(names)}
    return names, [index_of_name[name] for name in groups]


def _list_members(stretches: Iterable[Sequence[int]]) -> list[int]:
    """Return the index of each node's group, given the stretches of a header."""
    return [index for index, length in stretches for _ in range(length)]


def _encode_header(
    checksum: str, groups: list[str], traitors: list[int], *, members: list[int], count: int
) -> str:
    """Return the beginning of a text with `count` numbers. It lists the stretches of nodes with the same group."""
    stretches = [(index, len(list(nodes))) for index, nodes in groupby(members)]
    return json.dumps([checksum, groups, traitors, stretches, count], separators=(",", ":")) + " "


def _encode_rows(rows: Values) -> list[str]:
    """Return each row in base64: one bit for each number, which is set unless it is 0, and then the other numbers."""
    is_stored = rows != 0
    masks = np.packbits(is_stored, axis=1)
    doubles = rows[is_stored].astype(_DOUBLE).tobytes()
    ends = (is_stored.sum(axis=1).cumsum() * _DOUBLE.itemsize).tolist()
    return [
        b2a_base64(mask.tobytes() + doubles[start:end], newline=False).decode()
        for mask, (start, end) in zip(masks, pairwise([0, *ends]), strict=True)
    ]


def _decode_row(text: str, count: int) -> Values:
    content = a2b_base64(text)
    mask_size = ceil(count / 8)
    is_stored = np.unpackbits(np.frombuffer(content[:mask_size], dtype=np.uint8), count=count).astype(bool)
    row = np.zeros(count)
    row[is_stored] = np.frombuffer(content[mask_size:], dtype=_DOUBLE)
    return row
