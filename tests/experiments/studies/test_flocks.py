"""The study of flocks: noise destroys the common direction."""

import numpy as np
from accord.analysis.measures.flock_order import flock_order
from accord.models import Swarm


def test_its_small_size_shows_the_answer(small) -> None:
    result = small("flocks")
    assert set(result.runs["status"]) == {"ok"}
    table = flock_order.of(result)
    calm, wild = (table[table["noise"] == noise]["order"] for noise in (0, 6))
    assert calm.min() > wild.max()


def test_one_traitor_turns_a_flock_that_stays_aligned() -> None:
    angles = []
    for seed in range(4):
        settings = {"behaviour": "vicsek", "robots": 100, "noise": 1, "max_steps": 300, "rng": seed}
        honest = Swarm(**settings).run()
        misled = Swarm(**settings, traitors=1, conduct="stubborn").run()
        assert misled.outcome()["order"] > 0.9
        before, after = (complex(*flock.velocities[1:].mean(axis=0)) for flock in (honest, misled))
        angles.append(abs(np.angle(after / before, deg=True)))
    assert np.mean(angles) > 30
