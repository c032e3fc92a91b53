"""Batches on arrays give the same results as the event queue, in every column."""

from typing import Any

import pytest
from accord.agents.messages.batch import Playable
from accord.agents.messages.machine import Seat
from accord.agents.messages.protocols import protocols
from accord.models import Generals
from accord.models.messages.batch import simulate_batches
from accord.models.messages.setup import MessageSetup
from accord.models.seeds import Seed

SEEDS = [Seed(1, replicate) for replicate in range(5)]
PLAYED = [name for name in protocols if isinstance(protocols[name]().machine(Seat(1, 4, 1)), Playable)]
VOICED = [
    "silent",
    "selective",
    "selective(nodes=[0, 2])",
    "equivocating",
    "colluding",
    "stubborn",
    "stubborn(value=1)",
    "corrupting",
]


def scenario(**settings: Any) -> Any:
    return Generals.Scenario(**{"allow_below_bound": True, "initial": "bits", **settings})


def test_protocols_that_support_batches() -> None:
    assert PLAYED == ["approximate", "berman-garay-perry", "flood-set", "oral-messages", "phase-king"]


@pytest.mark.heavy_except("flood-set-selective", "flood-set-stubborn")
@pytest.mark.parametrize("conduct", VOICED)
@pytest.mark.parametrize("protocol", PLAYED)
def test_records_are_equal_to_the_last_bit(protocol: str, conduct: str) -> None:
    sizes = [(3, 1), (6, 2), (7, 3)]
    # every conduct meets every size with another placement
    turn = VOICED.index(conduct) + PLAYED.index(protocol)
    for placement, (n, traitors) in zip(["first", "last", "random"], sizes[turn % 3 :] + sizes, strict=False):
        given = scenario(
            network=f"complete(n={n})",
            protocol=protocol,
            conduct=conduct,
            placement=placement,
            traitors=traitors,
        )
        assert None not in simulate_batches([MessageSetup.of(given, seed) for seed in SEEDS])
        alone = [Generals(given, rng=seed, record=["steps", "parties"]).run().recorded() for seed in SEEDS]
        assert Generals.run_many(given, SEEDS, ["steps", "parties"]) == alone


@pytest.mark.parametrize("protocol", ["approximate", "oral-messages"])
@pytest.mark.parametrize("conduct", ["equivocating", "corrupting"])
def test_inputs_may_be_any_numbers(protocol: str, conduct: str) -> None:
    given = scenario(
        network="complete(n=10)",
        protocol=protocol,
        initial="uniform(low=-3, high=5)",
        traitors=2,
        conduct=conduct,
    )
    assert Generals.run_many(given, SEEDS) == [Generals(given, rng=seed).run().recorded() for seed in SEEDS]


@pytest.mark.parametrize(
    "settings",
    [
        {"channel": "uniform"},
        {"channel": "constant(delay=0.5)"},
        {"pace": 2},
        {"scheduler": "random"},
        {"conduct": "random"},
        {"conduct": "corrupting(p=0.5)"},
        {"conduct": "crash"},
        {"conduct": "delaying + silent"},
        {"conduct": "adaptive"},
        {"protocol": "bracha"},
        {"network": "ring(n=5)", "relay": True},
    ],
)
def test_other_scenarios_use_the_event_queue(settings: dict[str, Any]) -> None:
    given = scenario(
        **{
            "network": "complete(n=5)",
            "protocol": "phase-king",
            "conduct": "silent",
            "traitors": 1,
            **settings,
        }
    )
    assert simulate_batches([MessageSetup.of(given, seed) for seed in SEEDS]) == [None] * len(SEEDS)
    assert Generals.run_many(given, SEEDS) == [Generals(given, rng=seed).run().recorded() for seed in SEEDS]


@pytest.mark.parametrize("limit", [{"max_steps": 3}, {"max_events": 50}])
def test_limits_hold_all_the_same(limit: dict[str, int]) -> None:
    given = scenario(
        network="complete(n=5)", protocol="phase-king", traitors=1, conduct="equivocating", **limit
    )
    records = Generals.run_many(given, SEEDS)
    assert records == [Generals(given, rng=seed).run().recorded() for seed in SEEDS]
    assert {record.run["ended"] for record in records} <= {"step-limit", "event-limit"}
