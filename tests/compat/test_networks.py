"""The expected values come from the released commits."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.models.networks import conversions, files
from accord.models.networks.formats import header, matrix, neighbours, table
from accord.models.networks.network import Network
from accord.models.spreadsheets.sheet import Sheet

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def links(network: Network) -> set[tuple[str, str, float]]:
    names = network.node_labels
    return {
        (names[source], names[target], weight)
        for source, target, weight in zip(*network.edge_list, strict=True)
    }


def test_conversions_take_the_class_and_number_the_nodes() -> None:
    graph = nx.DiGraph([("x", "y", {"w": 2}), ("z", "x", {"w": 3})])
    assert links(conversions.from_networkx(Network, graph, None, "w", None)) == {("x", "y", 2), ("z", "x", 3)}
    found = conversions.from_adjacency(Network, [[0, 2], [3, 0]], name="m", directed=True)
    assert links(found) == {("0", "1", 2), ("1", "0", 3)}
    numbered = conversions.to_networkx(Network.from_networkx(graph, weight="w"))
    assert list(numbered.edges(data=True)) == [(0, 1, {"weight": 2}), (2, 0, {"weight": 3})]


def test_named_edges_have_their_sources_first() -> None:
    network = files.of_named_edges(pd.Series(["10", "2", "2", "7"]), np.array([4.0, 3.0]), title="t")
    assert (network.name, *network.node_labels) == ("t", "2", "7", "10")
    assert links(network) == {("2", "10", 4), ("2", "7", 3)}


def test_matrices_are_read(tmp_path: Path) -> None:
    np.save(tmp_path / "m.npy", [[0, 2], [3, 0]])
    np.savez(tmp_path / "m.npz", [[0, 2], [3, 0]])
    (tmp_path / "m.csv").write_text(",a,b\na,0,2\nb,3,0\n")
    assert links(matrix.read_array(tmp_path / "m.npy", None)) == {("0", "1", 1), ("1", "0", 1)}
    assert links(matrix.read_archive(tmp_path / "m.npz")) == {("0", "1", 2), ("1", "0", 3)}
    entries, names, notes = table.matrix(Sheet.of(tmp_path / "m.csv"))
    assert (entries.tolist(), names, notes) == ([[0, 2], [3, 0]], ["a", "b"], ())


@pytest.mark.parametrize(
    ("rows", "names", "has_index", "expected"),
    [
        (["abc", "bca", "cab"], None, False, True),
        (["abc", "bca", "cab"], None, True, False),
        (["abc", "bca", "cab"], ["x", "y", "z"], False, None),
        ([["a", "b", 2], ["b", "c", 3]], None, False, False),
        ([[1, 2, 3], [2, 3, 1], [3, 1, 2]], ["id", "friend1", "friend2"], False, True),
    ],
)
def test_lists_of_neighbours_are_recognised(
    rows: list[Any], names: Any, has_index: bool, expected: Any
) -> None:
    assert neighbours.are_in(pd.DataFrame(map(list, rows)), names, has_index=has_index) is expected


def test_each_entry_of_a_row_is_one_neighbour() -> None:
    edges = neighbours.of_rows(Path("f"), [2, 5, 6], [["c", "a", "", "b"], ["a", "NA"], ["d"]])
    assert links(edges.network(None, True)) == {("c", "a", 1), ("c", "b", 1), ("a", "NA", 1)}
    assert (edges.n, edges.place(2)) == (5, "line 5")


def test_a_sheet_keeps_the_given_rows() -> None:
    sheet = Sheet(Path("f"), "a b", (), None, [["x"]])
    assert (sheet.rows, sheet.notes, replace(sheet, rows=[["y"]]).rows) == ([["x"]], (), [["y"]])
    assert "f: this table seems to list nodes, not edges (id, age)" in str(
        header.list_of_nodes(sheet, ["id", "age"])
    )
