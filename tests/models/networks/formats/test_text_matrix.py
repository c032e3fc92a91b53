import re
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.formats.text_matrix import matrix_in_text
from accord.models.spreadsheets.sheet import Sheet


@pytest.mark.parametrize(
    ("text", "rows", "names"),
    [
        ("0 1 1\n1 0 0\n1 0 0\n", [[0, 1, 1], [1, 0, 0], [1, 0, 0]], None),
        ("a,b,c\n0,1,1\n1,0,0\n1,0,0\n", [[0, 1, 1], [1, 0, 0], [1, 0, 0]], ["a", "b", "c"]),
        (
            '"a" "b" "c"\n"a" 0 1 0\n"b" 1 0 2\n"c" 0 2 0\n',
            [[0, 1, 0], [1, 0, 2], [0, 2, 0]],
            ["a", "b", "c"],
        ),  # R
        (",a,b\nb,2,0\na,,1\n", [[0, 2], [1, 0]], ["b", "a"]),  # the columns get the order of the rows
        (";a;b\na;0;1,500\nb;0,5;0\n", [[0, 1.5], [0.5, 0]], ["a", "b"]),  # one sign for all columns
    ],
)
def test_matrices(tmp_path: Path, text: str, rows: list[list[float]], names: list[str] | None) -> None:
    (tmp_path / "a.csv").write_text(text)
    found = matrix_in_text(Sheet.of(tmp_path / "a.csv"))
    assert found is not None
    assert (found[0].tolist(), found[1]) == (rows, names)


@pytest.mark.parametrize("text", ["a,b,2\nb,c,3\n", "5 7 3\n7 9 1\n9 5 4\n", "source,target\na,b\n"])
def test_lists_of_edges_are_no_matrices(tmp_path: Path, text: str) -> None:
    (tmp_path / "a.csv").write_text(text)
    assert matrix_in_text(Sheet.of(tmp_path / "a.csv")) is None


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (",a,b,c\na,0,1,2\nb,1,0,0\nc,2,0,0\nTotal,3,1,2\n", "Total"),
        (",a,b,c,Remarks\na,0,1,2,x\nb,1,0,0,x\nc,2,0,0,x\n", "Remarks"),
        (",a,b,b\nb,0,1,2\na,1,0,0\nb,2,0,0\n", "b"),  # the order is not clear
    ],
)
def test_names_on_one_side_only_are_refused(tmp_path: Path, text: str, names: str) -> None:
    (tmp_path / "a.csv").write_text(text)
    with pytest.raises(
        InputError, match=f"the same names above and on the left, .* with other names: {names}$"
    ):
        matrix_in_text(Sheet.of(tmp_path / "a.csv"))


def test_two_nodes_can_have_the_same_name(tmp_path: Path) -> None:
    (tmp_path / "a.csv").write_text(",a,b,b\na,0,1,2\nb,1,0,0\nb,2,0,0\n")
    found = matrix_in_text(Sheet.of(tmp_path / "a.csv"))
    assert found is not None
    assert found[0].tolist() == [[0, 1, 2], [1, 0, 0], [2, 0, 0]]


@pytest.mark.parametrize("weight", ["weight", None])
@pytest.mark.parametrize(
    ("rows", "sizes"),
    [
        ("0 1 0 0 1 1|1 0 0 1 0 1|0 0 1 1 0 0", "3 and 6"),
        ("0 1 0|1 0 0|0 0 1|1 1 0", "4 and 3"),  # the first row has no names
        ("1 1 0 1|1 0 0 1|0 1 1 0", "3 and 4"),
        ("3 0 0 12 0 1|0 5 0 1 0 0|0 0 7 1 2 0", "3 and 6"),
        ("0,1,2,3|0,0,0,1|1,0,0,0|1,1,1,0", "3 and 4"),
        ("V1,V2,V3,V4|0,1,0,1|1,0,0,1", "2 and 4"),
    ],
)
def test_a_matrix_that_is_not_square_has_two_modes(links, rows: str, sizes: str, weight: str | None) -> None:
    assert f"two modes with {sizes} nodes" in links(rows, weight=weight)[1]


@pytest.mark.parametrize("spelling", [".1f", ".18e"])
@pytest.mark.parametrize(
    "rows", ["0 1 0|1 0 1|0 1 1|1 0 0", "0 1 0|1 0 1|0 1 1|1 0 0|0 1 1", "11 0 1 0 1|12 1 0 1 0|13 0 1 1 0"]
)
def test_the_spelling_of_zeros_and_ones_does_not_change_a_matrix(links, rows, spelling):
    respelled = re.sub(r"\b[01]\b", lambda digit: format(float(digit[0]), spelling), rows)
    assert links(respelled) == links(rows)
    assert "two modes" in links(rows)[1]


def test_decimal_commas_show_thousands_in_all_columns(links):
    assert links(";A;B;C|A;0;1.250;0,5|B;1.250;0;2|C;0,5;2;0")[0] == "A-B:1250 A-C:0.5 B-C:2"
