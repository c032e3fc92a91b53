"""What a random traitor quotes, play by play."""

from collections.abc import Callable
from dataclasses import replace

import numpy as np
import pytest
from accord.agents.conducts import View, conducts
from accord.models import Servers
from numpy.typing import ArrayLike

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("conduct", "quotes"),
    [
        ("random", [0.1, 0.9]),  # uniform on the hull
        ("random(reach=1)", [-0.7, 1.7]),  # or on the hull stretched
    ],
)
def test_plays(view: View, conduct: str, quotes: ArrayLike) -> None:
    assert np.allclose(conducts.choose(conduct).quote(view), quotes, equal_nan=True)


def test_plays_with_messages(chatter: Callable, transcript: Callable) -> None:
    lines = transcript("random", chatter(), coins=[3, 0, 2, 1], until=0)
    assert lines == ["0: over -> 1", "0: word(0, 0) -> 2", "0: letter(word(1, 7)) -> 3", "0: word(1, 0) -> 4"]


def test_with_nothing_to_say_it_is_silent(chatter: Callable, transcript: Callable) -> None:
    assert transcript("random", replace(chatter(), alphabet=())) == []


@pytest.mark.heavy_except("0-10-2")
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("commands", [5, 10, 20])
@pytest.mark.parametrize("service", [0, 0.001])
def test_two_traitors_do_not_flood_pbft(service, commands, seed):
    settings = {"protocol": "pbft", "network": "complete(n=7)", "commands": commands, "service": service}
    honest = Servers(rng=seed, **settings).run().outcome()
    attacked = Servers(traitors=2, conduct="random", max_events=40_000, rng=seed, **settings).run().outcome()
    assert attacked["answered"] == 2 * commands
    assert attacked["messages"] <= 3 * honest["messages"]
