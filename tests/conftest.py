"""The choice and order of the tests, and the fixtures that keep them independent of each other.

The tests of a file run in one process, and so do those of each group in `SHARED`, because they share expensive
fixtures. Otherwise each of several processes would create its own sweeps of all models, or start its own browser.
"""

import gc
import logging
import os
import sys
from functools import cache
from importlib import import_module
from io import BytesIO

import hypothesis
import pytest
from hypothesis.internal.conjecture import providers
from hypothesis.internal.entropy import deterministic_PRNG

from .tiers import TESTS, find_tier, has_quick_marker, mark_heavy_cases
from .waiting import PATIENCE

# The first path that matches a test gives its group.
SHARED = {
    "tests/browser/": "browser",
    "tests/analysis/questions/": "questions",
    "tests/analysis/browser/": "pages",
    "tests/analysis/": "analysis",
    "tests/experiments/studies/": "studies",
    "tests/contracts/test_endings.py": "measures",
    "tests/contracts/test_measures.py": "measures",
}
# These take longest, so they begin first, and all processes end at about the same time.
LONGEST = (*SHARED, "tests/docs/", "tests/contracts/", "tests/models/market/", "tests/models/catalogue/")

# Neither the cache of compiled loops nor measured seconds may decide which code runs or what it prints.
os.environ.setdefault("ACCORD_COMPILE", "eager")
os.environ["ACCORD_QUIET_WORKER"] = "1"

gc.disable()  # until all tests are collected: modules and tests stay, so that there is nothing to free

# Neither the speed of the machine nor the examples of earlier runs may decide whether a test passes.
hypothesis.settings.register_profile(
    "accord",
    deadline=None,
    database=None,
    suppress_health_check=[hypothesis.HealthCheck.too_slow],
    derandomize=False,  # if the variable CI is set, Hypothesis would otherwise ignore --hypothesis-seed
)
hypothesis.settings.load_profile("accord")
# Hypothesis also draws constants from the modules that happen to be imported, so that a seed alone would not repeat its
# examples. It has no public setting for this.
providers._get_local_constants = lambda: providers._local_constants


class PlainRoot:
    """Keeps pytest from importing the repository as a package, which fails if its name is like accord-main."""

    def pytest_collect_directory(self, path, parent):
        return pytest.Dir.from_parent(parent, path=path) if path == TESTS.parent else None


def pytest_configure(config):
    config.pluginmanager.register(PlainRoot())  # the hooks of this file do not apply to the folder above it


def pytest_addoption(parser):
    parser.addoption(
        "--tier", choices=("quick", "rest", "heavy", "all"), default="all", help="see tests/tiers.py"
    )


def pytest_ignore_collect(collection_path, config):
    """Do not even import the files of the other tiers, which takes time and can need packages that are missing."""
    if config.option.tier == "quick" and not has_quick_marker(collection_path):
        return True
    return None


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem():
    collected = yield
    if isinstance(collected, list) and collected:  # all cases of a test function
        mark_heavy_cases(collected)
    return collected


@pytest.hookimpl(wrapper=True)  # xdist reads the marks in this hook, and pytest-randomly shuffles the tests
def pytest_collection_modifyitems(config, items):
    if config.option.tier != "all":
        items[:] = [item for item in items if find_tier(item) == config.option.tier]
    for item in items:
        file = item.nodeid.partition("::")[0]
        group = next((name for path, name in SHARED.items() if file.startswith(path)), file)
        item.add_marker(pytest.mark.xdist_group(group))
        if _uses_hypothesis(item):  # generated settings cause warnings now and then
            item.add_marker(pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning"))
    yield
    items.sort(key=lambda item: [not item.nodeid.startswith(folder) for folder in LONGEST])


def _uses_hypothesis(item) -> bool:
    return hasattr(getattr(item, "obj", None), "hypothesis")


def pytest_collection_finish() -> None:
    # Hypothesis registers its generator at the first use, and warns if a frozen object holds it.
    with deterministic_PRNG():
        pass
    gc.freeze()  # the collected tests are many objects, which the garbage collector need not visit again and again
    # Simulations create many small objects, most of which need no garbage collector. With the default threshold of 700,
    # it takes a tenth of the time of all tests.
    gc.set_threshold(100_000, 50, 100)
    gc.enable()


@pytest.fixture(scope="session", autouse=True)
def _own_configuration(tmp_path_factory: pytest.TempPathFactory) -> None:
    """Let accord remember the models of the tests in a temporary folder, not in the folder of the user."""
    os.environ["XDG_CONFIG_HOME"] = str(tmp_path_factory.mktemp("configuration"))
    for name in ("ACCORD_LLM_URL", "ACCORD_LLM_KEY"):  # also for fixtures that several tests share
        os.environ.pop(name, None)


@pytest.fixture(scope="session", autouse=True)
def _time_for_robustness() -> None:
    """Let the analysis finish computing the robustness of a network, however busy the machine is."""
    for name in ("measures.robustness", "subjects.guarantees", "subjects.robustness"):
        import_module(f"accord.analysis.{name}")._SECONDS = PATIENCE


@pytest.fixture(scope="session", autouse=True)
def _new_workers_for_user_code() -> None:
    """Let the start of workers not depend on the files that pytest has open. Tests of forks run scripts."""
    vars(import_module("accord.experiments.executors.processes"))["can_fork_user_code"] = lambda: False


@pytest.fixture
def copied_workers(monkeypatch: pytest.MonkeyPatch) -> None:
    """Start workers as copies of this process, also for user models. Otherwise each would import Mesa for 3 seconds.

    Tests about the start of a worker need new processes, so they do not use this fixture.
    """
    if sys.platform == "linux":
        processes = import_module("accord.experiments.executors.processes")
        monkeypatch.setattr(processes, "_new_process", lambda folder, quiet: processes.Fork(processes._work))


@pytest.fixture
def blank_figures(monkeypatch: pytest.MonkeyPatch) -> None:
    """Save each figure as an empty page. The figure is still built, but not rendered, which takes most of the time.

    This fixture is for tests that read the text or the list of files of a report, and do not test its figures.
    """
    from matplotlib.figure import Figure
    from matplotlib.layout_engine import ConstrainedLayoutEngine

    pages = {suffix: _blank(suffix) for suffix in (".png", ".pdf")}
    monkeypatch.setattr(ConstrainedLayoutEngine, "execute", lambda self, figure: None)
    monkeypatch.setattr(Figure, "savefig", lambda self, path, **_: path.write_bytes(pages[path.suffix]))


@pytest.fixture
def no_suggestions(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a report suggest no other measures and figures. It would try all of them, which takes a second."""
    for module in ("commands.reports", "analysis.reports.report", "analysis.reports.suggestions"):
        monkeypatch.setattr(
            f"accord.{module}.find_suitable_entries",
            lambda result: {"measure": (), "figure": ()},
        )


@cache
def _blank(suffix: str) -> bytes:
    from matplotlib.figure import Figure

    content = BytesIO()
    Figure(figsize=(1, 1)).savefig(content, format=suffix[1:])
    return content.getvalue()


@pytest.fixture(autouse=True)
def _no_language_server(monkeypatch: pytest.MonkeyPatch) -> None:
    """Hide the user's server and key, so that tests ask only the servers that they start themselves.

    Answers in memory last as long as the process, so each test begins without those of other tests.
    """
    import_module("accord.agents.language.records")._OF_PROCESS.answers.clear()
    import_module("accord.agents.language.progress")._answers_of_process.clear()
    monkeypatch.delenv("ACCORD_LLM_URL", raising=False)
    monkeypatch.delenv("ACCORD_LLM_KEY", raising=False)


@pytest.fixture(autouse=True)
def _no_logged_notes() -> None:
    """Let each test see the notes that a process logs only once."""
    import_module("accord.core.notes")._logged.clear()


@pytest.fixture(autouse=True)
def _no_printed_log():
    """Begin each test without the handler and the level that an earlier command has given to accord's logger."""
    log = logging.getLogger("accord")
    log.handlers = []
    log.setLevel(logging.NOTSET)


@pytest.fixture(autouse=True)
def _no_open_figures() -> None:
    """Begin each test without the figures that pyplot keeps from earlier tests and from shared fixtures."""
    if pyplot := sys.modules.get("matplotlib.pyplot"):
        pyplot.close("all")


@pytest.fixture
def few_replicates(monkeypatch):
    """Let the search of `tolerance()` keep the replicates of its sweep, in tests that do not concern their number."""
    for module in "extension", "joined_result", "open_factors", "variants":
        monkeypatch.setattr(f"accord.experiments.added_runs.{module}.MIN_REPLICATES", 1)
