"""The optimiser proposes strategies and learns from their damage."""

from pathlib import Path

import pytest
from accord.analysis.questions.optimiser import Optimiser
from accord.analysis.questions.strategies import Strategies, Strategy
from accord.models import Generals


@pytest.fixture(scope="module")
def space() -> Strategies:
    return Strategies.of(
        Generals, {"traitors": 1, "conduct": ["silent", "crash(at=0..100)"], "placement": "first"}
    )


def damage(strategy: Strategy) -> float:
    """Return a damage that is greatest if the traitor crashes at time 70."""
    return -abs(getattr(strategy["conduct"], "at", 1000) - 70)


def test_proposals_improve(space: Strategies) -> None:
    optimiser, found = Optimiser(space, 1), list[Strategy]()
    for _ in range(4):
        strategies = optimiser.propose(10)
        optimiser.learn(map(damage, strategies))
        found += strategies
    assert [str(each["conduct"]).partition("(")[0] for each in found[:2]] == ["silent", "crash"]
    # a quarter of random proposals would be so near, and 12 of 20 with a probability of 0.1 %
    assert sum(damage(each) > -25 for each in found[-20:]) >= 12


def test_proposals_in_a_file_are_made_again(space: Strategies, tmp_path: Path) -> None:
    file = tmp_path / "new" / "0001.json"
    first = Optimiser(space, 1).propose(5, file)
    assert Optimiser(space, 2).propose(5, file) == first
    assert Optimiser(space, 2).propose(5) != first


def test_strategies_of_unknown_damage_are_accepted(space: Strategies) -> None:
    optimiser = Optimiser(space, 1)
    optimiser.propose(2)
    optimiser.learn([float("nan"), 1.0])
    assert len(optimiser.propose(2)) == 2
