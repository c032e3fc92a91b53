"""Visitors cannot cause requests to a language model that the owner of the server has not allowed."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from accord import sweep
from accord.agents.language.scripted import ScriptedServer, scripted_server
from accord.analysis.browser.address import Address
from accord.analysis.browser.allowance import Allowance
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.site import SITE
from accord.analysis.browser.small_sweep import SmallSweep
from accord.core.errors import InputError
from accord.models import Negotiation

SETTINGS = {"domain": "pie(steps=4)", "deadline": "4", "tactic": "language-model(model=scripted)"}
RUN = Address("negotiation", SETTINGS, step=4)
OTHERS = [
    replace(RUN, seed=1),
    replace(RUN, replicate=1),
    replace(RUN, settings={**SETTINGS, "deadline": "5"}),
    replace(RUN, settings={**SETTINGS, "tactic": "language-model(model=scripted, role=poet)"}),
    Address("negotiation", {"tactics": "{0: language-model(model=scripted)}", "domain": "trade"}, step=1),
]


@pytest.fixture
def server() -> Iterator[ScriptedServer]:
    with scripted_server() as running:
        yield running


def refuses_the_others() -> None:
    for each in OTHERS:
        with pytest.raises(InputError, match="only with the settings and the seed"):
            Playback(Negotiation, each)


def test_only_the_named_run_asks_and_only_once(
    server: ScriptedServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        SITE, "allowance", Allowance(named=Address.of("negotiation", RUN.scenario(Negotiation)))
    )
    before = server.requests
    Playback(Negotiation, RUN)
    asked = server.requests
    Playback(Negotiation, RUN)
    refuses_the_others()
    assert before < asked == server.requests


def test_runs_of_the_results_folder_use_only_records(
    server: ScriptedServer, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    result = sweep("negotiation", {**SETTINGS, "deadline": 4}, out=tmp_path / "runs")
    monkeypatch.setattr(SITE, "allowance", Allowance(result.folder))
    asked = server.requests
    assert Playback(Negotiation, RUN).model.outcome()["ended"] == result.runs["ended"][0]
    refuses_the_others()
    assert server.requests == asked


def test_many_runs_never_ask(server: ScriptedServer) -> None:
    asked, playback = server.requests, Playback(Negotiation, Address("negotiation"))
    with pytest.raises(InputError, match="only with the settings and the seed"):
        list(SmallSweep(playback, {"tactic": SETTINGS["tactic"]}, 1).compute())
    assert server.requests == asked
