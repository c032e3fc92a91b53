"""A folder continues with equal settings objects and matrices, also in another process, and with no others."""

import os
import subprocess
import sys
from importlib import import_module

import mesa
import numpy as np
import pytest
from accord import InputError, sweep
from accord.experiments.designs.level_forms import level_to_json
from mesa.experimental.scenarios import Scenario as MesaScenario

from ..old_folders.archives import unpack_archive


@pytest.fixture
def towns(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    unpack_archive("080_settings")  # it has the file with the model
    monkeypatch.syspath_prepend(tmp_path)
    yield import_module("settled_towns")
    del sys.modules["settled_towns"]


def test_two_diagonals_are_told_apart(tmp_path):
    matrix = np.array([[50.0, 2, 3], [2, 5, 4], [3, 4, 1]])
    sweep("averaging", network=[matrix - np.diag(matrix.diagonal())], weights="trust", out=tmp_path)
    with pytest.raises(InputError, match="another sweep"):
        sweep("averaging", network=[matrix], weights="trust", out=tmp_path)


def test_another_process_continues_a_folder_whatever_its_order_of_sets(towns):
    config = towns.Filled(people=4, tax=2, graph={"nodes": 7, "names": set("abcdefgh")})
    sweep(towns.Town, config=config, max_steps=1, out="new")
    script = """
from settled_towns import *
config = Filled(people=4, tax=2, graph={"nodes": 7, "names": set("abcdefgh")})
print(len(accord.sweep(Town, config=config, max_steps=1, replicates=3, out="new").runs))
"""
    environment = os.environ | {"PYTHONHASHSEED": "1"}
    printed = subprocess.check_output([sys.executable, "-c", script], env=environment, text=True)
    assert printed.splitlines() == ["3"]


def test_sorted_sets_still_tell_levels_apart(towns):
    graphs = [{"a": {"x", "y"}}, {"a": {"x", "z"}}, {"a": ["x", "y"]}, {"a": lambda: 1}, {"a": lambda: 2}]
    assert len({level_to_json(towns.Filled(tax=2, graph=graph)) for graph in graphs}) == len(graphs)


def test_an_edit_of_a_scenario_that_only_a_hint_names_is_refused(tmp_path):
    def sweep_town(default, replicates):
        class Policy(MesaScenario):
            tax: int = default

        class Town(mesa.Model):
            def __init__(self, scenario: Policy):
                super().__init__(scenario=scenario)
                self.tax = scenario.tax
                self.datacollector = mesa.DataCollector({"paid": "tax"})
                self.datacollector.collect(self)

        return sweep(Town, max_steps=1, replicates=replicates, out=tmp_path).runs["paid"].tolist()

    assert sweep_town(100, 1) == [100]
    assert sweep_town(100, 2) == [100, 100]
    with pytest.raises(InputError, match=r"Policy.* has changed"):
        sweep_town(700, 3)
