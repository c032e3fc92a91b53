"""`accord plot --robustness`, and the line that offers it."""

from collections.abc import Callable
from pathlib import Path

import accord
import pytest

Called = Callable[..., int]


@pytest.mark.heavy
def test_the_offered_command_prints_the_table_of_its_python_call(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("sweep", "averaging", "network=star", "network.n=3,4", "--out", "stars") == 0
    offer = capsys.readouterr().out.splitlines()[-1]
    assert offer == "next     accord plot stars --robustness steps"

    assert called(*offer.split()[2:], "--set", "network.n=4") == 0
    *table, _, call = capsys.readouterr().out.splitlines()
    assert call == "  accord.Result.open('stars').select(**{'network.n': [4]}).robustness('steps')"
    assert (
        table
        == str(accord.Result.open("stars").select(**{"network.n": [4]}).robustness("steps")).splitlines()
    )
    assert not Path("stars/report.md").exists()


def test_the_honest_change_is_offered_if_the_summary_shows_it(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("sweep", "market", "traitors=0,1", "conduct=bluff", "--out", "bluffs") == 0
    assert capsys.readouterr().out.splitlines()[-2:] == [
        "next     accord plot bluffs --robustness efficiency",
        "next     accord plot bluffs --robustness honest_change",
    ]


def test_nothing_is_offered_without_an_alternative(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("sweep", "averaging", "network=complete", "--out", "all") == 0
    assert "robustness" not in capsys.readouterr().out
    assert called("plot", "all", "--robustness", "steps", "--out", "report") != 0
    assert "writes no report" in capsys.readouterr().err


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_a_study_offers_no_further_runs(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    study = 'question = "How long?"\nmodel = "averaging"\n[factors]\nnetwork = "star"\n"network.n" = [3, 4]\n'
    Path("stars.toml").write_text(study)
    assert called("run", "stars.toml") == 0
    assert "--robustness" not in capsys.readouterr().out
