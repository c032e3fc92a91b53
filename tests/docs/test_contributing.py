"""CONTRIBUTING.md: its paths and names exist, and its recipes show the code of their examples."""

import re

import pytest

from .copies import ROOT

RECIPES = ROOT / "tests" / "recipes"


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

    text = (ROOT / "CONTRIBUTING.md").read_text()
    names = set(re.findall(r"[`@]([A-Z][a-z]\w+)[`.]", text))
    assert {"Rule", "Puppet", "Topology"} <= names
    assert [
        name for name in names if not any(hasattr(layer, name) for layer in (agents, models, experiments))
    ] == []
