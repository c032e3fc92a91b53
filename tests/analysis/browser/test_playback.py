from typing import Any

import numpy as np
import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.site import SITE
from accord.core.errors import InputError
from accord.experiments import explore
from accord.models import Generals
from accord.models.catalogue import models


def opened(name: str, **settings: str) -> Playback:
    return Playback(models[name], Address(name, settings, seed=1))


@pytest.mark.parametrize("name", models)
def test_a_step_does_not_depend_on_earlier_steps_of_the_user(name: str) -> None:
    there, back = opened(name), opened(name)
    there.go(3)
    back.go(6)
    back.go(3)
    assert there.step == back.step
    assert there.model.recorded() == back.model.recorded()


def test_play_goes_on_from_an_earlier_step() -> None:
    whole, again = opened("averaging"), opened("averaging")
    whole.go(1000)
    again.go(1000)
    assert not again.running
    again.go(4)
    assert again.running
    assert (again.step, again.seen) == (4, whole.step)
    again.go(7)
    assert again.step == 7
    again.go(1000)
    assert again.model.recorded() == whole.model.recorded()


def test_a_playback_repeats_the_run_with_its_seed_and_replicate() -> None:
    kind = models["averaging"]
    scenario = kind.Scenario(network="ring(n=9)")
    shown = Playback(kind, Address.of("averaging", scenario, seed=5, replicate=2, step=10**6))
    other = kind(scenario, rng=5, replicate=2).run()
    assert np.array_equal(shown.model.opinions, other.opinions)
    assert shown.step == other.clock


def test_its_address_opens_the_same_step() -> None:
    playback = opened("market", traitors="2")
    playback.go(2)
    again = Playback(playback.kind, Address.read(str(playback.here)))
    assert again.model.recorded() == playback.model.recorded()


def test_going_back_stops_at_the_start() -> None:
    playback = opened("averaging")
    playback.go(2)
    playback.go(-3)
    assert playback.step == 0


def test_an_invalid_scenario_is_reported_before_the_run() -> None:
    with pytest.raises(InputError, match="traitors=99"):
        opened("averaging", traitors="99")


@pytest.mark.parametrize("scheduler", ["earliest", "random", "rushing"])
@pytest.mark.parametrize("conduct", ["equivocating", "adaptive"])
def test_the_early_start_of_generals_does_not_change_their_run(scheduler: str, conduct: str) -> None:
    settings = {"traitors": "1", "conduct": conduct, "scheduler": scheduler, "channel": "uniform"}
    playback = Playback(models["generals"], Address("generals", settings, seed=3, step=1000))
    plain = models["generals"](playback.scenario, rng=3, traced=True).run()
    assert (playback.step, playback.model.simulation.trace) == (plain.clock, plain.simulation.trace)


def test_messages_are_traced_for_the_chart() -> None:
    model: Any = opened("generals").model
    assert {event.time for event in model.simulation.trace} == {0}


def test_a_time_limit_divides_a_long_way() -> None:
    parts, whole = opened("averaging"), opened("averaging")
    assert whole.go(50)
    gone = [parts.go(50, within=0)]
    assert (gone, parts.step) == ([False], 1)
    while not gone[-1]:
        gone.append(parts.go(50, within=0))
    assert len(gone) == 50
    assert parts.model.recorded() == whole.model.recorded()
    assert parts.go(10**9)  # true because the run ends before this step


def test_an_address_with_a_late_step_does_not_block_the_page(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("accord.analysis.browser.playback._OPENING", 0.0)
    playback = Playback(models["averaging"], Address("averaging", {"max_steps": "10000000"}, step=10_000_000))
    assert playback.step == 1


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_recorded_run_follows_its_schedule(monkeypatch: pytest.MonkeyPatch) -> None:
    run = explore("minimum", crashes=1)["termination"].run
    assert run is not None
    address = Address.of("generals", run.scenario, run.seed.number, run.seed.replicate)
    monkeypatch.setattr(SITE, "schedules", {str(address): run.schedule})
    playback = Playback(Generals, address.at(1000))
    assert playback.model.outcome() == run.outcome()
    playback.go(1)
    playback.go(1000)
    assert playback.model.outcome() == run.outcome()
