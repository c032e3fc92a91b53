"""Recorded answers: everything repeats without a server, although the server never repeats itself."""

import json
import shutil
from itertools import count
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord import sweep
from accord.agents.language.answer_files import AnswerFiles
from accord.agents.language.records import key_of
from accord.agents.language.scripted import any_valid, scripted_server
from accord.analysis.runs.rebuilding import rebuild_model
from accord.core.errors import InputError
from accord.experiments import Result, bundle, compare, merge, read_run, resume, verify, write_run
from accord.experiments.maintenance.answers import check_same_answers
from accord.experiments.maintenance.contents import besides_results

MODEL = "language-model(model=scripted)"
FACTORS = {"tactic": [MODEL, "micro"], "rivals": ["micro", "time-dependent"], "deadline": 6}
HOW: dict[str, Any] = {"replicates": 3, "record": ["steps", "offers"]}
_calls = count()


def fickle(request: dict[str, Any]) -> str:
    number = next(_calls)
    if (
        number % 4 == 0 and len(request["messages"]) == 2
    ):  # only in a first try, so that no run becomes invalid
        return "no JSON"
    return json.dumps({**json.loads(any_valid({**request, "seed": number})), "text": f"answer {number}"})


def assert_same(one: Result, other: Result) -> None:
    pd.testing.assert_frame_equal(
        *(each.runs.drop(columns=["seconds", "results_folder"]) for each in (one, other))
    )
    pd.testing.assert_frame_equal(one.offers, other.offers)
    assert compare(one, other).empty


def without_runs(folder: Path) -> Path:
    for file in folder.glob("*.parquet"):
        file.unlink()
    return folder


@pytest.fixture(scope="module")
def first(tmp_path_factory: pytest.TempPathFactory) -> Result:
    with scripted_server(fickle):
        return sweep("negotiation", FACTORS, out=tmp_path_factory.mktemp("first"), **HOW)


@pytest.fixture
def copy(first: Result, tmp_path: Path) -> Path:
    return Path(shutil.copytree(first.folder, tmp_path / "copy"))


def test_only_runs_with_speakers_have_counts(first: Result) -> None:
    assert first.counts == {"ok": 12}
    assert first.runs["requests"].notna().tolist() == [True] * 6 + [False] * 6
    assert first.runs["invalid_answers"].sum() > 0
    assert verify(first.folder) == []
    assert besides_results(first.folder) == {}
    assert not {"requests", "results_folder"} & {*sweep("negotiation", {"deadline": 3}).runs}


@pytest.mark.usefixtures("copied_workers")
@pytest.mark.parametrize("workers", [1, 2])
def test_all_runs_repeat_without_a_server(first: Result, copy: Path, workers: int) -> None:
    assert_same(first, sweep("negotiation", FACTORS, out=without_runs(copy), workers=workers, **HOW))


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
def test_workers_record_the_answers_that_they_use(tmp_path: Path) -> None:
    with scripted_server(fickle):
        shared = sweep("negotiation", FACTORS, out=tmp_path / "a", workers=2, **HOW)
    assert shared.counts == {"ok": 12}
    assert_same(shared, resume(without_runs(shutil.copytree(shared.folder, tmp_path / "b"))))


@pytest.mark.heavy
def test_a_bundle_announces_its_prompts_and_repeats_elsewhere(
    first: Result, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    shutil.unpack_archive(bundle(first.folder, tmp_path / "all.zip"), tmp_path)
    assert "prompts and roles" in caplog.text
    assert verify(tmp_path / first.folder.name) == []
    assert_same(first, resume(without_runs(tmp_path / first.folder.name)))


def test_replays_and_figures_read_the_records(first: Result, caplog: pytest.LogCaptureFixture) -> None:
    for row in Result.open(first.folder).runs.head(6).to_dict("records"):
        replayed = Result.open(first.folder).replay(row["run"])
        assert (
            replayed.recorded().run["tokens"]
            == rebuild_model(row).run().recorded().run["tokens"]
            == row["tokens"]
        )
    assert "cannot be repeated" not in caplog.text


def test_a_sweep_grows_with_its_answers(first: Result, copy: Path) -> None:
    larger = sweep("negotiation", {**FACTORS, "tactic": ["time-dependent", MODEL, "micro"]}, out=copy, **HOW)
    assert larger.replay(6).recorded_answers == first.replay(0).recorded_answers != {}


@pytest.mark.parametrize("problem", ["damaged", "missing"])
def test_lost_answers_are_named_and_asked_again(copy: Path, problem: str) -> None:
    file = copy / "answers" / "packed.txt"
    file.write_text(file.read_text().replace("no JSON", "no JS0N", 1))
    if problem == "missing":
        file.unlink()
    assert [(each.file, each.problem) for each in verify(copy)] == [("answers/packed.txt", problem)]
    with pytest.raises(InputError, match=problem):
        bundle(copy)
    with pytest.raises(InputError, match="ACCORD_LLM_URL"):
        resume(copy)
    assert Result.open(copy).counts == {"ok": 12}
    with scripted_server(fickle):
        mended = resume(copy)
    assert verify(copy) == []
    assert [mended.replay(run).recorded().run["tokens"] for run in range(6)] == mended.runs["tokens"][
        :6
    ].tolist()


@pytest.mark.heavy
def test_parts_share_their_answers_and_others_are_refused(tmp_path: Path) -> None:
    with scripted_server(fickle):
        for folder, part in (("a", "1/2"), ("a", "2/2"), ("b", "2/2")):
            sweep("negotiation", FACTORS, out=tmp_path / folder, part=part, **HOW)
    with pytest.raises(InputError, match="different answers"):
        merge(tmp_path / "c", [tmp_path / "a/part-1-of-2", tmp_path / "b/part-2-of-2"])
    whole = merge(tmp_path / "a")
    assert whole.counts == {"ok": 12}
    assert_same(whole, resume(without_runs(shutil.copytree(whole.folder, tmp_path / "d"))))


def test_a_run_without_a_valid_answer_is_invalid_and_keeps_its_counts() -> None:
    factors = {"trader": MODEL, "institution": "call-auction", "periods": 1}
    with scripted_server(lambda _: "no"):
        result = sweep("market", factors, replicates=2, record=["steps", "deals"])
    assert result.counts == {"invalid": 2}
    assert result.runs[["requests", "invalid_answers"]].to_numpy().tolist() == [[3, 3]] * 2
    assert (result.runs["tokens"] > 0).all()
    assert verify(result.folder) == []
    with pytest.raises(Exception, match="failed as recorded"):
        result.replay(0)


OWN_CONDUCT = '''
from accord.agents.conducts.crash import Crash
from accord.agents.language.speaker import Speaker

class Asks(Crash, Speaker):
    """Crash at the time that a language model names."""

    def puppet(self, role):
        at = self.decide("Crash.", "When?", {}, lambda answer: answer["at"], luck=0.5)
        return Crash(at=at).puppet(role)
'''


def test_a_run_file_has_the_answers_of_its_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("asks.py").write_text(OWN_CONDUCT)
    factors = {"network": "complete(n=4)", "traitors": 1, "conduct": "asks.py:Asks(model=scripted)"}
    with scripted_server(lambda _: '{"at": 0}'):
        result = sweep("generals", factors)
    model = result.replay(0)
    file = write_run(model, tmp_path / "run.json")
    assert json.loads(file.read_text())["format"] == 5
    assert read_run(file).recorded_answers == model.recorded_answers != {}


def test_parts_with_different_default_prompts_are_not_merged(first: Result, tmp_path: Path) -> None:
    for name, named in (("unnamed", {}), ("named", {"prompt_set": "first"})):
        request = {"model": name}
        answer = {"text": "", "model": "", "fingerprint": "", "tokens": 0, "date": "", "request": request}
        (tmp_path / name).mkdir()
        AnswerFiles(tmp_path / name).add(key_of(request), answer | named)
    check_same_answers([tmp_path / "unnamed", tmp_path / "named"])
    with pytest.raises(InputError, match="first set of prompts"):
        check_same_answers([tmp_path / "unnamed", first.folder])
