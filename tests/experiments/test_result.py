"""Results: frames are read on demand, and single runs can be replayed."""

import gc
import json
import pickle
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar

import mesa
import numpy as np
import pytest
from accord.agents.messages.machine import Decide, Machine, Message, Seat, Step, Value
from accord.agents.messages.protocols import Problem, Protocol, Timing
from accord.core.errors import InputError
from accord.experiments import Result, VersionWarning, resume, sweep
from accord.experiments.recording import store
from accord.models import Generals
from accord.models.networks.topologies.ring import Ring


def test_a_temporary_folder_lives_as_long_as_its_result(walk: Any) -> None:
    gc.freeze()  # the collector then visits only the objects of this test
    result = sweep(walk, {})
    folder = result.folder
    assert folder.exists()
    runs = result.runs
    del result
    gc.collect()
    assert not folder.exists()
    assert len(runs) == 1


def test_a_result_keeps_its_runs_in_another_directory(walk: Any, tmp_path: Path, monkeypatch: Any) -> None:
    results = []
    for drift in (1, 3):
        (tmp_path / str(drift)).mkdir()
        monkeypatch.chdir(tmp_path / str(drift))
        results.append(sweep(walk, {"drift": drift}, out="results"))
    assert [result.folder for result in results] == [tmp_path / "1" / "results", Path("results")]
    saved = pickle.dumps(results)
    monkeypatch.chdir(tmp_path)
    assert [result.runs["drift"][0] for result in (*results, *pickle.loads(saved))] == [1, 3, 1, 3]


def test_a_pickle_outlives_a_temporary_folder() -> None:
    result = sweep("averaging", {"network": "petersen", "traitors": [0, 1, 2]}, max_steps=3)
    saved, steps = pickle.dumps(result.select(traitors=1)), result.steps
    shutil.rmtree(result.folder)
    part = pickle.loads(saved)
    assert part.steps.equals(steps.query("run == 1").reset_index(drop=True))
    assert part.replay(1).scenario.traitors == 1


def test_a_missing_or_replaced_folder_is_an_error(walk: Any, tmp_path: Path) -> None:
    folder = tmp_path / "results"
    result = sweep(walk, {}, out=folder)
    shutil.rmtree(folder)
    for name in ("runs", "steps", "counts", "columns", "sessions"):
        with pytest.raises(InputError, match="have been moved or deleted"):
            getattr(result, name)
    assert "moved or deleted" in repr(result)
    sweep("averaging", {"network": "petersen"}, max_steps=1, out=folder)
    with pytest.raises(InputError, match="another sweep has replaced"):
        _ = result.steps


def test_python_and_notebooks_say_that_all_runs_failed(walk: Any, tmp_path: Path, caplog: Any) -> None:
    class Broken(walk):
        def advance(self) -> None:
            raise RuntimeError("a <wall>")

    html = sweep(Broken, {}, out=tmp_path)._repr_html_()
    assert "No run was successful.</b></p><p>Caution: 1 of 1 run failed; see result.cautions." in html
    html = Result.open(tmp_path)._repr_html_()
    assert (
        "No run was successful.</b></p><p>Caution: 1 of 1 run failed; "
        "the first unsuccessful run is run 0: RuntimeError: a &lt;wall&gt;" in html
    )
    assert "1 of 1 run failed; the first unsuccessful run is run 0: RuntimeError" in caplog.text
    assert "retry" not in caplog.text
    sweep(Broken, {}, out=tmp_path)
    assert "retry='failed') repeats them" in caplog.text


def test_opened_results_are_the_same(walk: Any, tmp_path: Path) -> None:
    made = sweep(walk, {"drift": [0, 1]}, replicates=2, out=tmp_path, record=("steps", "parties"))
    opened = Result.open(str(tmp_path))
    assert opened.runs.equals(made.runs)
    assert opened.steps.equals(made.steps)
    assert opened.parties.equals(made.parties)
    assert opened.factors == {"drift": (0, 1)}
    assert opened.columns["runs"]["drift"].meaning == "mean of a step"
    merged = opened.steps.merge(opened.runs, on="run")
    assert merged.groupby("drift")["place"].count().tolist() == [8, 8]


def test_it_counts_runs_by_status(walk: Any) -> None:
    result = sweep(walk, {"trouble": ["none", "raise"], "length": 3}, replicates=2)
    assert result.counts == {"ok": 3, "failed": 1}
    assert repr(result).startswith("<Result of walk: 4 runs (3 ok, 1 failed) in ")
    assert result.failed["error"].tolist() == ["RuntimeError: the path is blocked"]
    assert result.failed["trouble"].tolist() == ["raise"]


def test_some_runs_are_a_result_of_their_own(walk: Any, tmp_path: Path) -> None:
    factors = {"drift": [0.5, 1.5], "trouble": ["none", "raise"], "length": 3}
    whole = sweep(walk, factors, replicates=3, out=tmp_path, record=("steps", "parties"))
    _ = whole.runs, whole.steps  # read these frames before the selection
    part = whole.only([7, 1, 10])
    assert part.runs["run"].tolist() == [1, 7, 10]
    assert part.runs.equals(whole.runs[whole.runs["run"].isin([1, 7, 10])].reset_index(drop=True))
    assert set(part.steps["run"]) == set(part.parties["run"]) == {1, 7}
    assert part.counts == {"ok": 2, "failed": 1}
    assert part.failed["run"].tolist() == [10]
    assert part.only([10, 11]).runs["run"].tolist() == [10]
    assert part.replay(7).verdict.arrival == part.runs["arrival"][1]
    assert whole.counts == {"ok": 10, "failed": 2}


def test_the_steps_of_a_part_are_read_without_those_of_other_runs(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(store, "_SHARD_RUNS", 2)
    steps = sweep(walk, {"drift": [0.5, 1.5]}, replicates=3, out=tmp_path).steps
    (tmp_path / "steps-00001.parquet").write_bytes(b"damaged")  # runs 2 and 3
    whole = Result.open(tmp_path)
    part = whole.only([5, 1, 4])
    assert part.steps.equals(steps[steps["run"].isin([1, 4, 5])].reset_index(drop=True))
    assert part.only([1, 3]).steps.equals(steps[steps["run"] == 1].reset_index(drop=True))
    with pytest.raises(InputError, match=r"steps-00001.parquet is damaged"):
        _ = whole.steps


def test_a_part_keeps_a_temporary_folder(walk: Any) -> None:
    gc.freeze()  # the collector then visits only the objects of this test
    part = sweep(walk, {}, replicates=2).only([1])
    gc.collect()
    assert len(part.runs) == 1


@pytest.mark.parametrize("opened", [False, True])
def test_a_run_can_be_made_again(walk: Any, tmp_path: Path, opened: bool) -> None:
    result = sweep(walk, {"drift": [0.5, 1.5], "length": [2, 3]}, replicates=3, seed=4, out=tmp_path)
    model = (Result.open(tmp_path) if opened else result).replay(7)
    row = result.runs.iloc[7]
    assert (model.scenario.drift, model.scenario.length, model.seed.replicate) == (1.5, 2, 1)
    assert model.recorded().run["end"] == row["end"]
    assert model.verdict.arrival == row["arrival"]


@pytest.fixture
def old_folder(tmp_path: Path) -> Path:
    """Return a folder in the form of the first released version, computed with another version of numpy."""
    sweep("generals", SPLIT, replicates=12, out=tmp_path)
    path = tmp_path / "manifest.json"
    manifest = json.loads(path.read_text())
    for session in manifest["sessions"]:
        del session["runs"], session["code"]
        session["versions"]["numpy"] = "0.1"
    manifest["identity"]["versions"]["numpy"] = "0.1"
    path.write_text(json.dumps(manifest))
    return tmp_path


def test_runs_of_other_versions_are_replayed_and_compared(old_folder: Path) -> None:
    result = Result.open(old_folder)
    row = result.runs[result.runs["agreement"] == "violated"].iloc[0]
    run = row["run"]
    assert result.computed_by(run)["versions"]["numpy"] == "0.1"  # type: ignore[index]
    with pytest.warns(VersionWarning, match=f"^run {run} was made with numpy 0.1, replayed with") as caught:
        assert result.replay(run).recorded().run["events"] == row["events"]
    with pytest.warns(VersionWarning, match="; it ended as recorded$"):
        assert result.shrink(run).verdict.violated == ("agreement",)
    assert len(caught) == 1
    assert caught[0].filename == __file__


def test_a_run_with_another_result_is_reported(old_folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        Generals, "outcome", lambda self: dict.fromkeys(Generals.outcomes, 0) | {"events": -1}
    )
    with pytest.warns(VersionWarning, match="; these columns differ: .*events"):
        Result.open(old_folder).replay(0)


def test_a_run_that_is_missing_has_no_version_and_is_made_without_a_warning(old_folder: Path) -> None:
    (old_folder / "runs-00000.parquet").unlink()
    result = Result.open(old_folder)
    assert result.computed_by(3) is None
    assert not result.replay(3).running


def test_a_changed_user_model_is_replayed_with_a_warning(tmp_path: Path, walks_file: Path) -> None:
    mine = tmp_path / "mine.py"
    mine.write_text(walks_file.read_text())
    sweep(f"{mine}:Walk", {"length": 3}, out=tmp_path / "out")
    mine.write_text(walks_file.read_text().replace("self.scenario.drift +", "1 + self.scenario.drift +"))
    with pytest.warns(VersionWarning, match=r"with model source \w{8}, .*; these columns differ: end"):
        Result.open(tmp_path / "out").replay(0, f"{mine}:Walk")
    with pytest.raises(InputError, match="restore that code"):
        resume(tmp_path / "out", model=f"{mine}:Walk")


def test_there_is_no_run_beyond_the_last(walk: Any) -> None:
    with pytest.raises(InputError, match="numbered 0 to 0"):
        sweep(walk, {}).replay(1)


def test_frames_that_were_not_recorded_are_reported(walk: Any) -> None:
    result = sweep(walk, {}, record=())
    with pytest.raises(
        InputError, match=r"steps were not recorded; repeat the sweep with record=\('steps',\)"
    ):
        _ = result.steps
    with pytest.raises(
        InputError, match=r"parties were not recorded; repeat the sweep with record=\('parties',\)"
    ):
        _ = result.parties


def test_a_folder_without_results_is_reported(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="holds no results"):
        Result.open(tmp_path)


@pytest.mark.parametrize("old", [False, True])
@pytest.mark.parametrize("harm", ["truncate", "remove"])
def test_damaged_shards_are_named_with_a_way_out(tmp_path: Path, harm: str, old: bool) -> None:
    factors = {"network": "petersen", "max_steps": 5}
    whole = sweep("averaging", factors, replicates=3, seed=1, out=tmp_path / "results").steps
    shard = tmp_path / "results" / "steps-00000.parquet"
    if old:  # earlier versions wrote no checksums
        (tmp_path / "results" / "checksums.txt").unlink()
    if harm == "remove":
        shard.unlink()
    else:
        shard.write_bytes(shard.read_bytes()[:100])
    with pytest.raises(
        InputError,
        match=r"steps-00000.parquet is (missing|damaged); accord resume .*results repeats the runs",
    ):
        Result.open(tmp_path / "results").steps  # noqa: B018
    again = sweep("averaging", factors, replicates=3, seed=1, out=tmp_path / "results")
    assert again.steps.equals(whole)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"factors": ["network"]}, "must be a dict with the levels of each factor"),
        ({"factors": {"traitors": range(10**9)}}, "split the sweep"),
        ({"factors": {"traitors": "0..1000000000"}}, "split the sweep"),
        ({"factors": {}, "replicates": 10**30}, "split the sweep"),
        ({"factors": {}, "record": 3}, "record=3 must be a list of names"),
        ({"factors": {}, "time_limit": "5"}, "time_limit='5'"),
        ({"factors": {}, "seed": 1.5}, "seed=1.5 must be a non-negative integer"),
        (
            {"factors": {"network": "ring(n=4)", "network.n": [10]}},
            "network.n is also set in a level of network; set it in one place",
        ),
        (
            {"factors": {"network": Ring(n=4), "network.n": [10]}},
            "network.n is also set in a level of network; set it in one place",
        ),
    ],
)
def test_invalid_sweeps_are_reported_before_the_first_run(arguments: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError) as caught:
        sweep("averaging", **arguments)
    assert message in str(caught.value)


SPLIT = {
    "network": "complete(n=4)",
    "protocol": "bracha(echo=2, amplify=2, deliver=2)",
    "traitors": 1,
    "f": 1,
    "conduct": "equivocating",
    "placement": "first",
    "channel": "uniform",
}


class Majority(Protocol):
    """A protocol in which each party decides on its own input."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS

    def least(self, f: int) -> int:
        return 1

    def machine(self, seat: Seat) -> Machine:
        return _Stubborn(seat.value)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        return ()


@dataclass(frozen=True)
class _Stubborn(Machine):
    value: Value

    def start(self) -> Step:
        return None, (Decide(self.value),)

    def receive(self, state: None, sender: int, message: Message) -> Step:
        return state, ()


def test_runs_with_user_parts_are_replayed_from_the_result(tmp_path: Path) -> None:
    result = sweep("generals", {"protocol": [Majority()], "initial": "bits"}, out=tmp_path)
    assert result.replay(0).verdict.violated == ("agreement",)
    assert len(result.shrink(0).schedule) == 2  # type: ignore[attr-defined]
    assert Result.open(tmp_path).replay(0).verdict.violated == ("agreement",)


@pytest.mark.parametrize("run", [None, "a", 0.5, 0.0, True, -1, 1])
def test_runs_are_numbered_by_integers(run: Any, tmp_path: Path) -> None:
    result = sweep("generals", {}, out=tmp_path)
    assert result.replay(np.int64(0)).verdict == result.replay(0).verdict  # type: ignore[arg-type]
    with pytest.raises(
        InputError, match=rf"run={run!r} does not exist; the runs of this sweep are numbered 0 to 0"
    ):
        result.replay(run)


def test_a_run_can_be_shrunk(tmp_path: Path) -> None:
    result = sweep("generals", SPLIT, replicates=12, out=tmp_path)
    runs = result.runs
    run = int(runs.loc[runs["agreement"] == "violated", "run"].iloc[0])
    shrunk: Any = Result.open(tmp_path).shrink(run)
    assert shrunk.verdict.violated == ("agreement",)
    assert len(shrunk.schedule) <= 15
    assert shrunk.simulation.events < result.replay(run).outcome()["events"]  # type: ignore[attr-defined]
    held = int(runs.loc[runs["agreement"] == "held", "run"].iloc[0])
    with pytest.raises(InputError, match="the run does not violate any property"):
        result.shrink(held)
    with pytest.raises(InputError, match="numbered 0 to 11"):
        result.shrink(12)


@pytest.mark.parametrize("in_memory", [False, True])
def test_some_columns_of_the_steps_are_those_of_the_whole_frame(tmp_path: Path, in_memory: bool) -> None:
    whole = sweep("averaging", {"network": "petersen"}, replicates=3, out=tmp_path).steps
    result = Result.open(tmp_path)
    if in_memory:
        assert len(result.steps)
    expected = whole[["run", "step", "mean"]]
    assert result.steps_with(["mean", "absent"]).equals(expected)
    assert result.only([1]).steps_with(["mean"]).equals(expected.query("run == 1").reset_index(drop=True))


def test_a_parameter_called_witnesses_takes_the_column_only_as_a_factor() -> None:
    class Court(mesa.Model):
        def __init__(self, witnesses=3, rng=None):
            super().__init__(rng=rng)

    assert sweep(Court, {"max_steps": 1}).runs["witnesses"].tolist() == [""]
    assert sweep(Court, {"max_steps": 1, "witnesses": 5}).runs["witnesses"].tolist() == [5]
