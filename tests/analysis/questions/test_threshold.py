"""Thresholds: known answers, the full grid, interrupted searches, and invalid questions."""

from pathlib import Path
from shutil import rmtree
from typing import Any

import numpy as np
import pytest
from accord.analysis.questions.threshold import Threshold, threshold
from accord.analysis.questions.threshold_report import answer
from accord.core.errors import InputError
from accord.experiments import Result
from accord.experiments.studies import studies

# With these traitors, the protocol tolerates f of 10 parties if 10 >= 3f + 1. It fails in most runs with f = 4.
COLLUDING = {
    "protocol": "berman-garay-perry",
    "network.n": 10,
    "conduct": "colluding",
    "placement": "random",
    "max_steps": 100,
}
STUDY = studies["byzantine-threshold"].but(factors=COLLUDING, where="traitors > -1")


@pytest.fixture(scope="module")
def found(tmp_path_factory: pytest.TempPathFactory) -> Threshold:
    return threshold(STUDY, "traitors", out=tmp_path_factory.mktemp("search"))


@pytest.mark.heavy
def test_a_tenth_of_the_runs_gives_the_threshold_of_the_full_grid(found: Threshold) -> None:
    runs = STUDY.run().runs
    shares = (runs["agreement"] == "held").groupby(runs["traitors"]).mean()
    first = int(shares.index[shares < 0.5].min())
    row = found.table.iloc[0]
    assert (row["threshold"], row["threshold_low"], row["threshold_high"]) == (first, first, first)
    assert row["theory"] == 4 == first
    assert found.grid == len(runs) == 600
    assert found.runs <= 60


def test_print_shows_the_table(found: Threshold) -> None:
    names, values = (line.split() for line in str(found).splitlines()[:2])
    row = dict(zip(names, values, strict=True))
    assert (row["threshold"], row["trend"], row["theory"]) == ("4.0", "falls", "4.0")


def test_all_runs_of_a_search_have_different_random_numbers(found: Threshold) -> None:
    assert found.folder is not None
    seeds = [Result.open(each).runs["seed"] for each in sorted((found.folder / "rounds").iterdir())]
    assert len({each.iloc[0] for each in seeds}) == len(seeds) > 5


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_an_interrupted_search_continues(found: Threshold) -> None:
    assert found.folder is not None
    rounds = sorted((found.folder / "rounds").iterdir())
    kept = [file for each in rounds[:-3] for file in each.glob("runs-*.parquet")]
    times = [file.stat().st_mtime_ns for file in kept]
    for each in rounds[-3:]:
        rmtree(each)
    again = threshold(STUDY, "traitors", out=found.folder)
    assert again.table.equals(found.table)
    assert [file.stat().st_mtime_ns for file in kept] == times
    with pytest.raises(InputError, match=r"another search: target was 0\.5 and is now 0\.4"):
        threshold(STUDY, "traitors", target=0.4, out=found.folder)


@pytest.mark.heavy
def test_real_numbers_and_a_second_factor_give_a_curve(tmp_path: Path) -> None:
    settings = {"attack": "double-spend", "delay": 0, "share": "0.05..0.45..0.05", "confirmations": [1, 6]}
    curve = threshold(
        "chain", "share", response="double_spent", factors=settings, runs=60, confidence=0.6, out=tmp_path
    )
    # Rosenfeld's law: with 1 and 6 confirmations, half of all attacks succeed at these shares
    assert curve.table["theory"].tolist() == pytest.approx([0.25, 0.4], abs=0.02)
    assert curve.table["trend"].tolist() == ["rises", "rises"]
    assert (np.diff(curve.table["threshold"]) > 0).all()
    assert curve.table["threshold"].between(curve.table["threshold_low"], curve.table["threshold_high"]).all()
    assert {each.name for each in (tmp_path / "figures").iterdir()} == {"threshold.png", "threshold.pdf"}


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_a_constant_response_is_reported_and_its_runs_are_kept(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="stays above the target"):
        threshold(
            "averaging",
            "traitors",
            factors={"network": "complete(n=5)", "traitors": [0, 1], "conduct": "honest"},
            confidence=0.5,
            out=tmp_path,
        )
    assert "above" in (tmp_path / "report.md").read_text()


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"target": 1}, "target=1 must lie between 0 and 1"),
        ({"confidence": 95}, "confidence=95 must lie between 0 and 1"),
        ({"runs": 0}, "runs=0 must be an integer of at least 1"),
        ({"runs": 5}, "runs=5, but the intervals for the target 0.5 need at least 10 runs"),
        ({"replicates": 1}, "a tenth of the 6 runs of the full grid is 0 runs"),
        ({"factor": "protocol"}, "protocol has one level"),
        ({"factor": "conduct", "factors": {"conduct": ["silent", "random"]}}, "not numbers, such as silent"),
        ({"factor": "pace"}, "'pace' is not a factor of this study"),
        ({"response": "agreed"}, "the response 'agreed' cannot be evaluated"),
        ({"response": "steps"}, "'steps' is not true or false; write a comparison, such as 'steps > ...'"),
        ({"by": "conduct"}, "by='conduct' is not another factor with several numbers"),
        ({"where": "traitors == 2"}, "leaves one level of traitors"),
        ({"factors": {"traitors": [0, 11]}}, "traitors=11"),
    ],
)
def test_an_invalid_question_starts_no_run(changes: dict[str, Any], message: str, tmp_path: Path) -> None:
    with pytest.raises(InputError) as error:
        threshold(STUDY, **{"factor": "traitors", "out": tmp_path, **changes})
    assert message in str(error.value)
    assert not [*tmp_path.iterdir()]


@pytest.mark.heavy
def test_the_response_can_use_a_value_at_a_step() -> None:
    # the range is below 0.9 at step 3
    factors = {"network": "path(n=5)", "initial": "given(values=[0, 0, 0, 0, 1])", "max_steps": range(1, 7)}
    late = threshold(
        "averaging", "max_steps", response="range@3 < 0.9 and max_steps > 4", factors=factors, runs=60
    )
    assert late.table[["threshold", "trend"]].to_numpy().tolist() == [[5, "rises"]]


PATH = {"network": "path(n=5)", "initial": "given(values=[0, 0, 0, 0, 1])", "max_steps": range(1, 7)}


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_cut_runs_make_no_threshold(tmp_path: Path) -> None:
    # the range falls in each step, but only the longest runs reach step 6
    question: dict[str, Any] = {"response": "range@6 < range@2", "factors": PATH, "runs": 30}
    found = threshold("averaging", "max_steps", **question, out=tmp_path)
    row = found.table.iloc[0]
    assert (row["trend"], np.isnan(row["threshold"])) == ("undecided", True)
    assert found.shares.query("runs > 0")["max_steps"].tolist() == [6]
    assert row["inconclusive"] == found.shares["undecided"].sum() == found.runs - row["runs"] > 0
    assert answer(found) == ["no threshold is known, because too few runs decided it"]
    assert "Use a greater max_steps" in (tmp_path / "report.md").read_text()
    assert threshold("averaging", "max_steps", **question, out=tmp_path).table.equals(found.table)


@pytest.mark.heavy
def test_a_response_that_no_run_decides_has_advice() -> None:
    with pytest.raises(
        InputError, match=r"no run decided 'agreement'.*greater max_steps.*agreement == 'held'"
    ):
        threshold("averaging", "max_steps", factors=PATH, runs=20)
