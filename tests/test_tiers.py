"""Each test is in exactly one tier, and the quick tier covers what `make test` promises."""

import re
import subprocess
import sys

import pytest
from accord.analysis.reports.catalogue_entries import CORE_MODELS

from .test_checkout import copy_test_setup
from .tiers import EXCEPTIONS, QUICK, QUICK_MODELS, TESTS, has_quick_tests

MARKED_TESTS = """
import pytest

def test_plain(): ...

@pytest.mark.slow
def test_slow(): ...

@pytest.mark.heavy
def test_heavy(): ...

@pytest.mark.heavy_except("ring")
@pytest.mark.parametrize("network", ["ring", "ring-of-cliques"])
def test_case(network): ...
"""
QUICK_FILE = "tests/test_tiers.py"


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


def test_only_files_of_the_quick_tier_have_the_marker_slow():
    """This marker has no effect in the other files."""
    marked = [file for file in TESTS.rglob("*.py") if "mark." + "slow" in file.read_text(encoding="utf-8")]
    assert marked
    assert [file for file in marked if not has_quick_tests(file)] == []


def collect_tests(checkout, marked_tests, *arguments):
    """Return what pytest prints in a checkout with some tests in a quick file, and one in a new file."""
    copy_test_setup(checkout)
    (checkout / QUICK_FILE).write_text(marked_tests)
    (checkout / "tests/test_new.py").write_text("def test_new(): ...")
    command = [sys.executable, "-m", "pytest", "--collect-only", "--quiet", *arguments]
    return subprocess.run(command, cwd=checkout, capture_output=True, text=True).stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("argument", "selected"),
    [
        ("--tier=quick", {"plain", "case[ring]"}),
        ("--tier=rest", {"slow", "new"}),
        ("--tier=heavy", {"heavy", "case[ring-of-cliques]"}),
        (QUICK_FILE, {"plain", "slow", "heavy", "case[ring]", "case[ring-of-cliques]"}),
    ],
)
def test_the_tiers_divide_the_tests_but_a_named_file_has_all(tmp_path, argument, selected):
    printed = collect_tests(tmp_path, MARKED_TESTS, argument)
    assert set(re.findall(r"::test_(\S+)", printed)) == selected


@pytest.mark.slow
def test_a_renamed_case_does_not_become_heavy_unnoticed(tmp_path):
    printed = collect_tests(tmp_path, MARKED_TESTS.replace('["ring",', '["cycle",'))
    assert "test_case[ring] does not exist; correct the ids in heavy_except" in printed
