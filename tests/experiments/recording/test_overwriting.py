"""Overwriting: a folder with results is renamed, and all other folders keep their names."""

import json
import pickle
import shutil
import tarfile
import warnings
from functools import partial
from pathlib import Path
from typing import Any

import accord
import pandas as pd
import pytest
from accord import Result, Study, sweep, threshold
from accord.__main__ import main
from accord.agents.language.scripted import scripted_server
from accord.core.errors import InputError
from accord.experiments import dry_run, merge, resume, verify
from accord.experiments.folders.identities import difference
from accord.experiments.folders.locking import Lock

OUT, OLD = Path("out"), Path("out.old-1")
OPTION = "use overwrite=True (--overwrite) to rename the old folder and start afresh"
MODEL = """
import mesa

class Counter(mesa.Model):
    def __init__(self, overwrite=False, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"count": lambda model: 7 + overwrite})

    def step(self):
        self.datacollector.collect(self)
"""


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def small(out: Path | str = OUT, **options: Any) -> Result:
    return sweep("averaging", out=out, **{"network": "path(n=3)", "max_steps": 1, **options})


def search(**options: Any) -> Any:
    factors = {"network": "complete(n=5)", "traitors": range(2), "conduct": "stubborn(value=2)"}
    factors |= {"max_steps": 20, **options.pop("factors", {})}
    return threshold(
        "averaging", "traitors", response="tolerated", factors=factors, runs=10, out=OUT, **options
    )


def contents(folder: Path) -> dict[Path, bytes]:
    files = (path for path in folder.rglob("*") if path.is_file() and path.name != ".lock")
    return {path.relative_to(folder): path.read_bytes() for path in files}


def renamed() -> list[Path]:
    return sorted(Path().rglob("*.old-*"))


def test_another_sweep_is_renamed_unchanged_with_its_report(caplog: pytest.LogCaptureFixture) -> None:
    runs = small(seed=1).runs
    (OUT / "report.md").write_text("on the old runs")
    before = contents(OUT)
    assert small(seed=2, overwrite=True).runs["seed"].tolist() == [2]
    assert [record.message for record in caplog.records if not hasattr(record, "caution")] == [
        "out has earlier results; accord has renamed the folder to out.old-1, and starts afresh"
    ]
    assert contents(OLD) == before
    assert Result.open(OLD).runs.equals(runs)
    assert not (OUT / "report.md").exists()


def test_the_new_name_is_free() -> None:
    small(seed=1)
    OLD.mkdir()
    Path("out.old-2").write_text("mine")
    small(seed=2, overwrite=True)
    assert not any(OLD.iterdir())
    assert Path("out.old-2").read_text() == "mine"
    assert Result.open("out.old-3").runs["seed"].tolist() == [1]


def test_even_the_same_sweep_starts_afresh() -> None:
    OUT.mkdir()
    small(overwrite=True)
    assert not renamed()
    assert [session["found"] for session in small(overwrite=True).manifest["sessions"]] == [0]
    assert renamed() == [OLD]


def test_the_refusal_names_the_change_and_the_option() -> None:
    small(seed=1)
    with pytest.raises(InputError) as caught:
        small(seed=2)
    assert str(caught.value) == (
        f"out contains another sweep: seed was 1 and is now 2; give another folder for the argument `out`, or {OPTION}"
    )
    assert str(pickle.loads(pickle.dumps(caught.value))) == str(caught.value)
    assert not renamed()


def test_a_refusal_does_not_show_long_values() -> None:
    assert difference("a" * 70, "b" * 70, "where") == "where has changed"
    assert difference(["a" * 70, "b"], ["a" * 70, "c"], "rule") == "level 2 of rule was b and is now c"
    assert difference(["a" * 70, "b"], ["a" * 70], "rule") == "rule had 2 levels and now has 1"


@pytest.mark.parametrize("wrong", [{"traitors": -1}, {"workers": 0}, {"overwrite": "no"}, {"part": "3/2"}])
def test_invalid_input_renames_nothing(wrong: dict[str, Any]) -> None:
    small(seed=1)
    with pytest.raises(InputError, match=f"{next(iter(wrong))}="):
        small(**{"seed": 2, "overwrite": True, **wrong})
    assert not renamed()


def test_a_dry_run_renames_nothing(capsys: pytest.CaptureFixture[str]) -> None:
    small(seed=1)
    with dry_run():
        small(seed=2, overwrite=True)
    assert (
        "start afresh, and keep only the recorded answers in out.\nMissing runs: 1."
        in capsys.readouterr().out
    )
    with pytest.raises(InputError, match="seed was 1 and is now 2"), dry_run():
        small(seed=2)
    (OUT / "manifest.json").write_text("{")  # the sweep would restore it
    with dry_run():
        small(seed=1)
    assert not renamed()


@pytest.mark.heavy
def test_recorded_answers_are_copied_and_no_request_is_wasted(caplog: pytest.LogCaptureFixture) -> None:
    def ask(model: str, deadline: int, **options: Any) -> Result:
        factors = {"tactic": f"language-model(model={model})", "deadline": deadline}
        return sweep("negotiation", factors, out=OUT, **{"overwrite": True, **options})

    with scripted_server() as server:
        answers = ask("scripted", 2).manifest["answers"]
        with pytest.raises(InputError, match="no model typo"):
            ask("typo", 2)
        assert not renamed()

        before = server.requests
        assert ask("scripted", 2).manifest["answers"] == answers
        with pytest.raises(InputError, match="another sweep"):
            ask("scripted", 3, overwrite=False)
        assert server.requests == before
        assert ask("scripted", 3).manifest["answers"] == answers + server.requests - before
    assert "with a copy of the recorded answers" in caplog.text
    assert len(Result.open(OLD).answers) == answers


def test_an_edited_model_starts_afresh_and_resume_does_not_name_the_option() -> None:
    Path("edited.py").write_text(MODEL)
    sweep("edited.py:Counter", max_steps=1, out=OUT)
    Path("edited.py").write_text(MODEL.replace("7", "10"))
    with pytest.raises(InputError, match=r"Counter\.__init__ has changed") as caught:
        resume(OUT, model="edited.py:Counter")
    assert "overwrite" not in str(caught.value)
    study = Study(name="count", question="", model="edited.py:Counter", factors={"max_steps": 1})
    assert study.run(out=OUT, overwrite=True).runs["count"].tolist() == [10]
    assert Result.open(OLD).runs["count"].tolist() == [7]


def test_a_parameter_with_the_name_overwrite_is_given_among_the_factors() -> None:
    Path("own.py").write_text(MODEL)
    assert sweep("own.py:Counter", {"overwrite": [False, True]}, max_steps=1).runs["count"].tolist() == [7, 8]
    assert sweep("own.py:Counter", {"overwrite": True}, max_steps=1, out=OUT).runs["count"].tolist() == [8]
    result = sweep("own.py:Counter", {"overwrite": False}, max_steps=1, overwrite=True, out=OUT)
    assert result.runs["count"].tolist() == [7]
    assert renamed() == [OLD]


def test_a_folder_does_not_grow_before_it_is_refused() -> None:
    network = {"network": "file", "network.path": "edges.csv"}
    Path("edges.csv").write_text("source,target\na,b\nb,c\n")
    small(**network)
    before = contents(OUT)
    Path("edges.csv").write_text("source,target\na,b\nb,c\nc,d\n")
    assert small(**network, replicates=2, overwrite=True).runs["nodes"].tolist() == [4, 4]
    assert contents(OLD) == before
    assert not verify(OLD)


@pytest.mark.heavy_except("lost-options0")
@pytest.mark.parametrize("options", [{}, {"design": "random", "points": 2, "tolerance": "0.1..0.2"}])
@pytest.mark.parametrize("damage", ["newer", "unreadable", "lost"])
def test_a_folder_without_a_usable_manifest_is_renamed(damage: str, options: dict[str, Any]) -> None:
    manifest = small(**options).manifest
    (OUT / ".manifest.json").unlink()
    (OUT / "manifest.json").write_text(json.dumps({**manifest, "format": 2}) if damage == "newer" else "{")
    if damage == "lost":
        (OUT / "manifest.json").unlink()
    before = contents(OUT)
    with pytest.raises(InputError, match="overwrite=True"):
        small(**options)
    assert small(**options, overwrite=True).counts == manifest["counts"]
    assert contents(OLD) == before


@pytest.mark.parametrize("replicates", [3, 4])
def test_the_runs_of_a_released_version_are_replaced(replicates: int) -> None:
    with tarfile.open(Path(__file__).parents[1] / "old_folders" / "released_714d4108.tar.xz") as archive:
        OUT.mkdir()
        for member in archive:
            if member.isfile() and member.name.startswith("vector-links/"):
                (OUT / Path(member.name).name).write_bytes(archive.extractfile(member).read())
    before = contents(OUT)
    factors = {"network": "failing(of=petersen, p=0.5)", "max_steps": 5}
    for overwrite in (True, False):
        result = sweep("vectors", factors, replicates=replicates, record=(), out=OUT, overwrite=overwrite)
    assert [session["found"] for session in result.manifest["sessions"]] == [0, replicates]
    assert renamed() == [OLD]
    assert contents(OLD) == before
    assert len(Result.open(OLD).runs) == 3


@pytest.mark.parametrize(
    "names", [["thesis.tex"], ["manifest.json"], ["search.json"], ["runs-00000.parquet", "thesis.tex"]]
)
def test_a_foreign_folder_is_not_touched(names: list[str]) -> None:
    OUT.mkdir()
    for name in names:
        (OUT / name).write_text('{"name": "mine"}')
    before = contents(OUT)
    with pytest.raises(InputError, match="does not rename the folder, because it is not a results folder"):
        small(overwrite=True)
    with pytest.raises(InputError, match="another folder") as caught:
        small()
    assert "overwrite" not in str(caught.value)
    assert contents(OUT) == before
    assert not renamed()


@pytest.mark.parametrize(
    ("inside", "out"), [("out", "."), ("out/figures", ".."), ("out/figures", "../../out")]
)
def test_the_working_directory_stays(inside: str, out: str, monkeypatch: pytest.MonkeyPatch) -> None:
    small(seed=1)
    (OUT / "figures").mkdir()
    monkeypatch.chdir(inside)
    with pytest.raises(InputError, match="because it is or contains the working directory"):
        small(out, seed=2, overwrite=True)


def test_a_link_stays() -> None:
    small("elsewhere", seed=1)
    OUT.symlink_to("elsewhere")
    with pytest.raises(InputError, match=r"because this path is only a link to .*elsewhere"):
        small(seed=2, overwrite=True)
    assert not renamed()


def test_a_folder_with_files_in_use_stays() -> None:
    small()
    (OUT / "edges.csv").write_text("source,target\na,b\nb,c\n")
    with pytest.raises(InputError, match=r"because it contains .*edges\.csv, which is in use"):
        small(network="out/edges.csv", overwrite=True)
    with pytest.raises(InputError, match=r"edges\.csv"):
        search(factors={"network": "out/edges.csv"}, overwrite=True)
    (OUT / "inside.py").write_text(MODEL)
    with pytest.raises(InputError, match=r"because it contains .*inside\.py, which is in use"):
        sweep("out/inside.py:Counter", {"overwrite": False}, max_steps=1, out=OUT, overwrite=True)
    assert not renamed()


@pytest.mark.parametrize("part", [None, "1/1"])
def test_a_locked_folder_stays(part: str | None) -> None:
    with Lock(small(seed=1, part=part).folder), pytest.raises(InputError, match="another process is writing"):
        small(seed=2, overwrite=True)
    assert not renamed()


def test_a_part_is_renamed_alone_and_its_old_runs_are_never_merged(caplog) -> None:
    for part in ("1/2", "2/2"):
        small(replicates=2, part=part)
    other_part = contents(OUT / "part-2-of-2")
    small(replicates=2, part="1/2", overwrite=True)
    assert renamed() == [OUT / "part-1-of-2.old-1"]
    assert contents(OUT / "part-2-of-2") == other_part
    for _ in range(2):
        assert merge(OUT).counts == {"ok": 2}
    assert "is ignored" not in caplog.text

    small(replicates=2, part="1/2", overwrite=True)
    for old_part in renamed():
        shutil.rmtree(old_part)
    with pytest.raises(InputError, match="has the runs that part-1-of-2 has replaced"):
        merge(OUT)
    assert merge("new", [OUT / "part-1-of-2", OUT / "part-2-of-2"]).counts == {"ok": 2}


def test_a_whole_sweep_renames_all_parts() -> None:
    for _ in range(2):
        small(part="1/1", overwrite=True)
    small(overwrite=True)
    assert renamed() == [OLD, OLD / "part-1-of-1.old-1"]


@pytest.mark.heavy
@pytest.mark.parametrize("question", ["attack", "incentives", "game", "fit", "sensitivity"])
def test_each_search_starts_afresh(question) -> None:
    sizes = {"budget": 2, "replicates": 2, "checks": 2}
    steps = {"max_steps": "1..4"}
    ask = {
        "attack": partial(accord.attack, "averaging", {"traitors": 1, "max_steps": 2}, "final_mean", **sizes),
        "incentives": partial(accord.incentives, "market", {"traitors": 1, "periods": 1}, **sizes),
        "game": partial(accord.incentives, "negotiation", {"deadline": 2}, menu=["honest", "bluff"], **sizes),
        "fit": partial(accord.fit, "averaging", steps, pd.DataFrame({"steps": [2]}), runs=100),
        "sensitivity": partial(accord.sensitivity, "averaging", steps, "steps", samples=8),
    }[question]
    with warnings.catch_warnings(action="ignore"):
        ask(out=OUT, overwrite=True)
        assert not renamed()
        before = contents(OUT)
        ask(out=OUT, overwrite=True)
    assert renamed() == [OLD]
    assert contents(OLD) == before


@pytest.mark.heavy
def test_a_search_is_renamed_as_a_whole(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("accord.analysis.questions.threshold.write_report", lambda *_: None)  # saves seconds
    small()
    search(overwrite=True)
    # only a sweep in a subfolder notices this damage
    first = min((OUT / "rounds").iterdir())
    (first / ".manifest.json").unlink()
    (first / "manifest.json").write_text("{")
    before = contents(OUT)
    with pytest.raises(InputError, match="cannot be read") as caught:
        search()
    assert str(caught.value).count(OPTION) == 1
    with pytest.raises(InputError, match="workers=0"):
        search(seed=1, workers=0, overwrite=True)
    search(overwrite=True)
    assert renamed() == [OLD, Path("out.old-2")]
    assert contents(Path("out.old-2")) == before


def test_the_command_says_where_the_folder_went(capsys: pytest.CaptureFixture[str]) -> None:
    small(seed=1)
    with pytest.raises(SystemExit) as end:
        main(["sweep", "averaging", "network=path(n=3)", "max_steps=1", "--out", "out", "--overwrite"])
    assert not end.value.code
    assert "accord has renamed the folder to out.old-1" in capsys.readouterr().err
