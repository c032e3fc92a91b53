"""Two selections equal one selection with both conditions."""

import pickle

import pandas as pd
import pytest
from accord import sweep
from matplotlib.text import Text


@pytest.fixture(scope="module")
def selections():
    """Return the same runs twice. The first of the two selections drops the control runs and the baselines."""
    factors = {"traitors": [0, 1, 2], "conduct": ["honest", "breach"], "periods": [1, 2]}
    result = sweep("market", factors, control={"conduct": "honest"}, replicates=3, seed=1, record=["parties"])
    in_two_steps = result.select(conduct="breach", traitors=[1, 2]).select(periods=1)
    return in_two_steps, result.select(conduct="breach", traitors=[1, 2], periods=1)


def test_the_changes_keep_their_control_runs(selections):
    in_two_steps, at_once = selections
    assert at_once.changes()["efficiency"].notna().sum() == 6
    pd.testing.assert_frame_equal(in_two_steps.changes(), at_once.changes())
    pd.testing.assert_frame_equal(in_two_steps.only(range(99)).changes(), at_once.changes())
    copy = pickle.loads(pickle.dumps(in_two_steps))
    assert copy.changes()["efficiency"].equals(at_once.changes()["efficiency"])


@pytest.mark.parametrize("table", ["runs", "agents", "nodes"])
def test_the_frames_are_equal(selections, table):
    pd.testing.assert_frame_equal(*(selection.to_pandas(table) for selection in selections))


def test_the_summaries_and_tables_are_equal(selections):
    in_two_steps, at_once = selections
    assert repr(in_two_steps) == repr(at_once)
    assert repr(in_two_steps.summary()) == repr(at_once.summary())
    assert in_two_steps.latex() == at_once.latex()


@pytest.mark.heavy
def test_the_figures_are_equal(selections):
    def read_figure(selection):
        figure = selection.plot().figure
        points = [line.get_xydata().tolist() for axes in figure.axes for line in axes.lines]
        return repr(points), [text.get_text() for text in figure.findobj(Text)]

    in_two_steps, at_once = map(read_figure, selections)
    assert in_two_steps == at_once


@pytest.mark.heavy
def test_the_reports_are_equal(selections, tmp_path):
    in_two_steps, at_once = (selection.report(tmp_path).read_text() for selection in selections)
    assert "unfinished" not in in_two_steps
    assert in_two_steps == at_once
