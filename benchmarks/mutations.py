"""The share of planted faults that the quick tests catch.

`python -m benchmarks.mutations --size 100 --seed 5` plants 100 faults, one at a time. After you have added tests,
`python -m benchmarks.mutations --seed 5 --only 3 17` repeats two of them. `--subject core` limits the faults to the
code that the README shows, and `--subject economics` to markets, negotiations, reputation and settlement.

Cosmic Ray changes the code. The sample first draws a place, and then one of the changes at this place, so that an
operator with many replacements counts no more than a number. Each change is made in a copy of the repository. It is
tried with the subject's quick tests that execute its statement. Other quick tests can catch more, so the share is a
lower bound. The program needs Linux and the dependency group `mutations`.
"""

import argparse
import ast
import json
import os
import random
import re
import resource
import shutil
import signal
import sys
import tempfile
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from compileall import compile_dir
from difflib import unified_diff
from importlib import import_module
from multiprocessing import get_context
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from cosmic_ray.ast import ast_nodes, get_ast
from cosmic_ray.mutating import mutate_code
from cosmic_ray.operators.provider import OperatorProvider
from coverage import Coverage

ROOT = Path(__file__).resolve().parents[1]
OTHER_MODEL = "legislature"
DEFAULTS = "tests/contracts/test_defaults.py"

ECONOMIC_SOURCES = (
    *(f"agents/{folder}/**/*.py" for folder in ("market", "bargaining", "reputation", "settlement")),
    *(f"models/{folder}/**/*.py" for folder in ("market", "bargaining", "deals", "settlement")),
    *(f"models/catalogue/{model}.py" for model in ("market", "negotiation", "settlement")),
)
SOCIETY_FILES = (
    *("society", "channel", "constructor", "kinds", "reporters", "run", "scenario", "state"),
    *("*topic*", "says", "spreading", "honest_values", "imitation"),
)
CORE_SOURCES = (
    "agents/quorum.py",
    "agents/merkle/ledger.py",
    "models/mesa_model/calls.py",
    "models/mesa_model/talk.py",
    *(f"models/society/{name}.py" for name in SOCIETY_FILES),
    "models/placements/*.py",
    "models/price_ledger/judge.py",
    "analysis/tolerance/*.py",
    "analysis/robustness/*.py",
    *(
        f"analysis/reports/{name}.py"
        for name in ("printed_summary", "summary_layout", "summary_labels", "baseline_advice")
    ),
    *(f"analysis/statistics/{name}.py" for name in ("cells", "ending_notes")),
)

SUBJECTS = {"core": CORE_SOURCES, "economics": ECONOMIC_SOURCES, "all": CORE_SOURCES + ECONOMIC_SOURCES}
"""The patterns of the source files of each subject."""

# Any test would catch a shift in place of a sum, because it crashes. Only faults that a person could make count.
_ARITHMETIC = "(Add|Sub|Mul|Div|FloorDiv|Mod|Pow)"
_ORDER = "(Eq|NotEq|Lt|LtE|Gt|GtE)"
_PLAUSIBLE = re.compile(
    f"ReplaceBinaryOperator_({_ARITHMETIC}_(Add|Sub|Mul|Div)|BitOr_BitAnd|BitAnd_BitOr)"
    f"|ReplaceComparisonOperator_({_ORDER}_{_ORDER}|Is_IsNot|IsNot_Is)"
    "|ReplaceUnaryOperator_Delete_.*|Replace(True|False|And|Or|Break|Continue)With.*"
    "|AddNot|NumberReplacer|ZeroIterationForLoop"
)
_OPERATORS = {name: OperatorProvider()[name]() for name in OperatorProvider() if _PLAUSIBLE.fullmatch(name)}
_PRELOADED = "mesa scipy.stats scipy.optimize pandas pyarrow.parquet numba networkx pydantic".split()  # noqa: SIM905
_PATIENCE = 45  # seconds after which a change has caused an endless loop, in addition to the usual time
_MEMORY = 4 << 30  # bytes


class Change(NamedTuple):
    file: str
    line: int
    operator: str
    occurrence: int

    def applied(self, code: str) -> str:
        return mutate_code(code, _OPERATORS[self.operator], self.occurrence)


class Record(NamedTuple):
    """What the tests do without a change."""

    seconds: dict[str, float]
    tests: dict[str, dict[str, list[str]]]  # by file and line


def list_sources(root: Path, subject: tuple[str, ...]) -> list[str]:
    if lost := [pattern for pattern in subject if not any(root.glob(pattern))]:
        sys.exit(f"no file matches {lost[0]}; correct it in benchmarks/mutations.py")
    files = {file for pattern in subject for file in root.glob(pattern)}
    return sorted(file.relative_to(root).as_posix() for file in files if OTHER_MODEL not in file.parts)


def places(root: Path, file: str) -> list[list[Change]]:
    """Return the possible changes at each place of a file. Type annotations have no places."""
    code = (root / file).read_text()
    annotations = [
        ((part.lineno, part.col_offset), (part.end_lineno, part.end_col_offset))
        for node in ast.walk(ast.parse(code))
        for part in (getattr(node, "annotation", None), getattr(node, "returns", None))
        if part
    ]
    found = defaultdict(list)
    counts: Counter[str] = Counter()
    for node in ast_nodes(get_ast(code)):
        if node.type in ("name", "string", "newline"):  # no operator changes them, and they are many
            continue
        for name, operator in _OPERATORS.items():
            for start, end in operator.mutation_positions(node):
                if not any(first <= start < last for first, last in annotations):
                    found[start, end].append(Change(file, start[0], name, counts[name]))
                counts[name] += 1
    return list(found.values())


def sample(root: Path, subject: tuple[str, ...], size: int, seed: int) -> list[Change]:
    """Return random changes at different places. A larger sample begins with the smaller one of the same seed."""
    rng = random.Random(seed)  # noqa: S311
    everywhere = [place for file in list_sources(root, subject) for place in places(root, file)]
    rng.shuffle(everywhere)
    return [rng.choice(place) for place in everywhere[:size]]


def _in_process(root: Path, task: Callable[[], int], seconds: int | None = None) -> int | None:
    """Run a task in a new process that imports accord from `root`. Return its exit code, or None if it hangs."""

    def work() -> None:
        os.setsid()
        os.chdir(root)
        sys.path[0] = os.environ["PYTHONPATH"] = str(root.parent)
        if seconds:  # processor time, so that a busy machine catches no change
            resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
            resource.setrlimit(resource.RLIMIT_DATA, (_MEMORY, _MEMORY))
        sys.exit(task())

    process = get_context("fork").Process(target=work)
    process.start()
    try:
        process.join(seconds and 10 * seconds)
        return process.exitcode
    finally:  # also after Ctrl-C, which does not reach the new process group
        if process.is_alive():
            os.killpg(process.pid, signal.SIGKILL)
            process.join()


def _pytest(paths: list[str], plugin: object, *options: str) -> int:
    from hypothesis import Phase, settings

    settings.register_profile("mutations", phases=[Phase.explicit, Phase.generate])
    settings.load_profile("mutations")
    fixed = [
        "-qx",
        "--assert=plain",
        "-pno:randomly",
        "-pno:cacheprovider",
        "--tier=quick",
        "--hypothesis-seed=0",
    ]
    return pytest.main([*fixed, "--basetemp=../temporary", *options, *paths], [plugin])


def record(root: Path, subject: tuple[str, ...], file: Path) -> Record:
    """Run the tests without a change, and note the lines that each one executes. An existing file is read instead."""
    sources = list_sources(root, subject)

    def task() -> int:
        coverage = Coverage(data_file=None, include=[str(root / source) for source in sources])
        coverage.set_option("run:core", "ctrace")  # the default of newer Pythons records no contexts
        seconds = {}

        class Plugin:
            @pytest.hookimpl(wrapper=True)
            def pytest_runtest_protocol(self, item: Any) -> Iterator[None]:
                coverage.switch_context(item.nodeid)
                start = time.process_time()
                result = yield
                seconds[item.nodeid] = time.process_time() - start
                return result

        coverage.start()
        code = _pytest(["tests"], Plugin())
        coverage.stop()
        data = coverage.get_data()
        tests = {source: data.contexts_by_lineno(str(root / source)) for source in sources}
        if not code:
            file.write_text(json.dumps([seconds, tests]))
        return code

    if not file.exists() and _in_process(root, task):
        sys.exit("the tests fail without a change; repair them first")
    return Record(*json.loads(file.read_text()))


def tests_of(change: Change, code: str, usual: Record) -> list[str]:
    """Return the tests that execute the statement of a change, those next to its file first."""
    by_line = usual.tests[change.file]
    statements = [
        node
        for node in ast.walk(ast.parse(code))
        if isinstance(node, ast.stmt) and node.lineno <= change.line <= node.end_lineno
    ]
    start = max((statement.lineno for statement in statements), default=change.line)
    contexts = {test for line in range(start, change.line + 1) for test in by_line.get(str(line), ())}
    source = Path(change.file)
    own = (f"tests/{source.parent}/test_{source.name}",)
    in_function = any(isinstance(node, ast.FunctionDef) and node.lineno < start for node in statements)
    if not in_function:  # a default or a constant, which Python executes only once
        contexts = {test for tests in by_line.values() for test in tests}
        own += (DEFAULTS,)
    # The file's own tests always run, because compiled code and cached results leave no trace.
    tests = [test for test in usual.seconds if test in contexts or test.startswith(own)]
    return sorted(tests, key=lambda test: (not test.startswith(own), usual.seconds[test]))


def catcher(root: Path, change: Change, usual: Record) -> str:
    """Return the test or the error that catches a change; empty if all tests pass."""
    code = (root / change.file).read_text()
    tests = tests_of(change, code, usual)
    ranks = {test: rank for rank, test in enumerate(tests)}

    class Plugin:
        @pytest.hookimpl(wrapper=True, tryfirst=True)
        def pytest_collection_modifyitems(self, items: list[Any]) -> Iterator[None]:
            yield
            items[:] = sorted(
                (item for item in items if item.nodeid in ranks), key=lambda item: ranks[item.nodeid]
            )

        def pytest_exception_interact(self, node: Any) -> None:
            failure.write_text(node.nodeid)

    def task() -> int:
        for stream in (1, 2):
            os.dup2(os.open(os.devnull, os.O_WRONLY), stream)
        return _pytest(sorted({test.partition("::")[0] for test in tests}), Plugin(), "--tb=no")

    if not tests:
        return ""
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(shutil.copytree(root, Path(folder, "accord"), copy_function=os.link))
        failure = Path(folder, "failure.txt")
        (copy / change.file).unlink()  # it is a link to the original
        (copy / change.file).write_text(change.applied(code))
        status = _in_process(copy, task, _PATIENCE + round(2 * sum(usual.seconds[test] for test in tests)))
        if failure.exists():
            return failure.read_text()
    if status in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED):
        return ""
    return f"no test, but the exit code {status}; check that the change breaks an import or never ends"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--subject", choices=SUBJECTS, default="all", help="the code that is changed")
    parser.add_argument("--size", type=int, default=100, help="number of changes")
    parser.add_argument("--seed", type=int, required=True, help="use a new seed to confirm a share")
    parser.add_argument("--only", type=int, nargs="+", help="numbers of the changes to try")
    parser.add_argument(
        "--record", type=Path, help="keeps the lines of each test; delete it if you edit any file"
    )
    options = parser.parse_args()
    subject = SUBJECTS[options.subject]
    if min(options.only or [options.size]) < 1:
        parser.error("the numbers of the changes begin with 1")
    for name in _PRELOADED:  # each change would otherwise spend seconds on these imports
        import_module(name)
    with tempfile.TemporaryDirectory() as folder:
        ignored = shutil.ignore_patterns(".*", "results", "build")
        root = Path(shutil.copytree(ROOT, Path(folder, "accord"), ignore=ignored))
        compile_dir(root, quiet=1)
        usual = record(root, subject, (options.record or Path(folder, "record.json")).resolve())
        changes = sample(root, subject, max(options.only or [options.size]), options.seed)
        numbers = options.only or range(1, len(changes) + 1)
        caught = 0
        for number in numbers:
            change = changes[number - 1]
            found = catcher(root, change, usual)
            caught += bool(found)
            print(
                f"{number}: {change.file}:{change.line} {f'caught by {found}' if found else 'MISSED'}",
                flush=True,
            )
            if not found:
                code = (root / change.file).read_text()
                lines = unified_diff(code.splitlines(), change.applied(code).splitlines(), n=0)
                print(*list(lines)[3:], sep="\n", flush=True)
    print(f"The tests caught {caught} of {len(numbers)} changes. Read the missed ones: some alter no result.")


if __name__ == "__main__":
    main()
