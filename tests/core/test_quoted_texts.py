"""Tests of apostrophes, quotes and backslashes in text forms."""

from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.core.text_form import parse_text_form, text_to_value, written
from accord.models import Averaging
from hypothesis import given
from hypothesis import strategies as st

from ..systems import skip_on_windows


@pytest.mark.parametrize(
    "path", [r"C:\Users\ann\net.csv", r"data\new.csv", r"\\nas\team\net.csv", r"C:\Ann's\tables\a.csv"]
)
def test_a_path_keeps_its_backslashes(path: str) -> None:
    for text in (f"'{path}'", f'"{path}"', path, repr(path)):
        assert parse_text_form(f"file(path={text})")[2] == {"path": path}
        assert parse_text_form(f"file({text})")[1] == [path]


@pytest.mark.parametrize(
    ("inside", "meant"),
    [
        ("path=Ann's.csv, weight=Bob's", {"path": "Ann's.csv", "weight": "Bob's"}),
        ("path='Ann's, old.csv'", {"path": "Ann's, old.csv"}),
        ("path=2024#1.csv", {"path": "2024#1.csv"}),
        ('role=a 5" disk', {"role": 'a 5" disk'}),
        # released versions read these texts in the same way
        ("role=Don't give in, don't lie", {"role": "Don't give in, don't lie"}),
        (r"role='one\nsee two.txt'", {"role": "one\nsee two.txt"}),
        (r"path=r'data\new, old.csv'", {"path": r"data\new, old.csv"}),
        ("role='yes' or 'no'", {"role": "'yes' or 'no'"}),
    ],
)
def test_apostrophes_in_words_are_letters(inside: str, meant: dict[str, Any]) -> None:
    assert parse_text_form(f"part({inside})")[2] == meant


@given(st.text("an'\"\\, =()[]{}#:\n\tr1U+", max_size=8))
def test_every_written_text_is_read_back(text: str) -> None:
    assert parse_text_form(f"part(a={written(text)}, b={written([{text: text}])})")[2] == {
        "a": text,
        "b": [{text: text}],
    }


@skip_on_windows("Windows allows no tab or backslash in the name of a file")
def test_an_existing_file_decides_what_a_backslash_means(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("a\tb.csv", r"data\new.csv"):
        Path(name).write_text("source,target\nAnn,Bob\n")
    assert text_to_value(r"'a\tb.csv'", is_path=True) == "a\tb.csv"
    assert text_to_value(r"'data\new.csv'") == r"data\new.csv"


def test_a_path_with_brackets_can_get_a_parameter(tmp_path: Path) -> None:
    path = tmp_path / "Ann's (1).csv"
    path.write_text("source,target\nAnn,Bob\n")
    given: dict[str, Any] = {"network": str(path), "network.weight": None}
    assert Averaging(**given).network.n == 2


def test_a_comma_in_a_bare_text_gets_advice() -> None:
    with pytest.raises(InputError, match=r'in quotes: role="Be tough, calm, and fair\."$'):
        parse_text_form("language-model(role=Be tough, calm, and fair., model=m)")
