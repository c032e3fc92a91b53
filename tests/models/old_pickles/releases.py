"""The releases write pickles for the tests with the present Python and Mesa, from the history of the repository."""

import os
import pickle
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

RELEASES = {
    "0.10.0": "5daf2f5c",
    "0.11.0": "37c1c738",
    "0.12.0": "a446c866",
    "0.13.0": "ef78739a",
    "0.14.0": "3814923e",
    "0.15.0": "d05e885c",
}


def run_in_release(version, program, folder, given=None):
    """Run a program that reads one pickle from its input and writes one to its output, and return this object."""
    archive = folder / "release.zip"
    commit = RELEASES[version]
    command = ["git", "archive", "-0", "--prefix=accord/", "-o", archive, commit, ":!docs", ":!tests"]
    if (
        not shutil.which("git")
        or subprocess.run(command, cwd=Path(__file__).parents[3], check=False).returncode
    ):
        pytest.fail(f"this test needs the commit {commit}; use a clone with the whole history")
    shutil.unpack_archive(archive, folder)

    check = (
        "import accord, pathlib\n"
        f"assert pathlib.Path(accord.__file__).is_relative_to({str(folder)!r})\n"
        f"assert accord.__version__ == {version!r}\n"
    )
    output = subprocess.check_output(
        [sys.executable, "-W", "ignore", "-c", check + program],
        input=pickle.dumps(given),
        cwd=folder,
        env=os.environ | {"PYTHONPATH": str(folder)},
    )
    return pickle.loads(output)
