"""The command line: output, files and exit codes."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import typer
from accord.__main__ import app, main


def called(*arguments: str) -> int:
    with pytest.raises(SystemExit) as end:
        main(list(arguments))
    return int(end.value.code or 0)


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("command", ["", *typer.main.get_command(app).commands])  # type: ignore[attr-defined]
def test_help_teaches_by_example(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert called(*([command] if command else []), "--help") == 0
    shown = capsys.readouterr().out
    assert "Usage: accord" in shown
    assert ("Exit codes" if not command else f"accord {command}") in shown


def test_help_groups_all_commands_by_task_and_cuts_no_sentence(capsys: pytest.CaptureFixture[str]) -> None:
    assert called("--help") == 0
    listed = capsys.readouterr().out.partition("\nLook around:\n")[2].partition("Exit codes")[0]
    assert "\nRun experiments:\n  run " in listed
    assert all(f"  {name} " in listed for name in typer.main.get_command(app).commands)  # type: ignore[attr-defined]
    assert "..." not in listed


def test_a_parameter_as_an_option_gets_the_right_form(capsys: pytest.CaptureFixture[str]) -> None:
    assert called("sweep", "averaging", "--max-steps", "10") == 2
    assert "write a parameter of the model as max_steps=VALUE" in capsys.readouterr().err
    assert called("list", "--max-steps", "10") == 2
    assert "VALUE" not in capsys.readouterr().err


@pytest.mark.parametrize(
    ("arguments", "environment", "shown"),
    [
        (["--help"], {}, "Usage"),
        (["run", "--help"], {}, "Usage"),
        ([], {"_ACCORD_COMPLETE": "complete_zsh", "_TYPER_COMPLETE_ARGS": "accord run tr"}, "traitors"),
        ([], {"_ACCORD_COMPLETE": "complete_zsh", "_TYPER_COMPLETE_ARGS": "accord show w-"}, "w-msr"),
    ],
    ids=["help", "help of run", "completing a study", "completing any name"],
)
def test_help_and_completion_load_nothing_heavy(
    arguments: list[str], environment: dict[str, str], shown: str
) -> None:
    code = (
        "import sys\n"
        "from accord.__main__ import main\n"
        f"try:\n    main({arguments})\n"
        "except SystemExit:\n    pass\n"
        "heavy = {'mesa', 'pandas', 'matplotlib', 'seaborn', 'pyarrow', 'networkx', 'rich'}\n"
        "print('LOADED', *sorted(heavy & set(sys.modules)))"
    )
    done = subprocess.run(
        [sys.executable, "-c", code],
        capture_output=True,
        text=True,
        check=True,
        env={**os.environ, **environment},
    )
    assert shown in done.stdout
    assert done.stdout.splitlines()[-1] == "LOADED"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["run", "traitor"], "unknown study 'traitor'; did you mean 'traitors'?"),
        (["run", "missing.toml"], "there is no study file missing.toml"),
        (["sweep", "averagin"], "unknown model 'averagin'; did you mean 'averaging'?"),
        (["sweep", "averaging", "--set", "traitor=1"], "'traitor'"),
        (
            ["sweep", "averaging", "--set", "traitors"],
            "'traitors' is not a setting; write FACTOR=LEVELS, such as traitors=0,1,2",
        ),
        (["sweep", "averaging", "--set", "traitors=1", "traitors=2"], "traitors is set twice"),
        (["sweep", "averaging", "--set", "traitors=-1"], "must be at least 0"),
        (["sweep", "averaging", "--set", "traitors=33"], "use traitors <= 32"),
        (["sweep", "averaging", "--set", "network=ring(n=2)"], "n=2 must be at least 3"),
        (["sweep", "averaging", "--set", "network=nothing.csv"], "nothing.csv"),
        (["sweep", "averaging", "--set", "weights=constant(alpha=1)"], "alpha < 2/lambda_n"),
        (["sweep", "averaging", "--record", "everything"], "everything"),
        (
            ["sweep", "averaging", "--set", "traitors=0..2", "--where", "trators < 2"],
            "'trators' is not defined",
        ),
        (["show", "nothing"], "unknown name 'nothing'"),
        (["show", "thing:nothing"], "unknown kind 'thing'"),
        (["list", "ruels"], "unknown kind 'ruels'; did you mean 'rule'?"),
        (["sweep", "averaging", "--set", "traitors=0-3"], "write a range as traitors=0..3"),
        (["sweep", "averaging", "--set", "traitors=0:3"], "write a range as traitors=0..3"),
        (["run", "traitors", "--set", "traitors=0:3"], "write a range as traitors=0..3"),
        (["plot", "nowhere"], "nowhere"),
        (["resume", "nowhere"], "nowhere"),
    ],
)
def test_invalid_input_is_reported_in_one_line(
    arguments: list[str], message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called(*arguments) == 2
    told = capsys.readouterr()
    assert not told.out
    (line,) = told.err.splitlines()
    assert line.startswith("accord: ")
    assert message in line
    assert not Path("results").exists() or not any(Path("results").rglob("*.parquet"))


def test_misuse_of_the_command_itself_ends_with_two(capsys: pytest.CaptureFixture[str]) -> None:
    assert called("run", "traitors", "--workers", "0") == 2
    assert called("dance") == 2


def test_debug_shows_the_traceback() -> None:
    with pytest.raises(ValueError, match="unknown study"):
        main(["run", "traitor", "--debug"])


def test_a_bug_is_called_one(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    def broken(*_: object, **__: object) -> None:
        raise RuntimeError("out of cheese")

    monkeypatch.setattr("accord.experiments.plans.plan.Plan.of", broken)
    assert called("sweep", "averaging", "--out", "x") == 3
    assert (
        "accord: a bug: RuntimeError: out of cheese; --debug shows the traceback" in capsys.readouterr().err
    )


def test_too_little_memory_is_no_bug(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def large(*_: object, **__: object) -> None:
        raise MemoryError("Unable to allocate 763 MiB")

    monkeypatch.setattr("accord.experiments.plans.plan.Plan.of", large)
    assert called("sweep", "averaging", "--out", "x") == 2
    told = "not enough memory (Unable to allocate 763 MiB) for this command; use a smaller network"
    assert told in capsys.readouterr().err
