"""Copies of the process as workers: the same results, without new imports."""

import os
import signal
import subprocess
import sys
import threading
import time
from multiprocessing import get_context
from pathlib import Path
from queue import SimpleQueue

import pytest
from accord.experiments.executors import processes
from accord.experiments.executors.forks import Fork, can_fork

from ...waiting import PATIENCE

# a process without threads, unlike that of some test runners
SCRIPT = """
import os, signal, subprocess, sys
from contextlib import suppress
from multiprocessing import get_context
from pathlib import Path
import accord
from accord.agents import Rule

started = []
begin = subprocess.Popen.__init__
subprocess.Popen.__init__ = lambda self, program, *more, **named: (
    started.append(program[0]), begin(self, program, *more, **named))[1]

def runs(workers, **factors):
    result = accord.sweep("averaging", {"max_steps": 20, **factors}, replicates=8, workers=workers)
    return result.runs.drop(columns="seconds"), result.steps

class Fatal(Rule):
    def __call__(self, own, heard, weights):
        if os.getpid() != first:
            with suppress(FileExistsError):  # only one of the workers can create the file
                mark.touch(exist_ok=False)
                os.kill(os.getpid(), signal.SIGKILL)
        return own

first, mark = os.getpid(), Path(sys.argv[1])  # a new worker receives these, but has other arguments
print("waiting text", end="")
for factors in ({"traitors": [0, 3]}, {"rule": [Fatal()]}):
    alone, together = runs(1, **factors), runs(2, **factors)
    assert alone[0].equals(together[0]) and alone[1].equals(together[1])
    print(started.count(sys.executable), end=" ")
"""


@pytest.mark.heavy
@pytest.mark.skipif(sys.platform != "linux", reason="copies are made only on Linux")
def test_copies_compute_the_same_and_are_replaced_if_they_die(tmp_path: Path) -> None:
    done = subprocess.run([sys.executable, "-c", SCRIPT, tmp_path / "mark"], capture_output=True, text=True)
    caution = "16 of 16 runs reached a limit of steps; if they were only slow, raise max_steps\n"
    assert (done.stdout, done.stderr) == ("waiting text0 1 ", 2 * caution)
    assert (tmp_path / "mark").exists()


def test_a_process_with_threads_or_a_library_for_graphics_processors_is_not_copied(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(sys, "platform", "linux")
    monkeypatch.setattr(threading, "active_count", lambda: 1)
    assert can_fork()
    monkeypatch.setitem(sys.modules, "torch", None)
    assert not can_fork()
    monkeypatch.delitem(sys.modules, "torch")
    monkeypatch.setattr(threading, "active_count", lambda: 2)
    assert not can_fork()


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has copies")
def test_a_copy_is_killed_before_it_has_a_process_group(monkeypatch):
    monkeypatch.setattr(os, "setsid", lambda: time.sleep(PATIENCE))
    worker = processes._Worker(processes.Fork(lambda: None), b"", SimpleQueue())
    worker.kill()
    assert worker.bury() == -signal.SIGKILL


INTERRUPTED = """
import os, signal
import accord
from accord.analysis.reports.parallel import call_in_parallel

def interrupt():
    os.kill(os.getpid(), sent)
    sum(range(1000))

def sweep():
    accord.sweep("averaging", replicates=4, workers=2, progress=False)

signal.signal(signal.SIGINT, signal.default_int_handler)
os.register_at_fork(after_in_parent=interrupt)
for sent, work in ((2, sweep), (15, sweep), (2, lambda: call_in_parallel([int, int], 2))):
    try:
        work()
    except KeyboardInterrupt:
        try:
            os.waitpid(-1, os.WNOHANG)
        except ChildProcessError:
            print("stopped without children")
"""


@pytest.mark.heavy
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux makes copies")
def test_an_interrupt_in_a_hook_of_fork_is_not_lost() -> None:
    done = subprocess.run([sys.executable, "-c", INTERRUPTED], capture_output=True, text=True, check=True)
    assert done.stdout == "stopped without children\n" * 3


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux makes forks")
def test_a_fork_can_write_to_an_open_log_and_start_processes(tmp_path: Path) -> None:
    def work() -> None:
        child = get_context("fork").Process(target=lambda: print("step 1", file=log, flush=True))
        child.start()
        child.join()
        os.write(1, os.read(0, 5))

    with (tmp_path / "log").open("w") as log:
        fork = Fork(work)
    with fork.stdin:
        fork.stdin.write(b"hello")
    with fork.stdout:
        assert (fork.stdout.read(), fork.wait()) == (b"hello", 0)
    assert (tmp_path / "log").read_text() == "step 1\n"
