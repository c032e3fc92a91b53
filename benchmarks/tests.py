"""Processor time of the tests, with all processes that they start.

`python -m benchmarks.tests` measures all tests. Add `--tier quick` for those of `make test`, or name a folder, such as
`tests/commands`.

This module is also the plugin of pytest that adds up the time of each folder. The first run after an installation takes
longer, because Python and numba compile their code. The benchmark needs Linux.
"""

import ctypes
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil

ROOT = Path(__file__).resolve().parents[1]
PR_SET_CHILD_SUBREAPER = 36

_seconds: dict[str, float] = defaultdict(float)


def _add_to(part: str) -> None:
    """Add the time since the last call to a part. Servers and browsers that still run count, too."""
    process = psutil.Process()
    total = 0.0
    for each in (process, *process.children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            total += sum(each.cpu_times()[:4])  # with the children that have ended
    _seconds[part] += total - sum(_seconds.values())


def _folder(test: Any) -> str:
    return "/".join(test.path.relative_to(ROOT).parent.parts[:2])


def pytest_collection_finish() -> None:
    _add_to("start and collection")


def pytest_runtest_teardown(item: Any, nextitem: Any) -> None:
    if nextitem is None or _folder(nextitem) != _folder(item):
        _add_to(_folder(item))


def pytest_sessionfinish() -> None:
    Path(os.environ["ACCORD_TIMES"], f"{os.getpid()}.json").write_text(json.dumps(_seconds))


def _run(arguments: str, times: Path) -> str:
    """Run `make test-all` and return its output. Wait for all its processes, because only then their time counts."""
    # some processes of Chromium outlive their parents, so this process adopts them
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    output = times / "output.txt"
    with output.open("w") as out:
        make = subprocess.Popen(
            [
                "make",
                "--silent",
                "--assume-old=docs",
                "test-all",
                f"ARGS=--quiet -p benchmarks.tests {arguments}",
            ],
            cwd=ROOT,
            env=os.environ | {"ACCORD_TIMES": str(times)},
            stdout=out,
        )
    while (ended := os.wait())[0] != make.pid:
        pass
    make.returncode = os.waitstatus_to_exitcode(ended[1])
    with suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    if make.returncode:
        print(output.read_text(), file=sys.stderr)
    return output.read_text()


def measure(arguments: str = "") -> Iterator[str]:
    # an installation of missing packages and the building of the site must not count
    subprocess.run(["make", "test-all", "ARGS=--version"], cwd=ROOT, capture_output=True, check=True)
    before = sum(os.times()[2:4])
    parts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as times:
        output = _run(arguments, Path(times))
        for file in Path(times).glob("*.json"):
            parts.update(json.loads(file.read_text()))
    total = sum(os.times()[2:4]) - before
    yield output.rstrip().rpartition("\n")[2]
    yield f"{total / 60:.1f} processor minutes"
    parts["the main process of pytest, and the end"] = round(total - parts.total())
    for part, seconds in parts.most_common():
        yield f"{part}: {seconds:.0f} s, {seconds / total:.0%}"


if __name__ == "__main__":
    for line in measure(" ".join(sys.argv[1:])):
        print(f"- {line}", flush=True)
