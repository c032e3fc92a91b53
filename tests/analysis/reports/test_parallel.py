"""Tasks in several processes: the same results, in the same order, and the same errors."""

import os
import subprocess
import sys
from functools import partial

import pytest
from accord.analysis.reports.parallel import call_in_parallel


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
