"""Records keep the prompts and the reading of answers with which they began.

The commit c6e0ccd0 wrote the folder in the archive against the scripted server. Its answers are empty, or have JSON
after a sentence or another code block. `answers.json` has the frame `answers` as that commit showed it.
"""

import json
from pathlib import Path
from typing import Any

import pytest
from accord.agents.language import kept_in, recorded_in, scripted_server
from accord.agents.language.scripted import any_valid
from accord.core.errors import InputError
from accord.experiments import Result, verify
from accord.experiments.maintenance.answers import check_same_answers
from accord.models import Negotiation

from ...experiments.old_folders.archives import unpack_archive

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")]

GAME: dict[str, Any] = {"domain": "pie(steps=10)", "deadline": 2, "rng": 7}
SPEAKER = {"name": "language-model", "model": "scripted"}


@pytest.fixture
def talks(tmp_path: Path) -> Path:
    unpack_archive(Path(__file__).with_name("answers_c6e0ccd0.tar.xz"), tmp_path)
    return tmp_path / "talks"


def chatty(request: dict[str, Any]) -> str:
    return " " if len(request["messages"]) == 2 else f"I think so. {any_valid(request)}"


@pytest.mark.slow
def test_released_answers_replay_without_a_server(talks: Path) -> None:
    shown = Result(talks).answers[["run", "answer", "reasoning", "outcome"]]
    assert shown.to_numpy().tolist() == json.loads(talks.with_name("answers.json").read_text())
    assert verify(talks) == []


def test_a_released_folder_continues_with_its_set_but_sends_no_empty_message(talks: Path) -> None:
    with scripted_server(chatty) as server:
        with recorded_in(talks):
            answers = Negotiation(**GAME, tactic=SPEAKER).run().recorded_answers
        assert server.requests == 3  # no try is valid
        assert server.received[1]["messages"][2]["content"] == "(no answer)"
        assert "400 characters" not in str(server.received)
        with recorded_in(talks.with_name("new")):
            Negotiation(**GAME, tactic=SPEAKER).run()
    with kept_in(answers):
        assert Negotiation(**GAME, tactic=SPEAKER).run().recorded_answers == answers
    with pytest.raises(InputError, match="second set of prompts"):
        check_same_answers([talks.with_name("new"), talks])


@pytest.mark.parametrize("has_file", [False, True])
def test_new_records_tell_the_limit_and_find_the_json(tmp_path: Path, has_file: bool) -> None:
    (file := tmp_path / "mine.toml").write_text('[negotiation]\nquestion = "Be kind. $state"')
    tactic = SPEAKER | {"prompts": str(file) if has_file else None}
    with scripted_server(chatty) as server, recorded_in(tmp_path):
        answers = Negotiation(**GAME, tactic=tactic).run().recorded_answers
    assert {len(request["messages"]) for request in server.received} == {2, 4}
    assert "only its first 400 characters" in server.received[0]["messages"][0]["content"]
    for records in (recorded_in(tmp_path), kept_in(answers)):
        with records:
            assert Negotiation(**GAME, tactic=tactic).run().recorded_answers == answers
