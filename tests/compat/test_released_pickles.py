"""The models, results and summaries that each release since 0.10.0 has pickled still work.

Pickles depend on Python and Mesa, so the releases write them here, from the history of the repository.
"""

import os
import pickle
import shutil
import subprocess
import sys
from pathlib import Path

import numpy as np
import pytest

pytestmark = pytest.mark.heavy

RELEASES = {
    "0.10.0": "5daf2f5c",
    "0.11.0": "37c1c738",
    "0.12.0": "a446c866",
    "0.13.0": "ef78739a",
}
WRITER = """
import pickle, sys
import accord, cloudpickle
from accord.models.catalogue import models

stored = {"file": accord.__file__, "version": accord.__version__, "models": {}}
for name, kind in models.items():
    model = kind(max_steps=6, rng=2)
    model.step()
    stored["models"][name] = cloudpickle.dumps(model), model.run().outcome()

factors = {"traitors": [0, 2], "conduct": "breach", "periods": 1}
result = accord.sweep("market", factors, replicates=2, seed=1, workers=1, record=["parties"])
stored["summary"] = pickle.dumps(result.summary())
stored["efficiency"] = result.to_pandas()["efficiency"].tolist()
stored["result"] = pickle.dumps(result)
stored["selection"] = pickle.dumps(result.select(traitors=2))
pickle.dump(stored, sys.stdout.buffer)
"""


@pytest.fixture(scope="module", params=RELEASES)
def stored(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("release")
    archive = folder / "release.zip"
    commit = RELEASES[request.param]
    command = ["git", "archive", "-0", "--prefix=accord/", "-o", archive, commit, ":!docs", ":!tests"]
    if (
        not shutil.which("git")
        or subprocess.run(command, cwd=Path(__file__).parents[2], check=False).returncode
    ):
        pytest.fail(f"this test needs the commit {commit}; use a clone with the whole history")
    shutil.unpack_archive(archive, folder)

    environment = os.environ | {"PYTHONPATH": str(folder)}
    write = [sys.executable, "-W", "ignore", "-c", WRITER]
    stored = pickle.loads(subprocess.check_output(write, cwd=folder, env=environment))
    assert Path(stored["file"]).is_relative_to(folder)
    assert stored["version"] == request.param
    return stored


def test_each_model_continues_to_its_outcome(stored):
    assert {"price-ledger", "negotiation", "market", "averaging", "generals", "servers"} < {*stored["models"]}
    for name, (content, expected) in stored["models"].items():
        outcome = pickle.loads(content).run().outcome()
        np.testing.assert_equal({column: outcome[column] for column in expected}, expected, err_msg=name)


def test_a_result_and_its_selection_can_be_analysed(stored):
    for name, efficiency in (("result", stored["efficiency"]), ("selection", stored["efficiency"][2:])):
        result = pickle.loads(stored[name])
        assert result.to_pandas()["efficiency"].tolist() == efficiency
        assert "efficiency" in str(result.summary())
        assert "Allocative efficiency" in result.latex()
        assert len(result.to_pandas("nodes")) > 0


def test_a_summary_can_be_printed(stored):
    summary = pickle.loads(stored["summary"])
    mean = np.mean(stored["efficiency"][2:])
    assert summary.to_pandas()["efficiency"].iloc[1] == pytest.approx(mean)
    for text in (str(summary), summary._repr_html_(), str(summary.tail(1))):
        assert "efficiency" in text
