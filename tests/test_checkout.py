"""The tests run in a copy of the repository, whatever its name is, and also in CI."""

import os
import shutil
import subprocess
import sys

import pytest

from .tiers import TESTS

DRAWING_TEST = """
from hypothesis import given, strategies

@given(strategies.integers())
def test_draw(number): print("drew", number)
"""


def copy_test_setup(checkout):
    (checkout / "tests").mkdir(parents=True)
    for name in ("__init__.py", "pyproject.toml", "tests/conftest.py", "tests/tiers.py", "tests/waiting.py"):
        shutil.copy(TESTS.parent / name, checkout / name)


@pytest.mark.heavy
def test_the_name_of_the_folder_need_not_be_an_identifier(tmp_path):
    checkout = tmp_path / "accord-1.0"
    copy_test_setup(checkout)
    (checkout / "tests/test_import.py").write_text("def test_import(): import accord")

    command = [sys.executable, "-m", "pytest", "--basetemp", tmp_path / "temporary"]
    finished = subprocess.run(command, cwd=checkout, capture_output=True, text=True)
    assert "1 passed" in finished.stdout, finished.stdout


def draw_examples(checkout, seed):
    command = [sys.executable, "-m", "pytest", "--capture=no", f"--hypothesis-seed={seed}"]
    command += ["--basetemp", checkout / "temporary"]
    environment = {**os.environ, "CI": "true"}
    finished = subprocess.run(command, cwd=checkout, env=environment, capture_output=True, text=True)
    assert "1 passed" in finished.stdout, finished.stdout
    return [line for line in finished.stdout.splitlines() if line.startswith("drew")]


@pytest.mark.heavy
def test_the_seed_chooses_the_examples_in_ci_too(tmp_path):
    copy_test_setup(tmp_path)
    (tmp_path / "tests/test_draw.py").write_text(DRAWING_TEST)

    examples = draw_examples(tmp_path, seed=3)
    assert examples == draw_examples(tmp_path, seed=3)
    assert examples != draw_examples(tmp_path, seed=7)
