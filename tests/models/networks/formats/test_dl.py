"""DL files as UCINET, Gephi and igraph write them."""

import ast
import re
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models import Averaging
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


def follow_advice(network: Network, beginning: str) -> Network:
    """Return the network that the advice in a note gives, typed as shown."""
    (note,) = [note for note in network.notes if note.startswith(beginning)]
    (typed,) = re.findall(r'network=(".*")', note)
    return Averaging(network=ast.literal_eval(typed), rng=1).network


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
    assert (network.directed, network.labels) == (False, ("ann", "bob", "cy"))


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
    assert sorted(edges(read(str(file)))) == NAMED


@pytest.mark.parametrize("header", ["dl n 3 el1", "dl n=3 edgelist1", "dl el1 n 3", "dl n 3 el1 of wave 2"])
def test_a_list_with_a_bare_format_is_no_matrix(tmp_path: Path, header: str) -> None:
    network = dl(tmp_path, f"{header}\ndata:\n1 2 4\n2 3 5\n3 1 6\n")
    assert sorted(edges(network)) == [("1", "2", 4), ("1", "3", 6), ("2", "3", 5)]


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
    assert not dl(tmp_path, pairs).directed
    assert edges(dl(tmp_path, pairs, directed=True)) == [("2", "1", 1)]


@pytest.mark.parametrize(
    ("data", "options", "is_noted"),
    [
        ("NODELIST1 DATA:\n1 2\n2 1 3\n", {}, True),
        ("EDGELIST1 DATA:\n1 2\n2 3\n", {}, True),
        ("EDGELIST1 DATA:\n1 2\n2 3\n", {"directed": False}, False),
        ("EDGELIST1 DATA:\n1 2 3\n2 1 2\n", {}, True),
        ("EDGELIST1 DATA:\n1 2 3\n2 1 2\n", {"weight": None}, False),
        ("EDGELIST1 DATA:\n1 1\n1 2\n2 1 1.0\n", {}, False),
        ("EDGELIST1 DATA:\n1 1\n", {}, False),
        ("EDGELIST2 DATA:\n1 2\n2 3\n", {}, False),
    ],
)
def test_a_note_reports_dropped_directions(tmp_path: Path, data: str, options: Any, is_noted: bool) -> None:
    network = dl(tmp_path, f"DL N=3 FORMAT={data}", **options)
    assert not network.directed
    assert ("directions dropped" in network.summary) == is_noted


@pytest.mark.parametrize("name", ["wave 1, (new)", "a,b's", "Zoë's class"])
def test_the_advice_on_directions_gives_the_network_of_the_matrix(tmp_path: Path, name: str) -> None:
    arcs = edges(dl(tmp_path, "DL N=3 DATA:\n0 3 0\n2 0 1\n1 0 0\n"))
    folder = tmp_path / name
    folder.mkdir()
    network = dl(folder, "DL N=3 FORMAT=EDGELIST1 DATA:\n1 2 3\n2 1 2\n2 3\n3 1\n")
    assert sorted(edges(network)) == [("1", "2", 5), ("1", "3", 1), ("2", "3", 1)]
    assert edges(follow_advice(network, "directions dropped")) == arcs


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


def test_several_matrices(tmp_path: Path) -> None:
    text = "DL N=2 NM=2 LEVEL LABELS:\nadvice\ntrust\nDATA:\n0 1\n1 0\n0 3\n3 0\n"
    assert dl(tmp_path, text).notes == ("read the first of 2 matrices: advice, trust",)
    assert edges(dl(tmp_path, text, weight="trust")) == [("1", "2", 3)]
    assert dl(tmp_path, text, weight=None).edge_weights is None
    with pytest.raises(InputError, match=r"a\.dl: there is no matrix 'love'; use one of advice, trust"):
        dl(tmp_path, text, weight="love")


@pytest.mark.parametrize(
    ("header", "end", "names"),
    [
        ("NM=2 LEVEL LABELS: advice trust", "!", ("advice", "trust")),
        ('nm 2 matrix labels: "asks, often" 1990', "|", ("asks, often", "1990")),
        ("NM=2 LEVEL LABELS: weight trust", "!", ("weight", "trust")),
        ("NM=2 LEVEL LABELS: WEIGHT trust", "!", ("WEIGHT", "trust")),
        ('NM=2 LEVEL LABELS: "Ann\'s, old" new', "!", ("Ann's, old", "new")),
        ("NM=2", "!", ("1", "2")),
        ("", "!", ("1", "2")),
    ],
)
def test_the_advice_on_joined_matrices_reads_one(tmp_path: Path, header: str, end: str, names: Any) -> None:
    text = f"DL N=3 FORMAT=EDGELIST1 LABELS EMBEDDED {header} DATA:\na b 2\nb c\n{end}\nc a 3\nb c 4\n{end}\n"
    joined = dl(tmp_path, text)
    assert sorted(edges(joined)) == [("a", "b", 2), ("a", "c", 3), ("b", "c", 5)]
    assert edges(dl(tmp_path, text, weight="Weight")) == edges(joined)
    assert sorted(edges(dl(tmp_path, text, weight=names[1]))) == [("a", "c", 3), ("b", "c", 4)]

    first = follow_advice(joined, f"joined 2 matrices: {', '.join(names)} (")
    assert (edges(first), first.directed) == ([("a", "b", 2), ("b", "c", 1)], False)
    # Each piece of advice keeps the other choice.
    for network in (
        follow_advice(first, "directions"),
        follow_advice(follow_advice(joined, "directions"), "joined"),
    ):
        assert (edges(network), network.directed) == (edges(first), True)


def test_the_advice_on_joined_matrices_states_its_limits(tmp_path: Path) -> None:
    text = "DL N=3 NM=2 FORMAT=EDGELIST1 LEVEL LABELS: {} DATA:\n1 2 4\n2 3\n!\n1 3\n"
    assert dl(tmp_path, text.format("a b")).notes[0].endswith("reads only the first)")
    assert dl(tmp_path, text.format("a b"), weight=None).notes[0].endswith("first, but with its weights)")
    assert dl(tmp_path, text.format("weight 1")).notes[0].endswith("give it another label)")


@pytest.mark.parametrize("data", ["DATA:\n0 2 2 0\n0 3 3 0", "FORMAT=EL1 DATA:\n1 2 2\n!\n1 2 3"])
def test_matrices_and_lists_are_chosen_alike(tmp_path: Path, data: str) -> None:
    def choose(labels: str, weight: str) -> float:
        return edges(dl(tmp_path, f"DL N=2 NM=2 LEVEL LABELS: {labels} {data}", weight=weight))[0][2]

    assert choose("a weight", "weight") == choose("a b", "weight")
    assert choose("a b", "b") == choose("a weight", "2") == 3
    assert choose("2 1", "2") == 2  # a label overrides a number


def test_any_spelling_of_weight_joins_the_matrices_of_a_list(tmp_path: Path) -> None:
    text = "DL N=2 NM=2 LEVEL LABELS: Weight b FORMAT=EL1 DATA:\n1 2 2\n!\n1 2 3"
    network = dl(tmp_path, text, weight="Weight")
    assert edges(network)[0][2] == 5
    assert "weight='1'" in network.notes[0]


def test_a_list_must_separate_the_matrix_that_is_chosen(tmp_path: Path) -> None:
    text = "DL N=3 NM=2 FORMAT=EDGELIST1 DATA:\n1 2\n2 3\n"
    assert (
        "joined 2 matrices: 1, 2 (to choose one, write a line with ! between them)"
        in dl(tmp_path, text).notes
    )
    with pytest.raises(InputError, match="does not separate its 2 matrices; write a line with ! between"):
        dl(tmp_path, text, weight="1")
    with pytest.raises(InputError, match="there is no matrix '3'; use one of 1, 2"):
        dl(tmp_path, f"{text}!\n1 3\n", weight="3")
    with pytest.raises(InputError, match="line 5: the weight is -1"):
        dl(tmp_path, f"{text}!\n1 3 -1\n", weight="2")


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
