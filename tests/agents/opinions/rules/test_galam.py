"""Galam's model: plays by hand, and the change of shares on a large complete network."""

import numpy as np
import pytest
from accord.agents.opinions.rules.galam import Galam
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("heard", "bias", "expected"),
    [([1, 1, 1], 0, 1), ([1, 1, 0], 0, 0), ([1, 1, 0], 1, 1), ([1, 0, 0], 1, 0), ([1, 1, np.nan], 0, 1)],
)
def test_plays(heard: list[float], bias: float, expected: float) -> None:
    assert Galam(r=4, bias=bias)(0, heard, [0.25] * 3, luck=0.5) == expected


@pytest.mark.parametrize(
    ("rule", "after"),
    [
        ("galam(r=3)", lambda p: p**2 * (3 - 2 * p)),
        ("galam(r=4, bias=0)", lambda p: p**4 + 4 * p**3 * (1 - p)),
        ("galam(r=4, bias=1)", lambda p: 1 - (1 - p) ** 4 - 4 * p * (1 - p) ** 3),
    ],
)
def test_one_step_changes_the_share_as_predicted(rule: str, after: object) -> None:
    n, p = 3000, 0.4
    model = Averaging(
        network=f"complete(n={n})", rule=rule, initial=[1] * int(p * n) + [0] * int((1 - p) * n), rng=1
    )
    model.step()
    expected = after(p)  # type: ignore[operator]
    # a correct model fails with a probability of 1e-4
    assert model.opinions.mean() == pytest.approx(expected, abs=3.9 * np.sqrt(expected * (1 - expected) / n))


def test_all_members_of_a_shared_group_adopt_one_opinion() -> None:
    model = Averaging(network="complete(n=3)", rule="galam(shared=true)", initial=[1, 0, 0], rng=1)
    model.step()
    assert model.opinions.tolist() == [0, 0, 0]
    # a tie has one winner in each group
    model = Averaging(network="complete(n=400)", rule="galam(r=4, shared=true)", initial="bits", rng=1)
    before = model.opinions.copy()
    model.step()
    assert (model.opinions == 1).sum() % 4 == 0
    assert abs(before.sum() - 200) < 60


def test_parties_without_a_shared_group_keep_their_opinions() -> None:
    for seed in range(5):
        model = Averaging(network="complete(n=4)", rule="galam(shared=true)", initial=[1, 1, 1, 0], rng=seed)
        model.step()
        assert model.opinions[:3].tolist() == [1, 1, 1]


def test_shared_groups_change_the_share_as_the_paper_says() -> None:
    # S. Galam (2002): p becomes p^2 (3 - 2p) for groups of 3
    scenario = Averaging.Scenario(
        network="complete(n=300)", rule="galam(shared=true)", initial=[1] * 120 + [0] * 180, max_steps=1
    )
    runs = Averaging.run_many(scenario, [Seed(1, k) for k in range(300)], [])
    shares = np.array([each.run["final_mean"] for each in runs])
    expected = (120 * 119 * 118 + 3 * 120 * 119 * 180) / (300 * 299 * 298)  # without replacement
    # fails with a probability of 1e-6
    assert abs(shares.mean() - expected) < 4.9 * shares.std() / np.sqrt(300)


def test_shared_groups_need_a_complete_network() -> None:
    with pytest.raises(InputError, match="divides all parties into groups"):
        Averaging(rule="galam(shared=true)")
