"""Each test is in exactly one tier, and the quick tier covers what `make test` promises."""

import re
import subprocess
import sys

import pytest
from accord.analysis.reports.catalogue_entries import CORE_MODELS

from .test_checkout import copy_test_setup
from .tiers import QUICK_MODELS, TESTS, has_quick_marker

pytestmark = pytest.mark.quick

MARKED_TESTS = """
import pytest

pytestmark = pytest.mark.quick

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


def test_the_core_models_are_in_the_quick_tier():
    assert set(CORE_MODELS) <= set(QUICK_MODELS)
    files = [TESTS / f"models/catalogue/test_{model.replace('-', '_')}.py" for model in QUICK_MODELS]
    assert [file for file in files if not has_quick_marker(file)] == []


def test_only_files_of_the_quick_tier_have_the_marker_slow():
    """This marker has no effect in the other files."""
    marked = [file for file in TESTS.rglob("*.py") if "mark." + "slow" in file.read_text(encoding="utf-8")]
    assert marked
    assert [file for file in marked if not has_quick_marker(file)] == []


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
def test_the_quick_tier_imports_no_other_file(tmp_path):
    collect_tests(tmp_path, MARKED_TESTS)
    (tmp_path / "tests/test_new.py").write_text("import a_missing_package")
    (tmp_path / "tests/pages").mkdir()
    (tmp_path / "tests/pages/conftest.py").write_text("import a_missing_package")
    command = [sys.executable, "-m", "pytest", "--collect-only", "--tier=quick"]
    assert subprocess.run(command, cwd=tmp_path, capture_output=True).returncode == 0


@pytest.mark.slow
def test_a_renamed_case_does_not_become_heavy_unnoticed(tmp_path):
    printed = collect_tests(tmp_path, MARKED_TESTS.replace('["ring",', '["cycle",'))
    assert "test_case[ring] does not exist; correct the ids in heavy_except" in printed
