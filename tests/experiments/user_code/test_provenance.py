"""Provenance: a fingerprint changes if and only if the code that a model uses changes."""

import os
import platform
import subprocess
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from accord import __version__
from accord.experiments.user_code.loading import load_model
from accord.experiments.user_code.provenance import (
    fingerprint_accord_code,
    get_command_and_platform,
    git,
    read_package_versions,
)
from accord.experiments.user_code.read_values import ReadValues
from accord.experiments.user_code.value_checksums import compute_value_checksum
from accord.models import Averaging

SCRIPT = """
from accord.experiments.user_code.read_values import ReadValues
from accord.experiments.user_code.value_checksums import compute_value_checksum
from accord.models.agreement import AgreementModel
from accord.models.scenario import Scenario

FACTOR = 2
def double(x): return FACTOR * x
def draw(): return "a figure"

class Mine(AgreementModel):
    class Scenario(Scenario):
        low: int = 0
    def setup(self): self.x = double(1)

print(compute_value_checksum(ReadValues(Mine, ()).checksums))
"""


def user_code(roots: list[Any]) -> Any:
    """Return the checksums of the user's code that some classes or functions need."""
    return compute_value_checksum(ReadValues(Averaging, (), roots).checksums)


def printed(sources: list[str], tmp_path: Path, *, typed: bool) -> list[str]:
    """Run sources in one process, at the Python prompt or as scripts, and return their output."""
    for number, source in enumerate(sources):
        (tmp_path / f"script{number}.py").write_text(source)
    run = "import runpy, sys\nfor path in sys.argv[1:]: runpy.run_path(path, run_name='__main__')"
    paths = [str(tmp_path / f"script{number}.py") for number in range(len(sources))]
    done = subprocess.run(
        [sys.executable, "-"] if typed else [sys.executable, "-c", run, *paths],
        input="\n".join(sources) if typed else None,
        capture_output=True,
        text=True,
        check=True,
        env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)},
    )
    return done.stdout.split()


@pytest.mark.heavy
@pytest.mark.parametrize("typed", [False, True], ids=["script", "prompt"])
def test_the_fingerprint_of_a_script_includes_the_code_that_its_model_uses(
    tmp_path: Path, typed: bool
) -> None:
    variants = [
        SCRIPT,
        SCRIPT.replace('"a figure"', '"another figure"'),
        SCRIPT.replace("FACTOR = 2", "FACTOR = 3"),
        SCRIPT.replace("FACTOR * x", "FACTOR + x"),
        SCRIPT.replace("low: int = 0", "low: int = 1"),
        SCRIPT.replace("double(1)", "double(2)"),
    ]
    same, redrawn, *changed = printed(variants, tmp_path, typed=typed)
    assert same == redrawn
    assert len({same, *changed}) == 5


def test_the_fingerprint_of_a_file_includes_imported_user_files(tmp_path: Path, walks_file: Path) -> None:
    neighbour, mine = tmp_path / "a_neighbour.py", tmp_path / "with_neighbour.py"
    neighbour.write_text("X = 1\ndef f(): return X\n")
    mine.write_text("from a_neighbour import f\n" + walks_file.read_text().replace("[0.0]", "[f()]"))
    first = user_code([load_model(f"{mine}:Walk")])
    mine.write_text(mine.read_text() + "# a word")
    assert user_code([load_model(f"{mine}:Walk")]) == first

    # a loaded class does not change with its files, but naming the file loads them again
    loaded = load_model(f"{mine}:Walk")
    neighbour.write_text("X = 2\ndef f(): return X\n")
    assert user_code([loaded]) == first
    assert user_code([load_model(f"{mine}:Walk")]) != first


def test_accords_own_models_have_no_user_code(walk: Any) -> None:
    from accord.models.agreement import AgreementModel

    assert ReadValues(Averaging, [AgreementModel, AgreementModel.__init__, dict]).code["model"] is None
    assert ReadValues(walk, ()).code["model"] is not None


def test_provenance_includes_versions_and_the_command() -> None:
    assert fingerprint_accord_code() == fingerprint_accord_code()
    assert len(fingerprint_accord_code()) == 16
    assert {"accord", "python", "mesa", "numpy", "scipy", "networkx", "pandas", "pydantic"} <= set(
        read_package_versions()
    )
    assert read_package_versions()["accord"] == __version__  # and not the version that pip once installed
    assert "command" in get_command_and_platform()


def test_the_recorded_command_can_be_repeated(monkeypatch: Any) -> None:
    monkeypatch.setattr("sys.argv", ["accord/__main__.py", "run", "traitors"])
    assert get_command_and_platform()["command"] == "python -m accord run traitors"
    monkeypatch.setattr("sys.argv", ["accord", "run", "traitors"])
    assert get_command_and_platform()["command"] == "accord run traitors"


def test_the_recorded_command_has_no_details_of_the_machine(monkeypatch: Any) -> None:
    words = [
        "run",
        "/home/ann/my study.toml",
        "network=/data/a.csv,ring",
        "--out",
        "/tmp/b/",
        "--where",
        "n / 2 < 3",
    ]
    monkeypatch.setattr("sys.argv", ["/home/ann/bin/accord", *words])
    assert get_command_and_platform()["command"] == (
        "accord run 'my study.toml' network=a.csv,ring --out b/ --where 'n / 2 < 3'"
    )
    monkeypatch.setattr("sys.argv", ["/home/ann/sweep.py", "--password", "secret"])
    assert get_command_and_platform()["command"] == "sweep.py"
    assert platform.release() not in get_command_and_platform()["platform"]


def test_the_fingerprint_covers_the_files_that_compute_runs(monkeypatch: Any, tmp_path: Path) -> None:
    fingerprint = fingerprint_accord_code.__wrapped__  # without the cache
    monkeypatch.setattr("accord.experiments.user_code.provenance._ROOT", tmp_path)
    for folder in ("agents/rules", "models", "analysis"):
        (tmp_path / folder).mkdir(parents=True)
    prints = [fingerprint()]
    for path, text in (
        ("agents/rules/a.py", "A = 1"),
        ("agents/rules/a.py", "A = 10"),
        ("models/a.py", "A = 1"),
    ):
        (tmp_path / path).write_text(text)
        prints.append(fingerprint())
    (tmp_path / "models/a.py").rename(tmp_path / "models/b.py")
    prints.append(fingerprint())
    assert len(set(prints)) == 5
    (tmp_path / "analysis/a.py").write_text("A = 1")
    assert fingerprint() == prints[-1]


def test_the_git_commit_is_recorded_in_a_checkout(monkeypatch: Any, tmp_path: Path) -> None:
    asked = git.__wrapped__  # without the cache
    monkeypatch.setattr("accord.experiments.user_code.provenance._ROOT", tmp_path)
    assert asked() is None
    (tmp_path / ".git").mkdir()
    assert asked() is None, "broken checkouts are no reason to fail"
    (tmp_path / ".git").rmdir()
    who = ["-c", "user.name=a", "-c", "user.email=a@b"]
    for words in (["init", "-q"], [*who, "commit", "-q", "--allow-empty", "-m", "x"]):
        subprocess.run(["git", "-C", str(tmp_path), *words], check=True)
    noted = asked()
    assert noted is not None
    assert len(noted["commit"]) == 40
    assert not noted["dirty"]
    (tmp_path / "new").touch()
    assert asked() == {**noted, "dirty": True}


def test_an_imported_constant_counts(
    tmp_path: Path, walks_file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    prints = []
    for folder, alpha in (("one", 1), ("two", 1), ("three", 5)):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "some_settings.py").write_text(f"ALPHA = {alpha}\n")
        mine = tmp_path / folder / "with_settings.py"
        mine.write_text(
            "from some_settings import ALPHA\n" + walks_file.read_text().replace("[0.0]", "[ALPHA]")
        )
        monkeypatch.syspath_prepend(tmp_path / folder)
        sys.modules.pop("some_settings", None)
        prints.append(user_code([load_model(f"{mine}:Walk")]))
    assert prints[0] == prints[1] != prints[2]


def test_an_edited_file_is_read_again(tmp_path: Path, walks_file: Path) -> None:
    mine = tmp_path / "edited.py"
    mine.write_text(walks_file.read_text() + "\nX = 1\n")
    old = load_model(f"{mine}:Walk")
    assert load_model(f"{mine}:Walk") is old
    mine.write_text(walks_file.read_text() + "\nX = 2\n")
    new = load_model(f"{mine}:Walk")
    assert sys.modules[new.__module__].X == 2


@pytest.mark.parametrize("program", ["ipykernel_launcher.py", "colab_kernel_launcher.py", "pydevconsole.py"])
def test_a_launcher_is_not_recorded(monkeypatch: Any, program: str) -> None:
    monkeypatch.setattr("sys.argv", [f"/lib/{program}", "-f", "kernel.json"])
    assert get_command_and_platform()["command"] == "python"


def test_the_commit_that_pip_has_installed_is_recorded(monkeypatch: Any, tmp_path: Path) -> None:
    info = tmp_path / "accord-1.dist-info"
    info.mkdir()
    (info / "METADATA").write_text("Name: accord\nVersion: 1\n")
    (info / "direct_url.json").write_text('{"url": "x", "vcs_info": {"vcs": "git", "commit_id": "ab12"}}')
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr("accord.experiments.user_code.provenance._ROOT", tmp_path / "another")
    assert git.__wrapped__() is None
    monkeypatch.setattr("accord.experiments.user_code.provenance._ROOT", tmp_path / "accord")
    assert git.__wrapped__() == {"commit": "ab12", "dirty": False}
    for text in ('{"url": "x", "dir_info": {}}', "[]", "{"):
        (info / "direct_url.json").write_text(text)
        assert git.__wrapped__() is None


def test_a_compiled_module_counts_as_a_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    prints = set()
    for content in (b"\x7fELF\0\1", b"\x7fELF\0\2"):
        (tmp_path / "fast.so").write_bytes(content)
        module = ModuleType("fast")
        module.__file__ = str(tmp_path / "fast.so")
        monkeypatch.setitem(sys.modules, "fast", module)
        prints.add(user_code([module]))
    assert len(prints) == 2
