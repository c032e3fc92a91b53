"""Sensitivity indices: known answers of the three methods, and the share of noise."""

from math import pi

import numpy as np
import pytest
from accord.analysis.questions.indices import METHODS, Morris, Pawn, Sobol, estimated, noise
from accord.analysis.statistics.intervals import mean_interval
from accord.core.errors import InputError
from SALib.test_functions import Ishigami

# T. Ishigami, T. Homma, "An importance quantification technique in uncertainty analysis for computer models", ISUMA
# 1990, doi:10.1109/ISUMA.1990.151285. The test function of SALib cites these first-order indices. OpenTURNS documents
# the variances, from which all indices follow.
FIRST, TOTAL = (0.3139, 0.4424, 0), (0.5576, 0.4424, 0.2437)


def test_the_published_indices_of_ishigami_follow_from_its_variances() -> None:
    a, b = 7, 0.1
    alone = [(1 + b * pi**4 / 5) ** 2 / 2, a**2 / 8, 0]
    joint = b**2 * pi**8 * 8 / 225
    total = a**2 / 8 + b**2 * pi**8 / 18 + b * pi**4 / 5 + 1 / 2
    assert np.round(np.divide(alone, total), 4).tolist() == list(FIRST)
    assert np.round(np.add(alone, [joint, 0, joint]) / total, 4).tolist() == list(TOTAL)


def test_sobol_finds_the_published_indices_of_ishigami() -> None:
    # twice the margin is 4 standard errors, so a correct index fails in 1 of 16,000 cases
    rng = np.random.default_rng(1)
    points = Sobol().points(3, 4096, rng)
    found = estimated(Sobol(), points, Ishigami.evaluate((2 * points - 1) * pi)[:, None], rng)
    for index, published in (("S1", FIRST), ("ST", TOTAL)):
        value, margin = found[index]
        assert (abs(value - published) < 2 * margin).all()
        assert (margin < 0.06).all()


def test_morris_finds_the_slopes_of_a_linear_response() -> None:
    rng = np.random.default_rng(1)
    points = Morris().points(3, 5, rng)
    found = estimated(Morris(), points, (points @ [2, -1, 0])[:, None], rng)
    assert found["mu_star"].value == pytest.approx([2, 1, 0])
    assert found["sigma"].value == pytest.approx([0, 0, 0], abs=1e-9)


@pytest.mark.heavy
def test_pawn_tells_an_effect_from_a_dummy() -> None:
    rng = np.random.default_rng(1)
    points = Pawn().points(1, 64, rng)
    found = estimated(Pawn(), points, points**2, rng)
    (value,), (margin,) = found["PAWN"]
    (dummy,), (width,) = found["dummy"]
    # an interval has 1/12 of the responses, so the distance is 11/12 at both ends and about 1/2 in the middle
    assert value == pytest.approx(0.7, abs=0.05)
    assert value - margin > dummy + width


@pytest.mark.parametrize("name", METHODS)
def test_more_samples_keep_the_first_points(name: str) -> None:
    method = METHODS[name]()
    few, many = (method.points(3, samples, np.random.default_rng(1)) for samples in (64, 128))
    assert len(many) == 2 * len(few)
    assert (many[: len(few)] == few).all()


def test_noise_is_divided_into_its_components() -> None:
    # variances: parameters 4, random numbers 1, both together 2; a correct result is this far off in < 1 of 1,000 cases
    rng = np.random.default_rng(1)
    n, replicates = 2000, 500
    responses = (
        2 * rng.normal(size=(n, 1)) + rng.normal(size=replicates) + 2**0.5 * rng.normal(size=(n, replicates))
    )
    assert noise(responses) == pytest.approx((3 / 7, 2 / 500 / (4 + 2 / 500)), rel=0.15)
    assert np.isnan(noise(responses[:, :1])).all()


def test_intervals_include_the_random_numbers() -> None:
    # a linear response has the same slope everywhere, so only the replicates differ, and their mean has a t interval
    rng = np.random.default_rng(1)
    points, slopes = Morris().points(2, 5, rng), np.array([1.0, 2.0, 4.0])
    value, margin = estimated(Morris(), points, points[:, :1] * slopes, rng)["mu_star"]
    low, high = mean_interval(slopes)
    assert (value - margin)[0] == pytest.approx(low)
    assert (value + margin)[0] == pytest.approx(high)
    assert margin[1] == pytest.approx(0, abs=1e-9)


def test_a_response_that_varies_in_one_replicate_only_has_intervals() -> None:
    rng = np.random.default_rng(1)
    points = Sobol().points(2, 16, rng)
    value, margin = estimated(Sobol(), points, points[:, :1] * [1, 0], rng)["ST"]
    assert np.isfinite([value, margin]).all()
    assert margin[0] > 1  # without the first replicate, nothing would matter


def test_the_dummy_of_pawn_is_always_the_same() -> None:
    points = Pawn().points(1, 64, np.random.default_rng(1))
    first, again = (
        Pawn().indices(points, points[:, 0], np.random.default_rng(k), 2)["dummy"] for k in (1, 2)
    )
    assert first.value == again.value


def test_a_number_of_samples_that_leaves_gaps_is_refused() -> None:
    with pytest.raises(InputError, match=r"samples=100 must be a power of 2.*use 64 or 128"):
        Sobol().points(2, 100, np.random.default_rng(1))
