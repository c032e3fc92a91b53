"""Results on other machines: after a clone for Windows, among the files of file managers, and in other encodings."""

import ast
import json
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from io import BytesIO, TextIOWrapper
from pathlib import Path
from zipfile import ZipFile

import accord
import networkx as nx
import pytest
from accord import sweep
from accord.agents.language.scripted import scripted_server
from accord.analysis.reports.explaining import Text
from accord.core.own_files import OwnFiles
from accord.core.user_classes import OWN
from accord.experiments import Result, bundle, compare, merge, read_run, resume, verify, write_run
from accord.experiments.maintenance.contents import besides_results
from accord.experiments.storage.manifest import manifest_text

from ..systems import skip_on_windows

Called = Callable[..., int]

GAME = {
    "domain": "trade(steps=20, value=80, cost=30)",
    "tactic": "language-model(model=scripted)",
    "deadline": 4,
}
LINKS = "source,target\nŁukasz,Ann\nAnn,Bob\nBob,Łukasz\n".encode()
SETTINGS = {"network": "net.csv", "max_steps": 5}
RULE = b"""from accord.agents import Rule


class Stubborn(Rule):
    def __call__(self, own, heard, weights):
        return own
"""
MODEL = b"""from accord.models import Averaging


class Mine(Averaging):
    pass
"""
APPLE_DOUBLE = b"\x00\x05\x16\x07\x00\x02\x00\x00Mac OS X"


@pytest.fixture
def cloned(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Work in a repository. Return a function that commits it, and continues in a clone with other line ends."""
    (tmp_path / "first").mkdir()
    monkeypatch.chdir(tmp_path / "first")
    environment = {name: each for name, each in os.environ.items() if not name.startswith("GIT_")}
    environment |= {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}

    def git(*words: str) -> None:
        author = ("-c", "user.name=Ann", "-c", "user.email=ann@example.org")
        subprocess.run(["git", *author, *words], check=True, capture_output=True, env=environment)

    def clone(*, is_protected: bool = False, for_windows: bool = True) -> None:
        for file in [] if is_protected else [*Path().rglob(".gitattributes")]:
            file.unlink()  # as in the folders of earlier versions
        git("init")
        git("-c", f"core.autocrlf={not for_windows}", "add", ".")
        git("commit", "-m", "Add results")
        git("-c", f"core.autocrlf={for_windows}", "clone", ".", "../clone")
        monkeypatch.chdir(tmp_path / "clone")
        for file in (tmp_path / "first" / ".git" / "objects").glob("*/*"):
            file.chmod(0o600)  # Windows deletes no read-only file
        shutil.rmtree(tmp_path / "first")

    return clone


@pytest.fixture(autouse=True)
def _own_parts() -> Iterator[None]:
    """Forget the rules that a test has imported, because other tests have files with the same names."""
    before = dict(OWN)
    yield
    OWN.clear()
    OWN.update(before)


def contents(folder: str) -> dict[str, bytes]:
    return {str(file): file.read_bytes() for file in Path(folder).rglob("*") if file.is_file()}


def lose_runs(folder: str) -> None:
    for file in Path(folder).glob("*.parquet"):
        file.unlink()


def test_git_changes_no_byte_of_a_folder_or_a_bundle(cloned: Callable[..., None]) -> None:
    Path("net.csv").write_bytes(LINKS)
    sweep("averaging", SETTINGS, out="r")
    with ZipFile(bundle("r")) as archive:
        archive.extractall("published")
    before = contents("r"), contents("published")
    cloned(is_protected=True)
    assert (contents("r"), contents("published")) == before
    assert b"\r\n" in Path("net.csv").read_bytes()
    assert resume("r").counts == {"ok": 1}


@pytest.mark.heavy
def test_converted_answers_need_no_server(cloned: Callable[..., None], called: Called) -> None:
    with scripted_server():
        for part in ("1/2", "2/2"):
            sweep("negotiation", GAME, replicates=2, out="r", part=part)
        sweep("negotiation", GAME, replicates=2, out="whole")
    packed = Path("whole/answers/packed.txt").read_bytes()
    cloned()
    assert Path("whole/answers/packed.txt").read_bytes() == packed.replace(b"\n", b"\r\n")
    assert merge("r").counts == {"ok": 2}
    assert verify("r") == verify("whole") == []
    assert called("replay", "whole", "0") == 0
    assert ZipFile(bundle("whole")).read("whole/answers/packed.txt") == packed
    lose_runs("whole")
    assert compare(resume("whole"), "r").empty
    assert Path("whole/answers/packed.txt").read_bytes() == packed


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures", "no_suggestions")
@pytest.mark.parametrize("for_windows", [True, False])
def test_converted_files_and_code_count_as_unchanged(
    cloned: Callable[..., None], called: Called, for_windows: bool
) -> None:
    files = {"net.csv": LINKS, "stubborn.py": RULE, "mine.py": MODEL}
    files = {name: each if for_windows else each.replace(b"\n", b"\r\n") for name, each in files.items()}
    for name, content in files.items():
        Path(name).write_bytes(content)
    words = [
        "sweep",
        "mine.py:Mine",
        "network=net.csv",
        "max_steps=5",
        "rule=stubborn.py:Stubborn",
        "--workers",
        "1",
    ]
    assert called(*words, "--replicates", "2", "--out", "r") == 0
    assert called(*words, "--replicates", "2", "--out", "parts", "--part", "1/2") == 0
    cloned(for_windows=for_windows)
    OWN.clear()
    assert Path("net.csv").read_bytes() != files["net.csv"]
    assert verify("r") == []
    assert called("replay", "r", "1") == called("plot", "r") == 0
    with ZipFile(bundle("r")) as archive:
        assert {
            Path(name).name: archive.read(name) for name in archive.namelist() if "/files/" in name
        } == files
    assert called(*words, "--replicates", "2", "--out", "parts", "--part", "2/2") == 0
    assert called("merge", "parts") == 0
    assert called(*words, "--replicates", "2", "--out", "again") == 0
    assert compare("r", "again").empty
    lose_runs("r")
    assert called("resume", "r", "--workers", "1") == 0
    assert called(*words, "--replicates", "3", "--out", "r") == 0
    assert Result.open("r").counts == {"ok": 3}
    assert verify("r") == verify("parts") == []


@pytest.mark.heavy
def test_converted_run_files_networks_and_copies_without_originals(cloned: Callable[..., None]) -> None:
    Path("net.csv").write_bytes(LINKS)
    checksum = sweep("averaging", SETTINGS).manifest["files"]["net.csv"]
    sweep(
        "averaging",
        {**SETTINGS, "network": [f"file(path=net.csv, sha256='{checksum}')", nx.path_graph(4)]},
        out="r",
    )
    write_run(accord.models.Generals(network="net.csv", rng=1).run(), "run.json")
    cloned()
    for _ in ("with the original", "with the copy"):
        assert read_run("run.json").verdict.agreement == "held"
        lose_runs("r")
        assert resume("r").counts == {"ok": 2}
        assert Result.open("r").replay(0).steps
        assert verify("r") == []
        Path("net.csv").unlink(missing_ok=True)
    (copy,) = Path("r/files").rglob("net.csv")
    copy.write_bytes(copy.read_bytes().replace(b"Bob", b"Bub"))
    assert [each.problem for each in verify("r")] == ["damaged"]


def litter(folder: Path) -> None:
    """Add the files of macOS, Windows, KDE, Excel and git to a folder and its subfolders."""
    folder.mkdir(exist_ok=True)
    for path in [folder, *folder.rglob("*")]:
        if path != folder:
            path.with_name(f"._{path.name}").write_bytes(APPLE_DOUBLE)
        for name in (
            (".DS_Store", "Thumbs.db", "desktop.ini", ".directory", "~$x.csv") if path.is_dir() else ()
        ):
            (path / name).write_bytes(APPLE_DOUBLE)
    for name in ("__MACOSX", ".git"):
        (folder / name).mkdir(exist_ok=True)
    (folder / ".git" / "hook").unlink(missing_ok=True)
    (folder / ".git" / "hook").symlink_to("elsewhere")


@pytest.mark.heavy
def test_files_of_file_managers_disturb_nothing(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    Path("net.csv").write_bytes(LINKS)
    settings = {**SETTINGS, "network": ["net.csv", nx.path_graph(4)]}
    litter(Path("whole"))
    sweep("averaging", settings, out="whole")
    for part in ("1/2", "2/2"):
        sweep("averaging", settings, out="r", part=part)
    litter(Path("r"))
    assert merge("r").counts == {"ok": 2}
    Path("r/tables").mkdir()
    Path("r/tables/means.csv").write_text("mean\n1\n")
    litter(Path("r/tables"))
    shutil.rmtree("r/tables/.git")
    capsys.readouterr()
    assert called("verify", "r") == 0
    assert capsys.readouterr().out == "verified    r\n"
    assert compare(resume("r"), "whole").empty
    names = {Path(name).name for name in ZipFile(bundle("r")).namelist()}
    assert {name for name in names if name.startswith((".", "~", "Thumbs", "desktop"))} == {".gitattributes"}


def test_code_cannot_hide_behind_the_names_of_file_managers(tmp_path: Path) -> None:
    Path("._mine.py").write_bytes(APPLE_DOUBLE)
    Path("._other.py").write_text("print(1)")
    Path(".DS_Store").write_text("#!/bin/sh")
    assert besides_results(tmp_path) == {"._other.py": "code", ".DS_Store": "code"}


@pytest.mark.heavy
@skip_on_windows("the test creates files with names that Windows forbids")
def test_names_in_a_bundle_are_legal_on_windows(caplog: pytest.LogCaptureFixture) -> None:
    names = ["why?.csv", "con.csv", "net.csv", "NET.csv"]
    for name in names:
        Path(name).write_bytes(LINKS)
    sweep("averaging", {**SETTINGS, "network": [{"name": "file", "path": each} for each in names]}, out="a:b")
    figures = {f"figures/{name}": b"" for name in (r"..\..\paper.png", "Gini.png", "gini.png", "aux.png")}
    report = {"report.md": b"![](figures/aux.png)"}
    OwnFiles(Path("a:b"), Path("a:b").resolve()).write_files(figures | report)
    with ZipFile(bundle("a:b")) as archive:
        archive.extractall("unpacked")
        packed = [name.lower() for name in archive.namelist()]
    assert len(set(packed)) == len(packed)
    assert not [name for name in packed if {*name} & {*'\\:?*"<>|'} or Path(name).stem in ("con", "aux")]
    for name in names:
        Path(name).unlink()
    (folder,) = Path("unpacked").iterdir()
    assert (folder / (folder / "report.md").read_text()[4:-1]).is_file()
    assert verify(folder) == []
    assert all(Result.open(folder).replay(run).steps for run in range(4))


@skip_on_windows("the test creates files with names that Windows forbids")
def test_copies_under_the_names_of_earlier_versions_are_found() -> None:
    Path("why?.csv").write_bytes(LINKS)
    sweep("averaging", {**SETTINGS, "network": {"name": "file", "path": "why?.csv"}}, out="r")
    (copy,) = Path("r/files").rglob("*.csv")
    Path("why?.csv").replace(copy.with_name("why?.csv"))
    copy.unlink()
    assert verify("r") == []
    assert Result.open("r").replay(0).steps


def test_a_folder_chooses_no_place_for_files() -> None:
    Path("net.csv").write_bytes(LINKS)
    sweep("averaging", SETTINGS, out="r")
    Path("r/.ready").mkdir()
    Path("r/.ready/report.md").write_text("planted")
    resume("r")
    assert not Path("r/report.md").exists()
    manifest = json.loads(Path("r/manifest.json").read_text())
    manifest["files"]["net.csv"] = "../../elsewhere"
    Path("r/manifest.json").write_text(manifest_text(manifest))
    assert all(each.file.startswith("files/elsewhere-") for each in verify("r") or pytest.fail("no fault"))


def test_advice_works_with_blanks_and_quotes(called: Called, capsys: pytest.CaptureFixture[str]) -> None:
    sweep("averaging", {"network": "petersen", "max_steps": 5}, out="Ann's runs")
    Path("Ann's runs/runs-00000.parquet").write_bytes(b"damaged")
    assert called("bundle", "Ann's runs") == 2
    assert shlex.split(capsys.readouterr().err.partition(" with ")[2]) == ["accord", "resume", "Ann's runs"]
    assert called("verify", "Ann's runs") == 1
    assert called(*shlex.split(capsys.readouterr().out.splitlines()[-1])[2:], "--workers", "1") == 0


@pytest.mark.parametrize(("encoding", "errors"), [("cp1252", "strict"), ("ascii", "surrogateescape")])
def test_output_escapes_unknown_letters(
    called: Called, monkeypatch: pytest.MonkeyPatch, encoding: str, errors: str
) -> None:
    written = BytesIO()
    monkeypatch.setattr(sys, "stdout", TextIOWrapper(written, encoding, errors, write_through=True))
    print(sweep("averaging", {"network": "petersen", "max_steps": 5}, out="Łódź"))  # noqa: T201
    assert rb"(1 ok) in \u0141" in written.getvalue()
    assert sys.stdout.errors == errors
    assert called("verify", "Łódź") == 0


def test_results_print_in_a_code_page(monkeypatch: pytest.MonkeyPatch) -> None:
    Path("Łódź.csv").write_text("source,target\nŁukasz,Łucja\nŁucja,Łowicz\n", encoding="utf-8")
    model = accord.models.Averaging(network="Łódź.csv", rng=1).run()
    result = sweep("averaging", {"network": ["Łódź.csv", "petersen"]})
    shown = [model.network, model.party(0), result.summary(), Text("Łódź ≥ Zoë")]
    before = [str(each) for each in shown]
    written = BytesIO()
    monkeypatch.setattr(sys, "stdout", TextIOWrapper(written, "cp1252", newline="", write_through=True))
    for each in shown:
        print(each)  # noqa: T201
    assert written.getvalue() == "".join(f"{each}\n" for each in before).encode("cp1252", "backslashreplace")
    assert written.getvalue().count(rb"\u0141") >= len(shown)


@pytest.mark.heavy
def test_the_import_of_accord_leaves_the_output_alone() -> None:
    words = [sys.executable, "-c", "import sys, accord; accord.sweep, accord.plot; print(sys.stdout.errors)"]
    done = subprocess.run(
        words, env={**os.environ, "PYTHONIOENCODING": "cp1252"}, capture_output=True, check=True
    )
    assert done.stdout.strip() == b"strict"


@pytest.mark.heavy
def test_text_files_have_an_encoding_and_fixed_line_ends() -> None:
    root = Path(accord.__file__).parent
    layers = ("core", "agents", "models", "experiments", "analysis", "commands")
    wrong = []
    for file in [*root.glob("*.py"), *(file for layer in layers for file in (root / layer).rglob("*.py"))]:
        source = file.read_text(encoding="utf-8")
        if not any(word in source for word in ("_text(", "open(", "to_csv(")):
            continue
        for call in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call)):
            name, text = getattr(call.func, "attr", getattr(call.func, "id", "")), ast.unparse(call)
            modes = {each.value for each in call.args if isinstance(each, ast.Constant)}
            is_text = name == "open" and modes & {"r", "w", "a", "x"} and "archive." not in text
            needed = ["encoding=", "newline="] if name == "write_text" or is_text else []
            needed += ["encoding="] if name == "read_text" and not call.args else []
            needed += ["lineterminator="] if name == "to_csv" else []
            wrong += [(file.name, call.lineno, each) for each in needed if each not in text]
    assert wrong == []
