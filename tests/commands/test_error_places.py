"""The shell shows the file and line of an error in the user's code."""

from collections.abc import Callable
from pathlib import Path

import accord
import pandas as pd
import pytest
from accord.core.error_places import place_in

CODE = """import accord, statistics

class Clumsy(accord.Negotiator):
    settles = True

    def step(self):
        self.opinion = statistics.mean([])
"""


@pytest.mark.heavy
def test_a_single_run_a_sweep_and_its_replay_name_the_line(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    Path("clumsy.py").write_text(CODE)
    for line in (
        "replay averaging rule=clumsy.py:Clumsy",
        "sweep averaging rule=clumsy.py:Clumsy --replicates 2 --workers 2 --out r",
        "replay r 1",
    ):
        assert called(*line.split()) == 1
        told = capsys.readouterr().err
        assert "one data point (clumsy.py, line 7, in step)" in told
        assert "a bug" not in told


def test_libraries_and_accord_are_no_code_of_the_user() -> None:
    clone = Path(accord.__file__).parent
    files = [clone / "mine.py", clone / "agents" / "errors.py", pd.__file__, "pandas/_libs/index.pyx"]
    lines = [f'  File "{file}", line 3, in step' for file in files]
    assert place_in("\n".join(lines)).endswith("mine.py, line 3, in step)")
    assert place_in("\n".join(lines[1:])) == place_in(None) == ""


def test_commands_name_the_failed_settings_once(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    Path("careless.py").write_text(CODE)
    for line in ("sweep averaging rule=linear,careless.py:Clumsy --replicates 3 --out r", "resume r"):
        assert called(*line.split()) == 1
        told = "".join(capsys.readouterr())
        assert told.count("3 of 6 runs failed: 3 of 3 with rule=careless.py:Clumsy") == 1
        assert told.count("one data point") == 1
        assert ("accord resume r --retry failed" in told) == (line == "resume r")
