"""The stated API: its page and the stub of the models are current, and the docs use only its names."""

import ast
import inspect
import json
import pydoc
import re
import tomllib
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import accord
import pytest
from accord.agents.party.dealing import HOOKS
from accord.docs.generate.api_page import PACKAGES, api_page, detail_pages, exports
from accord.docs.generate.catalogue_pages import catalogue_pages
from accord.docs.generate.commands_page import commands_page
from accord.docs.generate.model_stub import model_stub
from accord.models.catalogue import models

from .docs.copies import COPY

ROOT = Path(accord.__file__).resolve().parent
STUB = "models/typed.pyi"
PAGES = ["README.md", "CONTRIBUTING.md", "docs/class.ipynb"]
PAGES += [f"{layer}/README.md" for layer in ("agents", "models", "experiments", "analysis")]
PAGES += [f"docs/{page.name}" for page in sorted(ROOT.glob("docs/*.md"))]


def text_of(page: str) -> str:
    text = (ROOT / page).read_text(encoding="utf-8")
    if page.endswith(".ipynb"):
        return "\n".join("".join(cell["source"]) for cell in json.loads(text)["cells"])
    return COPY.sub("", text)  # recipes add files inside the package, which may use internal names


def is_public(package: str, name: str) -> bool:
    return package in PACKAGES and (
        f"{package}.{name}" in PACKAGES or name in exports(import_module(package))
    )


def internal_names(text: str) -> Iterator[str]:
    """Yield the imports and the dotted names of a text that the page of the API does not have."""
    for package, names in re.findall(r"from (accord[\w.]*) import (\([^)]*\)|[\w, ]+)", text):
        for name in re.findall(r"(\w+)(?: as \w+)?", re.sub("#.*", "", names)):
            if not is_public(package, name):
                yield f"{package}.{name}"
    for path in re.findall(r"(?<![\w/.-])(?<!-m )(?<!from )accord(?:\.\w+)+", text):
        package, *names = path.split(".")
        while names and f"{package}.{names[0]}" in PACKAGES:
            package += f".{names.pop(0)}"
        if names and names != ["__version__"] and not is_public(package, names[0]):
            yield path


def test_the_generated_files_are_current() -> None:
    stale = [
        name for name, text in (("docs/api.md", api_page()), (STUB, model_stub())) if text_of(name) != text
    ]
    assert not stale, "run make generate"


def test_the_generated_reference_is_current() -> None:
    pages = catalogue_pages() | detail_pages() | {"commands.md": commands_page()}
    files = {
        f"{folder}/{file.name}" for folder in ("api", "catalogue") for file in ROOT.glob(f"docs/{folder}/*")
    }
    assert files <= pages.keys(), "delete the pages of removed names"
    assert not [name for name, text in pages.items() if text_of(f"docs/{name}") != text], "run make generate"


def list_public_objects() -> Iterator[tuple[str, object]]:
    for package in map(import_module, PACKAGES):
        for name in exports(package):
            yield f"{package.__name__}.{name}", getattr(package, name)


def test_each_public_name_has_a_signature_and_help() -> None:
    """Python evaluates the hints here, so that one such as ``pd.Series[bool]`` would raise an error."""
    checked = set()
    for path, public in list_public_objects():
        assert pydoc.render_doc(public), path
        functions = [public]
        if inspect.isclass(public):
            inspect.get_annotations(public)
            functions += [method for name, method in inspect.getmembers(public) if not name.startswith("_")]
        for function in functions:
            is_ours = str(getattr(function, "__module__", "")).startswith("accord")
            is_built_in = inspect.isclass(function) and issubclass(function, BaseException | dict)
            if is_ours and callable(function):
                inspect.signature(function.__init__ if is_built_in else function)
                checked.add(path)
    assert {"accord.sweep", "accord.Result", "accord.models.Market"} <= checked


def test_the_page_lists_the_methods_that_a_subclass_defines() -> None:
    page = text_of("docs/api.md")
    assert re.search(
        r"^- `accord.agents.Tactic`.*\n  - Must define `bid\(view\)`: Return", page, re.MULTILINE
    )
    assert {*re.findall(r"Can define `(\w+)", page)} == {*HOOKS, "step"}


def test_the_page_has_all_names_of_star_imports_with_a_description() -> None:
    page = dict(re.findall(r"^- `([\w.]+).*?`: (.*)", text_of("docs/api.md"), re.MULTILINE))
    paths = {f"accord.{name}" for name in accord.__all__} - {*PACKAGES}
    assert paths | {f"accord.models.{model.__name__}" for model in models.values()} <= page.keys()
    assert [path for path, sentence in page.items() if not sentence.endswith(".")] == []


@pytest.mark.parametrize("page", PAGES)
def test_the_docs_use_only_public_names(page: str) -> None:
    assert [*internal_names(text_of(page))] == []


def test_internal_names_are_found() -> None:
    text = """
        from accord.analysis.theory import mining
        from accord.analysis.theory.mining import nakamoto
        from accord.models import (
            Market as M,  # a comment
            scenario,
        )
        `accord.Result.open`, `accord.swep` and `accord.models.networks.built.build`.
    """
    assert [*internal_names(text)] == [
        "accord.analysis.theory.mining.nakamoto",
        "accord.models.scenario",
        "accord.swep",
        "accord.models.networks.built.build",
    ]


def test_the_stub_has_all_parameters_with_their_defaults() -> None:
    classes = {each.name: each for each in ast.parse(text_of(STUB)).body if isinstance(each, ast.ClassDef)}
    for model in models.values():
        arguments = classes[model.__name__].body[-1].args
        stated = {
            each.arg: ast.literal_eval(default)
            for each, default in zip(arguments.kwonlyargs, arguments.kw_defaults, strict=True)
        }
        assert arguments.kwarg is None
        assert stated.keys() == {*inspect.signature(model).parameters, "seed"} - {"scenario"}
        for name, field in model.Scenario.model_fields.items():
            assert str(stated[name]) == str(field.get_default(call_default_factory=True))


def test_the_stub_is_part_of_the_wheel() -> None:
    project = tomllib.loads(text_of("pyproject.toml"))
    assert STUB in project["tool"]["setuptools"]["package-data"]["accord"]


def test_the_stub_accepts_a_class_wherever_agents_can_act() -> None:
    classes = {each.name: each for each in ast.parse(text_of(STUB)).body if isinstance(each, ast.ClassDef)}
    for model in models.values():
        for argument in classes[model.__name__].body[-1].args.kwonlyargs:
            if argument.arg in model.Scenario.acting:
                assert re.search(r"type\[Party\]|\| Any\b", ast.unparse(argument.annotation)), argument.arg


def test_editors_see_the_methods_for_deals() -> None:
    tree = ast.parse(inspect.getsource(accord.agents.Party))
    assert {*HOOKS} <= {node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)}
    assert not [hook for hook in HOOKS if hasattr(accord.Buyer, hook)]  # accord would call them
