"""The command that finds a threshold."""

from collections.abc import Callable
from pathlib import Path

import pytest

QUICK = ["network=complete(n=7)", "conduct=stubborn(value=2)", "--confidence", "0.5"]


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_threshold_names_the_level_and_the_report(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("threshold", "averaging", "traitors=0..3", *QUICK, "--response", "tolerated") == 0
    runs, _, answer, *_, report, _ = capsys.readouterr().out.splitlines()
    assert answer == "answer   At traitors = 1 (50 % interval: only 1)."
    assert runs.endswith("of the 400 runs of the full grid")
    assert report == f"report   {Path('results/threshold/averaging/report.md')}"
    assert "traitors = 1" in Path("results/threshold/averaging/report.md").read_text()


def test_a_target_outside_the_range_is_invalid(
    called: Callable[..., int], capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("threshold", "traitors", "--target", "50") == 2
    assert "target=50.0 must lie between 0 and 1" in capsys.readouterr().err
