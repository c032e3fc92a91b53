"""The frames of old folders keep their values, and their summaries follow today's rules."""

import accord
import pandas as pd
import pytest

from ...models.old_pickles.releases import run_in_release

FACTORS = {"traitors": [1, 3], "conduct": "crash", "commands": 2, "max_steps": 150}
PROGRAM = """
import pickle, sys
result = accord.sweep("servers", pickle.load(sys.stdin.buffer), replicates=2, seed=1, out="old", progress=False)
pickle.dump(result.runs["all_answered"].tolist(), sys.stdout.buffer)
"""


def test_a_lost_quorum_is_a_failure_in_new_folders():
    runs = accord.sweep("servers", FACTORS, replicates=2, seed=1).runs
    assert runs["all_answered"].tolist() == [1, 1, 0, 0]


@pytest.mark.heavy
def test_a_lost_quorum_stays_open_in_an_old_frame_and_fails_in_its_summary(tmp_path):
    shown = pd.Series(run_in_release("0.14.0", PROGRAM, tmp_path, FACTORS), name="all_answered")
    assert shown.isna().tolist() == [False, False, True, True]

    result = accord.Result.open(tmp_path / "old")
    pd.testing.assert_series_equal(result.runs["all_answered"], shown)
    assert result.summary("all_answered")["all_answered"].tolist() == [1, 0]


BROADCASTS = """
import pickle, sys
result = accord.sweep("generals", pickle.load(sys.stdin.buffer), replicates=1, seed=1, out="old", progress=False)
pickle.dump({name: result.runs[name].astype(float).tolist() for name in NAMES}, sys.stdout.buffer)
"""


@pytest.mark.heavy
def test_a_refused_sender_keeps_its_scores_in_an_old_frame_and_is_untested_in_its_summary(tmp_path):
    names = ["succeeded", "solved", "agreement_held", "integrity_held", "termination_held"]
    factors = {"network": "complete(n=13)", "f": 4, "placement": "first"}
    factors |= {"traitors": [4, 5], "conduct": ["silent", "equivocating"]}
    shown = pd.DataFrame(run_in_release("0.15.0", f"NAMES = {names}{BROADCASTS}", tmp_path, factors))
    assert shown["succeeded"].tolist() == [1, 1, 0, 0]

    result = accord.Result.open(tmp_path / "old")
    pd.testing.assert_frame_equal(result.runs[names], shown)
    summary = result.summary("succeeded", "solved", "last_decision", "agreement")
    assert summary[["succeeded_untested", "solved_untested", "last_decision_untested"]].eq(1).all(axis=None)
    assert summary["agreement"].tolist() == [1, 1, 1, 1]
