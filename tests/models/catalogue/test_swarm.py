"""Swarms: known results of each behaviour, collision avoidance, traitors and bad input."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.theory.flocks import random_order
from accord.core.errors import InputError
from accord.models import Swarm


def placed(positions: list[list[float]], **parameters: Any) -> Swarm:
    """Return a swarm that starts from given positions."""
    model = Swarm(robots=len(positions), **parameters, rng=1)
    model.positions[:] = positions
    return model


def test_connected_robots_never_lose_each_other_and_meet() -> None:
    # a chain in which each robot sees only its neighbours, at the limit of its sight
    chain = [[0.99 * robot, 0.0] for robot in range(6)]
    model = placed(chain, behaviour="rendezvous", sight=1, speed=0.3, max_steps=2000)
    while model.running:
        pairs = {tuple(sorted(pair)) for pair in model.scene.pairs.tolist()} if model.clock else set()
        model.step()
        assert pairs <= {tuple(sorted(pair)) for pair in model.scene.pairs.tolist()}
    assert model.verdict.agreement == "held"
    free = placed(chain, behaviour="rendezvous(keep_links=false)", sight=1, speed=0.3, max_steps=2000).run()
    assert free.outcome()["groups"] > 1  # without the limit, the chain breaks


def test_robots_that_see_nobody_do_not_move() -> None:
    model = placed([[0, 0], [0.5, 0], [4, 4]], behaviour="rendezvous", speed=1).run()
    assert model.positions.tolist() == pytest.approx(np.array([[0.25, 0], [0.25, 0], [4, 4]]), abs=1e-6)
    assert model.verdict["agreement"].reason.endswith("in 2 groups that do not see each other")
    assert (model.outcome()["groups"], model.outcome()["alone"]) == (2, 1)


@pytest.mark.parametrize("shape", ["circle", "line", "grid"])
def test_neighbours_in_a_formation_have_the_wanted_distance(shape: str) -> None:
    model = Swarm(
        behaviour=f"formation(shape={shape}, spacing=0.3)", robots=7, sight=9, tolerance=1e-6, rng=1
    ).run()
    assert model.verdict.agreement == "held"
    distances = np.linalg.norm(model.positions[:, None] - model.positions, axis=2) + 9 * np.eye(7)
    assert distances.min(axis=1) == pytest.approx([0.3] * 7, abs=1e-5)


def test_a_calm_flock_has_one_direction_and_a_wild_one_is_random() -> None:
    calm = Swarm(robots=60, sight=2, rng=1, max_steps=200).run()
    assert calm.outcome()["order"] == pytest.approx(1, abs=1e-3)
    assert calm.verdict.agreement == "held"
    wild = Swarm(robots=60, noise=2 * np.pi, rng=1, max_steps=400).run()
    # the standard error of the mean over 200 independent steps is 4 % of the value
    assert wild.outcome()["order"] == pytest.approx(random_order(60), rel=0.2)


def test_flocks_live_on_a_torus() -> None:
    model = placed([[0.1, 2], [4.9, 2]], sight=0.5, side=5, speed=0.01)
    model.step()
    assert model.scene.gaps == pytest.approx(np.array([[-0.2, 0]]), abs=0.03)
    model.run()
    assert ((model.positions >= 0) & (model.positions < 5)).all()


def test_cucker_smale_keeps_the_mean_velocity_and_aligns_from_every_start() -> None:
    model = Swarm(behaviour="cucker-smale(beta=0.4)", robots=30, sight=1e6, rng=3, max_steps=400)
    mean, spread = model.velocities.mean(axis=0), np.ptp(model.velocities, axis=0).max()
    model.run()
    assert model.velocities.mean(axis=0) == pytest.approx(mean, abs=1e-12)
    assert np.ptp(model.velocities, axis=0).max() < spread / 100


def test_coverage_has_known_optima_and_improves_in_every_step() -> None:
    quarters = [[1, 1], [1, 3], [3, 1], [3, 3]]
    still = placed(quarters, behaviour="coverage", side=4, sight=20).run()
    assert still.positions == pytest.approx(np.array(quarters))
    model = Swarm(behaviour="coverage", robots=6, side=4, sight=20, speed=9, rng=2)
    points = (np.stack(np.meshgrid(*[np.arange(50)] * 2), axis=-1).reshape(-1, 1, 2) + 0.5) * 4 / 50
    costs = []
    while model.running:
        costs.append(((points - model.positions) ** 2).sum(axis=2).min(axis=1).mean())
        model.step()
    assert (np.diff(costs) <= 1e-12).all()
    assert costs[-1] < costs[0]


@pytest.mark.parametrize("behaviour", ["rendezvous", "vicsek"])
def test_honest_robots_keep_their_distance(behaviour: str) -> None:
    parameters = {"behaviour": behaviour, "robots": 40, "noise": 1, "max_steps": 100, "rng": 1}
    model = Swarm(**parameters, clearance=0.2).run()
    assert model.verdict.validity == "held"
    assert not model.verdict["validity"].vacuous
    assert 0.2 * (1 - 1e-9) <= model.outcome()["nearest"] < 0.21
    assert Swarm(**parameters).run().verdict["validity"].vacuous


def test_traitors_lead_a_flock_and_a_rendezvous() -> None:
    flock = Swarm(robots=30, sight=2, traitors=3, conduct="stubborn(value=1)", max_steps=300, rng=1).run()
    honest = flock.velocities[3:]
    assert honest == pytest.approx(np.full((27, 2), 0.1 / 2**0.5), abs=1e-3)  # they follow the traitors
    fixed = Swarm(behaviour="rendezvous", robots=20, sight=9, traitors=1, rng=1).run()
    assert fixed.positions[1:] == pytest.approx(np.tile(fixed.positions[0], (19, 1)), abs=1e-2)


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"robots": 1}, "at least 2"),
        ({"robots": 5, "traitors": 4}, "use traitors <= 3"),
        ({"sight": 4, "side": 5}, "use side=8"),
        ({"clearance": 0.9, "speed": 0.1}, "use a sight of at least 1.1"),
        ({"clearance": 0.7, "robots": 80}, "do not fit into a square with side=5"),
        ({"noise": 7}, "at most 6.28"),
        ({"conduct": "breach"}, "quotes no opinions; use one of"),
    ],
)
def test_wrong_settings_are_refused(parameters: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        Swarm(**parameters)
