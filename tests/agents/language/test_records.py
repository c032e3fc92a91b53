"""Records: where answers are kept, and which run counts them."""

import json
from pathlib import Path

import pytest
from accord.agents.language.asking import ask
from accord.agents.language.records import Usage, kept_in, key_of, recorded_in
from accord.agents.language.scripted import scripted_server
from accord.models import Negotiation

pytestmark = pytest.mark.quick

SETTINGS = {"tactic": "language-model(model=scripted)", "deadline": 4}


def test_the_key_is_the_checksum_of_the_sorted_request() -> None:
    assert key_of({}) == "44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a"
    assert key_of({"a": 1, "b": 2}) == key_of({"b": 2, "a": 1}) != key_of({"a": 1, "b": 3})


def test_each_place_has_its_own_answers(tmp_path: Path) -> None:
    with recorded_in(tmp_path):
        assert ask({}, lambda _: "folder") == "folder"
        with kept_in({}):
            assert ask({}, lambda _: "dict") == "dict"
    with recorded_in(tmp_path):
        assert ask({}, lambda _: "again") == "folder"


def test_a_usage_counts_equal_requests_once_and_includes_inner_runs() -> None:
    with kept_in({}), Usage() as outer:
        ask({"n": 1}, str)
        with Usage() as inner:
            ask({"n": 1}, str)
            ask({"n": 2}, str)
        ask({"n": 3}, str)
    assert (outer.counts["requests"], inner.counts["requests"]) == (3, 2)


def test_a_model_keeps_its_records_and_passes_them_on_with_its_seed(tmp_path: Path) -> None:
    with recorded_in(tmp_path):
        model = Negotiation(**SETTINGS, rng=5)
    with scripted_server() as server:
        while model.running:
            model.step()
    assert model.recorded().run["requests"] == server.requests == len([*tmp_path.glob("answers/*")]) > 0
    assert Negotiation(model.scenario, rng=model.seed).run().recorded() == model.recorded()
    with kept_in(json.loads(json.dumps(model.recorded_answers))):
        assert Negotiation(**SETTINGS, rng=5).run().recorded() == model.recorded()


def test_runs_without_speakers_have_no_counts() -> None:
    model = Negotiation(deadline=4, rng=1).run()
    assert "requests" not in model.recorded().run
    assert model.recorded_answers == {}


def test_the_dialogue_has_no_lone_surrogate() -> None:
    with kept_in({}), Usage() as usage:
        ask({"model": "m"}, lambda _: "Bye \ud83d \U0001f600")
    assert usage.dialogue[0]["answer"] == "Bye ? \U0001f600"
