"""Forks as workers for a user's code: when they are made, and that they change no result."""

import re
import subprocess
import sys
import threading
import tomllib
from contextlib import suppress
from importlib.metadata import PackageNotFoundError, files, requires
from pathlib import Path

import accord
import pytest
from accord.experiments.executors import user_forks

pytestmark = pytest.mark.skipif(sys.platform != "linux", reason="only Linux makes forks")

PACKAGES = f"{Path(sys.prefix).resolve()}/lib/python3.15/site-packages"


@pytest.mark.parametrize(
    ("library", "is_forked"),
    [
        (f"{PACKAGES}/scipy/sparse/_csparsetools.cpython-315-x86_64-linux-gnu.so", True),
        (f"{PACKAGES}/numpy.libs/libscipy_openblas64_-4b78795a.so", True),
        (f"{PACKAGES}/numba/_dispatcher.cpython-315-x86_64-linux-gnu.so", True),
        (f"{Path(sys.base_prefix).resolve()}/lib/python3.15/lib-dynload/_json.cpython-315.so", True),
        ("/usr/lib/x86_64-linux-gnu/libm.so.6", True),
        (f"{PACKAGES}/sklearn/utils/_openmp_helpers.cpython-315-x86_64-linux-gnu.so", False),
        (f"{PACKAGES}/xgboost/lib/libxgboost.so", False),
        (f"{PACKAGES}/numba/np/ufunc/workqueue.cpython-315-x86_64-linux-gnu.so", False),
        ("/usr/lib/x86_64-linux-gnu/libgomp.so.1.0.0", False),
        ("/library/town/fast.so", False),
    ],
)
def test_only_the_compiled_code_of_dependencies_allows_a_fork(library, is_forked, monkeypatch):
    monkeypatch.setattr(threading, "active_count", lambda: 1)
    monkeypatch.setattr(user_forks, "_list_descriptors", list)
    monkeypatch.setattr(user_forks, "_list_libraries", lambda: ["/usr/lib/libc.so.6", library])
    assert user_forks.can_fork_user_code() == is_forked


def test_the_known_compiled_packages_include_all_required_ones():
    project = tomllib.loads((Path(accord.__file__).parent / "pyproject.toml").read_text())["project"]
    waiting, seen, compiled = [*project["dependencies"]], set(), set()
    while waiting:
        requirement = waiting.pop()
        name = re.match(r"[\w.-]+", requirement)[0]
        if name not in seen and "extra" not in requirement:
            seen.add(name)
            with suppress(PackageNotFoundError):  # it is needed only on other systems
                waiting += requires(name) or ()
                compiled |= {Path(file.parts[0]).stem for file in files(name) if file.suffix == ".so"}
    assert {"numpy", "pydantic_core"} <= compiled <= user_forks._COMPILED_DEPENDENCIES


TOWN = """
import random
import mesa
import numpy as np

RENT = 1

def solve(**options):
    from scipy.optimize import Bounds, LinearConstraint, milp
    rng = np.random.default_rng(1)
    weights = rng.integers(1, 30, (5, 25))
    limits = LinearConstraint(weights, ub=weights.sum(axis=1) / 2)
    return milp(-rng.integers(1, 30, 25), integrality=1, bounds=Bounds(0, 1), constraints=limits, options=options).fun

class Town(mesa.Model):
    def __init__(self, solves=False, rng=None):
        super().__init__(rng=rng)
        self.wealth = solve() if solves else 0.0
        self.datacollector = mesa.DataCollector({"wealth": "wealth"})

    def step(self):
        self.wealth += RENT * self.random.random() + random.random() + np.random.random()
        self.datacollector.collect(self)
"""

# a process without threads and open files, unlike that of a test runner
SCRIPT = """
import ctypes, shutil, warnings
import numpy as np
import accord
from accord.agents import Rule
from accord.experiments.executors import processes
import town

class Halfway(Rule):
    def __call__(self, own, heard, weights):
        return (own + heard.mean()) / 2

class Started(Exception):
    pass

def refuse(*_, **__):
    raise Started

def sweep(workers, **options):
    result = accord.sweep(town.Town, max_steps=3, replicates=4, workers=workers, **options)
    return result.runs.drop(columns="seconds").to_csv() + result.steps.to_csv()

def average(workers):
    return accord.sweep("averaging", rule=Halfway, replicates=2, workers=workers).steps.to_csv()

def report(name, compute=sweep):
    try:
        print(name, "same" if compute(2) == compute(1) else "different")
    except Started:
        print(name, "new process")

town.RENT = 700
with open("log.txt", "w"):
    report("spawned")

processes._new_process = refuse
report("forked")
report("rule", average)

np.savez("rents.npz", rents=[3, 5])
with np.load("rents.npz"):
    report("archive")

town.RNG = np.random.default_rng()
report("generator")
del town.RNG

with warnings.catch_warnings(action="ignore"):
    town.solve(threads=3)
report("solver", lambda workers: sweep(workers, solves=True, time_limit=60))

ctypes.CDLL(shutil.copy(np.random._sfc64.__file__, "./own.so"))
report("library")
report("rule with library", average)
"""


@pytest.mark.heavy
def test_forks_compute_what_one_worker_and_new_processes_do(tmp_path):
    (tmp_path / "town.py").write_text(TOWN)
    (tmp_path / "script.py").write_text(SCRIPT)
    done = subprocess.run([sys.executable, "script.py"], cwd=tmp_path, capture_output=True, text=True)
    assert done.stdout.splitlines() == [
        "spawned same",
        "forked same",
        "rule same",
        "archive new process",
        "generator new process",
        "solver same",
        "library new process",
        "rule with library new process",
    ], done.stderr
