"""Workers get the values and the code that the user's modules have in the main process."""

import importlib
import os
import pickle
import sys
import threading
import warnings
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import SettingWarning
from accord.experiments import sweep
from accord.experiments.executors import processes
from accord.experiments.executors.module_state import ModuleState

CONFIG = """
import enum, functools, logging, random, threading, time
from dataclasses import dataclass
from os import environ
import pydantic

RENT, FEES, LOCK, LOG, STARTED = 10, {"water": 0}, threading.Lock(), logging.getLogger("town"), time.time()
GENERATOR = random.Random(3)

class Colour(enum.Enum):
    RED = 1

class Limits(pydantic.BaseModel):
    most: int = 5000

@dataclass
class Flat:
    rooms: int = 1
    @property
    def size(self):
        return self.rooms * 1

@functools.cache
def tax(rate=0):
    return rate + 0
"""
TOWN = """
import mesa, os
import town_config
from town_config import FEES, Flat, tax

class Town(mesa.Model):
    discount = 0
    def __init__(self, rule=None, rng=None):
        super().__init__(rng=rng)
        self.rule = rule or int
        self.datacollector = mesa.DataCollector({"rent": "rent"})
    def step(self):
        import town_late
        assert FEES is town_config.FEES
        self.rent = town_config.RENT * Flat().size + FEES["water"] + tax() + town_late.EXTRA - self.discount
        self.rent += self.rule() + int(os.environ.get("TOWN_TOLL", "0"))
        self.datacollector.collect(self)
"""
POLICIES = """
import mesa
class Policy:
    def __init__(self, name):
        self.name, self.uses = name, 0
    def __repr__(self):
        return self.name
LOW, HIGH, Policy.FREE, market = Policy("low"), Policy("high"), Policy("free"), Policy("market")
RENTS = {LOW: 10, HIGH: 700, Policy.FREE: 0}
TABLES = [RENTS]

class City(mesa.Model):
    def __init__(self, policy=None, market=market, counts=False, rng=None):
        super().__init__(rng=rng)
        self.market, policy = market, policy["of"]
        market.uses += 1
        policy.uses += counts
        self.rent = TABLES[0][policy] + (policy is LOW) + 3 * (policy == Policy.FREE) + market.uses + policy.uses
        self.datacollector = mesa.DataCollector({"rent": "rent"})
    def step(self):
        self.datacollector.collect(self)
"""
FILES = {
    "town_policies": POLICIES,
    "town_config": CONFIG,
    "town": TOWN,
    "town_late": "EXTRA = 0",
    "town_rules": "BONUS = 0\ndef bonus():\n    return BONUS",
}


def forget() -> None:
    for name in FILES:
        sys.modules.pop(name, None)


@pytest.fixture
def town(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    for name, text in FILES.items():
        (tmp_path / f"{name}.py").write_text(text)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    for name in FILES:
        importlib.import_module(name)
    yield sys.modules["town"]
    forget()


@pytest.fixture
def new_imports(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let workers import the user's files anew, as new processes do, but without the seconds for Mesa."""

    def work() -> None:
        forget()
        os.environ.pop("TOWN_TOLL", None)
        processes._work()

    if sys.platform == "linux":
        monkeypatch.setattr(processes, "_new_process", lambda folder, quiet: processes.Fork(work))


def edit(module: Any, old: str, new: str) -> Any:
    file = Path(module.__file__)
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))
    return module


def rents(model: Any, workers: int) -> list[int]:
    factors = {"max_steps": 1, "rule": [sys.modules["town_rules"].bonus]}
    return sweep(model, factors, replicates=2, workers=workers).runs["rent"].tolist()


def reload_one_of_two(town: Any) -> None:
    importlib.reload(edit(edit(town.town_config, "rooms: int = 1", "rooms: int = 3"), "= 10,", "= 700,"))
    town.town_config.FEES = town.FEES


CHANGES: dict[str, tuple[Callable[[Any], object], int]] = {
    "nothing": (lambda town: None, 10),
    "assignment": (lambda town: setattr(town.town_config, "RENT", 700), 700),
    "shared dict": (lambda town: town.FEES.update(water=3), 13),
    "attribute of a class": (lambda town: setattr(town.Town, "discount", 4), 6),
    "function": (lambda town: setattr(town, "tax", lambda: 7), 17),
    "import in a method": (lambda town: setattr(sys.modules["town_late"], "EXTRA", 5), 15),
    "module of a level": (lambda town: setattr(sys.modules["town_rules"], "BONUS", 9), 19),
    "reload": (lambda town: importlib.reload(edit(town, "discount = 0", "discount = 2")), 8),
    "reload that leaves an old class": (reload_one_of_two, 700),
    "value in a file": (lambda town: edit(town.town_config, "= 10,", "= 700,"), 10),
    "method in a file": (lambda town: edit(town, "- self.discount", "- 99"), 10),
    "constructor in a file": (lambda town: edit(town, "rule or int", "lambda: 99"), 10),
    "new method in a file": (
        lambda town: edit(town, "discount = 0", "__getattribute__ = lambda *_: 1 / 0"),
        10,
    ),
    "property in a file": (lambda town: edit(town.town_config, "rooms * 1", "rooms * 99"), 10),
    "dataclass in a file": (lambda town: edit(town.town_config, "rooms: int = 1", "rooms: int = 99"), 10),
    "cached function in a file": (lambda town: edit(town.town_config, "rate + 0", "rate + 99"), 10),
    "level in a file": (lambda town: edit(sys.modules["town_rules"], "return BONUS", "return 99"), 10),
}


@pytest.mark.heavy
@pytest.mark.usefixtures("new_imports")
@pytest.mark.parametrize("name", CHANGES)
def test_workers_compute_what_one_process_computes(town: Any, name: str) -> None:
    change, rent = CHANGES[name]
    change(town)
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", ".* has changed since Python loaded it")
        assert rents(town.Town, 2) == [rent, rent] == rents(town.Town, 1)


@pytest.mark.heavy
@pytest.mark.skipif(sys.platform != "linux", reason="other workers inherit the environment")
@pytest.mark.usefixtures("new_imports")
def test_a_warning_names_what_workers_cannot_get(town: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    town.town_config.LOG = threading.Lock()
    monkeypatch.setenv("TOWN_TOLL", "3")
    with pytest.warns(
        SettingWarning, match="in the environment variable TOWN_TOLL, town_config.LOG, so"
    ) as told:
        rents(town.Town, 2)
    assert len(told) == 1


def test_a_worker_reports_large_values_and_edited_fields_and_keeps_its_own_objects(town: Any) -> None:
    town.town_config.RENT = "x" * 5000
    town.town_config.GENERATOR.seed(5)
    first = town.town_config.GENERATOR.getstate()
    sent = pickle.dumps(ModuleState.of([town.Town], largest=4000))
    edit(town.town_config, "5000", "7")
    forget()
    assert pickle.loads(sent).adopt() == ("town_config.GENERATOR", "town_config.RENT", "town_config.Limits")
    assert sys.modules["town_config"].GENERATOR.getstate() != first
    assert sys.modules["town_config"].environ is os.environ


@pytest.mark.usefixtures("town", "new_imports")
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("home", ["town_policies", "__main__"])
def test_runs_share_only_the_objects_that_the_model_names(home: str, workers: int) -> None:
    names = vars(sys.modules["town_policies"])
    if home == "__main__":
        exec(POLICIES, names := {"__name__": home})
    factors = {"policy": [{"of": policy} for policy in names["RENTS"]], "market": [names["market"]]}
    runs = sweep(names["City"], factors, max_steps=1, replicates=2, workers=workers).runs
    assert runs["rent"].tolist() == [12, 12, 701, 701, 4, 4]
    assert names["market"].uses == 0


@pytest.mark.usefixtures("town", "new_imports")
@pytest.mark.parametrize("workers", [1, 2])
def test_a_warning_names_a_shared_object_that_runs_change(workers: int) -> None:
    module = sys.modules["town_policies"]
    factors = {"policy": [{"of": module.LOW}], "counts": True, "max_steps": 1}
    with pytest.warns(SettingWarning, match="the runs change LOW"):
        sweep(module.City, factors, replicates=4, workers=workers)


@pytest.mark.heavy
@pytest.mark.usefixtures("new_imports")
def test_a_warning_names_a_cache_that_can_be_older_than_a_value(town: Any) -> None:
    town.tax()
    town.town_config.RENT = 700
    with pytest.warns(SettingWarning, match=r"in the cache of tax \(call tax.cache_clear\(\)\), so"):
        rents(town.Town, 2)


def test_a_cache_is_not_reported_if_no_value_differs(town: Any) -> None:
    town.tax()
    assert ModuleState.of([town.Town], largest=4000).adopt() == ()


@pytest.mark.parametrize(
    ("formula", "is_reported"), [("sum(RENT for _ in 'a')", True), ("math.sqrt(rooms)", False)]
)
def test_a_filled_cache_of_a_notebook_is_reported_if_it_reads_a_setting(
    formula: str, is_reported: bool
) -> None:
    notebook: dict[str, Any] = {"__name__": "__main__"}
    exec(f"import functools, math\nRENT = 10\n@functools.cache\ndef tax(rooms): return {formula}", notebook)
    assert ModuleState.of([notebook["tax"]], largest=4000).adopt() == ()
    notebook["tax"](2)
    told = ModuleState.of([notebook["tax"]], largest=4000).adopt()
    assert told == ("the cache of tax (call tax.cache_clear())",) * is_reported
