"""Processor time of the tests, with all processes that they start.

`python -m benchmarks.tests` measures all tests. Add `--tier quick` for those of `make test`, or name a folder, such as
`tests/commands`. It prints the time of each folder and of the slowest test functions, and writes that of each test to
`build/test-times.csv`. A fixture that several tests share has a row of its own.

This module is also the plugin of pytest that measures the times. The first run after an installation takes longer,
because Python and numba compile their code. The benchmark needs Linux.
"""

import csv
import ctypes
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil
import pytest

ROOT = Path(__file__).resolve().parents[1]
TABLE = Path("build/test-times.csv")
PR_SET_CHILD_SUBREAPER = 36
PRINTED_FUNCTIONS = 100


def read_processor_time() -> float:
    """Return the seconds that this process and its children have used. Servers and browsers that still run count."""
    this_process = psutil.Process()
    total = 0.0
    for process in (this_process, *this_process.children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            total += sum(process.cpu_times()[:4])  # with the children that have ended
    return total


class Stopwatch:
    """Divides the processor time of one process of pytest among its tests and their shared fixtures."""

    def __init__(self) -> None:
        self.seconds: Counter[str] = Counter()
        self.current = "start and collection"
        self.last_reading = 0.0

    def switch_to(self, name: str) -> None:
        reading = read_processor_time()
        # the total falls if a process outlives its parent
        self.seconds[self.current] += max(reading - self.last_reading, 0.0)
        self.last_reading = reading
        self.current = name

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        # xdist appends the name of a group to `item.nodeid`
        self.switch_to(f"{item.parent.nodeid}::{item.name}")

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef[Any]) -> Iterator[None]:
        if fixturedef.scope == "function":
            return (yield)
        test = self.current
        file = test.partition("::")[0]
        self.switch_to(f"{file}::fixture {fixturedef.argname}")
        try:
            return (yield)
        finally:
            self.switch_to(test)

    def pytest_sessionfinish(self) -> None:
        self.switch_to("the end")
        Path(os.environ["ACCORD_TIMES"], f"{os.getpid()}.json").write_text(json.dumps(self.seconds))


def pytest_configure(config: pytest.Config) -> None:
    only_distributes_tests = config.option.numprocesses and not hasattr(config, "workerinput")
    if not only_distributes_tests:
        config.pluginmanager.register(Stopwatch())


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


def write_table(times: Counter[str]) -> None:
    (ROOT / TABLE).parent.mkdir(exist_ok=True)
    with (ROOT / TABLE).open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file)
        writer.writerow(["test", "seconds"])
        writer.writerows((test, round(seconds, 2)) for test, seconds in times.most_common())


def describe_times(times: Counter[str]) -> Iterator[str]:
    """Yield a line for each folder of `tests`, and then one for each of the slowest functions with all its cases."""
    folders: Counter[str] = Counter()
    functions: Counter[str] = Counter()
    for name, seconds in times.items():
        if "::" not in name:  # the work of pytest itself
            folders[name] += seconds
            continue
        file = Path(name.partition("::")[0])
        folders["/".join(file.parent.parts[:2])] += seconds
        functions[name.partition("[")[0]] += seconds

    for folder, seconds in folders.most_common():
        yield f"{folder}: {seconds:.0f} s, {seconds / folders.total():.0%}"
    for function, seconds in functions.most_common(PRINTED_FUNCTIONS):
        yield f"{function}: {seconds:.1f} s"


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
    write_table(parts)
    yield from describe_times(parts)
    yield f"{TABLE} has the time of each test"


if __name__ == "__main__":
    for line in measure(" ".join(sys.argv[1:])):
        print(f"- {line}", flush=True)
