"""The command that finds out which parameter of a model matters most."""

from collections.abc import Callable
from pathlib import Path

import pytest
from accord.analysis.questions.sensitivity import sensitivity
from accord.experiments import Result

Called = Callable[..., int]
SETTINGS = ["network=ring(n=4)", "max_steps=9", "traitors=0..1", "tolerance=0.01..0.5"]


@pytest.mark.usefixtures("blank_figures")
@pytest.mark.filterwarnings("ignore:the response is random")
def test_the_command_gives_the_answer_of_the_python_call(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("sensitivity", "averaging", *SETTINGS, "--response", "steps", "--samples", "4") == 0
    shown = capsys.readouterr().out
    factors = dict(each.split("=", 1) for each in SETTINGS)
    # finds all runs in the folder
    found = sensitivity("averaging", {**factors, "max_steps": 9}, "steps", samples=4)
    assert found.result.sessions[-1]["runs"] == []
    assert found.report.first_screen.answer[0].replace("`", "") in " ".join(shown.split())
    assert f"results  {Path('results/averaging-sobol')}\n" in shown
    assert f"report   {Path('results/averaging-sobol/sensitivity-steps.md')}\n" in shown


def test_errors_say_whether_runs_exist(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    arguments = ["sensitivity", "averaging", *SETTINGS, "--out", "a", "--samples"]
    assert called(*arguments, "0", "--response", "steps") == 2
    assert capsys.readouterr().err == "accord: samples=0 must be a whole number of at least 2 for sobol\n"
    assert called(*arguments, "2", "--response", "nodes") == 1
    assert "accord: nodes is 4 at all " in capsys.readouterr().err
    assert Result.open("a").failed.empty
