"""The lock of a file."""

import errno
import os
import subprocess
import sys
from unittest.mock import Mock

import filelock
import pytest
from accord.experiments.folders import file_locks
from accord.experiments.folders.file_locks import lock_file

needs_unix = pytest.mark.skipif(sys.platform == "win32", reason="Windows has neither flock nor forks")


def test_the_lock_and_that_of_earlier_versions_exclude_each_other(tmp_path):
    path = tmp_path / ".lock"
    release = lock_file(path)
    with pytest.raises(TimeoutError):
        filelock.FileLock(path).acquire(timeout=0)
    release()
    release()
    with filelock.FileLock(path, timeout=0), pytest.raises(TimeoutError):
        lock_file(path)


@needs_unix
def test_a_drive_without_flock_admits_one_writer(tmp_path, monkeypatch):
    monkeypatch.setattr(file_locks, "flock", Mock(side_effect=OSError(errno.ENOSYS, "no flock")))
    monkeypatch.setattr(filelock, "FileLock", filelock.SoftFileLock)  # filelock chooses this class there
    release = lock_file(tmp_path / ".lock")
    with pytest.raises(TimeoutError):
        lock_file(tmp_path / ".lock")
    release()
    lock_file(tmp_path / ".lock")()


@needs_unix
def test_a_fork_does_not_keep_the_lock_of_its_dead_parent(tmp_path):
    program = """
import os, pathlib, sys
from accord.experiments.folders.file_locks import lock_file
release = lock_file(pathlib.Path(sys.argv[1]))
if not os.fork():
    print("forked", flush=True)
    sys.stdin.read()
os._exit(0)
"""
    command = [sys.executable, "-c", program, os.fspath(tmp_path / ".lock")]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as parent:
        assert parent.stdout.readline() == "forked\n"
        parent.wait()
        lock_file(tmp_path / ".lock")()


@needs_unix
def test_a_sweep_installs_no_audit_hook():
    program = """
import sys
hooks = []
sys.addaudithook = hooks.append
import accord
accord.sweep("averaging", max_steps=2, replicates=4, seed=1, workers=2, progress=False)
print(hooks)
"""
    assert subprocess.check_output([sys.executable, "-c", program], text=True).strip() == "[]"
