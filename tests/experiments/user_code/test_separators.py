"""A folder continues if only the separators in its paths differ, as they do between Linux and Windows."""

from pathlib import Path, PurePosixPath, PureWindowsPath

import mesa
import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.analysis.questions.threshold import threshold
from accord.core.errors import InputError
from accord.experiments import Result, compare, merge, resume, verify

UNIX = "data/edges.csv"
WINDOWS = r"data\edges.csv"
LINKS = b"source,target\n0,1\n1,2\n2,3\n3,0\n"
FORMS = {
    "path": lambda path: {"network": path},
    "text": lambda path: {"network": [f"file(path={path})", "petersen"]},
    "dotted": lambda path: {"network": "file", "network.path": path},
    "refined": lambda path: {"network": path, "network.connected": "any"},
    "named": lambda path: {"network": {"mine": path, "other": "petersen"}},
}

pytestmark = pytest.mark.parametrize(("first", "second"), [(UNIX, WINDOWS), (WINDOWS, UNIX)])


@pytest.fixture(autouse=True)
def _file(tmp_path, monkeypatch, first):
    """Write the first path. On Linux, a backslash is a part of the name, so the tests rename the file later."""
    monkeypatch.chdir(tmp_path)
    Path("data").mkdir()
    Path(first).write_bytes(LINKS)


def run_sweep(form, path, **options):
    return sweep("averaging", {**FORMS[form](path), "max_steps": 3}, seed=1, **options)


@pytest.mark.heavy
@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("replicates", [1, 2])
def test_a_folder_continues_and_keeps_its_runs(first, second, form, replicates):
    seconds = run_sweep(form, first, out="out").runs["seconds"]
    Path(first).replace(second)
    Path(second).write_bytes(LINKS.replace(b"\n", b"\r\n"))
    continued = run_sweep(form, second, replicates=replicates, out="out")

    fresh = run_sweep(form, second, replicates=replicates)
    factors = list(fresh.factors)
    assert continued.runs[factors].equals(fresh.runs[factors])
    assert compare(continued, fresh).empty
    assert set(seconds) <= set(continued.runs["seconds"])
    assert verify("out") == []
    assert Result.open("out").replay(0).steps


@pytest.mark.parametrize("form", FORMS)
def test_a_changed_file_is_still_refused(first, second, form):
    run_sweep(form, first, out="out")
    Path(first).replace(second)
    Path(second).write_bytes(LINKS + b"0,2\n")
    with pytest.raises(InputError, match=r"edges\.csv has changed"):
        run_sweep(form, second, replicates=2, out="out")


@pytest.mark.heavy
@pytest.mark.parametrize("form", FORMS)
def test_parts_of_both_systems_merge_compare_and_resume(first, second, form):
    run_sweep(form, first, replicates=3, part="1/3", out="out")
    Path(first).replace(second)
    run_sweep(form, second, replicates=3, part="2/3", out="out")
    merged = merge("out")
    stored = pd.concat(map(pd.read_parquet, Path("out").glob("runs-*.parquet")))
    assert all(stored[factor].nunique() == len(levels) for factor, levels in merged.factors.items())
    assert compare(resume("out"), run_sweep(form, second, replicates=3)).empty


@pytest.mark.heavy
def test_a_search_continues(first, second):
    def search(path):
        factors = {"network": path, "traitors": [0, 1, 2], "conduct": "stubborn(value=2)"}
        return threshold("averaging", "traitors", response="tolerated", factors=factors, runs=40, out="out")

    before = search(first).table["threshold"]
    Path(first).replace(second)
    assert search(second).table["threshold"].equals(before)


class Reader(mesa.Model):
    def __init__(self, source=None, path=None, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"letters": lambda model: len(str(source))})
        self.datacollector.collect(self)

    def step(self):
        self.running = False


@pytest.mark.parametrize(
    "kinds", [{UNIX: str, WINDOWS: str}, {UNIX: PurePosixPath, WINDOWS: PureWindowsPath}]
)
def test_a_parameter_of_a_users_model_can_be_a_path(first, second, kinds):
    Path(second).write_bytes(LINKS)
    sweep(Reader, source=kinds[first](first), seed=1, out="out")
    continued = sweep(Reader, source=kinds[second](second), seed=1, replicates=2, out="out")
    assert list(continued.runs["source"]) == [second, second]


@pytest.mark.parametrize("name", ["source", "path"])
def test_other_strings_keep_their_backslashes(first, second, name):
    sweep(Reader, {name: f"no {first}"}, seed=1, out="out")
    with pytest.raises(InputError, match="another sweep"):
        sweep(Reader, {name: f"no {second}"}, seed=1, out="out")


def test_other_objects_keep_their_checksums(first, second):
    paths = {UNIX: np.ones(2000), WINDOWS: np.ones(2000)}
    paths[WINDOWS][1000] = 5  # both arrays have the same text
    sweep(Reader, path=[paths[first]], seed=1, out="out")
    with pytest.raises(InputError, match="another sweep"):
        sweep(Reader, path=[paths[second]], seed=1, out="out")
