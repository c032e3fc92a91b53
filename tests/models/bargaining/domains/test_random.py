"""Random domains: opposed as wanted, and otherwise as the draws are."""

import numpy as np
import pytest
from accord.agents.bargaining.solutions import opposition
from accord.core.errors import InputError
from accord.models.bargaining.domains.random import Random
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick


@settings(deadline=None, max_examples=60)
@given(
    st.integers(1, 4),
    st.integers(2, 6),
    st.integers(2, 4),
    st.floats(0, 0.7),
    st.integers(0, 1000),
)
@pytest.mark.slow
def test_any_opposition_that_two_can_have_is_hit(
    issues: int, levels: int, parties: int, wanted: float, seed: int
) -> None:
    if issues * (levels - 1) < 3:  # one issue of two levels has nothing between agreement and opposition
        issues, levels = 2, 3
    bargain = Random(issues, levels, parties, opposition=wanted).build(np.random.default_rng(seed))
    assert opposition(bargain.utilities) == pytest.approx(wanted, abs=1e-3)
    assert bargain.utilities.min(axis=0) == pytest.approx([0] * parties, abs=1e-12)
    assert bargain.utilities.max(axis=0) == pytest.approx([1] * parties)


def test_the_ends() -> None:
    same = Random(opposition=0).build(np.random.default_rng(1)).utilities
    assert same.max(axis=0) == pytest.approx(same[same.sum(axis=1).argmax()], abs=2e-3)
    opposed = Random(opposition=0.5**0.5).build(np.random.default_rng(1)).utilities
    assert opposed.sum(axis=1) == pytest.approx(np.ones(1000), abs=0.05)


def test_where_no_opposition_is_wanted_the_draws_are_kept() -> None:
    # weights uniform on the simplex of 3 have the mean 1/3 and the variance 1/18; an issue's best level is worth its
    # weight. 400 domains of 2 parties: 800 weights, whose mean lies within 5 standard errors
    rng = np.random.default_rng(3)
    firsts = []
    for _ in range(400):
        table = Random(issues=3, levels=4).build(rng).utilities.reshape(4, 4, 4, 2)
        firsts.extend((table[:, 0, 0].max(axis=0) - table[:, 0, 0].min(axis=0)).tolist())
    assert np.mean(firsts) == pytest.approx(1 / 3, abs=5 * (1 / 18 / 800) ** 0.5)


def test_the_seed_decides() -> None:
    domain = Random(issues=2, opposition=0.3)
    one = domain.build(np.random.default_rng(1))
    assert domain.build(np.random.default_rng(1)).digest == one.digest
    assert domain.build(np.random.default_rng(2)).digest != one.digest
    assert domain.is_random


def test_reservations_and_discounts_go_to_the_parties() -> None:
    bargain = Random(parties=3, reservation=[0.1, 0.2, 0.3], discount=0.9).build(np.random.default_rng(1))
    assert bargain.disagreement.tolist() == [0.1, 0.2, 0.3]
    assert [profile.discount for profile in bargain.profiles] == [0.9] * 3


@pytest.mark.parametrize(
    ("parameters", "told"),
    [
        ({"opposition": 0.8}, r"opposition=0.8 is too great for 2 parties; use at most 0.7071"),
        ({"opposition": -0.1}, "at least 0"),
        (
            {"issues": 1, "levels": 2, "opposition": 0.3},
            "none of 100 draws allows opposition=0.3; .*more levels",
        ),
        ({"issues": 20, "levels": 10}, "about 1e20 outcomes"),
        ({"issues": 10**9}, "issues=1000000000 must be at most 25"),
        (
            {"parties": 10**9},
            "1,000 outcomes for 1,000,000,000 parties exceed the limit of 200,000,000 utilities",
        ),
        ({"parties": 1}, "at least 2"),
        ({"levels": 1}, "at least 2"),
        ({"reservation": [0.1]}, "reservation has 1 entries for 2 parties"),
    ],
)
def test_invalid_input_is_refused(parameters: dict[str, object], told: str) -> None:
    with pytest.raises(InputError, match=told):
        Random(**parameters).build(np.random.default_rng(1))


@pytest.mark.parametrize("wanted", [None, 0.15, 0.8])
def test_utilities_follow_the_documented_formula(wanted: float | None) -> None:
    def rescaled(values: np.ndarray) -> np.ndarray:
        return (values - values.min(axis=-1, keepdims=True)) / np.ptp(values, axis=-1, keepdims=True)

    rng = np.random.default_rng(2)
    weights, values = rng.dirichlet([1, 1], 3), rescaled(rng.random((3, 2, 4)))  # party, issue, level
    angles = np.array([np.pi / 4]) if wanted is None else np.linspace(0, np.pi / 2, 2049)
    t = angles[:, None, None, None]
    turned = values.mean(axis=0) * np.cos(t) + (values - values.mean(axis=0)) * np.sin(t)
    weights = weights[..., None]
    weights = (weights.mean(axis=0) + (weights - weights.mean(axis=0)) * np.sin(2 * t)) * np.ptp(
        turned, axis=-1, keepdims=True
    )
    parts = rescaled(turned) * weights / weights.sum(axis=2, keepdims=True)
    utilities = (parts[:, :, 0, :, None] + parts[:, :, 1, None, :]).reshape(len(angles), 3, 16)
    bargain = Random(issues=2, levels=4, parties=3, opposition=wanted).build(np.random.default_rng(2))
    assert np.abs(utilities - bargain.utilities.T).max(axis=(1, 2)).min() < 1e-3  # at some angle
    assert bargain.space.outcome(3) == {"issue 1": 1, "issue 2": 4}


def test_the_limits_of_opposition_and_size_grow_with_the_parties() -> None:
    Random(parties=3, opposition=1.154)  # equal thirds are 2/3 sqrt(3) = 1.1547 from the ideal point
    Random(issues=7, parties=20)  # 200 million utilities
    for beyond in ({"parties": 3, "opposition": 1.155}, {"issues": 7, "parties": 21}):
        with pytest.raises(InputError):
            Random(**beyond)
