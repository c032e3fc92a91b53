"""The pages for contributors: their paths and names exist, and the recipes show the code of their examples."""

import re
from pathlib import Path

import pytest

from .copies import COPY, RECIPE_PAGE, ROOT, with_copies

RECIPES = ROOT / "tests" / "recipes"
IN_GUIDE = (
    "agents/bargaining/tactics/nice.py",
    "agents/conducts/stuttering.py",
    "agents/messages/protocols/echo.py",
    "agents/opinions/rules/imitation.py",
    "agents/reputation/rules/strikes.py",
    "models/catalogue/gossip.py",
    "models/messages/channels/jitter.py",
    "models/messages/schedulers/latest.py",
)
"""Entries that no page shows, because the guide to your own parts teaches their kind with another example.

They check that a new file in these catalogues is found and passes the contract tests.
"""
SHOWN = [
    path
    for path in sorted(RECIPES.rglob("*.py"))
    if path.parent != RECIPES and path.relative_to(RECIPES).as_posix() not in IN_GUIDE
]
GUIDE = ROOT / "docs" / "own-parts.md"
READMES = [ROOT / layer / "README.md" for layer in ("agents", "models", "experiments", "analysis")]
PAGES = [ROOT / "CONTRIBUTING.md", RECIPE_PAGE, GUIDE, *READMES]


def text_of(*pages: Path) -> str:
    return "\n".join(page.read_text(encoding="utf-8") for page in pages)


def test_files_and_folders_that_contributors_are_sent_to_exist() -> None:
    folders = "core|agents|models|experiments|analysis|commands|tests|docs|benchmarks"
    named = re.findall(rf"`((?:{folders})/[\w./]*)`", text_of(*PAGES, ROOT / "docs/design.md"))
    assert {"core/display.py", "core/former_defaults.py", "models/limits.py"} <= {*named}
    # a recipe names the file that it adds; the example is in tests/recipes
    assert [path for path in named if not (ROOT / path).exists() and RECIPES / path not in SHOWN] == []


@pytest.mark.parametrize("readme", READMES, ids=lambda readme: readme.parent.name)
def test_the_paths_in_a_readme_exist_and_include_all_folders(readme: Path) -> None:
    """A path begins at the README's folder. In a table, it begins at the folder in the first cell."""
    named = set()
    for line in text_of(readme).splitlines():
        first, rest = line[1:].split("|", 1) if line.startswith("|") else (line, "")
        paths, inside = (re.findall(r"`([\w/]+(?:/|\.\w+))`", part) for part in (first, rest))
        named |= {readme.parent / path for path in paths if not path.startswith("accord.")}
        named |= {readme.parent / paths[0] / path for path in inside}
    assert [path for path in named if not path.exists()] == []
    assert {file.parent for file in readme.parent.glob("*/__init__.py")} <= named


@pytest.mark.parametrize("readme", READMES, ids=lambda readme: readme.parent.name)
def test_a_readme_fits_one_screen(readme: Path) -> None:
    assert len(text_of(readme).splitlines()) <= 35


def test_the_readme_of_the_models_names_each_model_beside_its_folder() -> None:
    from accord import models

    text = text_of(ROOT / "models/README.md")
    assert [each for each in models.models.values() if f"`{each.__name__}`" not in text] == []
    rows = re.findall(r"(?m)^\| \[`(\w+)/`[^|]*\|([^|]*)\|", text)
    places = [(folder, name) for folder, cell in rows for name in re.findall(r"\w+", cell)]
    assert ("market", "Market") in places
    assert [(folder, name) for folder, name in places if not hasattr(getattr(models, folder), name)] == []


def test_every_recipe_has_an_example_and_every_example_a_recipe() -> None:
    named = re.findall(r"`([\w/]+\.py)`", text_of(ROOT / "CONTRIBUTING.md", RECIPE_PAGE))
    assert {RECIPES / path for path in named if "/" in path and not (ROOT / path).exists()} == {*SHOWN}


@pytest.mark.parametrize("path", IN_GUIDE)
def test_the_recipes_name_the_guide_and_the_folder_of_each_other_entry(path: str) -> None:
    assert (RECIPES / path).exists()
    assert re.search(rf"\]\({GUIDE.name}#.*`{path.rpartition('/')[0]}/`", text_of(RECIPE_PAGE))


def test_names_in_the_recipes_are_public() -> None:
    import accord

    text = COPY.sub("", text_of(*PAGES))  # the examples also name their own classes
    names = set(re.findall(r"[`@]([A-Z][a-z]\w+)[`.]", text)) - {"False"}
    assert {"ResilientRule", "Puppet", "Topology"} <= names
    packages = accord, accord.agents, accord.models, accord.experiments
    assert [name for name in names if not any(hasattr(package, name) for package in packages)] == []


def test_the_copies_equal_their_files() -> None:
    text = text_of(RECIPE_PAGE)
    assert text == with_copies(text), "run python -m tests.docs.copies"


def test_each_example_is_shown_once_and_only_long_ones_are_folded() -> None:
    text = text_of(RECIPE_PAGE)
    folded = "".join(re.findall(r"<details>.*?</details>", text, re.DOTALL))
    long = [path for path in SHOWN if len(text_of(path).splitlines()) > 100]
    assert sorted(ROOT / path for path in COPY.findall(text)) == SHOWN
    assert sorted(ROOT / path for path in COPY.findall(folded)) == long


@pytest.mark.parametrize("docstring", ["", '"""One line."""\n\n', '"""Several\n\nlines.\n"""\n\n'])
@pytest.mark.parametrize("block", ["", "```py\nstale = 1\n```\n", "\n```py\n```\n"])
def test_an_update_writes_the_code_and_keeps_the_rest_of_the_page(tmp_path, docstring, block) -> None:
    code = 'def digit():\n    """Return a pattern."""\n    return r"\\d"\n'
    (tmp_path / "digit.py").write_text(docstring + code)
    before, after = "Before.\n\n<!-- copy: digit.py -->\n", "\nAfter.\n\n```py\nother = 2\n```\n"
    assert with_copies(before + block + after, tmp_path) == f"{before}```py\n{code}```\n{after}"
