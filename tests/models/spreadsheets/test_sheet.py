from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.spreadsheets.decimals import is_number
from accord.models.spreadsheets.sheet import BLOCK, Sheet, _has_signs


def sheet(folder: Path, text: str) -> Sheet:
    (folder / "a.txt").write_text(text)
    return Sheet.of(folder / "a.txt")


@pytest.mark.parametrize(
    ("text", "separator", "row"),
    [
        ("a,b\nb,c\n", ",", ["a", "b"]),
        ("a;b;1,5\nb;c;2,5\n", ";", ["a", "b", "1,5"]),
        ("Smith, J;Doe, K\nDoe, K;Roe, A\n", ";", ["Smith, J", "Doe, K"]),
        ("a b\tc d\n", "\t", ["a b", "c d"]),
        ("a b 1,5\nb c 2,5\n", None, ["a", "b", "1,5"]),
        ("1, 2\n2, 3\n", ",", ["1", "2"]),
        ("sep=|\na|b\n", "|", ["a", "b"]),
        ('"a b" c\n', None, ["a b", "c"]),
        ("% x\n# y\n\n1 2 # z\n", None, ["1", "2"]),
        ("#a,#b\n#b,#c\n", ",", ["#a", "#b"]),
    ],
)
def test_the_separator_and_the_first_row(
    tmp_path: Path, text: str, separator: str | None, row: list[str]
) -> None:
    found = sheet(tmp_path, text)
    assert (found.separator, found.rows[0]) == (separator, row)


def test_names_that_look_like_numbers_stay_as_they_are(tmp_path: Path) -> None:
    for names in (["007", "7"], ["+7", "7"], ["1.0", "2.0"], ["x", "7"], ["true", "false"], ["NA", "nan"]):
        table = sheet(tmp_path, "\n".join(f"{name} 1" for name in names)).frame(2, (0, 1), skip_first=False)
        assert table[0].astype(str).tolist() == names
    assert sheet(tmp_path, "10 200\n3 0\n").frame(2, (0, 1), skip_first=False)[0].tolist() == [10, 3]


@pytest.mark.parametrize("odd", ["a  b", " a b", "a b ", "a\tb", '"a" b'])
def test_one_line_with_other_blanks(tmp_path: Path, odd: str) -> None:
    table = sheet(tmp_path, f"c d\n{odd}\ne f\n").frame(2, (0, 1), skip_first=False)
    assert table.to_numpy().tolist() == [["c", "d"], ["a", "b"], ["e", "f"]]


def test_an_unneeded_zero_is_found_everywhere() -> None:
    for length in range(BLOCK - 4, BLOCK + 4):
        assert _has_signs(b"1" * length + b" 07")
        assert not _has_signs(b"1" * length + b" 0 70 7.05")
    assert _has_signs(b"07 1")


def test_errors_name_the_line(tmp_path: Path) -> None:
    found = sheet(tmp_path, "# x\na b\n\nb c d\n")
    with pytest.raises(InputError, match=r"a.txt, line 4: the line has 3 entries, but the first line has 2"):
        found.frame(2, (0, 1), skip_first=False)
    assert found.line(0, 2) == 2


def test_numbers() -> None:
    assert all(map(is_number, ["1", "-1.5", "1,5", ".5", "1e-3"]))
    assert not any(map(is_number, ["", "a", "1a", "1.2.3"]))


def test_the_text_of_a_data_frame_needs_no_file(tmp_path: Path) -> None:
    table = Sheet(tmp_path / "given", "a\tb\n1\t2\n", (), "\t").frame(2, (), skip_first=True)
    assert table.to_numpy().tolist() == [[1, 2]]
