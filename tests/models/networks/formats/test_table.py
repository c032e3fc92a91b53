"""Tables as spreadsheets, other programs and public collections write them, with the network that they describe."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.networks.files import read
from accord.models.networks.formats.data_frames import of_frame
from accord.models.networks.network import Network


def table(folder: Path, text: str, name: str = "a.csv", **options: Any) -> Network:
    (folder / name).write_text(text)
    return read(str(folder / name), **options)


def described(network: Network) -> str:
    """Return the edges as text, such as "a-b 2, b>c 1"."""
    names, sign = network.node_labels, ">" if network.directed else "-"
    edges = zip(*(each.tolist() for each in network.edge_list), strict=True)
    return ", ".join(sorted(f"{names[u]}{sign}{names[v]} {weight:g}" for u, v, weight in edges))


@pytest.mark.parametrize(
    ("text", "edges"),
    [
        # headers
        ("source,target,weight\na,b,2\nb,c,1\n", "a-b 2, b-c 1"),
        ("Source;Target;Type;Id;Label;Weight\na;b;Undirected;0;;1.5\n", "a-b 1.5"),
        ("Source,Target,Type\na,b,Directed\n", "a>b 1"),
        ("id,from,to,weight\n1,a,b,2\n", "a-b 2"),
        (",source,target,weight\n0,a,b,2\n", "a-b 2"),
        ("node_1,node_2\n5,7\n", "5-7 1"),
        ("person,friend\na,b\nb,c\n", "a-b 1, b-c 1"),
        ("id,person,friend\n1,a,b\n2,b,c\n", "a-b 1, b-c 1"),
        ("kind,(from),(to),(weight)\nx,a,b,2\n", "a-b 2"),
        ("weight,seller,buyer\n2,a,b\n3,b,c\n", "a-b 2, b-c 3"),
        ("Edge Weight,Source ID,Target ID\n2,a,b\n", "a-b 2"),
        (",0,1\n0,a,b\n1,b,c\n", "a-b 1, b-c 1"),  # a data frame without names of columns
        ("source,target\na,b\n,\n", "a-b 1"),  # an empty row, as spreadsheets leave it
        ("source,target\n1.0,2E+00\n2.0,3.0\n", "1-2 1, 2-3 1"),  # whole numbers, as spreadsheets write them
        # no headers
        ("a,b\nb,c\nc,a\n", "a-b 1, a-c 1, b-c 1"),
        ("a,b,2\nb,c,3\n", "a-b 2, b-c 3"),
        ("5,7\n7,9\n", "5-7 1, 7-9 1"),
        # matrices
        ("0,1,1\n1,0,0\n1,0,0\n", "0-1 1, 0-2 1"),
        ("0,1,1,1\n1,0,1,1\n1,1,0,1\n1,1,1,0\n", "0-1 1, 0-2 1, 0-3 1, 1-2 1, 1-3 1, 2-3 1"),
        ("a,b,c\n0,1,1\n1,0,0\n1,0,0\n", "a-b 1, a-c 1"),
        (";a;b;c\na;0;0,5;1\nb;0,5;0;0\nc;1;0;0\n", "a-b 0.5, a-c 1"),
        (",a,b,c\nc,1,,\na,,1,1\nb,1,,\n", "a-b 1, c-a 1"),  # the rows have another order than the columns
        (",a,b\na,0,2\nb,0,0\n", "a>b 2"),
        (",a,b,,\na,0,2,,\nb,0,0,,\n,,,,\n", "a>b 2"),  # with an empty row and empty columns
        ("a,0,1,1\nb,1,0,0\nc,1,0,0\n", "a-b 1, a-c 1"),
        (";a;b;c\na;0;1,500;2\nb;1,500;0;0,5\nc;2;0,5;0\n", "a-b 1.5, a-c 2, b-c 0.5"),
        ('a,b,c\n0,"1,500","1,234,567"\n"1,500",0,0\n"1,234,567",0,0\n', "a-b 1500, a-c 1.23457e+06"),
        (",5,7,9\n5,0,1,1\n7,1,0,0\n9,1,0,0\n", "5-7 1, 5-9 1"),
        (",x,y\na,1,0\nb,1,1\nc,0,1\n", "a-x 1, b-x 1, b-y 1, c-y 1"),  # two modes
    ],
)
def test_tables_with_separators(tmp_path: Path, text: str, edges: str) -> None:
    assert described(table(tmp_path, text)) == edges


@pytest.mark.parametrize(
    ("text", "edges"),
    [
        ("source target weight\na b 2\n", "a-b 2"),
        ('"from" "to" "weight"\n"1" "a b" "c" 2\n"2" "c" "d" 3\n', "a b-c 2, c-d 3"),  # R
        ("a b\nc d\n", "a-b 1, c-d 1"),
        ("a b w\n5 7 2\n7 9 1\n", "5-7 2, 7-9 1"),
        ("5 7 3\n7 9 1\n9 5 4\n", "5-7 3, 5-9 4, 7-9 1"),  # as many rows as columns, but no matrix
        ("0 1 1\n1 0 0\n1 0 0\n", "0-1 1, 0-2 1"),
        ("% sym unweighted\n% 2 3 3\n5 7\n7 9\n", "5-7 1, 7-9 1"),  # KONECT
        ("% asym positive\n5 7 2 1082040961\n", "5>7 2"),
        ("% bip unweighted\n1 1\n2 1\n2 2\n", "1-3 1, 2-3 1, 2-4 1"),
        ("# Directed graph: x.txt\n# FromNodeId\tToNodeId\n5\t7\n", "5>7 1"),  # SNAP
        ("5 7 1082040961\n7 5 1082155839\n", "5-7 1"),
        ("a b {}\nb c {}\n", "a-b 1, b-c 1"),  # networkx
        ("a b {'weight': 2, 'colour': '#ff0000'}\nb c {'weight': np.float64(0.5)}\n", "a-b 2, b-c 0.5"),
        ("(0, 1) (0, 2) {'weight': 2}\n", "(0, 1)-(0, 2) 2"),
    ],
)
def test_tables_with_blanks(tmp_path: Path, text: str, edges: str) -> None:
    assert described(table(tmp_path, text, "a.txt")) == edges


def test_a_large_matrix_with_names(tmp_path: Path) -> None:
    names = [f"n{i}" for i in range(80)]
    matrix = pd.DataFrame(np.ones((80, 80)) - np.eye(80), index=names, columns=names)
    assert table(tmp_path, matrix.to_csv()).m == 80 * 79 // 2


def test_the_first_line_as_column_names_is_noted(tmp_path: Path) -> None:
    notes = ("first line read as column names (person, partner)",)
    assert table(tmp_path, "person,partner\na,b\nb,c\n").notes == notes


def test_a_title_can_have_a_row_of_empty_cells_below_it(tmp_path: Path) -> None:
    found = table(tmp_path, "Report 2020,,\n,,\nseller,buyer,weight\nA,B,2\nB,C,3\n")
    assert (found.n, found.m, found.notes[0]) == (3, 2, "title left out: Report 2020")


def test_a_column_by_its_number(tmp_path: Path) -> None:
    times = "5 7 1082040961\n7 9 1082040962\n"
    assert table(tmp_path, times, "a.txt").notes == ("columns not used: column 3 (times)",)
    assert described(table(tmp_path, times, "a.txt", weight="3")) == "5-7 1.08204e+09, 7-9 1.08204e+09"


@pytest.mark.parametrize(
    ("text", "notes"),
    [
        ("source,target,,\na,b,3,\n", ("columns not used: column 3",)),
        ("source,target,trust,trust\na,b,3,4\n", ("columns not used: trust, trust (column 4)",)),
        (
            "source,target,weight,weight\na,b,3,4\n",
            ("weights from `weight`", "columns not used: weight (column 4)"),
        ),
        (",source,target\n0,a,b\n1,b,c\n", ()),  # the numbers of the rows
        ("a,b,,yes\nb,c,,no\n", ("columns not used: column 4",)),
        ("source,target,type\na,b,friend\n", ("columns not used: type",)),
        ("source,target,type\na,b,directed\nb,c,\n", ("1 undirected edge read as two arcs each",)),
    ],
)
def test_every_column_with_content_is_used_or_noted(
    tmp_path: Path, text: str, notes: tuple[str, ...]
) -> None:
    assert table(tmp_path, text).notes == notes


def test_a_gap_in_the_weights_does_not_hide_them(tmp_path: Path) -> None:
    for text, told in (
        ("a,b,NA\nb,c,2\n", "the weight 'NA' is not a number"),
        ("a,b,\nb,c,2\n", "column 3 is empty"),
    ):
        with pytest.raises(InputError, match=rf"a\.csv, line 1: {told}"):
            table(tmp_path, text)


@pytest.mark.parametrize(
    "text",
    [
        "Id,Label,Group\n1,Anna,a\n2,Peter,b\n",
        "name,age,city\nAnna,31,Rome\nPeter,44,Oslo\n",
        "Id,Group,Age\n1,a,30\n2,a,40\n",
        ",age,score\nAnna,31,0\nPeter,44,2\n",
        "1,Anna\n2,Peter\n",
    ],
)
def test_lists_of_nodes_are_refused(tmp_path: Path, text: str) -> None:
    with pytest.raises(InputError, match=r"this table seems to list nodes, not edges .* name the columns"):
        table(tmp_path, text)


@pytest.mark.parametrize(
    ("name", "text", "told"),
    [
        ("a.csv", ",a,b\na,0,x\nb,1,0\n", "a.csv, line 2: the entry of b is not a number"),
        (
            "a.csv",
            ";a;b;c\na;0;1,500;2\nb;1,500;0;3\nc;2;3;0\n",
            "a.csv, line 2: the comma in 1,500 can separate",
        ),
        (
            "a.csv",
            "0;1,500;2\n1,500;0;3\n2;3;0\n",
            "a.csv, line 1: the comma in 1,500 can separate decimals or thou",
        ),
        (
            "a.csv",
            'source,target,weight\na,b,3\nb,c,"1,267"\n',
            "a.csv, line 3: the comma in 1,267 can separate decimals or",
        ),
        ("a.txt", "a b {}\nb c {'weight': 1}\nc\n", "a.txt, line 3: 'c' is not an edge"),
        (
            "a.txt",
            "a b\n",
            "no edges; add at least one, or write source,target above the only line if it is an edge",
        ),
        ("a.txt", "a\n", "a.txt, line 1: the line has one entry"),
        ("a.csv", "Report 2020,,\nA,B,2\nB,C,3\nC,A,4\n", "line 1: this line seems to be a title; delete"),
        (
            "a.csv",
            "source,target,type\na,b,directed\nb,c,both\n",
            "a.csv: type is 'both'; write directed or und",
        ),
        ("turned.csv", "a,b,c,\n0,1.5,0,a\n1.5,0,2,b\n0,2,0,c\n", "the ends of the links are unclear"),
        ("a.csv", "a,b\n0,1.5\n1.5,0\n0,2\n", "'1.5' is not the name of a node"),
        ("half.csv", "source,weight\nA,2\nA,3\n", "source, weight have only one end"),
    ],
)
def test_errors_name_the_line(tmp_path: Path, name: str, text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        table(tmp_path, text, name)


def test_data_frames() -> None:
    edges = pd.DataFrame({"weight": [2.0, 1.0], "from": ["a", "b"], "to": ["b", "c"]})
    assert described(of_frame(edges)) == "a-b 2, b-c 1"
    assert described(of_frame(pd.DataFrame({"x": [5, 7], "y": [7, 9]}))) == "5-7 1, 7-9 1"
    matrix = pd.DataFrame(np.array([[0, 1, 1], [1, 0, 0], [1, 0, 0]]), index=list("abc"), columns=list("abc"))
    assert described(of_frame(matrix)) == described(of_frame(matrix[["c", "a", "b"]])) == "a-b 1, a-c 1"
    for wrong, told in (({"a": [1]}, "has no edges"), ({"a": [1, None], "b": [2, 3]}, "without a name")):
        with pytest.raises(InputError, match=told):
            of_frame(pd.DataFrame(wrong))
