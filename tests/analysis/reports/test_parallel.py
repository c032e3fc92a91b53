"""Tasks in several processes: the same results, in the same order, and the same errors."""

import os
import signal
import subprocess
import sys
from contextlib import suppress
from functools import partial

import pytest
from accord.analysis.reports.parallel import call_in_parallel

from ...waiting import PATIENCE


def test_returns_the_results_in_order() -> None:
    tasks = [partial(pow, 2, each) for each in range(5)]
    assert call_in_parallel(tasks, workers=2) == call_in_parallel(tasks, workers=1) == [1, 2, 4, 8, 16]
    assert call_in_parallel([], workers=2) == []


# a process without threads, unlike that of some test runners
SCRIPT = """
import os
from accord.analysis.reports.parallel import call_in_parallel
private = object()  # cannot be pickled
found = call_in_parallel([lambda: (os.getpid(), id(private))] * 2, workers=2)
print({each[1] for each in found} == {id(private)}, os.getpid() in {each[0] for each in found})
"""


@pytest.mark.skipif(sys.platform != "linux", reason="copies are made only on Linux")
def test_copies_have_the_data_of_the_process() -> None:
    done = subprocess.run([sys.executable, "-c", SCRIPT], capture_output=True, text=True, check=True)
    assert done.stdout == "True False\n"


@pytest.mark.parametrize("workers", [1, 2])
def test_raises_the_error_of_a_task(workers: int) -> None:
    with pytest.raises(FileNotFoundError) as error:
        call_in_parallel([os.getpid, partial(open, "/no/such/file")], workers=workers)
    assert error.value.filename == "/no/such/file"


KILLED_WORKER = """
import os, signal
from accord import InputError
from accord.analysis.reports.parallel import call_in_parallel
signal.signal(signal.SIGTERM, lambda *_: None)  # the other worker must not inherit this
try:
    call_in_parallel([signal.pause, lambda: os.kill(os.getpid(), signal.SIGKILL)], workers=2)
except InputError as error:
    print(error)
"""


@pytest.mark.skipif(sys.platform != "linux", reason="copies are made only on Linux")
def test_a_killed_worker_gets_a_plain_message() -> None:
    command = [sys.executable, "-c", KILLED_WORKER]
    done = subprocess.run(command, capture_output=True, text=True, check=True, timeout=PATIENCE)
    assert done.stdout.startswith(
        "a worker process died while it computed the report, perhaps for lack of memory;"
    )
    assert done.stderr == ""


ENDLESS_WORKERS = """
import os, signal
from accord.analysis.reports.parallel import call_in_parallel
def work():
    os.write(1, b"started\\n")
    signal.pause()
call_in_parallel([work] * 3, workers=3)
"""


@pytest.mark.skipif(sys.platform != "linux", reason="copies are made only on Linux")
def test_workers_end_with_a_killed_parent() -> None:
    command = [sys.executable, "-c", ENDLESS_WORKERS]
    with subprocess.Popen(command, stdout=subprocess.PIPE, start_new_session=True) as parent:
        try:
            assert [parent.stdout.readline() for _ in range(3)] == [b"started\n"] * 3
            parent.kill()
            parent.communicate(timeout=PATIENCE)  # the pipe stays open as long as any worker lives
        finally:
            with suppress(ProcessLookupError):
                os.killpg(parent.pid, signal.SIGKILL)
