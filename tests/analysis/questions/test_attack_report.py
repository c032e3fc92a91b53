"""The report of a search for the worst strategy."""

import shlex
import shutil
from copy import copy
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch

import numpy as np
import pandas as pd
import pytest
from accord.analysis.labels import number
from accord.analysis.questions.attack import Attack, attack
from accord.analysis.questions.attack_report import answer, progress, theory, write_attack
from accord.analysis.questions.response import Response
from accord.analysis.statistics.endings import Outcome
from accord.experiments import Result


def test_the_report_names_the_strategy_and_a_run_that_can_be_repeated(found: Attack, tmp_path: Path) -> None:
    report, run = write_attack(found, tmp_path)
    text = report.read_text()
    assert found.table["conduct"][0] in text
    assert f"accord replay {run}" in text
    folder, place = run.rsplit(" ", 1)
    again = Result.open(folder).replay(int(place))
    assert again.outcome()["final_mean"] == found.check.runs["final_mean"][found.run]
    assert {each.name for each in tmp_path.iterdir()} == {
        ".accord-files.jsonl",
        "report.md",
        "report.html",
        "strategies.csv",
        "figures",
    }


def test_the_line_never_goes_back(found: Attack) -> None:
    ax = progress(found)
    (line,) = [each for each in ax.lines if each.get_label() == "Worst so far"]
    assert line.get_ydata()[-1] == found.strategies["value"].max()
    assert (np.diff(np.asarray(line.get_ydata(), dtype=float)) >= 0).all()


def test_the_answer_has_the_cells_of_the_table(found: Attack) -> None:
    text, *cautions = answer(found)
    assert found.table["conduct"][0] in text
    assert all(number(mean) in text for mean in found.table["mean"][:3])
    assert cautions[0] == "A better attack can exist."
    assert "clearly worse" not in text
    # traitors that want small values gain nothing from this strategy
    assert "nothing clearly worse" in answer(replace(found, smallest=True))[0]


def test_a_proof_is_a_caution_only_if_it_fails_or_covers_the_response(found: Attack) -> None:
    assert "n is 3" in theory(replace(found, unproven="n is 3"))
    proven = replace(found, proven=("validity",))
    assert theory(proven) not in answer(proven)
    assert theory(proven) in answer(replace(proven, response=Response("validity", "1", True, True)))
    assert "This is a bug in accord" in answer(replace(found, broken=("validity in run 3 of catalogue",)))[1]


SHORT = {"network": "path(n=5)", "traitors": 1, "conduct": "stubborn(value=0..9)", "max_steps": 2}
SMALL = {"budget": 3, "replicates": 1, "checks": 2}


@pytest.mark.usefixtures("blank_figures")
def test_cut_runs_do_not_show_that_agreement_is_safe(tmp_path: Path) -> None:
    found = attack("averaging", SHORT, "agreement", **SMALL, out=tmp_path)
    assert found.strategies["value_inconclusive"].tolist() == [1] * 7  # also at three weak spots
    first, _, checked, *_, last = answer(found)
    assert first == "The worst of 7 strategies is unknown, because no run decided `agreement`."
    assert "Of 6 runs" in checked
    assert last.startswith("Use a greater max_steps")
    text = write_attack(found, tmp_path)[0].read_text()
    assert first in text
    assert "| (2 inconclusive) |" in text


def test_a_strategy_that_stalls_runs_is_named_although_none_violates_the_property() -> None:
    point = {"network": "complete(n=4)", "traitors": 1, "conduct": ["silent", "random"], "max_steps": 60}
    with patch.object(Response, "outcome", _stalled_by_random):
        found = attack("averaging", point, "termination", budget=1, replicates=2, checks=4)
    assert "no run violated `termination`, but some runs did not decide it." in answer(found)[0]
    assert found.table["conduct"][0].startswith("random")
    assert found.tallies[0]["inconclusive"] == 2
    assert found.strategies.set_index("conduct")["value_inconclusive"]["random"].max() == 1
    assert any(caution.startswith("Search: Of 6 runs") for caution in answer(found))


def _stalled_by_random(_: Response, runs: pd.DataFrame) -> Outcome:
    """Return an outcome without violations. Every second run with the conduct `random` is inconclusive."""
    stalled = runs["conduct"].astype(str).str.startswith("random") & (runs["replicate"] % 2 == 0)
    return Outcome(pd.Series(0.0, index=runs.index).mask(stalled), True, {"inconclusive": stalled})


def test_a_delay_beyond_the_limit_is_a_lower_bound() -> None:
    # a traitor that says something new in each step keeps the others moving; honest parties agree in a few steps
    point = {"network": "complete(n=4)", "traitors": 1, "conduct": ["random", "silent"], "max_steps": 60}
    text = answer(attack("averaging", point, "steps", **SMALL))[0]
    assert "`steps` is at least 60" in text
    assert "Honest traitors give at least" not in text


@pytest.mark.usefixtures("blank_figures")
def test_the_commands_work_for_a_folder_with_quotes(found: Attack, tmp_path: Path) -> None:
    folder = tmp_path / """Ann's "new" results"""
    shutil.copytree(found.check.folder, folder / "check")
    report, run = write_attack(replace(found, check=Result.open(folder / "check")), folder)
    assert shlex.split(run) == [str(folder / "check"), str(found.run)]
    (line,) = (each for each in report.read_text().splitlines() if each.startswith("accord replay"))
    assert shlex.split(line)[2:] == [f"{folder.name}/check", str(found.run)]


@pytest.mark.parametrize("checks", [3, 6])
def test_the_printed_answer_needs_six_equal_differences(found: Attack, checks: int) -> None:
    check = copy(found.check)
    vars(check)["runs"] = found.check.runs.iloc[[0] * 3 * checks].reset_index(drop=True)
    text = str(replace(found, check=check, table=found.table.assign(mean_low=np.nan, mean_high=np.nan)))
    assert text.startswith("The worst of ")
    assert ("nothing clearly worse" in text) == (checks == 3)
