"""What an equivocating traitor quotes, play by play."""

from collections.abc import Callable

import accord
import numpy as np
import pytest
from accord.agents.conducts import View, conducts
from accord.models import Averaging, Generals
from numpy.typing import ArrayLike

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("conduct", "quotes"),
    [
        ("equivocating", [0.0, 1.0]),  # another value to each
        ("equivocating(reach=0.5)", [-0.5, 1.5]),  # or beyond the hull
    ],
)
def test_plays(view: View, conduct: str, quotes: ArrayLike) -> None:
    assert np.allclose(conducts.choose(conduct).quote(view), quotes, equal_nan=True)


def test_plays_with_messages(chatter: Callable, transcript: Callable, letter: Callable) -> None:
    lines = transcript("equivocating", chatter(coalition=(0, 2)), [(0.5, 1, letter(1))], until=1)
    assert lines == [
        *("0: word(0, 0) -> 1 2", "0: word(1, 0) -> 3 4"),
        "0.5: letter(word(1, 0)) -> 1",  # both copies heard it; only one has 1 in its audience
        *("1: word(0, 1) -> 1 2", "1: word(1, 1) -> 3 4"),
    ]


@pytest.mark.slow
@pytest.mark.parametrize("network", ["switching(of=star(n=5), parts=3)", "failing(of=star(n=5), p=0.6)"])
def test_each_listener_keeps_its_lie_while_links_change(network):
    """The leaves hear only the hub, which spreads its lies evenly from 1 to 7."""
    settings = {"traitors": 1, "placement": "first", "conduct": "equivocating", "max_steps": 150}
    model = Averaging(network=network, initial=[0, 7, 2, 1, 4], rng=1, **settings).run()
    assert model.opinions[1:] == pytest.approx([1, 3, 5, 7], abs=0.001)


@pytest.mark.slow
def test_listeners_keep_their_lies_after_other_runs_of_a_batch_have_ended():
    settings = {"network": "failing(of=complete(n=7), p=0.3)", "rule": "w-msr(f=1)", "max_steps": 150}
    result = accord.sweep("averaging", traitors=1, conduct="equivocating", replicates=4, seed=1, **settings)
    assert result.runs["steps"].nunique() > 1
    assert [result.replay(run).outcome()["value"] for run in range(4)] == result.runs["value"].tolist()


@pytest.mark.parametrize("network", ["complete(n=5)", "wheel(n=5)"])
@pytest.mark.parametrize("loses", ["nothing", "memory", "disk"])
def test_both_copies_speak_again_after_a_restart(loses, network):
    def count_sent(crash):
        settings = {"network": network, "traitors": 1, "placement": "last", "rng": 1}
        return Generals(conduct=f"equivocating + {crash}", **settings).run().simulation.sent[4]

    assert count_sent(f"crash(at=0.2, recover=0.5, loses={loses})") == count_sent("honest") > 0
