"""A folder of another revision opens with one caution, and no sweep or search extends it or returns its runs."""

import json
from pathlib import Path

import pytest
from accord import InputError, Result, Study, incentives, merge, resume, sweep, threshold, verify
from accord.__main__ import main
from accord.agents.language import scripted_server
from accord.analysis.vocabulary.cautions import list_paper_cautions
from accord.core.former_defaults import REVISION
from accord.experiments.plans.dry import dry_run
from accord.experiments.storage.manifest import has_means, manifest_text

OUT = Path("out")
FACTORS = {"network": "ring(n=4)", "traitors": [0, 1], "max_steps": 300}
TALK = {"domain": "pie(steps=10)", "deadline": 2, "tactic": "language-model(model=scripted)"}
WAYS_ON = r"older revision.*Result\.open\('out.*finish them with accord 0\.3\.0.*overwrite=True"


@pytest.fixture(autouse=True)
def _empty_working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run_sweep(**options):
    return sweep("averaging", FACTORS, **{"replicates": 2, "out": OUT, "record": (), **options})


def set_revision(folder=OUT, revision=0):
    """Let all sweeps in a folder look as if version 0.3.0 had written them with this revision."""
    for file in folder.rglob("*manifest.json"):
        manifest = json.loads(file.read_text())
        for entries in (manifest, manifest["identity"]):
            del entries["revision"]
            entries.update({"revision": revision} if revision else {})
        manifest["sessions"][0]["versions"]["accord"] = "0.3.0"
        file.write_text(manifest_text(manifest))


def read_files(folder=OUT):
    return {file.relative_to(folder): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.fixture
def old_files():
    run_sweep()
    set_revision()
    return read_files()


def test_a_new_folder_has_the_revision_and_no_caution_about_it(caplog):
    manifest = run_sweep().manifest
    assert manifest["revision"] == REVISION
    assert "corrections" not in manifest
    assert has_means(manifest)
    grown = run_sweep(replicates=3).manifest
    assert grown["revision"] == grown["identity"]["revision"] == REVISION
    assert "CHANGELOG" not in repr(Result.open(OUT).summary()) + caplog.text


def test_an_older_folder_has_one_caution(old_files, caplog):
    Result.open(OUT)
    result = Result.open(OUT)
    (line,) = caplog.messages
    assert line.startswith("out was begun with accord 0.3.0")
    assert line.endswith("today's version may compute some runs differently; see CHANGELOG.md")
    assert [caution.kind for caution in result.cautions].count("outdated-runs") == 1
    assert repr(result.select(traitors=1).summary()).count("CHANGELOG.md") == 1
    assert list_paper_cautions(result, ["steps"]) == []


@pytest.mark.parametrize("options", [{}, {"replicates": 3}, {"seed": 5}, {"until": {"steps": 1}}])
def test_a_sweep_is_refused_before_anything_changes(old_files, options):
    with pytest.raises(InputError, match=WAYS_ON):
        run_sweep(**options)
    with pytest.raises(InputError, match=WAYS_ON), dry_run():
        run_sweep(**options)
    assert read_files() == old_files


def test_a_study_and_a_command_are_refused(old_files, capsys):
    with pytest.raises(InputError, match=WAYS_ON):
        Study(name="ring", question="Who agrees?", model="averaging", factors=FACTORS).run(out=OUT)
    with pytest.raises(SystemExit):
        main(["sweep", "averaging", "--out", "out"])
    assert "(--overwrite)" in capsys.readouterr().err
    assert read_files() == old_files


def test_the_copy_of_a_lost_manifest_shows_the_revision(old_files):
    (OUT / "manifest.json").unlink()
    with pytest.raises(InputError, match=WAYS_ON):
        run_sweep()
    assert not (OUT / "manifest.json").exists()
    assert len(resume(OUT).runs) == 4


def test_a_newer_folder_gets_no_runs():
    run_sweep(part="1/2")
    merge(OUT)
    set_revision(revision=REVISION + 1)
    for add_runs in (run_sweep, lambda: resume(OUT)):
        with pytest.raises(InputError, match="a newer revision"):
            add_runs()


def test_overwrite_renames_even_a_complete_folder(old_files):
    with dry_run(show=(shown := []).append):
        run_sweep(overwrite=True)
    assert "Missing runs: 4" in shown[0]
    assert read_files() == old_files

    assert run_sweep(overwrite=True).manifest["revision"] == REVISION
    assert read_files(Path("out.old-1")) == old_files


def test_resume_returns_a_complete_folder_without_a_plan_and_without_writing(old_files, monkeypatch):
    monkeypatch.delattr("accord.experiments.sweeps.restore_plan")
    assert len(resume(OUT, retry="failed").runs) == 4
    assert read_files() == old_files
    with pytest.raises(InputError, match="workers"):
        resume(OUT, workers=0)


@pytest.mark.parametrize("content", [None, b"damaged"])
def test_resume_repeats_no_lost_runs(old_files, content, capsys):
    shard = OUT / "runs-00000.parquet"
    shard.unlink()
    if content:
        shard.write_bytes(content)
    before = read_files()
    with pytest.raises(InputError, match="or repeat the sweep, in another folder or with overwrite=True"):
        resume(OUT)
    assert read_files() == before
    with pytest.raises(SystemExit):
        main(["verify", "out"])
    assert "accord resume out under accord 0.3.0" in capsys.readouterr().out


def test_resume_retries_no_runs():
    with scripted_server(lambda request: "no move"):
        assert sweep("negotiation", TALK, out=OUT).counts["invalid"] == 1
    set_revision()
    with pytest.raises(InputError, match=WAYS_ON):
        resume(OUT, retry="invalid")


@pytest.mark.parametrize("part", ["1/2", "2/2"])
def test_a_part_is_refused_beside_older_ones_unless_it_starts_afresh(part):
    run_sweep(part="1/2")
    set_revision()
    before = read_files()
    with pytest.raises(InputError, match=r"older revision.*compute all parts again.*overwrite=True"):
        run_sweep(part=part)
    assert read_files() == before
    assert [path.name for path in OUT.iterdir()] == ["part-1-of-2"]
    assert run_sweep(part=part, overwrite=True).manifest["revision"] == REVISION


def test_merged_parts_keep_their_revision(caplog):
    for part in ("1/2", "2/2"):
        run_sweep(part=part)
    set_revision(OUT / "part-1-of-2")
    with pytest.raises(InputError, match=f"revision 0, from accord 0.3.0.* of revision {REVISION}"):
        merge(OUT)

    merge("half", [OUT / "part-1-of-2"])
    assert verify("half") == []
    assert "accord resume half under accord 0.3.0" in caplog.text
    with pytest.raises(InputError, match="older revision"):
        resume("half")
    with pytest.raises(InputError, match="revision 0"):
        merge("half", [OUT / "part-2-of-2"])

    set_revision(OUT / "part-2-of-2")
    merged = merge(OUT)
    assert len(merged.runs) == 4
    assert "revision" not in merged.manifest


def find_threshold(**options):
    factors = {"network": "complete(n=4)", "traitors": range(3), "conduct": "stubborn(value=2)"}
    return threshold(
        "averaging", "traitors", response="tolerated", factors=factors, runs=10, out=OUT, **options
    )


def test_a_search_is_refused_or_starts_afresh():
    table = find_threshold().table
    set_revision()
    before = read_files()
    with pytest.raises(InputError, match=WAYS_ON):
        find_threshold()
    assert read_files() == before

    assert find_threshold(overwrite=True).table.equals(table)
    assert read_files(Path("out.old-1")) == before


def test_the_sweeps_of_a_game_show_the_revision():
    run_sweep(out=OUT / "table" / "0123abcd")
    set_revision()
    with pytest.raises(InputError, match=r"older revision.*Result.open\('out.*table"):
        incentives("market", out=OUT)


def record_talks(**options):
    """Return the answers of a sweep whose folder then has revision 0."""
    with scripted_server():
        answers = sweep("negotiation", TALK, replicates=2, out=OUT, **options).answers
    set_revision()
    return answers


@pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")
def test_recorded_answers_replay_and_serve_a_fresh_start_without_a_server(caplog):
    answers = record_talks()
    before = read_files()
    assert Result.open(OUT).replay(1).recorded_answers
    with dry_run(show=(shown := []).append):
        sweep("negotiation", TALK, replicates=2, out=OUT, overwrite=True)
    assert "found no request" in shown[0]

    fresh = sweep("negotiation", TALK, replicates=2, out=OUT, overwrite=True)
    assert fresh.manifest["revision"] == REVISION
    assert fresh.answers.equals(answers)
    assert "with a copy of the recorded answers" in caplog.text
    assert verify(OUT) == []
    assert read_files(Path("out.old-1")) == before


def test_the_answers_of_parts_serve_a_fresh_start_of_the_whole_sweep():
    answers = record_talks(part="1/1")
    assert sweep("negotiation", TALK, replicates=2, out=OUT, overwrite=True).answers.equals(answers)


def test_the_answers_of_a_search_serve_its_fresh_start():
    def search(**options):
        factors = TALK | {"deadline": [2, 3]}
        return threshold(
            "negotiation", "deadline", response="agreement", factors=factors, runs=10, out=OUT, **options
        )

    with scripted_server():
        shares = search().shares
    set_revision()
    (OUT / "rounds/001").rename(OUT / "rounds/001-deadlocks")
    assert search(overwrite=True).shares.equals(shares)


def test_a_fresh_start_that_cannot_ask_gives_the_folder_its_name_back():
    record_talks()
    before = read_files()
    with pytest.raises(InputError, match="ACCORD_LLM_URL"):
        sweep("negotiation", TALK, replicates=3, out=OUT, overwrite=True)
    assert read_files() == before
    assert list(Path().iterdir()) == [OUT]


def test_a_new_folder_can_begin_with_copied_answers():
    answers = record_talks()
    Path("new").mkdir()
    (OUT / "answers").rename("new/answers")
    assert sweep("negotiation", TALK, replicates=2, out="new").answers.equals(answers)
    with pytest.raises(InputError, match="older revision"):  # its runs would have to ask again
        resume(OUT)


def test_other_files_are_no_answers():
    (OUT / "answers").mkdir(parents=True)
    (OUT / "answers/exam.txt").write_text("42")
    with pytest.raises(InputError, match="contains answers, but no sweep"):
        run_sweep()
