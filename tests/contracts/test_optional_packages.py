"""What holds for every optional package: if it is missing or broken, accord says what to do."""

import re
import shlex
import sys
import tomllib
from collections.abc import Callable
from pathlib import Path
from typing import Any

import accord
import pytest
from accord.analysis.browser.server import serve
from accord.analysis.browser.site import Site
from accord.analysis.questions.optimiser import Optimiser
from accord.analysis.questions.sensitivity import sensitivity
from accord.core.errors import EXTRAS, InputError, MissingPackageError
from accord.experiments.executors.cluster import connect_to_cluster
from accord.models.dispatch.cases.ieee import IEEE

ROOT = Path(accord.__file__).resolve().parent
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
DECLARED = PROJECT["optional-dependencies"]

USES: dict[tuple[str, str], Callable[[], Any]] = {
    ("distributed", "cluster"): lambda: connect_to_cluster("tcp://127.0.0.1:1").__enter__(),
    ("optuna", "search"): lambda: Optimiser(None, 0),  # type: ignore[arg-type]
    ("SALib", "sensitivity"): lambda: sensitivity("averaging", {"traitors": "0..2"}, "steps"),
    ("solara", "browser"): lambda: serve(Site(), tell=lambda url: None, show=False, port=0),
    ("pettingzoo", "learning"): lambda: accord.environment("negotiation"),
    ("pypower", "grid"): lambda: IEEE("case30").build(),
}


class Broken:
    """Finds a package, but raises an error when it is imported."""

    def __init__(self, package: str) -> None:
        self.package = package

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> None:
        if name.partition(".")[0] == self.package and name != self.package:
            raise AttributeError("module 'numpy' has no attribute 'float'")


@pytest.fixture(params=USES, ids=[package for package, _ in USES])
def use(
    request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> tuple[str, str, Callable[[], Any]]:
    package, extra = request.param
    pytest.importorskip(package)
    for name in [each for each in sys.modules if each.partition(".")[0] == package]:
        monkeypatch.delitem(sys.modules, name)
    return package, extra, USES[request.param]


def test_a_missing_package_is_named_with_the_packages_of_its_extra(
    use: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    package, extra, call = use
    monkeypatch.setitem(sys.modules, package, None)
    with pytest.raises(InputError, match=rf"need.*; install accord's extra `{extra}` with: ") as told:
        call()
    command = shlex.split(str(told.value).rpartition("with: ")[2])
    assert command == [sys.executable, "-m", "pip", "install", *DECLARED[extra]]


def test_an_environment_without_pip_gets_a_command_of_uv(monkeypatch):
    monkeypatch.setitem(sys.modules, "pip", None)
    monkeypatch.setattr(sys, "executable", "my work/python")
    message = str(MissingPackageError("a search needs Optuna", "search"))
    assert message.endswith("with: uv pip install 'optuna>=5.1.0' --python 'my work/python'")


def test_the_advice_has_the_packages_and_bounds_of_the_project() -> None:
    assert {name: list(packages) for name, packages in EXTRAS.items()} == {
        name: DECLARED[name] for name in EXTRAS
    }


def test_no_text_advises_the_name_accord_or_other_bounds() -> None:
    """accord is not on PyPI, so pip would fail or install the package of a stranger."""
    folders = ("core", "agents", "models", "experiments", "analysis", "commands", "docs", "benchmarks")
    files = [*ROOT.glob("*.py"), ROOT / "README.md", ROOT / "CONTRIBUTING.md"]
    files += [
        file
        for name in folders
        for suffix in ("py", "md", "ipynb")
        for file in (ROOT / name).rglob(f"*.{suffix}")
    ]
    advice = [
        (file.name, word.strip("\"',."))
        for file in files
        for words in re.findall(r"pip\s+install\s([^`\n]*)", file.read_text(encoding="utf-8"))
        for word in re.sub(r"accord\S* @ git\+", "git+", words).split()  # with an address, pip asks no index
    ]
    known = {each for packages in (PROJECT["dependencies"], *DECLARED.values()) for each in packages}
    assert ("sensitivity.md", "salib>=1.6.0") in advice
    assert [each for each in advice if re.match(r"accord\b", each[1])] == []
    assert [each for each in advice if re.search("[<>]", each[1]) and each[1] not in known] == []


def test_a_broken_package_is_named_with_its_error(use: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    package, _, call = use
    monkeypatch.setattr(sys, "meta_path", [Broken(package), *sys.meta_path])
    with pytest.raises(
        InputError, match=r"need.*AttributeError: module 'numpy' has no attribute 'float'.*repair"
    ) as told:
        call()
    assert str(told.value).endswith(f"pip install --upgrade {package.lower()}")
