"""An old run that the default limit cut is replayed as it ran, although it would be solved today."""

import accord
import pytest
from accord.experiments.replays.replaying import VersionWarning

from ...models.old_pickles.releases import run_in_release

PROGRAM = """
import pickle, sys
factors = {"network": ["ring(n=5)", "ring(n=4000)"], "traitors": 1}
result = accord.sweep("averaging", factors, seed=1, out="old", workers=1, record=(), progress=False)
pickle.dump(result.runs["termination"].tolist(), sys.stdout.buffer)
"""


@pytest.mark.heavy
def test_a_cut_run_of_averaging_is_cut_again(tmp_path):
    assert run_in_release("0.15.0", PROGRAM, tmp_path) == ["held", "inconclusive"]

    result = accord.Result.open(tmp_path / "old")
    for run, limit in enumerate([None, 2000]):
        with pytest.warns(VersionWarning, match="it ended as recorded"):
            assert result.replay(run).scenario.max_steps == limit
