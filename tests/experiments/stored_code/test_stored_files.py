"""Stored files: runs are repeated with the content that their files had."""

import json
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures import measures
from accord.analysis.runs.object_texts import merge_object_texts
from accord.analysis.runs.rebuilding import rebuild_model
from accord.analysis.runs.scenarios import described
from accord.analysis.runs.stored_fields import read_field_values
from accord.core.errors import InputError
from accord.experiments import Result, read_run, resume, sweep, write_run
from accord.experiments.recording.store import Store
from accord.experiments.stored_code import stored_files as module
from accord.experiments.stored_code.stored_files import StoredFiles
from accord.experiments.user_code.file_checksums import collect_file_checksums
from accord.experiments.user_code.file_paths import with_absolute_paths, with_relative_paths
from accord.models import Generals

RING = "source,target\n" + "".join(f"{node},{(node + 1) % 8}\n" for node in range(8))
CHORDS = "0,4\n1,5\n2,6\n3,7\n"
RATE = (1 + 2**0.5) / 3  # of metropolis weights on a ring of 8 nodes: (1 + 2 cos(2 pi / 8)) / 3


@pytest.fixture
def network(tmp_path: Path) -> Path:
    path = tmp_path / "mine.csv"
    path.write_text(RING)
    return path


def changed(path: Path) -> None:
    path.write_text(RING + CHORDS)


@pytest.mark.parametrize("change", [changed, Path.unlink])
@pytest.mark.parametrize("refined", [False, True])
def test_runs_are_rebuilt_with_the_content_of_the_sweep(
    network: Path, tmp_path: Path, change: Callable[[Path], None], refined: bool
) -> None:
    named = {"network": "file", "network.path": [str(network)]} if refined else {"network": [str(network)]}
    made = sweep("averaging", {**named, "max_steps": 20}, out=tmp_path / "results")
    opened = Result.open(tmp_path / "results")
    texts = described(opened.runs), merge_object_texts(opened.runs)
    change(network)
    assert measures["contraction"].of(opened)["rate"].tolist() == pytest.approx([RATE])
    assert len(opened.select(**{list(named)[-1]: str(network)}).runs) == 1
    assert rebuild_model(opened.runs.iloc[0].to_dict()).network.m == 8
    assert [result.replay(0).network.m for result in (made, opened)] == [8, 8]
    for before, after in zip(texts, (described(opened.runs), merge_object_texts(opened.runs)), strict=True):
        assert after.equals(before)


UNITS = "\n".join(
    f"[units.{name}]\na = 0.002\nb = {8 - k}\nlow = 10\nhigh = 90" for k, name in enumerate("xyz")
)
FLAT = """
issues.rent = { low = 800, high = 1200, levels = 9 }
[parties.tenant]
values.rent = [1, 0]
[parties.owner]
values.rent = [0, 1]
"""


@pytest.mark.parametrize(
    ("model", "factor", "name", "content"),
    [
        ("negotiation", "domain", "flat.toml", FLAT),
        ("market", "valuation", "traders.csv", "trader,side,value\nann,buyer,9\nbob,seller,4\n"),
        ("dispatch", "case", "units.toml", f"demand = 120\n{UNITS}"),
    ],
)
def test_every_kind_of_file_is_stored(
    model: str, factor: str, name: str, content: str, tmp_path: Path
) -> None:
    (tmp_path / name).write_text(content)
    sweep(model, {factor: str(tmp_path / name)}, out=tmp_path / "results")
    (tmp_path / name).unlink()
    result = Result.open(tmp_path / "results")
    row = result.runs.iloc[0]
    for again in (result.replay(0), rebuild_model(row.to_dict()).run()):
        recorded = again.recorded().run
        outcome = {column: value for column, value in recorded.items() if pd.notna(value)}
        assert {column: row[column] for column in outcome} == outcome


def test_only_the_file_of_the_run_matters(
    network: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "LIMIT", 10)
    sweep("averaging", {"network": [str(network), "ring(n=5)"], "max_steps": 5}, out=tmp_path / "results")
    result = Result.open(tmp_path / "results")
    assert not (tmp_path / "results" / "files").exists()
    assert result.replay(0).network.m == 8
    changed(network)
    assert result.replay(1).network.m == 5
    missing = "mine.csv has changed or is missing, and no copy of it was stored; restore the file"
    for repeat in (lambda: result.replay(0), lambda: rebuild_model(result.runs.iloc[0].to_dict())):
        with pytest.raises(InputError, match=missing):
            repeat()
    assert len(read_field_values(result.runs, "network")) == 2


def test_a_folder_without_copies_opens_and_gets_them(network: Path, tmp_path: Path) -> None:
    sweep("averaging", {"network": str(network), "max_steps": 5}, out=tmp_path / "results")
    manifest = tmp_path / "results" / "manifest.json"
    old = json.loads(manifest.read_text())
    del old["files"]  # as in earlier versions
    manifest.write_text(json.dumps(old))
    (copy,) = (tmp_path / "results" / "files").glob("*/mine.csv")
    copy.unlink()
    changed(network)
    assert len(described(Result.open(tmp_path / "results").runs)) == 1
    with pytest.raises(InputError, match=r"mine.csv has changed or is missing"):
        Result.open(tmp_path / "results").replay(0)
    with pytest.raises(InputError, match=r"mine.csv has changed since the first runs .*; restore the file$"):
        resume(tmp_path / "results")
    network.write_text(RING)
    resume(tmp_path / "results")
    assert copy.read_text() == RING


def test_all_runs_of_a_sweep_read_the_same_content(
    network: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    append = Store.append
    monkeypatch.setattr(Store, "append", lambda *given: (append(*given), changed(network)))
    runs = sweep("averaging", {"network": str(network), "max_steps": [3, 4]}, out=tmp_path / "results").runs
    assert runs["edges"].tolist() == [8, 8]


@pytest.mark.parametrize("factor", ["network", "network.path"])
def test_a_sweep_is_not_continued_with_a_changed_file(network: Path, tmp_path: Path, factor: str) -> None:
    factors = {"network": "file", factor: str(network), "max_steps": 5}
    sweep("averaging", factors, out=tmp_path / "results")
    changed(network)
    with pytest.raises(
        InputError, match=r"mine.csv has changed since .*; restore the file from .*mine.csv, or"
    ):
        sweep("averaging", factors, out=tmp_path / "results")


def test_every_file_of_a_domain_is_found() -> None:
    domain = {"name": "file", "path": "a.xml", "profiles": ["b.xml", "c.xml"], "sha256": ["1", "2", "3"]}
    assert collect_file_checksums({"domain": [domain, {"name": "pie"}]}) == {
        "a.xml": "1",
        "b.xml": "2",
        "c.xml": "3",
    }


def test_copies_replace_files_in_settings_of_any_form(tmp_path: Path) -> None:
    sums = {"a.csv": "0c5adb0b0b6f5dcf1fd07d2cf7a0a5d0d4d7dd64d3d2a4f2ae1a9d5cf7c4b2f1"}
    with pytest.raises(InputError, match="does not have the recorded SHA-256 checksum"):
        StoredFiles(tmp_path, sums).store({"a.csv": b"1 2"})
    files = StoredFiles(tmp_path, {"a.csv": sha256(b"1 2").hexdigest()})
    files.store({"a.csv": b"1 2"})
    copy = str(files.copy("a.csv"))
    settings: Any = ["a.csv", "file(path=a.csv, weight=None)", "ring(n=5)", {"n": (1, "a.csv")}, 0.5]
    located = files.replace_changed_files_by_copies(settings)
    assert located == [
        copy,
        {"name": "file", "path": copy, "weight": None},
        "ring(n=5)",
        {"n": (1, copy)},
        0.5,
    ]
    assert files.restore_original_paths(located)[3] == {"n": (1, "a.csv")}
    assert files.original_text(f"file(path={copy!r})") == "file(path=a.csv)"


def test_folders_and_run_files_contain_no_absolute_paths(tmp_path: Path) -> None:
    project = tmp_path / "old"
    project.mkdir()
    network = project / "it's mine.csv"
    network.write_text(RING)
    factors = {"network": [str(network), "ring(n=5)"], "max_steps": 5}
    runs = sweep("averaging", factors, out=project / "results").runs
    assert runs.equals(Result.open(project / "results").runs)
    assert sweep("averaging", factors, out=project / "results").counts == {"ok": 2}
    model = Generals(network=str(network), protocol="bracha", relay=True, rng=1).run()
    write_run(model, project / "run.json")
    for name in ("results/manifest.json", "run.json"):
        text = (project / name).read_text()
        assert str(tmp_path) not in text
        assert "$FOLDER/../it's mine.csv" in text or "$FOLDER/it's mine.csv" in text

    moved = project.rename(tmp_path / "new")
    result = Result.open(moved / "results")
    assert repr(str(moved / network.name)) in result.runs["network"][0]
    assert len(result.select(network=str(moved / network.name)).runs) == 1
    assert read_run(moved / "run.json").scenario.network.path == str(moved / network.name)
    (moved / network.name).unlink()
    assert measures["contraction"].of(result)["rate"].tolist()[0] == pytest.approx(RATE)
    assert Result.open(moved / "results").replay(0).network.m == 8


def test_a_file_of_a_study_is_the_same_in_all_installations(tmp_path: Path) -> None:
    file = Path(module.__file__).parents[1] / "studies" / "_reputation_values.csv"
    level = {"path": str(file), "sha256": sha256(file.read_bytes()).hexdigest()}
    stored = with_relative_paths(level, tmp_path)
    assert stored["path"] == f"$ACCORD/studies/{file.name}"
    earlier = {**level, "path": f"$FOLDER/../accord/experiments/studies/{file.name}"}
    assert with_absolute_paths(stored, tmp_path) == with_absolute_paths(earlier, tmp_path) == level
    assert with_absolute_paths({**earlier, "sha256": "0"}, tmp_path)["path"] != str(file)
