"""Lists of neighbours as networkx, Gephi and surveys write them, and other tables that look similar."""

from pathlib import Path

import networkx as nx
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.formats.data_frames import of_frame
from accord.models.networks.network import Network

NOTE = "each line read as a node and its neighbours"


def table(folder: Path, text: str, name: str = "a.csv") -> Network:
    (folder / name).write_text(text)
    return read(str(folder / name))


def edges(network: Network) -> str:
    """Return the edges as text, such as "ab bc"."""
    names = network.node_labels
    pairs = zip(*(ends.tolist() for ends in network.edge_list[:2]), strict=True)
    return " ".join(sorted("".join(sorted((names[one], names[other]))) for one, other in pairs))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("a,b,c\nb,a\nc,a,b,d\nd,c\n", "ab ac bc cd"),  # rows of different lengths
        ("name;friend1;friend2\na;b;c\nb;a;\nc;a;\n", "ab ac"),
        ("id,friend_1,friend_2,friend_3\n1,2,3,4\n2,1,,\n3,1,4,\n4,,,\n", "12 13 14 34"),
        (
            "id,friend 1,friend 2\n1,2.0,3.0\n2,3.0,\n3,,\n",
            "12 13 23",
        ),  # pandas writes whole numbers like this
    ],
)
def test_tables_with_all_neighbours(tmp_path: Path, text: str, expected: str) -> None:
    network = table(tmp_path, text)
    assert edges(network) == expected
    assert NOTE in network.notes


@pytest.mark.parametrize(
    ("text", "expected", "note"),
    [
        ("source,target,via\na,b,c\nb,c,a\nc,a,b\n", "ab ac bc", "columns not used: via"),
        ("5 7 1\n7 9 3\n9 5 4\n", "57 59 79", "weights from `column 3`"),
    ],
)
def test_tables_with_one_edge_in_each_row(tmp_path: Path, text: str, expected: str, note: str) -> None:
    network = table(tmp_path, text)
    assert edges(network) == expected
    assert any(each.startswith(note) for each in network.notes)


@pytest.mark.parametrize(
    "text",
    [
        "person,friend,colleague\na,b,c\nb,c,a\nc,a,b\n",
        "a b c\nb c a\nc a b\nd a c\n",
        "id,person1,person2\n1,2,3\n2,1,3\n3,1,2\n",
        "5 7 9 8\n7 5 8 9\n8 9 5 7\n9 8 7 5\n6 5 7 8\n",  # the last two columns could also be weights
    ],
)
def test_doubtful_tables_are_refused(tmp_path: Path, text: str) -> None:
    with pytest.raises(
        InputError, match=r"an edge, or a node and all its neighbours; name the columns source"
    ):
        table(tmp_path, text)


def test_data_frames() -> None:
    frame = pd.DataFrame({"id": [1, 2, 3, 4], "friend1": [2, 3, 1, 1], "friend2": [3, None, None, 2]})
    assert edges(of_frame(frame)) == "12 13 14 23 24"
    with pytest.raises(
        InputError, match="given: each row could have an edge, or a node and all its neighbours"
    ):
        of_frame(pd.DataFrame({"person": list("abc"), "friend": list("bca"), "colleague": list("cab")}))


@pytest.mark.parametrize("suffix", [".adjlist", ".txt"])
@pytest.mark.parametrize("directed", [False, True])
def test_networkx(tmp_path: Path, suffix: str, directed: bool) -> None:
    graph = nx.gnp_random_graph(12, 0.3, seed=1, directed=directed)
    graph.add_node(12)
    path = tmp_path / f"a{suffix}"
    nx.write_adjlist(graph, path)
    network = read(str(path), directed=directed)
    assert nx.utils.graphs_equal(nx.Graph(network.to_networkx().edges), nx.Graph(graph.edges))
    assert (network.n, network.directed, network.labels) == (13, directed, None)
    assert network.notes == (NOTE,)


def test_the_suffix_is_enough(tmp_path: Path) -> None:
    assert edges(table(tmp_path, "5 7 9\n7 8\n6\n", "a.adjlist")) == "57 59 78"


def test_data_of_edges_need_another_format(tmp_path: Path) -> None:
    nx.write_multiline_adjlist(nx.path_graph(3), tmp_path / "a.txt")
    with pytest.raises(InputError, match=r"this is a multiline adjacency list .* networkx\.write_graphml"):
        read(str(tmp_path / "a.txt"))


def test_a_missing_node_is_named(tmp_path: Path) -> None:
    with pytest.raises(InputError, match=r"a\.adjlist, line 2: the first entry is empty"):
        table(tmp_path, "a,b\n,c\n", "a.adjlist")
