"""The lock of a results folder."""

import os
import platform
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.experiments.folders.locking import Lock
from filelock import FileLock


def test_two_processes_cannot_write_to_one_folder(tmp_path: Path) -> None:
    with FileLock(tmp_path / ".lock"), pytest.raises(InputError, match="another process is writing"):
        Lock(tmp_path)
    # the system releases the lock, and a user who deleted its file would admit a second writer
    holder = rf"process {os.getpid()} on {platform.node()}, since [^;]*; wait until it ends, [^;]*$"
    with Lock(tmp_path), pytest.raises(InputError, match=holder):
        Lock(tmp_path)
    assert not (tmp_path / ".writer").exists()
    with Lock(tmp_path):
        pass
