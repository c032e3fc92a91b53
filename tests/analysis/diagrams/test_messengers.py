"""The ways of the messengers of two generals."""

from accord.analysis.diagrams.messengers import rides
from accord.models.catalogue import models


def test_safe_messengers_go_back_and_forth() -> None:
    model = models["two-generals"](loss=0, rounds=3, rng=1).run()
    assert list(rides(model)) == [(1, 0, 1, True), (2, 1, 0, True), (3, 0, 1, True)]
