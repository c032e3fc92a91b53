"""The command with which a person negotiates in the terminal."""

from collections.abc import Callable
from io import StringIO
from pathlib import Path

import pytest
from accord.analysis.browser.reopening import reopened
from accord.experiments import Result
from accord.models.catalogue import models

Called = Callable[..., int]
GAME = ("play", "negotiation", "domain=pie(steps=10)", "deadline=6", "tactic=person")


def test_a_game_explains_invalid_input_is_stored_and_is_never_reused(
    called: Called, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    typed = "accept\nofer 1\no 0.85\no 1 2\nw 0.7\no share=0.8 # It's fair\na\n"
    monkeypatch.setattr("sys.stdin", StringIO(typed + "leave\n"))
    assert called(*GAME) == 0
    out = capsys.readouterr().out
    for each in (
        *("no offer to accept", "unknown command 'ofer'", "has no value 0.85", "one value for each issue"),
        "would give you 0.7 points",
        """you offered share=0.8 (0.8 points for you): "It's fair\"""",
        *(
            "Deal in round 2",
            "Nash bargaining solution is share=0.5",
            f"accord replay {Path('results/game-1')} 0",
        ),
    ):
        assert each in out
    assert called("replay", "results/game-1", "0") == 0
    assert reopened(Result.open("results/game-1"), 0, models).moves == ("8:It's fair", "accept")
    assert called(*GAME) == 0
    assert Result.open("results/game-2").runs["ended"][0] == "left"
    assert called(*GAME, "--out", "results/game-1") == 2


def test_the_end_of_the_input_leaves_no_folder(
    called: Called, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("sys.stdin", StringIO("o 1\n"))
    assert called(*GAME) == 130
    assert "the input ended before the end of the game" in capsys.readouterr().err
    assert not Path("results/game-1").exists()


def test_a_game_needs_a_person_and_a_person_needs_a_game(
    called: Called, capsys: pytest.CaptureFixture[str]
) -> None:
    assert called("play", "negotiation") == 2
    assert "no party is a person" in capsys.readouterr().err
    assert called("sweep", *GAME[1:]) != 0
    assert "accord play negotiation" in "".join(capsys.readouterr())
