"""DL files as UCINET, Gephi and igraph write them."""

from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network


def dl(folder: Path, text: str, **options: Any) -> Network:
    (folder / "a.dl").write_text(text)
    return read(str(folder / "a.dl"), **options)


def edges(network: Network) -> list[tuple[str, str, float]]:
    names = network.node_labels
    return [
        (names[u], names[v], w)
        for u, v, w in zip(*(each.tolist() for each in network.edge_list), strict=True)
    ]


NAMED = [("ann", "bob", 2.0), ("bob", "cy", 1.0)]


@pytest.mark.parametrize(
    "text",
    [
        "DL, N=3, FORMAT = edgelist1\nLABELS:\nann\nbob\ncy\nDATA:\n1 2 2\n2 3\n",
        "dl n 3 format = el1\nlabels embedded\ndata:\nann bob 2\nbob cy\n",
        "dl n=3\nformat = edgelist1\nlabels:\nann, bob, cy\ndata:\n1 2 2\n2 3 1\n",
        "dl\nformat = edgelist1\nn = 3\nlabels embedded:\ndata:\nann bob 2.0\nbob cy 1.0\n",  # Gephi
        "DL n=3\nlabels:\nann,bob,cy\nlabels embedded\nformat=edgelist1\ndata:\nbob cy\nann bob 2\n",  # igraph
        "DL\nN=3\nFORMAT = FULLMATRIX DIAGONAL PRESENT\nROW LABELS:\nann\nbob\ncy\nCOLUMN LABELS:\nann\nbob\ncy\n"
        "DATA:\n 0 2 0 2 0\n 1 0 1 0\n",  # UCINET, which breaks long rows
        "DL N=3 FORMAT=FULLMATRIX DIAGONAL ABSENT\nLABELS: ann bob cy\nDATA:\n2 0\n2 1\n0 1\n",
        'dl n=3 labels embedded format=fullmatrix\ndata:\n"ann" bob cy\nann 0 2 0\nbob 2 0 1\ncy 0 1 0\n',
    ],
)
def test_all_forms_have_the_same_network(tmp_path: Path, text: str) -> None:
    network = dl(tmp_path, text)
    assert sorted(edges(network)) == NAMED
    assert (network.directed, network.labels) == (False, ("ann", "bob", "cy"))


def test_lists_of_neighbours_and_nodes_without_links(tmp_path: Path) -> None:
    network = dl(tmp_path, "DL N=5 FORMAT=NODELIST1\nDATA:\n1 2 3\n4\n3 4\n")
    assert edges(network) == [("1", "2", 1), ("1", "3", 1), ("3", "4", 1)]
    assert network.labels == ("1", "2", "3", "4", "5")
    assert dl(tmp_path, "DL N=3 FORMAT=EDGELIST1\nLABELS EMBEDDED\nDATA:\nann bob\n").labels == (
        "ann",
        "bob",
        "3",
    )


def test_directions(tmp_path: Path) -> None:
    assert dl(tmp_path, "DL N=2\nDATA:\n0 1\n0 0\n").directed
    pairs = "DL N=2 FORMAT=EDGELIST1\nDATA:\n2 1\n"
    assert not dl(tmp_path, pairs).directed
    assert edges(dl(tmp_path, pairs, directed=True)) == [("2", "1", 1)]


@pytest.mark.parametrize(
    ("data", "is_noted"),
    [
        ("NODELIST1 DATA:\n1 2\n2 1 3\n", True),
        ("EDGELIST1 DATA:\n1 2 3\n2 1 2\n2 3\n3 2\n", True),
        ("EDGELIST1 DATA:\n1 2\n2 1\n2 3\n3 2\n", False),
        ("EDGELIST1 DATA:\n1 1\n1 2\n2 3\n", False),
    ],
)
def test_a_note_tells_of_the_lost_directions_of_a_list(tmp_path: Path, data: str, is_noted: bool) -> None:
    network = dl(tmp_path, f"DL N=3 FORMAT={data}")
    assert not network.directed
    assert any("directions differ" in note for note in network.notes) == is_noted


@pytest.mark.parametrize(
    "text",
    [
        "DL\nNR=2 NC=3\nFORMAT = FULLMATRIX\nROW LABELS:\nann\nbob\nCOLUMN LABELS:\nx\ny\nz\nDATA:\n1 0 1\n0 1 1\n",
        "DL NR=2, NC=3 FORMAT=EDGELIST2 ROW LABELS: ann bob COL LABELS: x y z DATA:\n1 1\n1 3\n2 2\n2 3\n",
        "DL NR=2 NC=3 FORMAT=NODELIST2 LABELS EMBEDDED DATA:\nann x z\nbob y z\n",
    ],
)
def test_two_modes(tmp_path: Path, text: str) -> None:
    network = dl(tmp_path, text)
    assert {each[:2] for each in edges(network)} == {("ann", "x"), ("ann", "z"), ("bob", "y"), ("bob", "z")}
    assert "two modes with 2 and 3 nodes" in network.notes


def test_several_matrices(tmp_path: Path) -> None:
    text = "DL N=2 NM=2 LEVEL LABELS:\nadvice\ntrust\nDATA:\n0 1\n1 0\n0 3\n3 0\n"
    assert dl(tmp_path, text).notes == ("read the first of 2 matrices: advice, trust",)
    assert edges(dl(tmp_path, text, weight="trust")) == [("1", "2", 3)]
    assert dl(tmp_path, text, weight=None).edge_weights is None
    with pytest.raises(InputError, match=r"a\.dl: there is no matrix 'love'; use one of advice, trust"):
        dl(tmp_path, text, weight="love")


def test_several_matrices_in_a_list(tmp_path: Path) -> None:
    text = "DL N=3 NM=2 FORMAT=EDGELIST1 LABELS EMBEDDED LEVEL LABELS: advice trust DATA:\na b\n!\nb c 3\n!\n"
    joined = dl(tmp_path, text)
    assert edges(joined) == [("a", "b", 1), ("b", "c", 3)]
    assert joined.notes[0].endswith("advice, trust")
    assert edges(dl(tmp_path, text, weight="advice")) == [("a", "b", 1)]
    assert edges(dl(tmp_path, text, weight="trust")) == [("b", "c", 3)]


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("DL N=2\n0 1\n1 0\n", "this DL file has no data; write them below a line DATA:"),
        ("DL FORMAT=EDGELIST1\nDATA:\n1 2\n", "no number of nodes; write N=5"),
        (
            "DL N=2 FORMAT=LOWERHALF\nDATA:\n0\n1 0\n",
            "does not read the DL format lowerhalf; save the data as a full",
        ),
        ("DL N=2\nDATA:\n0 1\n1\n", "has 2 rows with 2 numbers, but the data differ"),
        ("DL N=2\nDATA:\n0 x\n1 0\n", "has 2 rows with 2 numbers, but the data differ"),
        ("DL N=3 LABELS:\nann bob\nDATA:\n", "2 labels for 3 rows or columns"),
        ("DL N=2 FORMAT=EDGELIST1\nDATA:\n1 2\n1 3\n", "a.dl, line 4: '3' is not one of the 2 nodes"),
        ("DL N=2 FORMAT=EDGELIST1\nDATA:\n1 2 -1\n", "a.dl, line 3: the weight is -1; use positive numbers"),
    ],
)
def test_errors_name_the_fix(tmp_path: Path, text: str, told: str) -> None:
    with pytest.raises(InputError) as error:
        dl(tmp_path, text)
    assert told in str(error.value)
