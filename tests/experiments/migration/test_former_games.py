"""Folders of 0.14.0 keep their price ranges, tactics, deadlines, grids and step limits."""

import pandas as pd
import pytest
from accord import Result

from ..old_folders.archives import unpack_archive

RESULTS = ("steps", "deals", "issue_price", "issue_share", "messages")


@pytest.fixture(scope="module")
def folders(tmp_path_factory):
    place = tmp_path_factory.mktemp("games")
    unpack_archive("0140_games", place)
    return place


@pytest.mark.filterwarnings("ignore::accord.experiments.replays.replaying.VersionWarning")
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
@pytest.mark.parametrize(
    "name",
    [
        pytest.param("small", id="lopsided range"),
        pytest.param("mixed", id="default and derived ranges"),
        pytest.param("dotted", id="swept value"),
        pytest.param("frame2", id="limits from a table"),
        pytest.param("proc", id="procedures"),
        pytest.param("rub", id="impatience"),
        pytest.param("rub2", id="typed grids"),
        pytest.param("dead", id="long deadline"),
        pytest.param("market", id="many periods"),
        pytest.param("srv", id="many commands"),
        pytest.param("gen", id="long protocol"),
    ],
)
def test_runs_replay_as_stored(folders, name):
    result = Result.open(folders / name)
    stored = result.runs.filter(RESULTS)
    models = [result.replay(run).run() for run in result.runs["run"]]
    replayed = pd.DataFrame([{**model.outcome(), "steps": model.clock} for model in models])
    pd.testing.assert_frame_equal(replayed[stored.columns].astype(float), stored.astype(float))


def test_ordinary_trade_gets_no_range(folders):
    assert "domain.low" not in Result.open(folders / "usual").runs
