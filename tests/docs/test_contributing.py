"""CONTRIBUTING.md: its paths and names exist, and its recipes show the code of their examples."""

import re

import pytest

from .copies import COPY, PAGE, ROOT, with_copies

RECIPES = ROOT / "tests" / "recipes"
EXAMPLES = [path for path in sorted(RECIPES.rglob("*.py")) if path.parent != RECIPES]


@pytest.mark.parametrize("page", ["CONTRIBUTING.md", "docs/design.md"])
def test_files_and_folders_that_contributors_are_sent_to_exist(page: str) -> None:
    named = re.findall(
        r"`((?:agents|models|experiments|analysis|tests|docs|benchmarks)/[\w./]*)`", (ROOT / page).read_text()
    )
    assert named
    # a recipe names the file that it adds; the example is in tests/recipes
    assert [path for path in named if not any((folder / path).exists() for folder in (ROOT, RECIPES))] == []


def test_every_recipe_has_an_example_and_every_example_a_recipe() -> None:
    text = (ROOT / "CONTRIBUTING.md").read_text()
    examples = {
        path.relative_to(RECIPES).as_posix() for path in RECIPES.rglob("*.py") if path.parent != RECIPES
    }
    added = {
        path for path in re.findall(r"`([\w/]+\.py)`", text) if "/" in path and not (ROOT / path).exists()
    }
    assert added == examples


def test_names_in_the_recipes_are_public() -> None:
    from accord import agents, experiments, models

    text = COPY.sub("", PAGE.read_text(encoding="utf-8"))  # the examples also name their own classes
    names = set(re.findall(r"[`@]([A-Z][a-z]\w+)[`.]", text))
    assert {"Rule", "Puppet", "Topology"} <= names
    assert [
        name for name in names if not any(hasattr(layer, name) for layer in (agents, models, experiments))
    ] == []


def test_the_copies_equal_their_files() -> None:
    text = PAGE.read_text(encoding="utf-8")
    assert text == with_copies(text), "run python -m tests.docs.copies"


def test_each_example_is_shown_once_and_only_long_ones_are_folded() -> None:
    text = PAGE.read_text(encoding="utf-8")
    folded = "".join(re.findall(r"<details>.*?</details>", text, re.DOTALL))
    long = [path for path in EXAMPLES if len(path.read_text(encoding="utf-8").splitlines()) > 100]
    assert sorted(ROOT / path for path in COPY.findall(text)) == EXAMPLES
    assert sorted(ROOT / path for path in COPY.findall(folded)) == long


@pytest.mark.parametrize("docstring", ["", '"""One line."""\n\n', '"""Several\n\nlines.\n"""\n\n'])
@pytest.mark.parametrize("block", ["", "```py\nstale = 1\n```\n", "\n```py\n```\n"])
def test_an_update_writes_the_code_and_keeps_the_rest_of_the_page(tmp_path, docstring, block) -> None:
    code = 'def digit():\n    """Return a pattern."""\n    return r"\\d"\n'
    (tmp_path / "digit.py").write_text(docstring + code)
    before, after = "Before.\n\n<!-- copy: digit.py -->\n", "\nAfter.\n\n```py\nother = 2\n```\n"
    assert with_copies(before + block + after, tmp_path) == f"{before}```py\n{code}```\n{after}"
