"""Tests of commas and other syntax in the texts of settings. Each advice must work as it is printed."""

from pathlib import Path
from typing import Any

import pytest
from accord.commands.fit import _split
from accord.commands.options import nested_levels_of
from accord.core.errors import InputError

from ..systems import split_command


@pytest.fixture(autouse=True)
def _files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("north,2024.csv", "Ann's.csv", "Bob's new.csv"):
        Path(name).touch()


def _levels(setting: str) -> Any:
    return (nested_levels_of([setting], None)[0] or {})[setting.partition("=")[0]]


def _advised(message: str, after: str) -> Any:
    (setting,) = split_command(message.rpartition(after)[2])
    return _levels(setting)


@pytest.mark.parametrize(
    "role", ["Be tough, but fair.", "tough, fair", """Don't say "no", ever""", "Pay 1,000 now"]
)
def test_a_comma_in_a_sentence_gets_a_warning(role: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert len(_levels(f"tactic.role={role}")) == 2
    assert _advised(capsys.readouterr().err, "write ") == [role]
    assert not capsys.readouterr().err


@pytest.mark.parametrize(
    ("text", "after"),
    [("north,2024.csv", "write "), ("Accept if fair", "write "), ("Smile :)", "as "), ("a=b", "as ")],
)
def test_a_misread_text_is_refused_with_its_spelling(text: str, after: str) -> None:
    with pytest.raises(InputError) as refusal:
        _levels(f"factor={text}")
    assert _advised(str(refusal.value), after) == [text]


@pytest.mark.parametrize(
    "text",
    ["karate, ring(n=9, k=2)", "a(x=1) + b, c", "1e-3, 1e-2", "True, False", "Ann's.csv,Bob's new.csv"],
)
def test_usual_levels_get_no_warning(text: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert len(_levels(f"factor={text}")) == 2
    assert not capsys.readouterr().err


def test_a_competing_setting_can_have_such_texts() -> None:
    found = _split(r"""network=Ann's.csv role="Tough, fair" 'a=ring(n=9)' b='my data\new.csv' c='1,2'""")
    assert found == ["network=Ann's.csv", 'role="Tough, fair"', "a=ring(n=9)", r"b=my data\new.csv", "c=1,2"]
