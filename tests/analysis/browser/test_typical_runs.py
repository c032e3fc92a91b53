"""A scene shows a typical run, or says what is usual. The buttons of the opening scenes give sensible runs."""

from collections.abc import Iterable
from itertools import product

import pandas as pd
import pytest
from accord.analysis.browser.controls import changed
from accord.analysis.browser.scenes import Side, named, scenes_of
from accord.analysis.browser.switches import list_switches
from accord.models.catalogue import models

from .scene_runs import play_scene
from .usual_results import USUAL_RESULTS


def run_seeds(side: Side, seeds: Iterable[int]) -> pd.DataFrame:
    model_class = models[side.run.model]
    scenario = side.run.scenario(model_class)
    return pd.DataFrame([model_class(scenario, rng=seed).run().recorded().run for seed in seeds])


@pytest.mark.heavy
@pytest.mark.parametrize(
    ("model", "result"), [("negotiation", "realised_efficiency"), ("market", "efficiency")]
)
def test_the_efficiency_of_an_opening_scene_lies_between_the_quartiles(model: str, result: str) -> None:
    scene = scenes_of(model)[0]
    for side in (scene.side, scene.counterpart):
        lower, upper = run_seeds(side, range(30))[result].quantile([0.25, 0.75])
        assert lower <= run_seeds(side, [side.run.seed])[result].item() <= upper


@pytest.mark.heavy
@pytest.mark.parametrize("name", USUAL_RESULTS)
def test_a_scene_with_an_unusual_seed_states_the_usual_result(name: str) -> None:
    """With other seeds, each comparison would fail with a probability of about 1 % or less."""
    for usual in USUAL_RESULTS[name]:
        values = run_seeds(getattr(named(name), usual.side), range(40)).apply(usual.read, axis=1)
        if values.dtype == bool:
            assert values.mean() == pytest.approx(usual.value, abs=0.2)
        else:
            assert values.quantile(0.25) <= usual.value <= values.quantile(0.75)


def press_buttons(model: str, traitors: int) -> pd.DataFrame:
    """Return the results of the opening scene with each mechanism on each topology."""
    playback = play_scene(scenes_of(model)[0].name)
    mechanisms, topologies, counts, *_ = list_switches(playback)  # escrow stays as in the scene
    outcomes = []
    for mechanism, network in product(mechanisms.values.values(), topologies.values.values()):
        changes = {mechanisms.field: mechanism, "network": network, "traitors": counts.values[str(traitors)]}
        scenario = changed(playback.scenario, changes)
        assert list(scenario.list_all_cautions()) == []
        outcomes.append(playback.kind(scenario, rng=playback.address.seed).run().outcome())
    return pd.DataFrame(outcomes)


def test_without_traitors_each_mechanism_realises_most_of_the_possible_gains() -> None:
    assert press_buttons("negotiation", 0)["realised_efficiency"].min() == 1
    assert press_buttons("market", 0)["network_efficiency"].min() > 0.7


def test_one_bluffer_gains_on_every_topology_and_nine_lose() -> None:
    one = press_buttons("negotiation", 1)
    nine = press_buttons("negotiation", 9)
    assert (one["traitor_gain"] > one["traitor_due"]).all()
    assert (nine["traitor_gain"] < nine["traitor_due"]).all()
