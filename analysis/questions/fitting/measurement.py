"""The error of measurement of ordinary statistics: their rounding, and a standard deviation that is given or estimated.

If runs differ by chance, their scatter hides a small error. Otherwise, the error alone gives the intervals their width.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy.special import stdtrit

from .likelihood import FREEDOM, Likelihood
from .posterior import Posterior
from .settings import Setting

__all__ = ["ADVICE", "Measurement", "add_error"]

_ASSUMED_ERROR = 0.1  # share of the spread of the runs that counts as the error if the data cannot show it
ADVICE = "Give the standard deviation of the error with --error (in Python, error=)."


class Measurement(NamedTuple):
    """The standard deviation of the error of one observed value, and the warnings about it. None means no error."""

    error: float | None = None
    warnings: tuple[str, ...] = ()


def add_error(likelihoods: Sequence[Likelihood], setting: Setting, given: float | None) -> Measurement:
    """Add the error to the likelihoods. An estimated error is the same for all statistics whose runs hardly differ."""
    # The data consist of groups, and each group has one value of each statistic. `likelihood.counts` has the number of
    # groups for each statistic. `likelihood.error` is the variance that the error adds to the mean over these groups.
    if given is not None:
        for likelihood in likelihoods:
            likelihood.error = given**2 / likelihood.counts
        return Measurement(given)

    # A statistic is quiet if the parameters change it, but chance hardly does.
    quiet = [likelihood for likelihood in likelihoods if likelihood.is_quiet.any()]
    if not quiet:
        return Measurement()

    error, freedom, warning = _estimate_error(quiet, setting)

    # An estimate from few values is itself uncertain, so the error is widened. The factor is the ratio of the 95 %
    # limits of two t distributions: with the degrees of freedom of the estimate, and with those of the likelihood.
    widening = max(stdtrit(freedom, 0.975) / stdtrit(FREEDOM, 0.975), 1)
    for likelihood in quiet:
        # multiplying by `is_quiet` gives all other statistics the error 0
        likelihood.error = likelihood.is_quiet * (widening * error) ** 2 / likelihood.counts
    return Measurement(float(error), (warning,) if warning else ())


def _estimate_error(quiet: Sequence[Likelihood], setting: Setting) -> tuple[float, float, str]:
    """Return the standard deviation of the error, the degrees of freedom of this estimate, and a warning or ""."""
    # For each quiet statistic: the number of groups, the sum of their squared deviations from their mean, and the
    # standard deviation of all simulated values.
    counts = np.hstack([likelihood.counts[likelihood.is_quiet] for likelihood in quiet])
    squares = np.hstack([likelihood.squares[likelihood.is_quiet] for likelihood in quiet])
    spread = np.hstack([likelihood.spread[likelihood.is_quiet] for likelihood in quiet])

    error: float
    freedom: float
    warning = ""
    do_groups_differ = squares.sum() > 1e-18 * spread.max() ** 2  # by more than rounding errors
    if do_groups_differ:  # groups with equal conditions show the error directly
        freedom = (counts - 1).sum()
        error = np.sqrt(squares.sum() / freedom)
    elif len(counts) > len(setting.free):  # with more statistics than parameters, the misfit shows the error
        freedom = len(counts) - len(setting.free)
        # an error that exceeds the effect of the parameters would excuse any model
        error = min(np.sqrt(_find_least_squares(quiet, setting) / freedom), spread.max())
        if error > _ASSUMED_ERROR * spread.max():
            warning = (
                f"The runs hardly differ by chance, so the misfit counts as an error of measurement of {error:.2g}. "
                f"The data cannot tell this error from a wrong model. {ADVICE}"
            )
    else:
        error = _ASSUMED_ERROR * spread.max()
        freedom = FREEDOM
        warning = (
            "The runs hardly differ by chance, and the data cannot tell the error of measurement from the parameters. "
            f"The intervals rest on an assumed error of {error:.2g}. {ADVICE} Or add statistics or groups."
        )
    return error, freedom, warning


def _find_least_squares(likelihoods: Sequence[Likelihood], setting: Setting) -> float:
    """Return the least sum of the squared distances between the observed and the simulated statistics."""
    statistic_count = sum(likelihood.is_quiet.sum() for likelihood in likelihoods)

    # The sampler of the posterior serves as an optimiser here. It maximises -n/2 log(sum of squares) for n statistics,
    # and the last line solves this for the sum. A place is a point of the unit cube, which stands for one value of
    # each free parameter.
    def log_likelihood(places: np.ndarray) -> np.ndarray:
        residuals = []
        for likelihood in likelihoods:
            mean, _ = likelihood.marginals(setting.nearest(places))
            residuals.append((mean - likelihood.observed)[:, likelihood.is_quiet])
        sum_of_squares = (np.hstack(residuals) ** 2).sum(axis=1)
        # the small term avoids the logarithm of 0
        return np.asarray(-statistic_count / 2 * np.log(sum_of_squares + 1e-300))

    posterior = Posterior.of(log_likelihood, size=len(setting.free), enough=200, rng=np.random.default_rng(0))
    return float(np.exp(-2 / statistic_count * posterior.log_likelihood.max()))
