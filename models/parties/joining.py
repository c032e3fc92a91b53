"""Join a table of parties to a network: each node gets the entries of the row with its name, as attributes.

The nodes keep their order, so the order of the rows does not change any result. There is one exception: if the nodes
have no names, they get the rows in order.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

import numpy as np

from ...core.errors import InputError, quote_value
from ...core.parameters import get_public_name
from ..networks.built import build
from ..networks.everybody import Everybody, is_unlisted
from ..networks.names import plain_id, spelled_like
from ..networks.network import SELF_WEIGHT, Network
from ..networks.roster import Roster
from ..networks.topologies import Topology, find_innermost_topology, held_connected
from ..spreadsheets.decimals import is_error
from ..spreadsheets.spelling import notes_on_spelling
from .gaps import listed, without_gaps
from .keys import best_column, is_id, is_matrix, name_columns
from .tables import Table

__all__ = ["Join", "WithParties"]


@dataclass(frozen=True)
class Join:
    """A network with the attributes from a table.

    Parameters
    ----------
    network
    columns
        The columns of the table, except those with the names.
    notes
        What the user must know about the rows that did not simply go to the node with their name.
    """

    network: Network
    columns: tuple[str, ...]
    notes: tuple[str, ...]

    @classmethod
    def of(
        cls,
        network: Network,
        table: Table,
        source: Topology | None = None,
        read: Sequence[str] = (),
        needed: Sequence[str] = (),
    ) -> "Join":
        """Join a table to a network.

        Parameters
        ----------
        network, table
        source
            The topology from which the nodes come.
        read
            The attributes that parameters read. The table can write them with other capitals.
        needed
            Those of them for which each party needs an answer.

        Raises
        ------
        InputError
            If a node has no row, a row has no node, a name is missing or occurs twice, or an answer is missing.
        """
        roster = table.roster
        # the ids in a user's list of edges are names, but those of a generated network are not
        is_users = source is not None and get_public_name(type(source)) in ("file", "given")
        own: Any = source if is_users else None
        present = network.attributes or {}
        spelled = {name: roster.column(name) for name in read if name not in present}
        with table.reading("parties"):
            seats = _Seats.of(network, table, own, {*read, *filter(None, spelled.values())})
        network = seats.network

        # the column of each new attribute
        sources = {column: column for column in roster.columns if column not in (seats.names, "index")}
        respelled = {name: column for name, column in spelled.items() if column in sources}
        replaced = set(respelled.values()) - set(read)
        sources = {name: column for name, column in (sources | respelled).items() if name not in replaced}

        attributes = dict(network.attributes or {})
        for attribute, column in sources.items():
            values = roster.values(str(column))
            if attribute in read:
                _refuse_errors(roster, str(column), seats.rows)
            attributes[attribute] = tuple(values[row] for row in seats.rows)

        name = f"{network.name} with {roster.name}"  # errors about attributes then lead to both inputs
        joined: Network
        if is_unlisted(network):  # `replace` would list all links
            joined = Everybody(network.n, name, seats.labels, attributes)
        else:
            joined = replace(network, name=name, labels=seats.labels, attributes=attributes, graph_data=None)

        needed_here = [attribute for attribute in needed if attribute in sources]
        answered, notes = without_gaps(joined, needed_here, table.missing, roster.name)
        if answered.n < joined.n and not is_unlisted(answered) and not answered.is_connected:
            if own is not None:
                answered = held_connected(answered, own.connected)
            notes.append(
                f"without these parties, the network has several parts; the run has {answered.n} parties"
            )

        names = list(filter(None, roster.columns[seats.key]))
        notes += [f"{roster.name} has {note}" for note in notes_on_spelling(names)]
        columns = tuple(attribute for attribute in sources if attribute != seats.key)
        return cls(answered, columns, (*seats.notes, *notes))


@dataclass(frozen=True)
class _Seats:
    """The row and the name of each node. The column `key` leads to the rows, and the column `names` has the names."""

    network: Network
    rows: Sequence[int]
    labels: tuple[str, ...]
    key: str
    names: str
    notes: Sequence[str]

    @classmethod
    def of(cls, network: Network, table: Table, own: Any, read: set[str]) -> "_Seats":
        """Find the rows. `own` is the topology if it is the user's file or graph, and otherwise None."""
        roster = table.roster
        nodes = network.node_labels
        connected = getattr(own, "connected", "")
        # the giant component has its former ids as names
        is_cut = connected.startswith("giant")
        whole: Network = build(own.but(connected="any"), np.random.default_rng(0)) if is_cut else network
        has_names = whole.labels is not None

        # Find the column that names the most nodes.
        notes = []
        usual = name_columns(roster, table)
        key, matched = best_column(roster, usual, nodes)
        if table.names is None and matched < len(nodes) and (has_names or own is not None):
            # an answer, such as a rank, can have the same numbers as the nodes
            ids = [column for column in roster.columns if is_id(column)]
            others = [column for column in roster.columns if column not in read]
            other, more = best_column(roster, [*ids, *others], nodes)
            is_whole = more == len(nodes) and len(set(roster.columns[str(other)])) == roster.n
            is_better = has_names and more > matched
            if not is_better and is_whole:
                is_better = other in ids or not is_matrix(own, whole.n)
            if is_better:
                key, matched = other, more
                notes.append(f"{roster.name} is joined to the nodes by the column {quote_value(key)}")
        if key is None:
            raise InputError(
                f"{roster.name} has no column with the names of the parties; add the column name, or choose a column "
                "with parties.names=COLUMN"
            )

        # Join the rows by their names or ids, if this is possible.
        names = _names(roster, key)
        if has_names or own is not None:
            names = spelled_like(names, nodes)
        are_ids = own is not None and all(plain_id(name).isdecimal() for name in names)
        is_by_id = has_names or set(names) == set(whole.node_labels)
        if not is_by_id and are_ids:
            rows_follow_matrix = roster.n == whole.n and is_matrix(own, whole.n)
            is_by_id = not rows_follow_matrix
        if is_by_id:
            network, left = _with_all_rows(network, roster, names, connected)
            row = {name: number for number, name in enumerate(names)}
            rows = [row[name] for name in network.node_labels]
            if has_names or key in usual or not usual:
                return cls(network, rows, tuple(network.node_labels), key, key, [*notes, *left])
            names = _names(roster, usual[0])  # the nodes have only ids, so they get the names in the table
            return cls(network, rows, tuple(names[row] for row in rows), key, usual[0], [*notes, *left])

        # Otherwise, the nodes get the rows in order.
        key = usual[0]
        names = _names(roster, key)
        order = _in_order(whole, roster, names)
        is_complete = network.m >= network.n * (network.n - 1) // 2
        if own is not None or not is_complete:  # in a complete network, all are alike
            first = listed([f"{names[row]} is node {node}" for node, row in enumerate(order[:6])], 5)
            notes = [f"the nodes of {network.name} have no names, so they get the parties in order: {first}"]
        rows = [order[int(node)] for node in nodes] if is_cut else order
        left = [names[row] for row in sorted(set(order) - set(rows))]
        if left:
            notes.append(f"connected={connected} leaves out {listed(left)} of {roster.name}")
        return cls(network, rows, tuple(names[row] for row in rows), key, key, notes)


class WithParties(Topology):
    """A network whose nodes have the names and the attributes in a table. `Join.of` explains the parameters."""

    of: Topology
    table: Table
    read: tuple[str, ...] = ()
    needed: tuple[str, ...] = ()

    @property
    def is_random(self) -> bool:
        return self.of.is_random

    def join(self, rng: np.random.Generator | None = None) -> Join:
        """Return the network, and what happened to the rows."""
        source = find_innermost_topology(self.of)
        if source.is_random and getattr(source, "connected", "").startswith("giant"):
            raise InputError(
                f"network={self.of} leaves out other nodes in each run, so they cannot have the rows of a table; use "
                "connected=redraw or connected=any, or give the network a seed"
            )
        network = build(self.of, np.random.default_rng(rng), changing=True)
        return Join.of(network, self.table, source, self.read, self.needed)

    def build(self, rng: np.random.Generator | None = None) -> Network:
        return self.join(rng).network

    def canonical(self) -> dict[str, Any]:
        parts = {"of": self.of.canonical(), "table": self.table.canonical()}
        return {"name": "with-parties", **parts, "read": [*self.read], "needed": [*self.needed]}

    def __str__(self) -> str:
        return str(self.of)


def _refuse_errors(roster: Roster, column: str, rows: Sequence[int]) -> None:
    entries = roster.columns[column]
    row = next((row for row in rows if is_error(entries[row])), None)
    if row is not None:
        raise InputError(
            f"{roster.name}: party {row + 1} has {entries[row]} in the column {quote_value(column)}; "
            "correct the formula, "
            "or open and save the workbook if it has no saved value"
        )


def _names(roster: Roster, column: str) -> list[str]:
    """Return the names in a column, or raise InputError if one is missing or occurs twice."""
    entries = roster.columns[column]
    _refuse_errors(roster, column, range(roster.n))
    if None in entries:
        raise InputError(
            f"{roster.name}: party {entries.index(None) + 1} has no name in the column {quote_value(column)}; "
            "add the name, "
            "or remove the row"
        )
    twice = [str(name) for name, times in Counter(entries).items() if times > 1]
    if twice:
        raise InputError(
            f"{roster.name}: the column {quote_value(column)} has {listed(twice)} more than once; "
            "give each party one row, "
            "or choose the column of names with parties.names=COLUMN"
        )
    return [str(entry) for entry in entries]


def _with_all_rows(
    network: Network, roster: Roster, names: Sequence[str], connected: str
) -> tuple[Network, list[str]]:
    """Return the network, with a node for each party without links if `connected` allows it, and notes."""
    nodes = Counter(network.node_labels)
    rows = set(names)
    missing = [node for node in nodes if node not in rows]
    unknown = [name for name in names if name not in nodes]
    unmatched = {*missing, *unknown}
    similar = notes_on_spelling([*nodes, *names], unmatched) if unmatched else ()
    near = "".join(f"; {note}" for note in similar)

    if missing:
        others = f", and {network.name} has no node for {listed(unknown)}" if unknown else ""
        is_shifted = missing == ["0"] and unknown == [str(network.n)]
        raise InputError(
            f"{roster.name} has no row for {listed(missing)}{others}{near}; give each node a row with the same name"
            + ("; if the party 1 is the node 0, subtract 1 from the ids in the table" if is_shifted else "")
        )
    if len(nodes) < network.n:
        twice = [name for name, times in nodes.items() if times > 1]
        raise InputError(
            f"{network.name} has several nodes named {listed(twice)}; give each node its own name"
        )

    if not unknown:
        return network, []
    if connected.startswith("giant"):
        return network, [f"connected={connected} leaves out {listed(unknown)} of {roster.name}{near}"]
    if connected != "any":
        fix = (
            "; for parties without links, use network.connected=any to keep them, or network.connected=giant to leave "
            "them out"
        )
        raise InputError(
            f"{network.name} has no node for {listed(unknown)} of {roster.name}{near}; correct the names, or remove "
            f"the rows{fix if connected else ''}"
        )

    attributes = {}
    for name, values in (network.attributes or {}).items():
        filler = 0.0 if name == SELF_WEIGHT else None
        attributes[name] = (*values, *[filler] * len(unknown))
    larger = replace(
        network,
        indptr=np.pad(network.indptr, (0, len(unknown)), mode="edge"),
        labels=(*network.node_labels, *sorted(unknown)),
        positions=None,
        attributes=attributes,
    )
    note = f"{network.name} has no links of {listed(unknown)}; these parties have no neighbours{near}"
    return larger, [note]


def _in_order(network: Network, roster: Roster, names: Sequence[str]) -> list[int]:
    """Return the row of each node without a name. Names that are whole numbers are sorted."""
    if network.n != roster.n:
        raise InputError(
            f"{roster.name} has {roster.n} parties, but network={network.name} has {network.n} nodes; use a network "
            f"with {roster.n} nodes"
        )
    if all(plain_id(name).isdecimal() for name in names):
        return sorted(range(roster.n), key=lambda row: int(plain_id(names[row])))
    return list(range(roster.n))
