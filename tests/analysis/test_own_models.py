"""A user's model gets the figures, views and theory that are true of it, and no others."""

import json
import re
import sys
from pathlib import Path

import accord
import numpy as np
import pytest
from accord.__main__ import main
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.views import fitting
from accord.experiments.user_code.loading import load_model

HERE = Path(__file__).parent / "own_models"
PAGE = Path(accord.__file__).resolve().parent / "docs" / "own-parts.md"


@pytest.fixture(scope="module")
def gossip(tmp_path_factory: pytest.TempPathFactory) -> str:
    """The model of the manual, in a file of its own."""
    block = next(
        each for each in re.findall(r"```python\n(.*?)```", PAGE.read_text(), re.DOTALL) if "Gossip" in each
    )
    path = tmp_path_factory.mktemp("gossip") / "gossip.py"
    path.write_text(block.partition("\ngossip = ")[0])
    return f"{path}:Gossip"


@pytest.fixture(params=["gossip", "voters", "bounded"])
def own(request: pytest.FixtureRequest) -> str:
    if request.param == "gossip":
        return request.getfixturevalue("gossip")
    return f"{HERE / request.param}.py:{request.param.title()}"


FIGURES = {"Gossip": {"disagreement"}, "Voters": set(), "Bounded": {"disagreement"}}
WITH_MODEL = {
    "Gossip": {"disagreement", "opinion-network", "trajectories"},
    "Voters": set(),
    "Bounded": {"disagreement", "opinion-network", "trajectories"},
}
VIEWS = {
    "Gossip": ["Network", "Opinions over time", "Disagreement"],
    "Voters": ["Network", "Opinions over time"],
    "Bounded": ["Network", "Opinions over time", "Disagreement"],
}


def run(capsys: pytest.CaptureFixture[str], *words: str) -> str:
    with pytest.raises(SystemExit) as end:
        main([*words])
    told = capsys.readouterr()
    assert not end.value.code, told.err
    return told.out


def offered(told: str, kind: str) -> set[str]:
    fits = re.search(rf"^{kind}s +available: (.*); select one with --{kind} NAME$", told, re.MULTILINE)
    return set(fits[1].split(", ")) if fits else set()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_plot_offers_what_is_true_of_the_model(
    own: str, tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    name = own.rpartition(":")[2]
    run(capsys, "sweep", own, "--replicates", "2", "--out", str(tmp_path / "runs"))
    with monkeypatch.context() as fresh:  # as in a new process, which has not imported the model
        fresh.delitem(sys.modules, load_model(own).__module__)
        told = run(capsys, "plot", str(tmp_path / "runs"))
    assert offered(told, "figure") == FIGURES[name]
    assert offered(told, "measure") == set()
    told = run(capsys, "plot", str(tmp_path / "runs"), "--model", own)
    assert offered(told, "figure") == WITH_MODEL[name]
    with pytest.raises(SystemExit, match="1"):
        main(["plot", str(tmp_path / "runs"), "--figure", "disagreement", "--measure", "contraction"])
    assert "contraction is not available: measure contraction needs a model" in capsys.readouterr().err
    report = (tmp_path / "runs" / "report.md").read_text()
    assert "needs a model that declares" in report
    assert "spectral rate" not in report


def test_watch_shows_what_the_model_has(own: str) -> None:
    kind = load_model(own)
    playback = Playback(kind, Address("own", seed=1))
    assert [view.title for view in fitting(playback.model)] == VIEWS[kind.__name__]
    for step in (0, 2, 10**6):
        playback.go(step)
        for view in fitting(playback.model):
            assert "theory" not in json.dumps(view(playback), default=float).lower()


def test_parties_are_coloured_by_their_votes() -> None:
    playback = Playback(load_model(f"{HERE / 'voters.py'}:Voters"), Address("own", seed=1))
    network = next(view for view in fitting(playback.model) if view.title == "Network")(playback)
    held = [
        point["value"][3] if isinstance(point, dict) else point[3] for point in network["series"][1]["data"]
    ]
    assert np.array_equal(held, playback.model.votes)
