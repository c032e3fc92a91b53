"""Provenance: the versions, the commit and the command that computed a result."""

import json
import platform
import re
import shlex
import subprocess
import sys
from functools import cache
from hashlib import sha256
from importlib.metadata import PackageNotFoundError, distribution, version
from pathlib import Path
from typing import Any

from ... import __version__
from .file_paths import simplify_existing_folders

__all__ = [
    "fingerprint_accord_code",
    "get_command_and_platform",
    "git",
    "is_launcher",
    "read_package_versions",
]


_ROOT = Path(__file__).resolve().parents[2]
_FOLDERS = re.compile(
    r"""(?:^|(?<=[='"(,\[]))(?:[A-Za-z]:)?[/\\](?:(?:[^/\\'"=(),]|(?<=\w)'(?=\w))+[/\\])*(?=[^/\\])"""
)
"""The folders of an absolute path, at the beginning of a word or of a value."""
_LAUNCHER = re.compile(
    r"python|(__main__|.*kernel_launcher|pydev.*|python_server|i?python\w*|idle)\.(py|pyw|exe)"
)
"""The programs that start notebooks, consoles and debuggers."""


def read_package_versions() -> dict[str, str]:
    """Return the versions of Python, accord and the packages that compute, validate or store the results."""
    packages = ("mesa", "numpy", "scipy", "networkx", "pydantic", "pandas", "pyarrow")
    return {
        "python": ".".join(map(str, sys.version_info[:3])),
        "accord": __version__,  # after `git pull`, pip's record of an editable installation is out of date
        **{name: _version(name) for name in packages},
    }


@cache  # git needs more time than a small sweep, and this process keeps the code that it has loaded
def git() -> dict[str, Any] | None:
    """Return the commit of accord's git checkout, and whether files have changed since.

    After ``pip install git+...``, this is the commit that pip has installed. Otherwise, it is None without a checkout.
    """
    if not (_ROOT / ".git").exists():
        return _installed_commit()
    try:
        found = subprocess.run(
            # without this option, git would leave a lock in the repository if it is killed at the time limit
            ["git", "--no-optional-locks", "-C", str(_ROOT), "status", "--porcelain=v2", "--branch"],
            capture_output=True,
            encoding="utf-8",
            errors="replace",
            check=True,
            timeout=10,
        )
    except OSError, subprocess.SubprocessError:
        return None
    commit, *lines = found.stdout.splitlines()
    return {
        "commit": commit.removeprefix("# branch.oid "),
        "dirty": any(not line.startswith("#") for line in lines),  # other lines describe the branch
    }


def _installed_commit() -> dict[str, Any] | None:
    """Return the commit in pip's `direct_url.json`. Its address is left out, because it can contain a password."""
    try:
        installed = distribution("accord")
        if Path(str(installed.locate_file("accord"))).resolve() != _ROOT:
            return None  # this process uses another copy of accord
        commit = json.loads(installed.read_text("direct_url.json") or "")["vcs_info"]["commit_id"]
    except PackageNotFoundError, OSError, ValueError, LookupError, TypeError:
        return None
    return {"commit": str(commit), "dirty": False}


def is_launcher(program: str) -> bool:
    """Return whether a program only starts Python, a notebook or a console. Its name does not say what ran.

    >>> is_launcher("ipykernel_launcher.py"), is_launcher("my_sweep.py")
    (True, False)
    """
    return _LAUNCHER.fullmatch(program) is not None


def get_command_and_platform() -> dict[str, str]:
    """Return the command and the platform of this process, without details of the user's machine.

    The command has all arguments if it is a command of accord, but files have no absolute paths. Of other programs, it
    has only the name. For notebooks and consoles, it is "python".
    """
    program = Path(sys.argv[0])
    if program.stem == "accord":
        words = ["accord", *sys.argv[1:]]
    elif program.parts[-2:] == ("accord", "__main__.py"):
        words = ["python", "-m", "accord", *sys.argv[1:]]
    else:
        words = [program.name if program.suffix and not is_launcher(program.name) else "python"]
    details = platform.system(), platform.machine(), "".join(platform.libc_ver())
    return {
        "command": shlex.join(_FOLDERS.sub("", simplify_existing_folders(word)) for word in words),
        "platform": "-".join(filter(None, details)),
    }


@cache  # this process keeps the code that it has loaded
def fingerprint_accord_code() -> str:
    """Return a fingerprint of the code that computes runs: the folders `core`, `agents` and `models` of accord."""
    digest = sha256()
    for path in sorted(
        path for layer in ("core", "agents", "models") for path in (_ROOT / layer).rglob("[!.]*.py")
    ):
        digest.update(path.relative_to(_ROOT).as_posix().encode())
        digest.update(path.read_bytes().replace(b"\r\n", b"\n"))  # git for Windows converts line ends
    return digest.hexdigest()[:16]


@cache
def _version(package: str) -> str:
    try:
        return version(package)
    except PackageNotFoundError:
        return "unknown"
