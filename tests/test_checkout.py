"""The tests run in a copy of the repository, whatever its name is."""

import shutil
import subprocess
import sys

import pytest

from .tiers import TESTS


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
