"""The lines and cautions that version 0.14.0 stored as finished texts."""

import json

import accord
import pytest
from accord.analysis.reports.choices import read_stored_choices
from accord.experiments import Result

pytestmark = pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")


def reopen(result, **entries):
    path = result.folder / "manifest.json"
    path.write_text(json.dumps(json.loads(path.read_text(encoding="utf-8")) | entries), encoding="utf-8")
    return Result.open(result.folder)


@pytest.fixture
def result(tmp_path):
    networks = ["ring(n=10)", "petersen", "karate"]
    return accord.sweep("averaging", network=networks, max_steps=1, workers=1, out=tmp_path / "runs")


@pytest.mark.parametrize("brief", [False, True])
def test_the_traitors_are_named_once_although_the_brief_line_has_advice(result, brief):
    rest = "Assumptions: `rule=linear`."
    full = f"Traitors: `stubborn` (default). {rest}"
    advised = f'Traitors: `stubborn` (default; also try `conduct="byzantine"`). {rest}'
    old = reopen(result, choices={"full": [full], "brief": [advised], "threshold": [""]})
    assert read_stored_choices(old, brief=brief) == [full]


def test_a_selection_with_one_network_size_loses_the_caution_about_sizes(result):
    text = "network.n does not apply to karate, which keeps its 34 nodes"
    stored = {"text": text, "kind": "decisive-setting", "subject": "", "results": [], "points": []}
    old = reopen(result, cautions=[stored])
    assert text in old.cautions
    assert text not in old.select(network=["ring(n=10)", "petersen"]).cautions


def test_idle_slander_concerns_all_results(result):
    text = "conduct=slander has no effect without accusations"
    stored = {"text": text, "kind": "idle-setting", "subject": "conduct=slander", "results": ["stolen"]}
    caution = reopen(result, cautions=[stored | {"points": []}]).cautions[0]
    assert (caution, caution.results) == (text, ())
