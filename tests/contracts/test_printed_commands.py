"""Every command that accord prints works when a user pastes it into a shell."""

import ast
import re
import shlex
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path

import accord
import pytest
from accord.__main__ import app, main

FOLDER = """Ann's "new" $results"""
_ROOT = Path(accord.__file__).parent
_LAYERS = ("core", "agents", "models", "experiments", "analysis", "commands")
_NAMES = "|".join(each.callback.__name__ for each in app.registered_commands if each.callback)
_BEFORE_ARGUMENT = re.compile(
    rf"(?:\baccord (?:{_NAMES})(?: \.| --[\w-]+| [A-Z]+)*|--(?:model|results|out)) \Z"
)
_SAFE = {
    ("commands/attack.py", "worst"),  # a result of `command`
    ("commands/fit.py", "run"),  # a result of `command`
    ("analysis/reports/report.py", "example"),  # options with names from the catalogue
}


def _raw_arguments(source: str) -> Iterator[str]:
    """Yield each expression that an f-string or a sum puts after the words of a command."""
    for node in ast.walk(ast.parse(source)):
        parts = node.values if isinstance(node, ast.JoinedStr) else []
        parts = [node.left, node.right] if isinstance(node, ast.BinOp) else parts
        for text, value in pairwise(parts):
            text = text.values[-1] if isinstance(text, ast.JoinedStr) else text
            if isinstance(text, ast.Constant) and _BEFORE_ARGUMENT.search(str(text.value)):
                found = ast.unparse(value.value if isinstance(value, ast.FormattedValue) else value)
                yield from () if found.startswith("command(") else [found]


def _printed(words: list[str], capsys: pytest.CaptureFixture[str]) -> str:
    with pytest.raises(SystemExit) as end:
        main(words)
    assert not end.value.code
    return capsys.readouterr().out


def _run_all(text: str, capsys: pytest.CaptureFixture[str]) -> list[str]:
    """Run the commands in a text that end their line, and return their names."""
    found = [
        shlex.split(each) for each in re.findall(r"accord ((?:plot|merge|replay) .*)$", text, re.MULTILINE)
    ]
    for words in found:
        _printed(words, capsys)
    return [words[0] for words in found]


def test_the_search_finds_raw_arguments() -> None:
    source = """f"use accord resume {a}"; "accord replay . --model " + b; f"accord plot {command(c)}" """
    assert sorted(_raw_arguments(source)) == ["a", "b"]


def test_no_source_puts_a_raw_argument_into_a_command() -> None:
    files = [*_ROOT.glob("*.py"), *(each for layer in _LAYERS for each in (_ROOT / layer).rglob("*.py"))]
    sources = {each.relative_to(_ROOT).as_posix(): each.read_text(encoding="utf-8") for each in files}
    found = {
        (name, each)
        for name, source in sources.items()
        if re.search(rf"accord ({_NAMES}) |--(model|results|out) ", source)
        for each in _raw_arguments(source)
    }
    assert found == _SAFE


@pytest.mark.usefixtures("blank_figures")
def test_the_next_commands_work(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    sweep = ["sweep", "averaging", "network=ring(n=4)", "max_steps=2", "--replicates", "1", "--workers", "1"]
    assert _run_all(_printed([*sweep, "--out", FOLDER], capsys), capsys) == ["plot"]
    assert _run_all(_printed([*sweep, "--out=-parts 2", "--part", "1/1"], capsys), capsys) == ["merge"]
