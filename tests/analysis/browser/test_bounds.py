from dataclasses import replace
from typing import Any

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.bounds import require_watchable
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.small_sweep import SmallSweep
from accord.core.errors import InputError
from accord.core.parameters import also_checked
from accord.models import Swarm, limits
from accord.models.catalogue import models


@pytest.mark.parametrize(
    ("name", "settings", "told"),
    [
        (
            "averaging",
            {"network": "complete(n=20000)"},
            "edges=199,990,000 is above the browser's limit of 250,000",
        ),
        (
            "averaging",
            {"network": "ring", "network.n": "2000001"},
            "nodes=2,000,001 is above the browser's limit of 100,000",
        ),
        ("averaging", {"network": "erdos-renyi(n=90000, p=0.01)"}, "edges="),
        ("generals", {"network": "complete(n=10000)"}, "edges="),
        ("swarm", {"robots": "1000000", "side": "10000"}, "1,000,000 parties are above the browser's limit"),
        ("swarm", {"robots": "20000"}, "pairs of robots"),
        ("vectors", {"network": "ring(n=100000)", "dimensions": "1000"}, "100,000,000 opinions"),
        (
            "vectors",
            {"network": "complete(n=141)", "dimensions": "1000", "rule": "geometric-median"},
            "median",
        ),
        ("averaging", {"network": "delayed(of=ring(n=90000), high=1000)"}, "earlier opinions"),
        ("averaging", {"network": "ring(n=90000)", "rule": "q-voter(q=1000)"}, "meetings"),
        ("settlement", {"valuation": "uniform(buyers=5000, sellers=5000)"}, "49,995,000 pairs of traders"),
        ("market", {"valuation": "shift(of=uniform(buyers=150000, sellers=150000))"}, "300,000 parties"),
        ("market", {"valuation": "[uniform(units=40000), uniform(units=40000)]"}, "1,600,000 units"),
        ("registers", {"network": "complete(n=500)", "clients": "10000"}, "a sender and a recipient"),
        ("negotiation", {"domain": "random(issues=7)"}, "20,000,000 utilities"),
        ("optimisation", {"data": "random(features=1000, rows=100)"}, "products of features"),
        ("generals", {"max_events": "1000000000000"}, "max_events=1,000,000,000,000 is above"),
        ("market", {"periods": "1000000000"}, "market: periods=1,000,000,000"),
        ("market", {"valuation": "uniform(buyers=2000000, sellers=1)"}, "uniform: buyers=2,000,000"),
        ("negotiation", {"domain": "pie(steps=40000000)"}, "steps=40,000,000 is above"),
        ("negotiation", {"domain": "random(parties=1000000000)"}, "utilities"),
        (
            "servers",
            {"channel": "constant + stabilisation(at=1)", "max_events": "2000000"},
            "max_events=2,000,000",
        ),
    ],
)
def test_scenarios_that_are_too_large_are_reported_with_a_fix(
    name: str, settings: dict[str, str], told: str
) -> None:
    with also_checked(require_watchable), pytest.raises(InputError) as error:
        Address(name, settings).scenario(models[name])
    assert told in str(error.value)
    assert "sweep" in str(error.value) or "fewer" in str(error.value)
    assert "\n" not in str(error.value)


@pytest.mark.parametrize("name", models)
def test_default_scenarios_are_small_enough(name: str) -> None:
    with also_checked(require_watchable):
        scenario: Any = models[name].Scenario()
        assert scenario.but(max_steps=10_000_000)


def test_long_runs_large_seeds_and_medium_networks_are_allowed() -> None:
    with also_checked(require_watchable):
        models["averaging"].Scenario(
            network="random-regular(n=20000, d=6, seed=99999999)", max_steps=10_000_000
        )
        models["servers"].Scenario(keys=1_000_000_000)


def test_robots_that_meet_stop_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("accord.models.swarm.plane.SEEN", replace(limits.SEEN, in_browser=400))
    with also_checked(require_watchable):
        playback = Playback(
            Swarm, Address("swarm", {"behaviour": "rendezvous", "robots": "30", "sight": "3"})
        )
        with pytest.raises(InputError, match="pairs of robots"):
            playback.go(1000)
        assert playback.go(1)


def test_a_run_with_deals_stops_before_its_records_are_too_large(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        "accord.analysis.browser.bounds.DEALING_STEPS", replace(limits.DEALING_STEPS, in_browser=100)
    )
    with also_checked(require_watchable):
        playback = Playback(models["exchange"], Address("exchange", {"exchange": "coin"}))
        with pytest.raises(InputError, match="150 records of deals"):
            playback.go(10)
    assert playback.step == 2


def test_each_run_of_a_small_sweep_is_limited() -> None:
    with also_checked(require_watchable), pytest.raises(InputError, match="browser's limit"):
        SmallSweep(Playback(Swarm, Address("swarm")), {"robots": "10,1000000"}, replicates=1)
