"""Hegselmann and Krause's model on evenly spaced opinions, whose clusters are known."""

import numpy as np
import pytest
from accord.agents.opinions.rules.hegselmann_krause import HegselmannKrause
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("n", "epsilon", "clusters", "steps"),
    [
        (21, 0.15, [0.204187, 0.5, 0.795813], 6),
        (51, 0.15, [0.222212, 0.5, 0.777788], 7),
        (51, 0.20, [0.5], 24),
    ],
)
def test_known_clusters(n: int, epsilon: float, clusters: list[float], steps: int) -> None:
    model = Averaging(
        network=f"complete(n={n})", rule=f"hegselmann-krause(epsilon={epsilon})", initial="ramp", rng=1
    )
    for _ in range(steps):
        model.step()
    assert np.unique(model.opinions.round(6)).tolist() == pytest.approx(clusters, abs=1e-6)
    assert np.array_equal(model.opinions.round(9), model.run().opinions.round(9))


def test_one_step_fewer_is_not_enough() -> None:
    model = Averaging(network="complete(n=21)", rule="hegselmann-krause(epsilon=0.15)", initial="ramp", rng=1)
    for _ in range(5):
        model.step()
    assert len(np.unique(model.opinions.round(6))) > 3


def test_opinions_exactly_epsilon_apart_are_close() -> None:
    # on a grid of tenths, rounding makes 0.3 - 0.1 greater than 0.2
    assert HegselmannKrause(epsilon=0.2)(0.1, [0.3, 0.31], [0.1, 0.1]) == pytest.approx(0.2)


def test_distant_groups_do_not_hear_each_other_on_a_sparse_network() -> None:
    model = Averaging(
        network="path(n=4)", rule="hegselmann-krause(epsilon=0.2)", initial=[0, 0.1, 0.9, 1], rng=1
    ).run()
    assert model.opinions == pytest.approx([0.05, 0.05, 0.95, 0.95])
    assert (model.verdict.termination, model.verdict.agreement) == ("held", "violated")


@pytest.mark.parametrize("opinions", [np.random.default_rng(1).random(500), np.arange(501) / 500, np.ones(3)])
def test_the_compiled_loop_computes_the_same_to_the_last_bit(
    opinions: np.ndarray, monkeypatch: pytest.MonkeyPatch
) -> None:
    rule, ranked, found = HegselmannKrause(epsilon=0.15), np.sort(opinions), []
    for yes in (False, True):  # without numba, the loop runs as plain Python
        monkeypatch.setattr(
            "accord.agents.opinions.rules.hegselmann_krause.is_worthwhile", lambda *_, yes=yes: yes
        )
        found.append(rule.on_complete_network(ranked))
    assert np.array_equal(*found)
