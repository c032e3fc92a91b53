"""The traitors of a standard attack share one plan, so more of them never do clearly less harm."""

import accord
import numpy as np
import pytest
from accord.analysis.runs.withstanding import judge_withstanding
from accord.analysis.statistics.intervals import share_interval
from accord.models import models

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.SettingWarning")

SETTINGS = {
    "generals": {"network": "complete(n=9)", "traitors": [1, 2, 3, 4, 5], "max_steps": 60},
    "treaty": {"network": "complete(n=9)", "traitors": [1, 2, 3, 4, 5]},
    "servers": {"network": "complete(n=7)", "traitors": [1, 2, 3, 4], "commands": 2, "max_steps": 200},
    "registers": {"network": "complete(n=7)", "traitors": [1, 2, 3, 4], "max_steps": 200},
    "disks": {"network": "complete(n=7)", "traitors": [1, 2, 3, 4]},
}
PROTOCOLS = [
    (model, protocol) for model in SETTINGS for protocol in models[model].Scenario.choices("protocol")
]


def test_any_number_of_forgers_splits_paxos():
    factors = {"protocol": "paxos", "network": "complete(n=9)", "traitors": range(1, 8), "max_steps": 100}
    runs = accord.sweep("generals", factors, replicates=2, seed=1, workers=1, record=()).runs
    assert set(runs["agreement"]) == {"violated"}


@pytest.mark.parametrize("initial", ["bits(p=0)", "bits(p=1)"])
@pytest.mark.parametrize("placement", ["first", "last"])
def test_any_number_of_forgers_beyond_the_bound_breaks_oral_messages(initial, placement):
    factors = {"protocol": "oral-messages", "network": "complete(n=7)", "traitors": [2, 3, 4, 5]}
    factors |= {"conduct": "forging", "initial": initial, "placement": placement}
    runs = accord.sweep("generals", factors, replicates=1, seed=1, workers=1, record=()).runs
    assert runs["succeeded"].tolist() == [1, 0, 0, 0]


@pytest.mark.heavy
@pytest.mark.parametrize(("model", "protocol"), PROTOCOLS)
def test_more_traitors_never_do_clearly_less_harm(model, protocol):
    attacks = models[model].Scenario.standard_attacks
    factors = {"protocol": protocol, "conduct": list(attacks), **SETTINGS[model]}
    replicates = 8 if model == "generals" else 4
    runs = accord.sweep(model, factors, replicates=replicates, seed=1, workers=1, record=()).runs
    assert set(runs["status"]) == {"ok"}

    is_harmed = ~judge_withstanding(models[model], runs).is_tolerated
    harm = is_harmed.groupby([runs["traitors"], runs["conduct"]]).mean().unstack()
    planned = harm.drop(columns="random")
    assert (planned.cummax() - planned).max(axis=None) <= 0.25, planned

    # random lies do harm by chance, so only intervals that do not overlap show a clear difference
    low, high = share_interval((harm["random"] * replicates).round(), replicates)
    assert (np.maximum.accumulate(low) <= high).all(), harm["random"]
