"""The report of a search for the worst strategy."""

import shlex
import shutil
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.attack import Attack, attack
from accord.analysis.questions.attack_report import answer, progress, theory, write_attack
from accord.analysis.questions.response import Response
from accord.analysis.statistics.endings import Outcome
from accord.experiments import Result


@pytest.mark.slow
def test_the_report_names_the_strategy_and_a_run_that_can_be_repeated(found: Attack, tmp_path: Path) -> None:
    report, run = write_attack(found, tmp_path)
    text = report.read_text()
    assert found.table["conduct"][0] in text
    assert f"accord replay {run}" in text
    folder, number = run.rsplit(" ", 1)
    again = Result.open(folder).replay(int(number))
    assert again.outcome()["final_mean"] == found.check.runs["final_mean"][found.run]
    assert {each.name for each in tmp_path.iterdir()} == {"report.md", "strategies.csv", "figures"}


def test_the_line_never_goes_back(found: Attack) -> None:
    ax = progress(found)
    (line,) = [each for each in ax.lines if each.get_label() == "Worst so far"]
    assert line.get_ydata()[-1] == found.strategies["value"].max()
    assert (np.diff(np.asarray(line.get_ydata(), dtype=float)) >= 0).all()


def test_answers_in_words(found: Attack) -> None:
    first, second, third = answer(found)
    assert third == "Final check: Of 9 runs, 9 were cut by a limit."
    assert first.startswith("With the worst of 24 strategies, `conduct='stubborn(value=")
    assert second.startswith("With the worst conduct of the catalogue and its default parameters, `stubborn`")
    # traitors that want small values gain nothing from this strategy
    assert "nothing that is significantly worse" in answer(replace(found, smallest=True))[2]


def test_theory_in_words(found: Attack) -> None:
    assert theory(found) == "accord knows no proof that limits the damage."
    assert theory(replace(found, unproven="n is 3")) == "No proof covers all of these strategies: n is 3."
    assert "cannot violate `validity`. No run did." in theory(replace(found, proven=("validity",)))
    assert "cannot violate `a`, `b` or `c`." in theory(replace(found, proven=("a", "b", "c")))
    assert "This is a bug in accord" in theory(replace(found, broken=("validity in run 3 of catalogue",)))


SHORT = {"network": "path(n=5)", "traitors": 1, "conduct": "stubborn(value=0..9)", "max_steps": 2}
SMALL = {"budget": 3, "replicates": 1, "checks": 2}


@pytest.mark.slow
@pytest.mark.usefixtures("blank_figures")
def test_cut_runs_do_not_show_that_agreement_is_safe(tmp_path: Path) -> None:
    found = attack("averaging", SHORT, "agreement", **SMALL, out=tmp_path)
    assert found.strategies["value_inconclusive"].tolist() == [1] * 4
    first, *others, last = answer(found)
    assert first == (
        "No run decided `agreement`, so the worst of 4 strategies is unknown. "
        "The strategies are the 3 of the budget, and 1 conduct with default parameters."
    )
    assert "2 were inconclusive" in others[0]
    assert last.startswith("Use a greater max_steps")
    assert first in write_attack(found, tmp_path)[0].read_text()


@pytest.mark.slow
def test_a_strategy_that_stalls_runs_is_named_although_none_violates_the_property() -> None:
    point = {"network": "complete(n=4)", "traitors": 1, "conduct": ["silent", "random"], "max_steps": 60}
    with patch.object(Response, "outcome", _stalled_by_random):
        found = attack("averaging", point, "termination", budget=1, replicates=2, checks=4)
    first, worst, _, search, *_ = answer(found)
    assert first.startswith("No run violated `termination`, but some runs did not decide it.")
    assert worst.startswith("The worst strategy, `conduct=random")
    assert "2 were inconclusive" in worst
    assert search.startswith("Search: Of 6 runs")
    assert "`conduct=random placement=random` has the most undecided runs, 1 of 2." in search


def _stalled_by_random(_: Response, runs: pd.DataFrame) -> Outcome:
    """Return an outcome without violations. Every second run with the conduct `random` is inconclusive."""
    stalled = runs["conduct"].astype(str).str.startswith("random") & (runs["replicate"] % 2 == 0)
    return Outcome(pd.Series(0.0, index=runs.index).mask(stalled), True, {"inconclusive": stalled})


@pytest.mark.slow
def test_a_delay_beyond_the_limit_is_a_lower_bound() -> None:
    # a traitor that says something new in each step keeps the others moving; honest parties agree in a few steps
    point = {"network": "complete(n=4)", "traitors": 1, "conduct": ["random", "silent"], "max_steps": 60}
    first, second, *_ = answer(attack("averaging", point, "steps", **SMALL))
    assert "`steps` is at least 60" in first
    assert "it is at least" not in second


@pytest.mark.usefixtures("blank_figures")
def test_the_commands_work_for_a_folder_with_quotes(found: Attack, tmp_path: Path) -> None:
    folder = tmp_path / """Ann's "new" results"""
    shutil.copytree(found.check.folder, folder / "check")
    report, run = write_attack(replace(found, check=Result.open(folder / "check")), folder)
    assert shlex.split(run) == [str(folder / "check"), str(found.run)]
    (line,) = (each for each in report.read_text().splitlines() if each.startswith("accord replay"))
    assert shlex.split(line)[2:] == [f"{folder.name}/check", str(found.run)]
