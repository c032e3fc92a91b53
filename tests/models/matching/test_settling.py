"""Messages that leave out parties at rest give the same alternatives as messages of all parties."""

import numpy as np
import pytest
from accord.core.compiled import is_fast
from accord.models.matching.balanced import balanced
from accord.models.matching.links import Links
from accord.models.networks import network
from accord.models.networks.network import Network

pytestmark = pytest.mark.skipif(not is_fast(), reason="numba is not installed")


def test_messages_settle_at_the_same_values(monkeypatch: pytest.MonkeyPatch) -> None:
    rng = np.random.default_rng(2)
    drawn = Network.from_edges(60, *rng.integers(60, size=(2, 90)), 0.5 + rng.random(90))
    compare(drawn, monkeypatch, rounds=(3, 2000))  # too few rounds, and enough


def test_parties_at_rest_wake_up(monkeypatch: pytest.MonkeyPatch) -> None:
    # changes start at the ends of a chain, and reach the middle after its parties have come to rest
    compare(network("path(n=200)"), monkeypatch, rounds=(400,))


def compare(chosen: Network, monkeypatch: pytest.MonkeyPatch, rounds: tuple[int, ...]) -> None:
    plain, fast = Links.of(chosen), Links.of(chosen)
    monkeypatch.setattr("accord.models.matching.links._MANY", 0)
    assert fast.loops
    monkeypatch.setattr("accord.models.matching.links.is_fast", lambda: False)
    assert plain.loops is None
    for most in rounds:
        found, expected = (balanced(links, rounds=most) for links in (fast, plain))
        assert found.gains.tolist() == expected.gains.tolist()
        assert found.rounds == expected.rounds
