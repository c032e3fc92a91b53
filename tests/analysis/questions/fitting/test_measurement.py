"""The error of measurement is given, estimated, or assumed with a warning."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.fitting.fit import fit
from accord.analysis.questions.fitting.likelihood import Likelihood
from accord.analysis.questions.fitting.measurement import Measurement, add_error
from accord.analysis.questions.fitting.posterior import Posterior
from accord.analysis.questions.fitting.settings import settings_of
from accord.core.errors import InputError
from scipy.stats import t

PLACES = np.linspace(0, 1, 30)[:, None]


def interval(line: Any, groups: Any, error: float | None = None, sd: float = 0) -> tuple[Any, Measurement]:
    """Return the interval of a, if all statistics are a plus chance, and the error."""
    rng, groups = np.random.default_rng(0), np.array(groups, dtype=float)
    likelihood = Likelihood(PLACES, rng.normal(PLACES[..., None], sd, (30, 5, groups.shape[1])), groups)
    found = add_error([likelihood], settings_of(line, {"a": "0..1"}, (), {})[0], error)
    return np.quantile(Posterior.of(likelihood.log, 1, 1000, rng).draws(4000, rng), [0.025, 0.975]), found


def test_a_given_error_shrinks_with_the_groups(line: Any) -> None:
    ends, found = interval(line, [[0.499], [0.501], [0.5], [0.5]], 0.1)
    assert ends == pytest.approx(t.interval(0.95, 10, 0.5, 0.05), abs=0.003)
    assert found == Measurement(0.1)


@pytest.mark.parametrize("shape", [(5, 1), (1, 5)])
def test_groups_or_statistics_show_the_error(line: Any, shape: tuple[int, int]) -> None:
    values = np.array([0.481, 0.522, 0.503, 0.474, 0.515])
    ends, found = interval(line, values.reshape(shape))
    assert (found.error, found.warnings) == (pytest.approx(values.std(ddof=1), rel=0.01), ())
    assert ends == pytest.approx(t.interval(0.95, 4, values.mean(), values.std(ddof=1) / 5**0.5), abs=0.004)


def test_one_value_cannot_tell_the_error_from_the_parameter(line: Any) -> None:
    ends, found = interval(line, [[1 / 3]])
    assert np.ptp(ends) > 0.1
    assert "cannot tell the error of measurement from the parameters" in found.warnings[0]


def test_runs_with_chance_need_no_error(line: Any) -> None:
    assert interval(line, [[0.51], [0.43]], sd=0.1)[1] == Measurement()


@pytest.mark.heavy
def test_exact_values_with_two_decimals_fit(line: Any) -> None:
    x = np.array([1.0, 2, 3])
    data = pd.DataFrame({"x": x, "y": (4.2 + 0.0123 * x).round(2)})
    found = fit(line, {"a": 4.2, "b": "0..0.05", "sd": 0}, data, runs=100, error=0)
    assert found.fits
    assert found.table["low"][0] < 0.0123 < found.table["high"][0]


@pytest.mark.parametrize("error", [-1, float("nan"), float("inf"), "0.5", True])
def test_an_invalid_error_is_refused(line: Any, error: Any) -> None:
    with pytest.raises(InputError, match="must be a number of at least 0"):
        fit(line, {"a": "0..1"}, pd.DataFrame({"y": [0.5]}), error=error)
