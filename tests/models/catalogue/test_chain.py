"""Chains with proof of work: known answers for double spending and selfish mining, forks, and the difficulty."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.theory.mining import rosenfeld, selfish_revenue, stale_share
from accord.core.errors import InputError, SettingWarning
from accord.models import Chain
from accord.models.networks.network import Network
from accord.models.seeds import Seed


def outcomes(replicates: int, **parameters: Any) -> list[dict[str, Any]]:
    seeds = [Seed(1, each) for each in range(replicates)]
    return [dict(each.run) for each in Chain.run_many(Chain.Scenario(**parameters), seeds, ())]


@pytest.mark.heavy
@pytest.mark.parametrize(("share", "confirmations", "known"), [(0.1, 1, 0.2), (0.1, 2, 0.056)])
def test_double_spends_follow_the_law_of_rosenfeld(share: float, confirmations: int, known: float) -> None:
    assert rosenfeld(share, confirmations) == pytest.approx(known, abs=1e-4)
    runs = outcomes(
        1000, attack="double-spend", share=share, confirmations=confirmations, delay=0, max_steps=500
    )
    # correct code fails with a probability of about 6e-5, because the tolerance is 4 standard errors
    error = (known * (1 - known) / len(runs)) ** 0.5
    assert np.mean([each["double_spent"] for each in runs]) == pytest.approx(known, abs=4 * error)


@pytest.mark.parametrize(("share", "gamma"), [(1 / 3, 0), (0.25, 0.5), (0.4, 0), (0.4, 1)])
def test_selfish_mining_follows_the_formula(share: float, gamma: float) -> None:
    run = Chain(attack="selfish", share=share, gamma=gamma, delay=0, max_steps=50_000, rng=1).run()
    # the standard deviation of the revenue is at most 0.005
    assert run.outcome()["revenue"] == pytest.approx(selfish_revenue(share, gamma), abs=0.02)


def test_selfish_mining_never_pays_before_the_difficulty_adjusts() -> None:
    fixed, adjusted = (
        outcomes(2, attack="selfish", share=0.4, delay=0, adjustment=window, max_steps=20_000)
        for window in (0, 100)
    )
    assert max(each["income"] for each in fixed) < 0.36
    assert min(each["income"] for each in adjusted) > 0.44


def test_a_race_ends_when_the_attacker_wins_or_gives_up() -> None:
    won = next(
        run
        for seed in range(50)
        if (
            run := Chain(attack="double-spend", share=0.4, confirmations=2, delay=0, rng=seed).run()
        ).outcome()["double_spent"]
    )
    assert won.verdict.violated == ("agreement", "validity")
    assert won.outcome()["revenue"] == 1  # the longest chain is that of the attacker
    lost = Chain(attack="double-spend", share=0.01, confirmations=3, patience=5, delay=0, rng=1).run()
    assert not lost.outcome()["double_spent"]
    assert lost.clock == 7  # the block in advance, and 6 blocks of others
    assert not lost.verdict.violated


@pytest.mark.parametrize("interval", [2, 20])
def test_blocks_become_stale_if_they_need_time(interval: float) -> None:
    run = Chain(network="complete(n=50)", interval=interval, max_steps=20_000, rng=1).run().outcome()
    assert run["lag"] == pytest.approx(49 / 50)
    assert run["stale"] == pytest.approx(stale_share(run["lag"], interval), abs=0.01)
    together = Chain(interval=interval, delay=0, rng=1).run()
    assert together.outcome()["stale"] == 0
    assert together.step_columns()["disagreement"].max() == 0


def test_miners_without_a_route_never_agree() -> None:
    run = Chain(
        network="stochastic-block(sizes=[3, 3], within=1, between=0, connected=any)", interval=10, rng=1
    ).run()
    assert run.verdict.agreement == "violated"
    assert run.outcome()["stale"] > 0.3


def test_the_difficulty_keeps_the_speed_of_the_chain() -> None:
    slow, adjusted = (
        Chain(interval=1, adjustment=window, max_steps=20_000, rng=1).run() for window in (0, 50)
    )
    speeds = [each.outcome()["height"] / each.outcome()["duration"] for each in (slow, adjusted)]
    assert speeds[0] == pytest.approx(0.53, abs=0.02)
    assert speeds[1] == pytest.approx(1, abs=0.05)
    assert adjusted.step_columns()["difficulty"][-1] < 1


def test_single_steps_and_plain_python_find_the_same_blocks(monkeypatch: pytest.MonkeyPatch) -> None:
    settings: dict[str, Any] = {
        "attack": "selfish",
        "share": 0.4,
        "gamma": 0.5,
        "interval": 5,
        "max_steps": 300,
    }
    whole = Chain(**settings, rng=1, record=("steps", "parties")).run().recorded()
    monkeypatch.setattr("accord.models.catalogue.chain.is_worthwhile", lambda *_: False)
    single = Chain(**settings, rng=1, record=("steps", "parties"))
    while single.running:
        single.step()
    assert single.recorded() == whole


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"share": 0.5}, "share=0.5: with half .*; use share < 0.5"),
        ({"share": 0.9, "attack": "selfish"}, "use share < 0.5"),
        ({"network": Network.from_edges(1, [], [])}, "traitors=1"),
        ({"network": "complete(n=2)", "attack": "selfish"}, "use share=0.3, or a larger network"),
    ],
)
def test_invalid_attackers_are_refused(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Chain(**parameters)


def test_the_word_none_of_the_command_line_means_no_attack() -> None:
    assert Chain.Scenario(attack=None) == Chain.Scenario(attack="none")


def test_blocks_without_a_delay_stay_in_their_component() -> None:
    apart = {"network": "erdos-renyi(n=10, p=0.1, connected=any, seed=1)", "max_steps": 100, "rng": 1}
    at_once, soon = (Chain(delay=delay, **apart).run().outcome() for delay in (0, 1e-9))
    assert at_once["stale"] == soon["stale"] > 0.3


def test_an_attacker_that_could_divide_the_miners_causes_a_warning() -> None:
    with pytest.warns(SettingWarning, match="miner 0 could partition the network"):
        Chain(network="star(n=5)", attack="selfish", rng=1)
    for network in ("ring(n=5)", "path(n=5)"):
        Chain(network=network, attack="selfish", rng=1)
