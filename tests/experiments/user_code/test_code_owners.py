"""A script, a local module and an installed package behave alike."""

import importlib
import sys
from pathlib import Path
from types import ModuleType

import pytest
from accord import InputError, sweep
from accord.core.code_owners import is_user_code
from accord.core.error_places import place_in

FIRMS = """
import mesa

class Policy:
    pass

LOW, HIGH = Policy(), Policy()
LOW.rate, HIGH.rate = 0.1, 0.5
RENT = 100

def add_tax(rent):
    return rent + TAX
TAX = 0

class Firm(mesa.Agent):
    def pay(self):
        return RENT + 1 if self.model.policy is LOW else RENT
"""
TOWN = """
import mesa

class Town(mesa.Model):
    def __init__(self, policy=None, rng=None):
        super().__init__(rng=rng)
        self.policy = policy
        self.datacollector = mesa.DataCollector({"paid": "paid"})

    def step(self):
        self.paid = Firm(self).pay()
        self.datacollector.collect(self)
"""
everywhere = pytest.mark.parametrize("place", ["script", "local", "site-packages"])


@pytest.fixture
def load_town(tmp_path, monkeypatch):
    """Return a function that gives a model in a script, and the module of its agents."""
    monkeypatch.chdir(tmp_path)
    script = ModuleType("__main__")
    monkeypatch.setitem(sys.modules, "__main__", script)

    def load(place, town=TOWN):
        if place == "script":
            exec(FIRMS + town, vars(script))
            return script.Town, script
        Path(place).mkdir()
        Path(place, "town_firms.py").write_text(FIRMS)
        monkeypatch.syspath_prepend(tmp_path / place)
        exec("from town_firms import Firm, add_tax" + town, vars(script))
        return script.Town, importlib.import_module("town_firms")

    yield load
    sys.modules.pop("town_firms", None)


@pytest.mark.heavy_except("1-local")
@everywhere
@pytest.mark.parametrize("workers", [1, 2])
def test_runs_see_named_levels_and_assigned_values(load_town, place, workers):
    town, firms = load_town(place)
    firms.RENT = 700
    result = sweep(town, policy=[firms.LOW, firms.HIGH], max_steps=1, workers=workers)
    assert result.runs["paid"].tolist() == [701, 700]


@everywhere
@pytest.mark.parametrize(("call", "name"), [("Firm(self).pay()", "RENT"), ("add_tax(3)", "TAX")])
def test_a_folder_notices_an_assigned_value(load_town, place, call, name):
    town, firms = load_town(place, TOWN.replace("Firm(self).pay()", call))
    sweep(town, max_steps=1, out="out")
    setattr(firms, name, 700)
    with pytest.raises(InputError, match=f"^{name} has changed"):
        sweep(town, max_steps=1, out="out", replicates=2)


def test_a_failure_in_an_installed_package_has_its_place(load_town):
    town, firms = load_town("site-packages")
    firms.RENT = "high"
    runs = sweep(town, policy=[firms.HIGH, firms.LOW], max_steps=1).runs
    assert place_in(runs["traceback"][1]).endswith("town_firms.py, line 17, in pay)")


@pytest.mark.parametrize("name", ["accord", "mesa", "networkx", "pandas", "pydantic", "scipy.stats"])
def test_libraries_are_no_code_of_the_user(name):
    importlib.import_module(name)
    assert not is_user_code(name)
