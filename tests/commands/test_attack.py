"""The command that searches for the worst strategy of traitors."""

from collections.abc import Callable
from pathlib import Path

import pytest

Called = Callable[..., int]


@pytest.mark.usefixtures("blank_figures")
def test_attack_writes_a_run_file_that_replay_reads(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    point = ["traitors=1", "network=complete(n=3)", "allow_below_bound=true", "f=0"]
    size = ["--budget", "3", "--replicates", "1", "--checks", "2"]
    assert called("attack", "generals", *point, "--response", "agreement", *size) == 0
    *told, report, _, following = capsys.readouterr().out.splitlines()
    assert "of the runs violated agreement" in " ".join(" ".join(told).split())
    assert "No proof covers all of these strategies: " in Path(report.removeprefix("report   ")).read_text()
    assert called(*following.removeprefix("next     accord ").split()) == 0
    assert "agreement      violated" in capsys.readouterr().out


def test_a_missing_response_is_one_line(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    assert called("attack", "averaging", "traitors=1") == 2
    told = capsys.readouterr().err
    assert told.startswith("accord: the response is missing; choose one of agreement, ")
    assert told.count("\n") == 1
    assert not Path("results").exists()
