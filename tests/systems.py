"""What tests need in order to run on Windows as well."""

import json
import shlex
import subprocess
import sys

import pytest


def skip_on_windows(reason: str) -> pytest.MarkDecorator:
    """Return the marker for a test that needs POSIX."""
    return pytest.mark.skipif(sys.platform == "win32", reason=reason)


def split_command(command: str) -> list[str]:
    """Return the words of a printed command, as a program on this system receives them."""
    if sys.platform != "win32":
        return shlex.split(command)
    echo = subprocess.list2cmdline(
        [sys.executable, "-c", "import json, sys; print(json.dumps(sys.argv[1:]))"]
    )
    return json.loads(subprocess.check_output(f"{echo} {command.strip()}"))


def abandon_store(store) -> None:
    """Leave a store as a killed process does: the system closes its files, and nothing more is written."""
    store._journal.close()
    store._lock.release()
