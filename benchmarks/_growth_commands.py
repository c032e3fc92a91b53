"""The sizes of each command, for the benchmark `growth`."""

import json
import shlex
import shutil
import sys
from collections.abc import Callable
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path
from typing import NamedTuple

from accord.__main__ import main

__all__ = ["COMMANDS", "Command"]


class Command(NamedTuple):
    """A command with a size n. It runs in this process, in an empty folder.

    Parameters
    ----------
    n, size
        The smaller size, and what it counts.
    arguments
        The words after the name of the command. The size replaces N.
    prepare
        Writes the files that the command reads. Its time and memory do not count.
    reason
        Why time or memory may grow faster than the size.
    code
        The expected exit code.
    """

    n: int
    size: str
    arguments: str
    prepare: Callable[[int], object] = lambda n: None
    reason: str = ""
    code: int = 0

    work = "size"

    def prepared(self, name: str, n: int) -> Callable[[], float]:
        """Return a function that calls the command, and returns its size."""
        self.prepare(n)

        def run() -> float:
            _call(f"{name} {self.arguments}", n, self.code)
            return n

        return run


def _call(line: str, n: int, code: int = 0) -> None:
    line, output = line.replace("N", str(n)), StringIO()
    try:
        with redirect_stdout(output), redirect_stderr(output):
            main(shlex.split(line))
    except SystemExit as end:
        if (end.code or 0) != code:
            raise RuntimeError(
                f"accord {line} ended with code {end.code}: {output.getvalue()[-1000:]}"
            ) from None


def _after(*lines: str) -> Callable[[int], object]:
    """Return a preparation that calls other commands."""
    return lambda n: [_call(line, n) for line in lines]


_RUNS = "averaging network=petersen max_steps=3 --replicates N"
_POINTS = "two-generals copies=1..N --replicates 1"
_SWEPT = _after(f"sweep {_RUNS} --out first")
_LONG = _after("sweep averaging network=ring(n=50) max_steps=500 --replicates N --out first")
_QUESTION = "two-generals loss=0.05..0.95"
_SENSITIVITY = f"{_QUESTION} rounds=1..5 --response messages --out first"


def _study(n: int) -> None:
    Path("study.toml").write_text(
        f'model = "averaging"\nquestion = "Do they agree?"\nreplicates = {n}\nmeasures = ["tolerance"]\n'
        '[factors]\nnetwork = "petersen"\nmax_steps = 3\n'
    )


def _interrupted(n: int) -> None:
    """Write a folder that lacks all its runs."""
    _SWEPT(n)
    for file in Path("first").glob("*.parquet"):
        file.unlink()


def _twice(arguments: str) -> Callable[[int], object]:
    """Return a preparation that writes the same results to two folders."""
    return lambda n: (_call(f"sweep {arguments} --out first", n), shutil.copytree("first", "second"))


def _parts(n: int) -> None:
    for part in range(1, n + 1):
        _call(f"sweep {_RUNS} --part {part}/{n} --out first", 20 * n)


def _network(n: int) -> None:
    Path("links.csv").write_text("".join(f"{node},{(node + 1) % n}\n" for node in range(n)))


def _offers(n: int) -> None:
    sys.stdin = StringIO("offer 1\n" * (n // 2) + "leave\n")


def _violated(n: int) -> None:
    """Write a run in which a traitor divides the others, because they need too few votes."""
    _call(
        "sweep generals network=complete(n=N) protocol=bracha(echo=1,amplify=1,deliver=1) scheduler=random traitors=1 "
        "placement=first conduct=equivocating allow_below_bound=true --replicates 1 --out first",
        n,
    )


def _history(n: int) -> None:
    """Write the history of five clients that write and read in turn."""
    events = [
        {"process": each % 5, "type": kind, "f": "read" if each % 2 else "write", "value": each // 2}
        for each in range(n)
        for kind in ("invoke", "ok")
    ]
    Path("history.json").write_text(json.dumps(events))


def _observed(groups: int) -> None:
    Path("observed.csv").write_text("messages\n" + "".join(f"{1 + each % 3}\n" for each in range(groups)))


COMMANDS: dict[str, tuple[Command, ...] | str] = {
    "run": (Command(2_000, "runs", "study.toml --out first", _study),),
    "sweep": (
        Command(2_000, "runs", f"{_RUNS} --out first"),
        Command(400, "points", f"{_POINTS} --out first"),
    ),
    "resume": (Command(2_000, "runs", "first", _interrupted),),
    "merge": (
        Command(2_000, "runs", "first", _after(*(f"sweep {_RUNS} --part {k}/2 --out first" for k in (1, 2)))),
        Command(6, "parts", "first", _parts),
    ),
    "verify": (Command(300, "long runs", "first", _LONG),),
    "compare": (
        Command(4_000, "runs", "first second", _twice(_RUNS)),
        Command(1_000, "points", "first second", _twice(_POINTS)),
    ),
    "bundle": (Command(300, "long runs", "first", _LONG),),
    "list": "it has no input with a size",
    "show": (Command(50_000, "edges of a file", "links.csv", _network),),
    "plot": (Command(1_000, "runs", "first --measure tolerance --figure disagreement", _SWEPT),),
    "watch": "it serves pages until the user stops it; the benchmark `browser` measures pages of several sizes",
    "play": (
        Command(
            50,
            "rounds",
            "negotiation tactic=person rivals=stubborn domain=pie deadline=N --out game",
            _offers,
            "the record of each turn has all earlier offers",
        ),
    ),
    "odd": (Command(1_000, "levels", "two-generals copies=1..N"),),
    "replay": (Command(40, "commands of each client", "servers commands=N max_steps=100000"),),
    "shrink": (
        Command(6, "parties", "first 0", _violated, "a broadcast has a quadratic number of messages"),
    ),
    "explore": (Command(30_000, "states", "bracha --n 5 --traitors 1 --max-states N", code=1),),
    "check": (Command(4_000, "operations", "history.json", _history),),
    "attack": (
        Command(
            20,
            "strategies",
            "averaging traitors=1 network=petersen max_steps=5 --response final_mean --budget N --replicates 2 "
            "--checks 5 --out first",
        ),
    ),
    "incentives": (
        Command(
            20,
            "strategies",
            "market valuation=private-values(buyers=3) institution=first-price trader=truthful periods=1 --budget N "
            "--replicates 2 --checks 5 --out first",
        ),
    ),
    "sensitivity": (
        Command(4, "replicates of each point", f"{_SENSITIVITY} --samples 64 --replicates N"),
        Command(
            1_000, "samples of Morris's method", f"{_SENSITIVITY} --method morris --samples N --replicates 10"
        ),
    ),
    "threshold": (Command(600, "runs", f"{_QUESTION}..0.01 --factor loss --runs N --out first"),),
    "fit": (
        Command(
            600, "runs", f"{_QUESTION} --data observed.csv --runs N --out first", lambda n: _observed(10)
        ),
        Command(2_000, "groups", f"{_QUESTION} --data observed.csv --runs 300 --out first", _observed),
    ),
}
"""The calls of each command, or the reason why it has no size."""
