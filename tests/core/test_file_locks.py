"""The lock of a file."""

import errno
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import accord
import filelock
import pytest
from accord.agents.language.answer_files import AnswerFiles
from accord.agents.language.meter import Meter
from accord.core import file_locks
from accord.core.errors import InputError
from accord.core.file_locks import LockError, LockHeldError, lock_file, wait_for_lock
from accord.experiments.maintenance.contents import besides_results

needs_unix = pytest.mark.skipif(sys.platform == "win32", reason="Windows has neither flock nor forks")


def fail_locks(monkeypatch, code):
    failing = Mock(side_effect=OSError(code, os.strerror(code)))
    monkeypatch.setattr(file_locks, "flock", failing)
    monkeypatch.setattr("fcntl.flock", failing)


def test_the_lock_and_that_of_earlier_versions_exclude_each_other(tmp_path):
    path = tmp_path / ".lock"
    release = lock_file(path)
    with pytest.raises(TimeoutError):
        filelock.FileLock(path).acquire(timeout=0)
    release()
    release()
    with filelock.FileLock(path, timeout=0), pytest.raises(LockHeldError):
        lock_file(path)


@needs_unix
@pytest.mark.parametrize("code", [errno.ENOSYS, errno.ENOLCK, errno.EOPNOTSUPP])
def test_a_drive_without_flock_admits_one_writer(tmp_path, monkeypatch, code):
    lock_file(tmp_path / ".lock")()  # the folder comes from another disk
    fail_locks(monkeypatch, code)
    release = lock_file(tmp_path / ".lock")
    with pytest.raises(LockHeldError, match=r"delete \S+\.lock\.tmp, .* without file locks"):
        lock_file(tmp_path / ".lock")
    assert besides_results(tmp_path) == {}
    release()
    lock_file(tmp_path / ".lock")()


@needs_unix
def test_sweeps_answers_and_budgets_work_without_flock(tmp_path, monkeypatch):
    fail_locks(monkeypatch, errno.ENOLCK)
    for replicates in (1, 2):
        result = accord.sweep("averaging", max_steps=2, replicates=replicates, out=tmp_path / "results")
        assert result.counts == {"ok": replicates}

    monkeypatch.setattr(os, "link", Mock(side_effect=PermissionError))
    answers = AnswerFiles(tmp_path)
    first = {"text": "yes", "tokens": 3}
    answers.add("a" * 64, first)
    assert answers.find("a" * 64) == first

    Meter(None, [], tmp_path / "meter.json").stop("enough")
    assert Meter(None, [], tmp_path / "meter.json").halt == "enough"


@needs_unix
@pytest.mark.parametrize("has_flock", [True, False])
def test_waiting_holders_take_turns(tmp_path, monkeypatch, has_flock):
    if not has_flock:
        fail_locks(monkeypatch, errno.ENOSYS)
    counter = tmp_path / "counter"
    counter.write_text("0", encoding="utf-8")

    def add_one(_):
        with wait_for_lock(tmp_path / ".lock"):
            count = int(counter.read_text(encoding="utf-8"))
            counter.write_text(str(count + 1), encoding="utf-8")

    with ThreadPoolExecutor(4) as threads:
        list(threads.map(add_one, range(40)))
    assert counter.read_text(encoding="utf-8") == "40"


@needs_unix
def test_nobody_waits_for_ever_for_the_marker_of_another_machine(tmp_path, monkeypatch):
    fail_locks(monkeypatch, errno.ENOSYS)
    monkeypatch.setattr(file_locks, "_MAX_MARKER_SECONDS", 0.01)
    (tmp_path / ".lock.tmp").write_text("17\nanother-machine\n", encoding="utf-8")
    with pytest.raises(LockHeldError, match=r"delete \S+\.lock\.tmp"), wait_for_lock(tmp_path / ".lock"):
        pass


@needs_unix
@pytest.mark.parametrize("code", [errno.EIO, errno.ETIMEDOUT])
def test_a_sweep_names_the_cause_of_a_failed_lock(tmp_path, monkeypatch, code):
    fail_locks(monkeypatch, code)
    with pytest.raises(InputError, match=rf"\.lock cannot be locked \({os.strerror(code)}\)"):
        accord.sweep("averaging", max_steps=2, out=tmp_path)


@needs_unix
def test_a_lock_file_that_cannot_be_opened_is_named(tmp_path):
    (tmp_path / ".lock").mkdir()
    with pytest.raises(LockError, match=r"\.lock cannot be locked \(Is a directory\)"):
        lock_file(tmp_path / ".lock")


@needs_unix
def test_a_fork_does_not_keep_the_lock_of_its_dead_parent(tmp_path):
    program = """
import os, pathlib, sys
from accord.core.file_locks import lock_file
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
