"""Join a table of parties to a network: each node gets the entries of the row with its name, as attributes.

The nodes keep their order, so the order of the rows does not change any result. There is one exception: if the nodes
have no names, they get the rows in order.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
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
    key_column
        The column whose entries were compared with the nodes.
    read_columns
        This column, the one with the names, and those that parameters read.
    """

    network: Network
    columns: tuple[str, ...]
    notes: tuple[str, ...]
    key_column: str = ""
    read_columns: tuple[str, ...] = ()

    @classmethod
    def of(
        cls,
        network: Network,
        table: Table,
        source: Topology | None = None,
        read: Sequence[str] = (),
        needed: Sequence[str] = (),
    ) -> Join:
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
        roster = table.roster  # the rows and columns of the table
        # The ids in a user's list of edges are names, but those of a generated network are not.
        is_from_user = source is not None and get_public_name(type(source)) in ("file", "given")
        user_topology: Any = source if is_from_user else None

        # Find the column for each attribute that is read and that the network lacks. It is None if there is none.
        old_attributes = network.attributes or {}
        read_columns = {name: roster.column(name) for name in read if name not in old_attributes}
        answer_columns = {*read, *filter(None, read_columns.values())}
        with table.reading("parties"):  # if a sheet is refused, the error names the other sheets
            match = _Match.of(network, table, user_topology, answer_columns)
        network = match.network

        column_by_attribute = _name_attributes(roster, match.name_column, read, read_columns)
        attributes = dict(network.attributes or {})
        for attribute, column in column_by_attribute.items():
            values = roster.values(column)
            if attribute in read:
                _refuse_errors(roster, column, match.rows)
            attributes[attribute] = tuple(values[row] for row in match.rows)

        name = f"{network.name} with {roster.name}"  # errors about attributes then name both inputs
        joined: Network
        if is_unlisted(network):  # a large complete network stores no links, and `replace` would list them
            joined = Everybody(network.n, name, match.labels, attributes)
        else:
            joined = replace(network, name=name, labels=match.labels, attributes=attributes, graph_data=None)

        # `without_gaps` fills in missing answers, drops their parties or refuses them, as `table.missing` says.
        needed_from_table = [attribute for attribute in needed if attribute in column_by_attribute]
        answered, notes = without_gaps(joined, needed_from_table, table.missing, roster.name)
        has_lost_parties = answered.n < joined.n
        if has_lost_parties and not is_unlisted(answered) and not answered.is_connected:
            if user_topology is not None:
                # Apply the user's setting `connected` again.
                answered = held_connected(answered, user_topology.connected)
            notes.append(
                f"without these parties, the network has several parts; the run has {answered.n} parties"
            )

        keys = list(filter(None, roster.columns[match.key_column]))
        notes += [f"{roster.name} has {note}" for note in notes_on_spelling(keys)]
        columns = tuple(attribute for attribute in column_by_attribute if attribute != match.key_column)
        parameter_columns = [column for attribute, column in column_by_attribute.items() if attribute in read]
        used_columns = (match.key_column, match.name_column, *parameter_columns)
        return cls(answered, columns, (*match.notes, *notes), match.key_column, used_columns)


def _name_attributes(
    roster: Roster, name_column: str, read: Sequence[str], read_columns: Mapping[str, str | None]
) -> dict[str, str]:
    """Return the column for each attribute that the table gives to the nodes.

    Each column becomes an attribute with its own name. But if a parameter reads the column Age as age, the attribute
    is called age, and Age remains only if another parameter reads it. `read_columns` then maps age to Age.
    """
    data_columns = [column for column in roster.columns if column not in (name_column, "index")]
    column_by_attribute = {column: column for column in data_columns}
    replaced_names = set()
    for attribute, column in read_columns.items():
        if column is not None and column in data_columns:
            column_by_attribute[attribute] = column
            if column not in read:
                replaced_names.add(column)
    return {name: column for name, column in column_by_attribute.items() if name not in replaced_names}


@dataclass(frozen=True)
class _Match:
    """The row and the name of each node of a network.

    `key_column` is the column whose entries were compared with the nodes. `name_column` is the column from which the
    `labels` come. They differ if the nodes have only ids, and the table has both ids and names.
    """

    network: Network
    rows: Sequence[int]
    labels: tuple[str, ...]
    key_column: str
    name_column: str
    notes: Sequence[str]

    @classmethod
    def of(cls, network: Network, table: Table, user_topology: Any, answer_columns: set[str]) -> _Match:
        """Find the row of each node.

        `user_topology` is the topology if it is the user's file or graph, and otherwise None. `answer_columns` are the
        columns that parameters read.
        """
        roster = table.roster
        nodes = network.node_labels
        connected = getattr(user_topology, "connected", "")  # the user's setting, such as "any" or "giant"
        # The nodes of a giant component have their former ids as labels. Only the whole network shows whether the
        # user gave them names.
        is_giant_component = connected.startswith("giant")
        whole_network = network
        if is_giant_component:
            with_all_components = user_topology.but(connected="any")
            whole_network = build(with_all_components, np.random.default_rng(0))
        has_names = whole_network.labels is not None

        # Find the key: the column that names the most nodes. Columns with usual names, such as "name", are tried first.
        notes = []
        usual_keys = name_columns(roster, table)
        key, n_matched = best_column(roster, usual_keys, nodes)
        has_user_chosen_key = table.names is not None
        may_search = not has_user_chosen_key and (has_names or user_topology is not None)
        if may_search and n_matched < len(nodes):
            better_key = _find_better_key(
                roster, nodes, n_matched, whole_network, user_topology, answer_columns
            )
            if better_key is not None:
                key = better_key
                notes.append(f"{roster.name} is joined to the nodes by the column {quote_value(key)}")
        if key is None:
            raise InputError(
                f"{roster.name} has no column with the names of the parties",
                "add the column name, or choose a column with parties.names=COLUMN",
            )

        # Join the rows by their names or ids, if this is possible.
        names = _read_names(roster, key)
        if has_names or user_topology is not None:
            names = spelled_like(names, nodes)  # for example, 3.0 becomes 3
        are_ids = user_topology is not None and all(plain_id(name).isdecimal() for name in names)
        joins_by_key = has_names or set(names) == set(whole_network.node_labels)
        if not joins_by_key and are_ids:
            # A matrix in a file has no ids of nodes, so a table with equally many rows follows its order.
            rows_follow_matrix = roster.n == whole_network.n and is_matrix(user_topology, whole_network.n)
            joins_by_key = not rows_follow_matrix
        if joins_by_key:
            network, notes_on_extra_rows = _match_nodes_and_rows(network, roster, names, connected)
            notes += notes_on_extra_rows
            row_by_name = {name: row for row, name in enumerate(names)}
            rows = [row_by_name[name] for name in network.node_labels]
            if has_names or key in usual_keys or not usual_keys:
                return cls(
                    network, rows, tuple(network.node_labels), key_column=key, name_column=key, notes=notes
                )
            name_column = usual_keys[0]  # the nodes have only ids, so they get the names in the table
            names = _read_names(roster, name_column)
            labels = tuple(names[row] for row in rows)
            return cls(network, rows, labels, key_column=key, name_column=name_column, notes=notes)

        # Otherwise, the nodes get the rows in order.
        key = usual_keys[0]
        names = _read_names(roster, key)
        order = _order_rows(whole_network, roster, names)
        is_complete = network.m >= network.n * (network.n - 1) // 2
        if user_topology is not None or not is_complete:  # in a complete network, the order does not matter
            # `listed` shows five examples, and the sixth makes it add "..."
            pairs = listed([f"{names[row]} is node {node}" for node, row in enumerate(order[:6])], 5)
            notes = [f"the nodes of {network.name} have no names, so they get the parties in order: {pairs}"]
        # The label of a node in a giant component is its id in the whole network.
        rows = [order[int(node)] for node in nodes] if is_giant_component else order
        left_out = [names[row] for row in sorted(set(order) - set(rows))]
        if left_out:
            notes.append(f"connected={connected} leaves out {listed(left_out)} of {roster.name}")
        labels = tuple(names[row] for row in rows)
        return cls(network, rows, labels, key_column=key, name_column=key, notes=notes)


def _find_better_key(
    roster: Roster,
    nodes: Sequence[str],
    n_usual_matches: int,
    whole_network: Network,
    user_topology: Any,
    answer_columns: set[str],
) -> str | None:
    """Return a column that suits the `nodes` better than the usual key, which names `n_usual_matches`; or None.

    `whole_network` has all components. `_Match.of` explains the other parameters.
    """
    id_columns = [column for column in roster.columns if is_id(column)]
    # an answer, such as a rank, can have the same numbers as the nodes
    unread_columns = [column for column in roster.columns if column not in answer_columns]
    key, n_matches = best_column(roster, [*id_columns, *unread_columns], nodes)
    if whole_network.labels is not None and n_matches > n_usual_matches:
        return key

    # Otherwise, the column must name all nodes, and no entry may occur twice. A matrix in a file has no ids, so there
    # the name of the column must also suggest ids.
    identifies_all = n_matches == len(nodes) and len(set(roster.columns[str(key)])) == roster.n
    if identifies_all and (key in id_columns or not is_matrix(user_topology, whole_network.n)):
        return key
    return None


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
                f"network={self.of} leaves out other nodes in each run, so they cannot have the rows of a table",
                "use connected=redraw or connected=any, or give the network a seed",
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
    """Raise InputError if one of the rows has the error of a formula, such as #DIV/0!, in a column."""
    entries = roster.columns[column]
    row = next((row for row in rows if is_error(entries[row])), None)
    if row is not None:
        raise InputError(
            f"{roster.name}: party {row + 1} has {entries[row]} in the column {quote_value(column)}",
            "correct the formula, or open and save the workbook if it has no saved value",
        )


def _read_names(roster: Roster, column: str) -> list[str]:
    """Return the names in a column, or raise InputError if one is missing or occurs twice."""
    entries = roster.columns[column]
    _refuse_errors(roster, column, range(roster.n))
    if None in entries:
        raise InputError(
            f"{roster.name}: party {entries.index(None) + 1} has no name in the column {quote_value(column)}",
            "add the name, or remove the row",
        )
    repeated_names = [str(name) for name, times in Counter(entries).items() if times > 1]
    if repeated_names:
        raise InputError(
            f"{roster.name}: the column {quote_value(column)} has {listed(repeated_names)} more than once",
            "give each party one row, or choose the column of names with parties.names=COLUMN",
        )
    return [str(entry) for entry in entries]


def _match_nodes_and_rows(
    network: Network, roster: Roster, names: Sequence[str], connected: str
) -> tuple[Network, list[str]]:
    """Check that the nodes and the `names` of the rows match. Return the network, and notes.

    A node without a row is an error. A row without a node is left out if `connected` is "giant" or "giant-strong",
    gets a new node without links if it is "any", and is an error otherwise.
    """
    node_counts = Counter(network.node_labels)
    row_names = set(names)
    nodes_without_row = [node for node in node_counts if node not in row_names]
    names_without_node = [name for name in names if name not in node_counts]
    unmatched = {*nodes_without_row, *names_without_node}
    notes_on_similar_names = notes_on_spelling([*node_counts, *names], unmatched) if unmatched else ()
    spelling_hint = "".join(f"; {note}" for note in notes_on_similar_names)

    if nodes_without_row:
        extra_rows_text = (
            f", and {network.name} has no node for {listed(names_without_node)}" if names_without_node else ""
        )
        # The table seems to count the parties from 1, while the network counts from 0.
        is_shifted = nodes_without_row == ["0"] and names_without_node == [str(network.n)]
        raise InputError(
            f"{roster.name} has no row for {listed(nodes_without_row)}{extra_rows_text}{spelling_hint}; "
            "give each node a row with the same name"
            + ("; if the party 1 is the node 0, subtract 1 from the ids in the table" if is_shifted else "")
        )
    if len(node_counts) < network.n:
        repeated_names = [name for name, times in node_counts.items() if times > 1]
        raise InputError(
            f"{network.name} has several nodes named {listed(repeated_names)}", "give each node its own name"
        )

    if not names_without_node:
        return network, []
    if connected.startswith("giant"):
        note = (
            f"connected={connected} leaves out {listed(names_without_node)} of {roster.name}{spelling_hint}"
        )
        return network, [note]
    if connected != "any":
        fix = (
            "; for parties without links, use network.connected=any to keep them, or network.connected=giant to leave "
            "them out"
        )
        raise InputError(
            f"{network.name} has no node for {listed(names_without_node)} of {roster.name}{spelling_hint}",
            f"correct the names, or remove the rows{fix if connected else ''}",
        )

    note = (
        f"{network.name} has no links of {listed(names_without_node)}; these parties have no neighbours"
        f"{spelling_hint}"
    )
    return _add_isolated_nodes(network, sorted(names_without_node)), [note]


def _add_isolated_nodes(network: Network, labels: Sequence[str]) -> Network:
    """Return a network with further nodes, which have no links and no values of attributes."""
    attributes = {}
    for name, values in (network.attributes or {}).items():
        filler = 0.0 if name == SELF_WEIGHT else None  # a node without a self-loop has the self-weight 0
        attributes[name] = tuple(values) + (filler,) * len(labels)
    return replace(
        network,
        # Repeating the last offset adds empty rows to the sparse matrix.
        indptr=np.pad(network.indptr, (0, len(labels)), mode="edge"),
        labels=(*network.node_labels, *labels),
        positions=None,
        attributes=attributes,
    )


def _order_rows(network: Network, roster: Roster, names: Sequence[str]) -> list[int]:
    """Return the row of each node, for nodes without names. Rows named by whole numbers are sorted by them."""
    if network.n != roster.n:
        raise InputError(
            f"{roster.name} has {roster.n} parties, but network={network.name} has {network.n} nodes",
            f"use a network with {roster.n} nodes",
        )
    if all(plain_id(name).isdecimal() for name in names):
        return sorted(range(roster.n), key=lambda row: int(plain_id(names[row])))
    return list(range(roster.n))
