"""Summaries and captions state the default limit of steps if runs reach it, without a caution."""

import json

import mesa
import pytest
from accord import Result, sweep
from accord.analysis.reports.circumstances import describe_circumstances
from accord.analysis.runs.setting_columns import find_model_class
from accord.analysis.vocabulary.setting_sentences import state_settings


class Walk(mesa.Model):
    def __init__(self, end=5, max_steps=20, rng=None):
        super().__init__(rng=rng)
        self.end = end
        self.place = 0
        self.datacollector = mesa.DataCollector({"place": "place"})
        self.datacollector.collect(self)

    def step(self):
        self.place += self.random.random() / (self.end > 0)
        self.datacollector.collect(self)
        self.running = self.steps < self.end


class Endless(Walk):
    def __init__(self, rng=None):
        super().__init__(end=5000, rng=rng)


def list_texts(result):
    texts = [str(result.summary("place")), result.plot("place").caption, result.latex("place")]
    return [" ".join(str(text).split()).lower() for text in texts]


@pytest.mark.parametrize(("ends", "subject"), [([40, 50], "all runs"), ([5, 7, 50], "2 of 6 runs")])
def test_the_limit_is_stated_once_without_a_caution(ends, subject, capsys):
    result = sweep(Walk, end=ends, replicates=2)
    summary, caption, table = list_texts(result)
    assert f"{subject} reached the default limit of 20 steps (max_steps)." in summary
    assert f"{subject} reached the default limit of 20 steps." in caption
    note = table[table.index("means of") :]
    assert [text.count("limit of 20 steps") for text in (summary, caption, note)] == [1, 1, 1]
    assert result.cautions == []
    assert "caution" not in summary
    assert "limit" not in "".join(capsys.readouterr())


def test_a_limit_that_no_run_reaches_is_not_stated():
    assert not any("default limit" in text for text in list_texts(sweep(Walk, end=[5, 19], replicates=2)))


def test_a_typed_limit_is_no_default():
    result = sweep(Walk, end=[5, 50], max_steps=20)
    assert describe_circumstances(result) == []
    assert [caution.kind for caution in result.cautions] == ["cut-runs"]


def test_a_constructor_without_a_limit_gets_that_of_accord():
    assert describe_circumstances(sweep(Endless)) == [
        "The run reached the default limit of 1,000 steps (`max_steps`)."
    ]


def test_only_the_finished_runs_of_a_selection_count():
    result = sweep(Walk, end=[0, 5, 50], replicates=2)
    assert "2 of 4 finished runs reached" in state_settings(result, result.runs).write()
    assert "All finished runs reached" in describe_circumstances(result.select(end=[0, 50]))[0]
    assert describe_circumstances(result.select(end=5)) == []


def test_a_folder_knows_its_limit_without_the_class(tmp_path):
    sweep(Walk, end=[5, 50], out=tmp_path)
    path = tmp_path / "manifest.json"
    manifest = json.loads(path.read_text())
    manifest["plan"] |= {"model": "gone:Walk", "model_name": "gone:Walk"}
    path.write_text(json.dumps(manifest))

    result = Result.open(tmp_path)
    assert find_model_class(result.runs) is None
    assert describe_circumstances(result) == [
        "1 of 2 runs reached the default limit of 20 steps (`max_steps`)."
    ]
