"""Links in results folders: accord never writes through them, and never packs what they point to."""

import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from accord.analysis.questions.repeated_sweeps import claim
from accord.analysis.reports.odd import write_odd
from accord.analysis.reports.report import write_report
from accord.commands.options import check_writable
from accord.core.errors import InputError
from accord.experiments import Result, Study, bundle, merge, resume, sweep, write_run
from accord.models import Generals

STUDY = Study(name="mine", question="", model="averaging", factors={})
WRITERS: dict[str, Callable[[Path], Any]] = {
    "resume": resume,
    "extend": lambda folder: sweep("averaging", {"max_steps": [2, 3]}, out=folder),
    "merge into": lambda folder: merge(folder, [folder]),
    "merge from": lambda folder: merge(folder.with_name("whole"), [folder]),
    "bundle": bundle,
    "report": lambda folder: write_report(Result(folder), STUDY, folder),
    "report below": lambda folder: write_report(Result(folder), STUDY, folder / "figures"),
    "odd": lambda folder: write_odd(Result(folder), folder),
    "run file": lambda folder: write_run(Generals(rng=1).run(), folder / "figures" / "1.json"),
    "any file": lambda folder: check_writable(folder / "figures" / "run.svg"),
    "search": lambda folder: claim(folder, {}),
}


@pytest.fixture(scope="module")
def made(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("made") / "out"
    sweep("averaging", {"max_steps": [2]}, out=folder)
    return folder


@pytest.fixture
def folder(made: Path, tmp_path: Path) -> Iterator[Path]:
    """Return a folder of results, next to a private file. Afterwards, check that nothing has changed this file."""
    (tmp_path / "private").mkdir()
    (tmp_path / "private" / "diary.txt").write_text("mine")
    yield Path(shutil.copytree(made, tmp_path / "out"))
    assert {path.name: path.read_text() for path in (tmp_path / "private").iterdir()} == {"diary.txt": "mine"}


@pytest.mark.parametrize("writer", WRITERS)
def test_nothing_writes_through_a_linked_folder_or_packs_it(folder: Path, writer: str) -> None:
    (folder / "figures").symlink_to(folder.parent / "private")
    with pytest.raises(InputError, match=r"out/figures is a link, and accord does not follow links"):
        WRITERS[writer](folder)
    assert not (folder.parent / "out.zip").exists()


@pytest.mark.parametrize(
    "name", ["report.md", "checksums.txt", ".lock", "journal-00001", "manifest.json.tmp"]
)
def test_nothing_writes_through_a_linked_file(folder: Path, name: str) -> None:
    (folder / name).unlink(missing_ok=True)
    (folder / name).symlink_to(folder.parent / "private" / "diary.txt")
    for writer in (resume, bundle, WRITERS["report"]):
        with pytest.raises(InputError, match=r"is a link"):
            writer(folder)


def test_no_replacement_comes_through_a_link(folder: Path) -> None:
    (folder / ".ready").symlink_to(folder.parent / "private")
    with pytest.raises(InputError, match=r"\.ready is a link"):
        resume(folder)


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_the_folder_itself_can_be_a_link(folder: Path) -> None:
    link = folder.with_name("link")
    link.symlink_to(folder)
    (folder / "runs-00000.parquet").unlink()
    assert resume(link).counts == {"ok": 1}
    assert write_report(Result(link), STUDY, link).exists()
    assert bundle(link, folder.with_name("link.zip")).exists()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
def test_links_in_other_folders_are_the_users_business(folder: Path, tmp_path: Path) -> None:
    paper = tmp_path / "paper"
    paper.mkdir()
    (paper / "tables").symlink_to(tmp_path / "elsewhere")
    (tmp_path / "elsewhere").mkdir()
    write_report(Result(folder), STUDY, paper)
    assert [*(tmp_path / "elsewhere").iterdir()]


def test_a_run_file_replaces_a_link(tmp_path: Path) -> None:
    (tmp_path / "diary.txt").write_text("mine")
    for name in ("run.json", "run.json.tmp"):
        (tmp_path / name).symlink_to(tmp_path / "diary.txt")
    write_run(Generals(rng=1).run(), tmp_path / "run.json")
    assert (tmp_path / "diary.txt").read_text() == "mine"
    assert not (tmp_path / "run.json").is_symlink()
