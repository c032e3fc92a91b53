from pathlib import Path

import pytest
from accord.models.networks.formats.header import known_ends, names_of_columns
from accord.models.spreadsheets.sheet import Sheet


@pytest.mark.parametrize(
    ("names", "ends"),
    [
        (["id", "Source", "Target"], (1, 2)),
        (["to", "weight", "from"], (2, 0)),
        (["FromNodeId", "ToNodeId"], (0, 1)),
        (["sender", "friend"], None),
    ],
)
def test_the_usual_names_of_ends(names: list[str], ends: tuple[int, int] | None) -> None:
    assert known_ends(names) == ends


@pytest.mark.parametrize(
    ("text", "header", "ends"),
    [
        ("a,b\nb,c\n", ["a", "b"], (0, 1)),  # `table` then looks for these words in the columns
        ("5,7\n7,9\n", None, (0, 1)),
        ("id,person,friend\n1,a,b\n2,b,c\n", ["id", "person", "friend"], (1, 2)),
        ('"from" "to"\n"1" "a" "b"\n"2" "b" "c"\n', ["", "from", "to"], (1, 2)),  # R
        ("1082040961 5 7\n1082155839 7 9\n", None, (0, 1)),  # `ends` then refuses the table
    ],
)
def test_the_first_row(tmp_path: Path, text: str, header: list[str] | None, ends: tuple[int, int]) -> None:
    (tmp_path / "a.csv").write_text(text)
    assert names_of_columns(Sheet.of(tmp_path / "a.csv")) == (header, ends)
