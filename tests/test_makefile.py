"""The Makefile creates its environment with the interpreter that the user has chosen, or says why it cannot."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

MAKE = shutil.which("make")
MAKEFILE = Path(__file__).resolve().parents[1] / "Makefile"

pytestmark = pytest.mark.skipif(MAKE is None, reason="needs make")


def make_environment(folder, *variables):
    command = [MAKE, "--file", MAKEFILE, ".venv/bin/python", *variables]
    # the variables of a surrounding make must not reach this one
    return subprocess.run(command, cwd=folder, env={"PATH": os.defpath}, capture_output=True, text=True)


def write_program(path, commands):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{commands}\n")
    path.chmod(0o755)


def test_a_failed_attempt_leaves_no_interpreter(tmp_path):
    # like Debian's Python without python3-venv
    write_program(tmp_path / "bare", f'test $1 = -c && exit; "{sys.executable}" "$@" --without-pip; exit 1')
    assert make_environment(tmp_path, "PYTHON=./bare").returncode
    assert (tmp_path / ".venv/pyvenv.cfg").exists()
    assert not (tmp_path / ".venv/bin/python").exists()


def write_old_python(path):
    fake = "import sys; sys.version_info = (3, 14, 8); exec(sys.argv[1])"
    write_program(path, f'exec "{sys.executable}" -c "{fake}" "$2"')


def test_an_old_interpreter_is_refused_with_one_line(tmp_path):
    write_old_python(tmp_path / "old")
    refused = make_environment(tmp_path, "PYTHON=./old")
    (line,) = (refused.stdout + refused.stderr).splitlines()
    assert "needs Python 3.15 or newer; docs/install.md says how to get it" in line
    assert not (tmp_path / ".venv").exists()


def test_an_environment_with_an_old_interpreter_is_refused_with_one_line(tmp_path):
    write_old_python(tmp_path / ".venv/bin/python")
    refused = make_environment(tmp_path, f"PYTHON={sys.executable}")
    (line,) = (refused.stdout + refused.stderr).splitlines()
    assert ".venv has an older one; delete this folder" in line


def test_an_environment_without_pip_gets_advice(tmp_path):
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tmp_path / ".venv"], check=True)
    assert ".venv has no pip; delete this folder" in make_environment(tmp_path).stderr
