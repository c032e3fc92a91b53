"""Every command that writes keeps the user's files: it refuses the folder, or moves them aside and says so."""

import shutil
from collections.abc import Callable
from itertools import chain
from pathlib import Path
from typing import NamedTuple

import pytest
from accord.__main__ import TASKS
from accord.core.file_record import FileRecord
from accord.experiments import verify
from matplotlib.figure import Figure

from .test_folders_of_questions import QUESTIONS

Called = Callable[..., int]

FOLDER = Path("paper")
SWEEP = "sweep averaging network=petersen traitors=0,1 max_steps=5"
SPLIT = "sweep generals protocol=bracha(deliver=4) traitors=1 placement=last"
EXPLORE = "explore minimum --n 3 --crashes 1 --inputs 0,1,1"
REPORT = ("report.md", "report.html")
SWEEP_REPORT = (
    *REPORT,
    "citations.bib",
    "tables/factors.tex",
    "tables/tolerance.csv",
    "figures/disagreement.pdf",
)
PLOT = "--measure tolerance --figure disagreement"
USERS_FILES = (
    *SWEEP_REPORT,
    *(
        "odd.md",
        "references.bib",
        "estimates.csv",
        "strategies.csv",
        "worst-run.json",
        "README.md",
        "study.toml",
    ),
    *("sensitivity-final_disagreement.html", "figures/sensitivity-final_disagreement.png", "report.md.tmp"),
    *(
        "tables/means.csv",
        "tables/shares.csv",
        "tables/observed.csv",
        "figures/progress.png",
        "figures/gini.png",
    ),
    *("minimum-termination.json", "shrunk/0.json", "shrunk/0.svg", "run.svg", "run.shrunk.svg", "run.pdf"),
    *("named.json", "named.svg", "named.csv", "runs.zip"),
    *("named.svg.tmp", "free.json.tmp", "free.zip.tmp"),
)


class Case(NamedTuple):
    """A command, and what it does with the files in `FOLDER`."""

    command: str
    before: tuple[str, ...] = ()  # commands that run before the user's files exist
    refusal: str = ""  # a word of the message
    moved: tuple[str, ...] = ()
    named: tuple[str, ...] = ()  # the only files that may be replaced


HERE = (f"{SWEEP} --out paper",)
ELSEWHERE = (f"{SWEEP} --out runs",)
UNTIL = f"{SWEEP} --replicates 2 --until steps=9 --out paper"
CASES = {
    "sweep": Case(f"{SWEEP} --out paper", refusal="paper contains"),
    "sweep-part": Case(f"{SWEEP} --part 1/2 --out paper"),
    "sweep-until": Case(UNTIL, (UNTIL,), moved=("estimates.csv",)),
    "run": Case("run study.toml --out paper", refusal="paper contains"),
    "run-again": Case("run study.toml --out paper", ("run study.toml --out paper",), moved=SWEEP_REPORT),
    "resume": Case("resume paper", ("run study.toml --out paper",), moved=SWEEP_REPORT),
    "play": Case("play negotiation tactic=person --out paper", refusal="paper exists"),
    "plot": Case(f"plot runs {PLOT} --out paper", ELSEWHERE, refusal="citations.bib"),
    "plot-results": Case(f"plot paper {PLOT}", HERE, moved=SWEEP_REPORT),
    "odd": Case("odd market --out paper", refusal="references.bib"),
    "odd-results": Case("odd paper", HERE, moved=("odd.md", "references.bib")),
    "threshold": Case(f"{QUESTIONS['threshold']} --out paper", moved=(*REPORT, "tables/shares.csv")),
    "attack": Case(
        f"{QUESTIONS['attack']} --out paper",
        moved=(*REPORT, "strategies.csv", "worst-run.json", "figures/progress.png"),
    ),
    "incentives": Case(f"{QUESTIONS['incentives']} --out paper", moved=(*REPORT, "strategies.csv")),
    "fit": Case(f"{QUESTIONS['fit']} --out paper", moved=(*REPORT, "tables/observed.csv")),
    "sensitivity": Case(f"{QUESTIONS['sensitivity']} --out paper", refusal="paper contains"),
    "sensitivity-again": Case(
        f"{QUESTIONS['sensitivity']} --out paper",
        (f"{QUESTIONS['sensitivity']} --out paper",),
        moved=("sensitivity-final_disagreement.html", "figures/sensitivity-final_disagreement.png"),
    ),
    "explore": Case(f"{EXPLORE} --out paper", refusal="minimum-termination.json"),
    "explore-graph": Case(f"{EXPLORE} --graph paper/named.svg", named=("named.svg",)),
    "shrink": Case("shrink runs 0 --out paper/named.json", (f"{SPLIT} --out runs",), refusal="named.svg"),
    "shrink-file": Case(
        "shrink paper/run.json",
        (f"{SPLIT} --out runs", "shrink runs 0 --out paper/run.json"),
        refusal="run.shrunk.svg",
    ),
    "shrink-results": Case(
        "shrink paper 0", (f"{SPLIT} --out paper",), moved=("shrunk/0.json", "shrunk/0.svg")
    ),
    "shrink-named": Case("shrink runs 0 --out paper/free.json", (f"{SPLIT} --out runs",)),
    "replay": Case("replay generals --out paper/named.svg", named=("named.svg",)),
    "compare": Case("compare runs runs --out paper/named.csv", ELSEWHERE, named=("named.csv",)),
    "merge": Case("merge paper", (f"{SWEEP} --part 1/1 --out paper",), refusal="checksums.txt"),
    "bundle": Case("bundle runs --out paper/runs.zip", ELSEWHERE, refusal="runs.zip"),
    "bundle-new": Case("bundle runs --out paper/free.zip", ELSEWHERE),
}


def read_folder() -> dict[str, bytes]:
    """Return the contents of all files, except the empty lock that a sweep takes before it examines a folder."""
    files = [path for path in FOLDER.rglob("*") if path.is_file() and path.name != ".lock"]
    return {path.relative_to(FOLDER).as_posix(): path.read_bytes() for path in files}


def add_users_files() -> dict[str, bytes]:
    """Fill the folder with files of the user, also in the place of accord's outputs, and return their contents."""
    has_runs = (FOLDER / "manifest.json").exists()
    names = USERS_FILES if has_runs else (*USERS_FILES, "checksums.txt")
    contents = {name: f"the user's {name}\n".encode() for name in names}
    for name, content in contents.items():
        (FOLDER / name).parent.mkdir(parents=True, exist_ok=True)
        (FOLDER / name).write_bytes(content)
    return contents


@pytest.fixture
def unrendered_figures(blank_figures: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """Extend `blank_figures` to charts, which are saved to an open file or as SVG."""
    save_blank = Figure.savefig

    def save(figure: Figure, file: object, **options: object) -> None:
        if not isinstance(file, Path):
            file.write(b"<svg/>")
        elif file.suffix == ".svg":
            file.write_bytes(b"<svg/>")
        else:
            save_blank(figure, file, **options)

    monkeypatch.setattr(Figure, "savefig", save)


def test_every_command_that_writes_has_a_case() -> None:
    commands = {function.__name__.rstrip("_") for function in chain(*TASKS.values())}
    tested = {case.command.split()[0] for case in CASES.values()}
    assert commands - tested == {"check", "list", "show", "verify", "watch"}


@pytest.mark.heavy_except(
    "plot-results", "odd", "explore", "shrink", "shrink-results", "merge", "sweep-until"
)
@pytest.mark.usefixtures("unrendered_figures", "no_suggestions")
@pytest.mark.parametrize("name", CASES)
def test_a_command_keeps_the_users_files(
    name: str, called: Called, study: str, capsys: pytest.CaptureFixture[str]
) -> None:
    case = CASES[name]
    Path("study.toml").write_text(study)
    Path("observed.csv").write_text("final_disagreement\n0.3\n0.2\n0.25\n")
    for command in case.before:
        assert called(*command.split()) == 0
    users_files = add_users_files()
    before = read_folder()
    capsys.readouterr()

    code = called(*case.command.split())

    output = capsys.readouterr()
    after = read_folder()
    if case.refusal:
        assert code == 2
        assert case.refusal in output.err
        assert after == before
        return
    assert code == (1 if name == "explore-graph" else 0)  # this protocol has a counterexample
    replaced = {file for file, content in users_files.items() if after[file] != content}
    assert replaced == {*case.moved, *case.named}
    aside = {file: content for file, content in after.items() if file.startswith("set-aside")}
    assert aside == {f"set-aside-1/{file}": users_files[file] for file in case.moved}
    assert (f" to {FOLDER / 'set-aside-1'}, because" in output.out) == bool(aside)

    # accord now knows its files, and replaces them without a word
    (FOLDER / "free.zip").unlink(missing_ok=True)  # an archive is never replaced
    assert called(*case.command.split()) == code
    assert "set-aside" not in capsys.readouterr().out
    assert not (FOLDER / "set-aside-2").exists()


@pytest.mark.heavy_except("run")
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
@pytest.mark.parametrize("name", ["run", "threshold"])
def test_an_archive_has_the_record_but_not_the_files_aside(name: str, called: Called, study: str) -> None:
    command = CASES[name].command
    Path("study.toml").write_text(study)
    assert called(*command.split()) == 0
    (FOLDER / "report.md").write_text("a private remark")
    assert called(*command.split()) == 0
    assert (FOLDER / "set-aside-1" / "report.md").read_text() == "a private remark"
    assert verify(FOLDER) == []

    assert called("bundle", "paper") == 0
    shutil.rmtree(FOLDER)
    shutil.unpack_archive("paper.zip")
    assert not any(b"a private remark" in content for content in read_folder().values())

    # the record has the checksums of the files in the archive
    record = FileRecord(FOLDER)
    outputs = [file for file in read_folder() if file.startswith(("report", "tables/", "figures/"))]
    assert "report.md" in outputs
    assert all(record.find_entry(file) for file in outputs)
