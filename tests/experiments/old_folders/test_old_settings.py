"""Folders with settings objects, from other processes and from version 0.8.0.

Version 0.8.0 wrote the archive with PYTHONHASHSEED=1. It also contains the model and the factors of each folder.
"""

import os
import subprocess
import sys
import tarfile
from importlib import import_module
from pathlib import Path

import mesa
import pytest
from accord import InputError, Result, sweep
from accord.experiments.designs.level_forms import level_to_json
from accord.experiments.past_faults.corrections import CORRECTIONS
from accord.models.mesa_bridge.versions import MesaScenario

pytestmark = pytest.mark.filterwarnings("ignore::accord.experiments.VersionWarning")


@pytest.fixture
def towns(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(Path(__file__).with_name("released_080_settings.tar.xz")) as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            Path(member.name).parent.mkdir(exist_ok=True, parents=True)
            Path(member.name).write_bytes(archive.extractfile(member).read())
    monkeypatch.syspath_prepend(tmp_path)
    yield import_module("settled_towns")
    del sys.modules["settled_towns"]


def test_a_folder_whose_levels_shared_an_inner_object_opens_but_does_not_grow(towns):
    assert Result.open("shared").runs["income"].tolist() == [10, 10]
    with pytest.raises(InputError, match=CORRECTIONS["inner-settings"].meaning):
        towns.list_incomes("shared", replicates=2)
    assert towns.list_incomes("shared", overwrite=True) == [50, 200]


def test_folders_whose_runs_were_right_grow(towns):
    assert towns.list_incomes("untouched", replicates=2) == [20, 20, 50, 50]
    assert towns.list_incomes("sparse", replicates=2) == [6, 6, 15, 15]


def test_a_folder_whose_levels_shared_only_a_cache_grows(towns):
    try:
        assert import_module("cached_towns").list_areas(replicates=2) == [9, 9, 49, 49]
    finally:
        del sys.modules["cached_towns"]


def test_another_process_continues_new_folders_and_those_with_its_order_of_sets(towns):
    config = towns.Filled(people=4, tax=2, graph={"nodes": 7, "names": set("abcdefgh")})
    sweep(towns.Town, config=config, max_steps=1, out="new")
    script = """
from settled_towns import *
config = Filled(people=4, tax=2, graph={"nodes": 7, "names": set("abcdefgh")})
print(len(accord.sweep(Town, config=config, max_steps=1, replicates=3, out="new").runs))
print(list_incomes("filled", replicates=2))
"""
    environment = os.environ | {"PYTHONHASHSEED": "1"}
    printed = subprocess.check_output([sys.executable, "-c", script], env=environment, text=True)
    assert printed.splitlines() == ["3", "[14, 14, 35, 35]"]


def test_sorted_sets_still_tell_levels_apart(towns):
    graphs = [{"a": {"x", "y"}}, {"a": {"x", "z"}}, {"a": ["x", "y"]}, {"a": lambda: 1}, {"a": lambda: 2}]
    assert len({level_to_json(towns.Filled(tax=2, graph=graph)) for graph in graphs}) == len(graphs)


@pytest.mark.skipif(MesaScenario is None, reason="Mesa 3.3 has no scenarios")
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
