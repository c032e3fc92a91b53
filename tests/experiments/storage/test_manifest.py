"""Manifests: a folder belongs to one sweep, and errors name the difference to another sweep."""

import json
import re
import sys
from pathlib import Path
from typing import Any

import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, resume, sweep
from accord.experiments.folders.identities import difference
from accord.experiments.storage.manifest import read_manifest_and_layout


@pytest.fixture
def folder(walk: Any, tmp_path: Path) -> Path:
    sweep(walk, {"drift": [0, 1], "length": 3}, replicates=2, seed=1, out=tmp_path / "out")
    return tmp_path / "out"


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.parametrize(
    ("change", "complaint"),
    [
        ({"factors": {"drift": [0, 2], "length": 3}}, r"factors.drift was \[0, 1\] and is now \[0, 2\]"),
        ({"factors": {"drift": [0, 1]}}, "factors.length is set in the recorded runs, but not now"),
        ({"factors": {"length": 3, "drift": [0, 1]}}, "the order of the factors differs"),
        ({"factors": {"drift": [0, 1.0], "length": 3}}, r"was \[0, 1\] and is now \[0, 1.0\]"),
        ({"seed": 2}, "seed was 1 and is now 2"),
        ({"replicates": 1}, "replicates was 2 and is now 1"),
        ({"record": ()}, "record was .steps. and is now .."),
    ],
)
def test_other_parameters_are_refused_and_named(walk: Any, folder: Path, change: Any, complaint: str) -> None:
    before = contents(folder)
    given = {"factors": {"drift": [0, 1], "length": 3}, "replicates": 2, "seed": 1, **change}
    with pytest.raises(InputError, match=complaint) as caught:
        sweep(walk, given.pop("factors"), out=folder, **given)
    assert "\n" not in str(caught.value)
    assert "another folder for the argument `out`, or use overwrite=True (--overwrite)" in str(caught.value)
    assert contents(folder) == before


def edited(folder: Path, *place: str, value: Any) -> None:
    """Change an entry in the manifest of a folder."""
    path = folder / "manifest.json"
    manifest = json.loads(path.read_text())
    inner = manifest
    for key in place[:-1]:
        inner = inner[key]
    inner[place[-1]] = value
    path.write_text(json.dumps(manifest))


def make_revision_0(folder: Path) -> None:
    path = folder / "manifest.json"
    manifest = json.loads(path.read_text())
    del manifest["revision"], manifest["identity"]["revision"], manifest["plan"]["settings"]
    path.write_text(json.dumps(manifest))


def test_runs_of_another_model_are_refused(walk: Any, folder: Path) -> None:
    edited(folder, "identity", "model", value="0")
    with pytest.raises(InputError, match="model was 0 and is now walk") as caught:
        sweep(walk, {"drift": [0, 1], "length": 3}, replicates=2, seed=1, out=folder)
    assert "\n" not in str(caught.value)


@pytest.mark.parametrize("name", ["mine.py", "helper_of_mine.py"])
def test_changed_code_in_a_file_is_named(walks_file: Path, tmp_path: Path, name: str) -> None:
    source = walks_file.read_text().replace("[0.0]", "[0.0] and helper_of_mine.start()")
    files = {
        "mine.py": f"import helper_of_mine\n{source}",
        "helper_of_mine.py": "def start():\n    return [0.0]\n",
    }
    for file, text in files.items():
        (tmp_path / file).write_text(text)
    model, out = f"{tmp_path}/mine.py:Walk", tmp_path / "out"
    sweep(model, {"drift": [0]}, out=out)
    for module, each in [*sys.modules.items()]:  # as in a new process
        if str(getattr(each, "__file__", None)).startswith(str(tmp_path)):
            del sys.modules[module]
    (tmp_path / name).write_text(files[name].replace("[0.0]", "[7.0]" if "helper" in name else "[7.0] or 1"))
    (copy,) = out.glob(f"files/*/{name}")
    edit = "Walk.setup" if name == "mine.py" else "start"
    place = re.escape(str(copy.parent))
    complaint = rf"^{edit} has changed since the first runs in .*; restore that code from {place}, or use"
    for change in ({}, {"replicates": 2}, {"factors": {"drift": [0, 1]}}):
        with pytest.raises(InputError, match=complaint):
            sweep(model, **{"factors": {"drift": [0]}, "out": out, **change})


def test_changed_code_without_a_file_is_mentioned_with_other_changes(walk: Any, folder: Path) -> None:
    edited(folder, "identity", "code", "loaded Walk.setup", value="0")
    with pytest.raises(
        InputError, match=r"replicates was 2 and is now 1, and the source code .* has changed; give"
    ):
        sweep(walk, {"drift": [0, 1], "length": 3}, replicates=1, seed=1, out=folder)


def test_later_versions_may_add_runs(walk: Any, folder: Path) -> None:
    edited(folder, "identity", "code", "accord", value="0")
    # another version of Python gives another fingerprint
    edited(folder, "identity", "code", "model", value="0")
    edited(folder, "identity", "versions", "numpy", value="0")
    assert sweep(walk, {"drift": [0, 1], "length": 3}, replicates=2, seed=1, out=folder).counts == {"ok": 4}


SPREAD = {"network": "petersen", "initial": "uniform(low=0, high=2)", "max_steps": 3}


def test_a_parameter_that_only_one_version_has_is_no_difference(tmp_path: Path) -> None:
    sweep("averaging", SPREAD, out=tmp_path)
    (opening,) = read_manifest_and_layout(tmp_path)[0]["identity"]["factors"]["initial"]
    edited(tmp_path, "identity", "factors", "initial", value=[{**opening, "since_removed": 1}])
    sweep("averaging", SPREAD, out=tmp_path)
    # as if `high` was added after the recorded runs, which would then have used its default
    del opening["high"]
    edited(tmp_path, "identity", "factors", "initial", value=[opening])
    edited(tmp_path, "plan", "factors", "initial", value=["uniform"])
    with pytest.raises(InputError, match=r"initial was \[uniform\(low=0.0\)\] and is now \[uniform\(high=2"):
        sweep("averaging", SPREAD, out=tmp_path)


def test_a_folder_keeps_its_first_defaults(tmp_path: Path) -> None:
    # as if an earlier version of accord had the default limit of 7 steps
    sweep("dispatch", {"rest": 1e-9}, replicates=2, out=tmp_path)
    edited(tmp_path, "plan", "scenario", "properties", "max_steps", "default", value=7)
    edited(tmp_path, "plan", "settings", "shared", "max_steps", value=7)
    assert Result.open(tmp_path).replay(0).clock == 7
    for shard in tmp_path.glob("*-00000.parquet"):
        shard.unlink()
    assert resume(tmp_path).runs["steps"].tolist() == [7, 7]


def test_a_folder_keeps_its_first_default_of_f(tmp_path: Path) -> None:
    sweep("servers", {"protocol": "hotstuff", "network": "complete(n=7)", "commands": 1}, out=tmp_path)
    assert Result.open(tmp_path).replay(0).party_setup.f == 2
    make_revision_0(tmp_path)
    fields = Result.open(tmp_path).manifest["plan"]["scenario"]["properties"]
    older = {name: each for name, each in fields.items() if name != "warmup"}
    edited(tmp_path, "plan", "scenario", "properties", value=older)
    assert Result.open(tmp_path).replay(0).party_setup.f == 0


def test_runs_from_before_directed_networks_treat_arcs_as_edges(tmp_path: Path) -> None:
    file, out = tmp_path / "arcs.graphml", tmp_path / "out"
    nx.write_graphml(nx.DiGraph([(0, 1), (1, 2), (2, 0), (2, 3)]), file)
    now = sweep("averaging", {"network": str(file)}).replay(0)
    assert now.network.directed
    then = sweep("averaging", {"network": f"file(path={str(file)!r}, undirected=either)"}, out=out)
    (value,) = then.runs["value"]
    make_revision_0(out)
    (level,) = then.manifest["identity"]["factors"]["network"]
    older = {name: each for name, each in level.items() if name not in ("reverse", "undirected")}
    edited(out, "identity", "factors", "network", value=[older])
    edited(out, "plan", "factors", "network", value=[f"file(path={str(file)!r})"])
    again = Result.open(out).replay(0)
    assert not again.network.directed
    assert str(again.scenario.weights) == "metropolis"
    assert again.outcome()["value"] == value != now.outcome()["value"]
    for shard in out.glob("*-00000.parquet"):
        shard.unlink()
    with pytest.raises(InputError, match="older revision"):
        resume(out)


def test_columns_that_a_later_version_adds_are_described(walk: Any, folder: Path) -> None:
    columns = read_manifest_and_layout(folder)[0]["plan"]["columns"]["runs"]
    edited(
        folder, "plan", "columns", "runs", value={name: columns[name] for name in columns if name != "turns"}
    )
    result = sweep(walk, {"drift": [0, 1], "length": 3}, replicates=3, seed=1, out=folder)
    assert result.columns["runs"]["turns"].meaning == "changes of direction"
    assert list(result.runs)[-3:] == ["seconds", "error", "traceback"]


def test_a_folder_without_the_frame_of_operations_can_be_continued(tmp_path: Path) -> None:
    factors = {"network": "complete(n=3)", "clients": 1, "commands": [1, 2]}
    sweep("servers", factors, out=tmp_path)
    manifest = json.loads((tmp_path / "manifest.json").read_text())
    for frame in ("operations", "leaders"):  # earlier versions did not have them
        del manifest["plan"]["columns"][frame]
    (tmp_path / "manifest.json").write_text(json.dumps(manifest))
    (tmp_path / "runs-00000.parquet").unlink()
    result = sweep("servers", factors, out=tmp_path)
    assert result.counts == {"ok": 2}
    assert "operations" in result.columns
    with pytest.raises(InputError, match=r"operations were not recorded; .*record=\('operations',\)"):
        _ = result.operations


def test_a_folder_with_other_things_in_it_is_refused(walk: Any, tmp_path: Path) -> None:
    (tmp_path / "thesis.tex").touch()
    with pytest.raises(InputError, match=r"contains thesis.tex, but no sweep; give another"):
        sweep(walk, {}, out=tmp_path)


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        (None, "holds no results"),
        ("{", "cannot be read .JSONDecodeError"),
        ("[]", "cannot be read"),
        ("{}", "cannot be read .KeyError"),
        ('{"format": 99, "plan": {}}', "has format 99"),
    ],
)
def test_an_invalid_manifest_is_reported(tmp_path: Path, text: str | None, complaint: str) -> None:
    if text is not None:
        (tmp_path / "manifest.json").write_text(text)
    with pytest.raises(InputError, match=complaint):
        read_manifest_and_layout(tmp_path)


def test_it_describes_the_sweep(walk: Any, folder: Path, walks_file: Path) -> None:
    manifest, layout = read_manifest_and_layout(folder)
    assert manifest["plan"]["model"] == f"{walks_file}:Walk"
    assert manifest["plan"]["scenario"]["properties"]["drift"]["description"] == "mean of a step"
    assert manifest["counts"] == {"ok": 4}
    (session,) = manifest["sessions"]
    assert session["started"] <= session["finished"]
    assert {"command", "git", "versions", "platform"} <= set(session)
    assert layout.total == 4
    assert layout.columns["runs"]["turns"].dtype == "Int64"


@pytest.mark.parametrize(
    "change",
    [
        {"replicates": "many"},
        {"replicates": 0},
        {"seed": None},
        {"factors": {"drift": [], "length": [3]}},
        {"factors": {"stranger": [1]}},
        {"factors": [1]},
    ],
)
def test_a_manifest_changed_by_hand_is_reported(folder: Path, change: dict[str, Any]) -> None:
    path = folder / "manifest.json"
    manifest = json.loads(path.read_text())
    manifest["plan"] |= change
    path.write_text(json.dumps(manifest))
    with pytest.raises(
        InputError, match=r"manifest.json cannot be read .*; check that a sweep wrote this file"
    ):
        read_manifest_and_layout(folder)


@pytest.mark.heavy
def test_a_lost_or_damaged_manifest_is_restored_from_its_copy(
    walk: Any, folder: Path, caplog: pytest.LogCaptureFixture
) -> None:
    runs = Result.open(folder).runs
    path = folder / "manifest.json"
    for damaged in (
        None,
        lambda text: "",
        lambda text: text[:-9],
        lambda text: text.replace('"seed": 1', '"seed": 0'),
    ):
        path.unlink() if damaged is None else path.write_text(damaged(path.read_text()), newline="\n")
        with pytest.raises(InputError, match=r"manifest.json.*; restore it from its copy with accord resume"):
            Result.open(folder)
        caplog.clear()
        if damaged is None:
            assert resume(folder).runs.equals(runs)
        else:
            assert sweep(walk, {"drift": [0, 1], "length": 3}, replicates=2, seed=1, out=folder).runs.equals(
                runs
            )
        assert caplog.messages == [f"{path} was lost or damaged; its copy has replaced it"]


def test_an_edited_manifest_is_used_and_named(folder: Path, caplog: pytest.LogCaptureFixture) -> None:
    edited(folder, "plan", "seed", value=123)
    assert Result.open(folder).manifest["plan"]["seed"] == 123
    assert caplog.messages == [
        f"{folder / 'manifest.json'} is not as accord wrote it; "
        "if you did not edit it, restore it from a backup"
    ]


def test_runs_without_any_manifest_are_kept(walk: Any, folder: Path) -> None:
    """Shards do not say which code computed them, so no other sweep may continue them."""
    (folder / "manifest.json").unlink()
    (folder / ".manifest.json").unlink()  # as in folders of earlier versions
    before = contents(folder)
    told = r"has runs, but has lost its manifest.json, .*; restore this file from a backup, or read the runs with "
    for use in (
        lambda: Result.open(folder),
        lambda: resume(folder),
        lambda: sweep(walk, {"drift": [0, 1], "length": 3}, replicates=2, seed=1, out=folder),
    ):
        with pytest.raises(InputError, match=told):
            use()
    assert contents(folder) == before


def test_a_folder_with_only_parts_says_how_to_combine_them(walk: Any, tmp_path: Path) -> None:
    sweep(walk, {}, out=tmp_path, part="1/1")
    with pytest.raises(InputError, match="contains parts of a sweep; combine them first: accord merge"):
        Result.open(tmp_path)


def test_the_first_difference_of_many_levels_is_shown() -> None:
    levels = [*range(10)]
    assert difference(levels, [*range(9), 11], "n") == "level 10 of n was 9 and is now 11"
    assert (
        difference(levels, [0, 11, *range(1, 10)], "n") == "level 2 (of 10, now 11) of n was 1 and is now 11"
    )
    assert difference(levels, levels[:9], "n") == "n was 10 levels and is now 9 levels"
