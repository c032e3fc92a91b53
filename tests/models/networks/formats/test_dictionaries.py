from pathlib import Path

import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read


def test_edge_lists_of_networkx_are_read(tmp_path: Path) -> None:
    graph = nx.Graph([("a", "b", {"weight": 2.5, "since": 1999}), ("b", "c", {"weight": 1})])
    nx.write_edgelist(graph, tmp_path / "a.edgelist")
    network = read(str(tmp_path / "a.edgelist"))
    assert network.labels == ("a", "b", "c")
    assert network.edge_list[2].tolist() == [2.5, 1]
    assert network.notes == ("weights from `weight`", "columns not used: since")


def test_a_line_without_a_dictionary(tmp_path: Path) -> None:
    (tmp_path / "a.txt").write_text("a b {'weight': 1}\n\nb c\n")
    with pytest.raises(InputError, match=r"a\.txt, line 3: 'b c' is not an edge; write: source target"):
        read(str(tmp_path / "a.txt"))


def test_weights_and_words_in_quotes(tmp_path: Path) -> None:
    (tmp_path / "a.txt").write_text("a b {'weight': '2.5', 'kind': 'old friend'}\n")
    network = read(str(tmp_path / "a.txt"))
    assert network.edge_list[2].tolist() == [2.5]
    assert network.notes == ("weights from `weight`", "columns not used: kind")
