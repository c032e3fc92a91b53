"""DL files as UCINET, Gephi and igraph write them."""

from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.network import Network
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays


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
    assert (network.directed, network.labels) == ("edgelist1" in text, ("ann", "bob", "cy"))


@pytest.mark.parametrize("suffix", [".dl", ".txt"])
@pytest.mark.parametrize(
    ("header", "data"),
    [
        ("dl n 3 format = el1 labels embedded", "ann bob 2\nbob cy"),
        ("dl n 3 el1 labels embedded", "ann bob 2\nbob cy"),
        ("DL,N=3,EDGELIST\nLABELS: ann bob cy", "1 2 2\n2 3"),
        ("dl n 3\nlabels embedded\nnl", "ann bob\nbob ann cy"),
        ("DL,N,3,FORMAT,EL1,LABELS EMBEDDED", "ann bob 2\nbob cy"),
        ("dl\nformat edgelist\nlabels embedded\nn\t3", "ann bob 2\nbob cy"),
        ("dl labels embedded n 3 format nl1", "ann bob\nbob ann cy"),
        ("dl n 3, format=nodelist\nlabels: ann bob cy", "1 2\n2 1 3"),
        ("dl n 3\nlabels: ann bob cy\nformat el1", "1 2 2\n2 3"),
        ("dl n 3\nlabels: ann bob cy", "0 2 0\n2 0 1\n0 1 0"),
        ("Dl nr 3, nc 3, nm 1, format fm, diagonal = absent\nlabels: ann bob cy", "2 0\n2 1\n0 1"),
        ("dl nrow=3 ncol=3 nmat=1 format=FM\nlabels: ann bob cy", "0 2 0\n2 0 1\n0 1 0"),
        ('dl title = "wave nm 2" n 3\nlabels: ann bob cy', "0 2 0\n2 0 1\n0 1 0"),
        (
            'dl n 3 format = el1\nlabels:\n"ann"\n"bob"\n"cy"\ncomment = a survey\nmatrix label:\n"who helps"\n'
            "labels embedded",
            '"bob" "cy"\n"ann" "bob" 2',
        ),
    ],
)
def test_short_headers(tmp_path: Path, header: str, data: str, suffix: str) -> None:
    file = tmp_path / f"a{suffix}"
    file.write_text(f"{header}\ndata:\n{data}\n")
    assert sorted(edges(read(str(file), directed=False))) == NAMED


@pytest.mark.parametrize("header", ["dl n 3 el1", "dl n=3 edgelist1", "dl el1 n 3", "dl n 3 el1 of wave 2"])
def test_a_list_with_a_bare_format_is_no_matrix(tmp_path: Path, header: str) -> None:
    network = dl(tmp_path, f"{header}\ndata:\n1 2 4\n2 3 5\n3 1 6\n")
    assert sorted(edges(network)) == [("1", "2", 4), ("2", "3", 5), ("3", "1", 6)]


@pytest.mark.parametrize(
    "words",
    [
        "title = el1",
        'title "el1"',
        "El Salvador",
        "\nconverted from edgelist1",
        "nl 1",
        "format=fullmatrix el1",
        "labels:\nel1\nel2\nnl",
    ],
)
def test_other_words_are_no_bare_format(tmp_path: Path, words: str) -> None:
    network = dl(tmp_path, f"dl n=3 {words}\ndata:\n0 2 0\n2 0 1\n0 1 0\n")
    assert [weight for _, _, weight in edges(network)] == [2, 1]


def test_names_are_no_short_settings(tmp_path: Path) -> None:
    assert dl(tmp_path, "DL N=4 FORMAT=EL1 LABELS: nm 2 format x DATA:\n1 2").labels == (
        "nm",
        "2",
        "format",
        "x",
    )
    (tmp_path / "a.txt").write_text("dl n 14\nn format 3\nformat data 2\n")
    assert read(str(tmp_path / "a.txt")).labels == ("dl", "n", "format", "data")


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
    assert edges(dl(tmp_path, pairs)) == [("2", "1", 1)]
    assert edges(dl(tmp_path, pairs, directed=False)) == [("1", "2", 1)]


def test_a_symmetric_list_has_the_weights_of_its_matrix(tmp_path: Path) -> None:
    text = "DL N=3 FORMAT=EDGELIST1 DATA:\n1 2 3\n3 2\n2 1 3\n2 3\n"
    network = dl(tmp_path, text)
    assert (edges(network), network.directed) == ([("1", "2", 3), ("2", "3", 1)], False)
    assert network.notes == ("weights from `weight`",)
    assert edges(dl(tmp_path, text, directed=False)) == [("1", "2", 6), ("2", "3", 2)]
    assert dl(tmp_path, text, directed=True).m == 4


@given(
    matrix=arrays(np.int64, (4, 4), elements=st.integers(0, 3), fill=st.just(0)),
    is_symmetric=st.booleans(),
    form=st.sampled_from(["EDGELIST1", "EDGELIST1 with zeros", "NODELIST1"]),
    options=st.sampled_from([{}, {"weight": None}, {"directed": True}]),
)
def test_a_list_gives_the_network_of_its_matrix(
    tmp_path_factory, matrix, is_symmetric, form, options
) -> None:
    if is_symmetric:
        matrix = matrix + matrix.T
    if form == "NODELIST1":
        matrix = np.sign(matrix)
        lines = [[node + 1, *(np.flatnonzero(row) + 1)] for node, row in enumerate(matrix)]
    else:
        entries = np.ndenumerate(matrix)
        lines = [[row + 1, column + 1, entry] for (row, column), entry in entries if entry or "zeros" in form]

    def read_rows(data_format: str, rows: Any) -> Network:
        data = "\n".join(" ".join(map(str, row)) for row in rows)
        return dl(tmp_path_factory.mktemp("dl"), f"DL N=4 FORMAT={data_format} DATA:\n{data}\n", **options)

    assert read_rows(form.split()[0], lines) == read_rows("FULLMATRIX", matrix)


@pytest.mark.parametrize(
    "text",
    [
        "DL\nNR=2 NC=3\nFORMAT = FULLMATRIX\nROW LABELS:\nann\nbob\nCOLUMN LABELS:\nx\ny\nz\nDATA:\n1 0 1\n0 1 1\n",
        "DL NR=2, NC=3 FORMAT=EDGELIST2 ROW LABELS: ann bob COL LABELS: x y z DATA:\n1 1\n1 3\n2 2\n2 3\n",
        "DL NR=2 NC=3 FORMAT=NODELIST2 LABELS EMBEDDED DATA:\nann x z\nbob y z\n",
        "dl nr 2 nc 3 format nl2 labels embedded data:\nann x z\nbob y z\n",
        "dl nr 2, nc 3, format = el2 labels embedded data:\nann x\nann z\nbob y\nbob z\n",
    ],
)
def test_two_modes(tmp_path: Path, text: str) -> None:
    network = dl(tmp_path, text)
    assert {each[:2] for each in edges(network)} == {("ann", "x"), ("ann", "z"), ("bob", "y"), ("bob", "z")}
    assert "two modes with 2 and 3 nodes" in network.notes
    assert not network.directed


@pytest.mark.parametrize("second_header", ["", "a b c"])
def test_several_matrices_can_have_embedded_labels(tmp_path: Path, second_header: str) -> None:
    data = f"a b c\na 0 1 0\nb 0 0 1\nc 0 0 0\n{second_header}\na 0 0 3\nb 0 0 0\nc 0 2 0\n"
    network = dl(tmp_path, f"DL N=3 NM=2 LABELS EMBEDDED DATA:\n{data}", weight="2")
    assert (network.labels, sorted(edges(network))) == (("a", "b", "c"), [("a", "c", 3), ("c", "b", 2)])


def test_a_list_must_separate_its_matrices(tmp_path: Path) -> None:
    text = "DL N=3 NM=2 FORMAT=EDGELIST1 DATA:\n1 2\n2 3\n"
    for weight in ("weight", "1"):
        with pytest.raises(
            InputError, match=r"separate its 2 relations \(1, 2\); write a line with ! between"
        ):
            dl(tmp_path, text, weight=weight)
    assert dl(tmp_path, f"{text}!\n", weight="1").m == 2
    with pytest.raises(InputError, match="line 5: the weight is -1"):
        dl(tmp_path, f"{text}!\n1 3 -1\n", weight="2")


@pytest.mark.parametrize("end", ["!", "|"])
def test_a_list_can_have_more_matrices_than_its_header_says(tmp_path: Path, end: str) -> None:
    text = f"DL N=3 FORMAT=EDGELIST1 DATA:\n1 2\n{end}\n3 1 4\n{end}\n"
    with pytest.raises(InputError, match=r"2 relations \(1, 2\)"):
        dl(tmp_path, text)
    assert edges(dl(tmp_path, text, weight="2")) == [("3", "1", 4)]


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("DL N=2\n0 1\n1 0\n", "this DL file has no data; write them below a line DATA:"),
        ("DL FORMAT=EDGELIST1\nDATA:\n1 2\n", "no number of nodes; write N=5"),
        (
            "DL N=2 FORMAT=LOWERHALF\nDATA:\n0\n1 0\n",
            "does not read the DL format lowerhalf; save the data as a full",
        ),
        ("dl n 2 format lh\ndata:\n0\n1 0\n", "does not read the DL format lh; save the data as a full"),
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
