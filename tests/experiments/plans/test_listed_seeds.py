"""Each seed of a list makes one replicate, and reaches Mesa unchanged."""

from random import Random
from zipfile import ZipFile

import mesa
import numpy as np
import pytest
from accord import InputError, Society, sweep
from accord.agents import SettingWarning
from accord.analysis.browser.reopening import reopened
from accord.analysis.runs.rebuilding import rebuild_model, rebuild_models
from accord.analysis.runs.replicates import describe_single_replicate
from accord.experiments import Result, bundle, merge, resume
from accord.models.mesa_model import MesaModel

SEEDS = [7, 3, 2**40]
DRAWS = [Random(seed).random() for seed in SEEDS]


class Savings(mesa.Model):
    def __init__(self, rate=1, shift=0, rng=None):
        super().__init__(rng=rng + shift)
        self.total = rate * self.random.random()
        self.datacollector = mesa.DataCollector({"total": "total"})
        self.datacollector.collect(self)


class Town(Society):
    def __init__(self, **settings):
        super().__init__(mesa.Agent, **settings)


def sweep_savings(**options):
    return sweep(Savings, max_steps=1, **options)


@pytest.mark.parametrize("seeds", [[7, 3], (7, 3), range(7, 2, -4), np.array([7, 3])])
def test_each_seed_is_a_replicate(seeds):
    runs = sweep_savings(seed=seeds).runs
    assert runs["replicate"].tolist() == [0, 1]
    assert runs["seed"].tolist() == runs["model_seed"].tolist() == [7, 3]
    assert runs["total"].tolist() == DRAWS[:2]


def test_runs_with_the_same_seed_are_paired():
    table = sweep_savings(seed=SEEDS, replicates=3, rate=[1, 4]).summary("total", against={"rate": 1})
    half_width = 4.302653 * 3 * np.std(DRAWS, ddof=1) / 3**0.5
    assert table["total"].iloc[-1] == pytest.approx(3 * np.mean(DRAWS))
    assert table["total_high"].iloc[-1] == pytest.approx(3 * np.mean(DRAWS) + half_width)


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
def test_a_folder_grows_only_if_seeds_are_appended(tmp_path):
    sweep_savings(seed=SEEDS[:2], out=tmp_path)
    for other in ([3, 7], [7], [7, 4, 5], 0):
        with pytest.raises(InputError, match=r"seed was \[7, 3\] and is now"):
            sweep_savings(seed=other, out=tmp_path)
    assert sweep_savings(seed=SEEDS, out=tmp_path, workers=2).runs["total"].tolist() == DRAWS


def test_parts_can_be_merged_and_resumed(tmp_path):
    for part in ("1/2", "2/2"):
        sweep_savings(seed=SEEDS, out=tmp_path, part=part)
    merge(tmp_path)
    for shard in tmp_path.rglob("*.parquet"):
        shard.unlink()
    assert resume(tmp_path, model=Savings).runs["total"].tolist() == DRAWS


@pytest.mark.heavy
def test_all_ways_to_repeat_a_run_use_its_seed(tmp_path):
    result = sweep_savings(seed=SEEDS, shift=1, out=tmp_path / "runs")
    with ZipFile(bundle(result.folder)) as archive:
        archive.extractall(tmp_path / "copy")
    unpacked = Result(next((tmp_path / "copy").rglob("manifest.json")).parent)
    kind = MesaModel.of(Savings)
    address = reopened(result, 1, {"savings": kind})

    repeats = [
        result.replay(1),
        unpacked.replay(1, model=Savings),
        rebuild_model(result.runs.iloc[1].to_dict()),
        [*rebuild_models(result.runs)][1],
        kind(address.scenario(kind), rng=address.seed, replicate=address.replicate),
    ]
    assert {run.mesa_model.total for run in repeats} == {Random(4).random()}


def test_a_society_has_the_network_of_a_direct_call():
    network = "erdos-renyi(n=12, p=0.5)"
    runs = sweep(Town, network=network, max_steps=1, seed=SEEDS).runs
    assert runs["edges"].tolist() == [Town(network=network, rng=seed).initial_network.m for seed in SEEDS]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"seed": []}, "must list between 1 and"),
        ({"seed": [3, 7, 3]}, "repeats 3"),
        *(({"seed": [3, wrong]}, "non-negative integers") for wrong in (-1, 1.5, True, None, 2**63)),
        ({"replicates": 5}, "remove replicates=5"),
        ({"until": {"total": 0.1}}, "until adds more"),
        ({"model_seed": 4}, "remove the factor"),
        ({"design": "random", "points": 3, "rate": "1..9"}, "must be independent"),
    ],
)
def test_a_list_that_cannot_work_is_refused(options, message):
    with pytest.raises(InputError, match=message):
        sweep_savings(**{"seed": [3, 7], **options})


def test_a_built_in_model_asks_for_replicates():
    with pytest.raises(InputError, match="use replicates=2"):
        sweep("averaging", network="petersen", seed=[3, 7])


def test_the_advice_points_to_the_list():
    assert "seed=[3, 7]" in describe_single_replicate(sweep_savings(model_seed=[1, 2]))
    with pytest.warns(SettingWarning, match=r"remove the factor model_seed.*seed=\[3, 7\]"):
        sweep_savings(model_seed=[1, 2], replicates=2)
    with pytest.raises(InputError, match=r"use seed=\[4, 9\]"):
        sweep_savings(rng=[4, 9])
    for name in ("seed", "rng"):
        with pytest.raises(InputError, match=r"seed=\[3, 7\]"):
            sweep(Savings, {name: [4, 9]})
