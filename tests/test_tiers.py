"""The quick tier names existing tests, and covers what `make test` promises."""

import pytest
from accord.analysis.reports.catalogue_entries import CORE_MODELS

from .tiers import EXCEPTIONS, QUICK, QUICK_MODELS, TESTS, has_only_quick_tests, has_quick_tests


def test_the_tiers_name_existing_files_and_folders():
    assert [name for name in (*QUICK, *EXCEPTIONS) if not (TESTS / name).exists()] == []


def test_the_core_models_are_in_the_quick_tier():
    assert set(CORE_MODELS) <= set(QUICK_MODELS)


@pytest.mark.parametrize(
    ("name", "is_quick"),
    [
        ("models/market/test_judge.py", True),
        ("models/bargaining/test_checks.py", False),
        ("models/catalogue/test_price_ledger.py", True),
        ("models/catalogue/test_swarm.py", False),
        ("contracts", True),
        ("contracts/test_models.py", True),
        ("contracts/test_figures.py", False),
        ("browser", False),
        ("experiments/studies/test_bluffs.py", False),
    ],
)
def test_a_path_has_the_tier_of_its_entry(name, is_quick):
    assert has_quick_tests(TESTS / name) == is_quick


def test_only_files_of_the_quick_tier_have_markers():
    """A marker has no effect in the other files."""
    marked = [file for file in TESTS.rglob("*.py") if "mark." + "slow" in file.read_text(encoding="utf-8")]
    assert marked
    assert [file for file in marked if not has_quick_tests(file)] == []


def test_the_rest_leaves_out_only_files_that_the_quick_tier_runs_completely():
    assert has_only_quick_tests(TESTS / "docs/test_readme.py")
    others = (
        "agents/messages/test_keys.py",
        "commands/test_sweeps.py",
        "contracts/test_figures.py",
        "models/market",
    )
    assert not any(has_only_quick_tests(TESTS / name) for name in others)
