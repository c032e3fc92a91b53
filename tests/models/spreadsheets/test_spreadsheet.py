"""Spreadsheets: one table in the forms in which programs save it, and what is refused."""

from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.spreadsheets import Spreadsheet

TABLE = "name;size\nann;1,5\nbob;2\n"


@pytest.mark.parametrize(
    "text",
    [
        TABLE,
        TABLE.replace(";", "\t"),
        TABLE.replace(";", " | "),
        TABLE.replace(",", ".").replace(";", ","),
        TABLE.replace("1,5", '"1,5"').replace(";", ","),
        f"sep=;\n{TABLE}",
        f"sep=;\n{TABLE}".replace("\n", "\r\n"),
        f"# exported today\n\n#\n{TABLE}",
        TABLE.replace("\n", "\n;\n"),
        TABLE.replace("\n", ";;\n"),
        TABLE.replace("2\n", "2;;\n"),
        "".join(f"{number};{line}\n" for number, line in zip(("", 7, 3), TABLE.split("\n"), strict=False)),
        TABLE.replace("name", '"Name"').replace("size", "SIZE"),
    ],
)
def test_a_table_as_other_programs_save_it(tmp_path: Path, text: str) -> None:
    file = tmp_path / "table.csv"
    file.write_text(text, newline="")
    table = Spreadsheet.of(file, ("name", "size"))
    assert table.columns == ["name", "size"]
    assert table.entries("name") == ["ann", "bob"]
    assert table.numbers("size") == ["1.5", "2"]
    lines = text.replace("\r\n", "\n").split("\n")
    assert ["ann" in lines[table.lines[0] - 1], "bob" in lines[table.lines[1] - 1]] == [True, True]


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        ("a,b\n1\n", "line 2: the line has 1 entries, but the header has 2"),
        ("a,b\n\n1,2,3\n", "line 3: the line has 3 entries, but the header has 2"),
        ("a,a\n1,2\n", "line 1: the column 'a' occurs twice"),
        ("A,a\n1,2\n", "line 1: the column 'a' occurs twice"),
        ("Ann,1\nBob,2\n", r"line 1: the first row is data \(Ann, 1\); add a row above it"),
        ("a,b\nx,0,5\ny,0,7\n", "line 2: the line has 3 entries"),  # decimal commas are no names of rows
        ("a b\nAnn Lee 1\nBob 2\n", "line 1: blanks seem to separate the columns"),
        ('a,b\n1,"2\n', "unexpected end of data; correct the quotation marks"),
    ],
)
def test_a_table_in_which_something_would_be_lost(tmp_path: Path, text: str, complaint: str) -> None:
    file = tmp_path / "table.csv"
    file.write_text(text)
    with pytest.raises(InputError, match=complaint):
        Spreadsheet.of(file, ("a",))


def test_a_comma_between_thousands_is_ambiguous(tmp_path: Path) -> None:
    file = tmp_path / "table.csv"
    file.write_text("a;b\n1,500;1,500\n2;2,5\n")
    table = Spreadsheet.of(file)
    assert table.numbers("b") == ["1.500", "2.5"]
    with pytest.raises(InputError, match="line 2: the comma in 1,500 can separate decimals or thousands"):
        table.numbers("a")


def test_usual_names_can_keep_their_spelling(tmp_path: Path) -> None:
    (file := tmp_path / "people.csv").write_text("Survey\nName,Role\nAnn,buyer\nBob,seller\n")
    table = Spreadsheet.of(file, ["name"], respell=False)
    assert table.columns == ["Name", "Role"]
    assert table.named(["role"]).columns == ["Name", "role"]
