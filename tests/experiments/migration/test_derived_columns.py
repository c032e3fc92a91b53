"""The frames of a folder of 0.14.0 keep their derived columns, and its summaries follow today's rules."""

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
