"""The likelihood of observed groups that have the same conditions.

The data enter as the mean of each statistic over the groups that have it. These means follow a multivariate t
distribution around the surfaces. Its covariance has five parts:

1. The scatter of the model's runs, divided by the number of groups.
2. The error of the surfaces. All groups share it, so more groups do not reduce it.
3. Differences between the groups that are clearly larger than those between runs.
4. The resolution of the statistic, so that a deterministic model has a likelihood, too.
5. The error of measurement (`measurement.py`), and the rounding of the data if the scatter does not hide it.
"""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

import numpy as np
from scipy.linalg import solve_triangular
from scipy.special import chdtri, fdtrc, gammaln

from .scatter import Scatter, correlation
from .surface import Floats, Surface

__all__ = ["FREEDOM", "Likelihood", "Prediction", "rounding_of"]

# A place is a point of the unit cube, with a coordinate from 0 to 1 for each free parameter.

# degrees of freedom of the t distribution: statistics are not exactly normal, and their covariance is an estimate
FREEDOM = 10
_INDEPENDENT = 0.1  # share of a surface's error that counts as independent of the other surfaces
_RESOLUTION = 1e-3  # least standard deviation of a mean, as a share of the spread of all simulated values
_QUIET = 0.01  # runs hardly differ if their scatter is below this share of the spread of all simulated values
_RARE = 0.2  # a place loses weight if fewer runs than this share have an observed statistic
_DOUBT = 0.01  # error probability of the lower confidence limit for the variance between the groups
_MAX_BATCH_ENTRIES = 500_000  # entries of the covariance matrices that exist at the same time
# With at least this many statistics, it is faster to solve the triangular systems one by one than all at once.
_MANY_STATISTICS = 50


class Prediction(NamedTuple):
    """The distribution of the observed means at several places.

    `mean` has the shape (places, statistics), and `covariance` has (places, statistics, statistics).
    """

    mean: Floats
    covariance: Floats


class Likelihood:
    """The likelihood of some groups, at each place of the unit cube.

    Parameters
    ----------
    places : (points, parameters)
    values : (points, replicates, statistics)
        The statistics of the runs; NaN if a run lacks one. Each statistic needs at least one value.
    groups : (groups, statistics)
        The observed statistics; NaN for an empty cell. Each statistic needs at least one value.

    Attributes
    ----------
    observed, counts : (statistics,)
        The mean of the groups that have each statistic, and their number.
    squares, spread : (statistics,)
        The sum of the squared deviations of the groups, and the standard deviation of all simulated values.
    is_quiet : (statistics,)
        Whether the parameters change the statistic, but chance hardly does.
    error : (statistics,)
        The variance that the error of measurement adds to each mean. It is zero until `add_error` sets it.
    """

    def __init__(self, places: Floats, values: Floats, groups: Floats) -> None:
        self._scatter = Scatter(places, values)  # how much the runs at one point differ by chance
        self._fit_surfaces(places)
        self._summarise_groups(groups)

        runs = values.reshape(-1, values.shape[2])  # a row for each run, and a column for each statistic
        run_variance = self._scatter.variance(places).mean(axis=0)
        self.spread: Floats = np.nanstd(runs, axis=0)
        varies = self.spread > 1e-9 * np.nanmax(np.abs(runs), axis=0)  # by more than rounding errors
        self.is_quiet = varies & (run_variance < (_QUIET * self.spread) ** 2)

        # The rounding of the data counts only if it exceeds the scatter of the runs. The groups then have nearly equal
        # values, which are rounded in the same way, so this variance is not divided by the number of groups.
        is_whole = (np.nan_to_num(runs) % 1 == 0).all(axis=0)
        rounding = np.where(is_whole, 0.0, rounding_of(groups))
        visible_rounding = np.where(rounding > run_variance, rounding, 0.0)
        self._resolution = _compute_resolution(runs, groups, self.counts) + visible_rounding
        self.error: Floats = np.zeros(len(self.counts))

    def _fit_surfaces(self, places: Floats) -> None:
        """Fit a surface to each statistic. It is a smooth estimate of the mean between the simulated points."""
        scatter = self._scatter
        # `noise` is the variance of the mean of each point's runs, (points, statistics).
        noise = scatter.variance(places) / np.maximum(scatter.counts, 1)
        self._surfaces = []
        errors = np.zeros(noise.shape)
        for column, has_runs in enumerate(scatter.counts.T > 0):
            surface = Surface(places[has_runs], scatter.means[has_runs, column], noise[has_runs, column])
            self._surfaces.append(surface)
            errors[has_runs, column] = surface.errors
        # The surfaces come from the same runs, so their errors are correlated.
        independent = _INDEPENDENT * np.eye(len(self._surfaces))
        self._surface_correlation = (1 - _INDEPENDENT) * correlation(errors.T @ errors) + independent

    def _summarise_groups(self, groups: Floats) -> None:
        """Compute the observed means, and how the groups vary around them."""
        is_filled = np.isfinite(groups).astype(float)
        self.counts = is_filled.sum(axis=0)
        self.observed: Floats = np.nanmean(groups, axis=0)
        # two means are correlated only through the groups that have both statistics
        shared_groups = is_filled.T @ is_filled  # their number, for each pair of statistics
        self._overlap = shared_groups / np.outer(self.counts, self.counts)
        deviations = np.nan_to_num(groups - self.observed)
        self._group_correlation = correlation(deviations.T @ deviations)
        self.squares: Floats = (deviations**2).sum(axis=0)
        # the lower confidence limit of the variance between the groups, from the chi-squared distribution
        self._least_group_variance = self.squares / chdtri(np.maximum(self.counts - 1, 1), _DOUBT)

    @property
    def _unexplained_variance(self) -> Floats:
        """The variance between the groups that the error of measurement does not explain."""
        return np.asarray(np.maximum(self._least_group_variance - self.error * self.counts, 0))

    def predict(self, places: Floats) -> Prediction:
        """Return the distribution of the observed means at a few places. Each place needs a matrix."""
        return self._build_prediction(places, *self._evaluate_surfaces(places))

    def marginals(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the mean and the variance of each observed mean, (places, statistics), without their correlations."""
        mean, surface_variance = self._evaluate_surfaces(places)
        group_variance = np.maximum(self._scatter.variance(places), self._unexplained_variance)
        sampling_variance = group_variance / self.counts
        return mean, sampling_variance + surface_variance + self._resolution + self.error

    def draws(self, places: Floats, rng: np.random.Generator) -> Floats:
        """Return random means of groups, one row for each place."""
        # A draw from a t distribution is a normal draw, multiplied by a random width.
        samples = rng.standard_normal((len(places), len(self.observed)))
        widths = np.sqrt(FREEDOM / rng.chisquare(FREEDOM, (len(places), 1)))
        for batch, mean, cholesky in self._factorise_in_batches(places):
            correlated = (cholesky @ samples[batch, :, None])[..., 0]  # a matrix times a vector at each place
            samples[batch] = mean + correlated * widths[batch]
        return samples

    def log(self, places: Floats) -> Floats:
        """Return the logarithm of the likelihood at some places."""
        distance, half_log_det = self._measure_distance(places)
        statistic_count = len(self.observed)
        # the logarithm of the normalising constant of the multivariate t density
        constant = (
            gammaln((FREEDOM + statistic_count) / 2)
            - gammaln(FREEDOM / 2)
            - statistic_count / 2 * np.log(FREEDOM * np.pi)
        )
        exponent = (FREEDOM + statistic_count) / 2
        log_density: Floats = constant - half_log_det - exponent * np.log1p(distance / FREEDOM)

        # A surface also has values where the runs lack the statistic, such as a price where nobody trades. Such places
        # lose weight. The presence of a statistic is the share of runs that have it.
        least_presence = self._scatter.presence(places).min(axis=1)
        weight = np.clip(least_presence / _RARE, 1e-12, 1)
        return np.asarray(log_density + np.log(weight))

    def misfit(self, places: Floats) -> Floats:
        """Return the distance of the data at some places, on the scale of a chi-squared distribution."""
        size = len(self.observed)
        distance, _ = self._measure_distance(places)
        # `distance / size` has an F distribution. The result is the chi-squared value with the same upper tail.
        upper_tail = fdtrc(size, FREEDOM, distance / size)
        misfit: Floats = chdtri(size, np.maximum(upper_tail, 1e-300))
        return misfit

    def sum_variances(self, place: Floats, weights: Floats) -> Floats:
        """Return the variance of weighted sums of the means at one place. `weights` is (sums, statistics)."""
        # Equal values are rounded in the same direction, so the errors of resolution count as fully correlated. The
        # covariance already has their variances, and this term adds their products.
        cross_terms = (weights @ np.sqrt(self._resolution)) ** 2 - (weights**2) @ self._resolution
        covariance = self.predict(place).covariance[0]
        variances = ((weights @ covariance) * weights).sum(axis=1)  # w C w for each row w of the weights
        return np.asarray(variances + cross_terms)

    def excess(self, places: Floats) -> Floats:
        """Return the standard deviation of the groups divided by that of the runs at some places, (statistics,).

        The ratio is a lower confidence limit, and leaves out the error of measurement.
        """
        variance = self._scatter.variance(places).mean(axis=0) + self._resolution
        factor: Floats = np.sqrt(self._unexplained_variance / variance)
        return factor

    def _measure_distance(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the squared Mahalanobis distance of the data, and half the log determinant of the covariance."""
        distance, half_log_det = np.empty((2, len(places)))
        for batch, mean, cholesky in self._factorise_in_batches(places):
            residuals = self.observed - mean
            if len(self.observed) < _MANY_STATISTICS:
                scaled = np.linalg.solve(cholesky, residuals[..., None])[..., 0]
            else:
                solve = partial(solve_triangular, lower=True, check_finite=False)
                scaled = np.array(
                    [solve(matrix, residual) for matrix, residual in zip(cholesky, residuals, strict=True)]
                )
            distance[batch] = (scaled**2).sum(axis=1)
            half_log_det[batch] = np.log(np.diagonal(cholesky, axis1=1, axis2=2)).sum(axis=1)
        return distance, half_log_det

    def _factorise_in_batches(self, places: Floats) -> Iterator[tuple[slice, Floats, Floats]]:
        """Yield a few places at a time, with their means and the Cholesky factors of their covariances."""
        mean, surface_variance = self._evaluate_surfaces(places)
        batch_size = max(_MAX_BATCH_ENTRIES // self._scatter.entries, 1)
        for start in range(0, len(places), batch_size):
            batch = slice(start, start + batch_size)
            _, covariance = self._build_prediction(places[batch], mean[batch], surface_variance[batch])
            yield batch, mean[batch], np.asarray(np.linalg.cholesky(covariance), dtype=np.float64)

    def _evaluate_surfaces(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the values of the surfaces, and the variances of their errors, (places, statistics)."""
        # The axes are the statistics, the pair of a mean and a variance, and the places.
        by_statistic = np.array([surface.at(places) for surface in self._surfaces])
        mean, surface_variance = by_statistic.transpose(1, 2, 0)
        return mean, surface_variance

    def _build_prediction(self, places: Floats, mean: Floats, surface_variance: Floats) -> Prediction:
        """Return the prediction for the values of the surfaces. The module's docstring lists the five parts."""
        # Parts 1 and 3: the covariance of single groups. The factor `_overlap` turns it into that of their means.
        covariance = self._scatter.covariance(places)
        run_variance = np.diagonal(covariance, axis1=1, axis2=2)
        excess = np.maximum(self._unexplained_variance - run_variance, 0)
        if excess.any():
            covariance += _build_covariance(excess, self._group_correlation)
        covariance *= self._overlap

        # Parts 2, 4 and 5: the error of the surfaces, the resolution, and the error of measurement.
        covariance += _build_covariance(surface_variance, self._surface_correlation)
        diagonal = np.arange(len(self.observed))
        covariance[:, diagonal, diagonal] += self._resolution + self.error
        return Prediction(mean, covariance)


def rounding_of(values: Floats) -> Floats:
    """Return the variance of the rounding of each column. A value such as 4 or 0.5 counts as two digits.

    >>> np.sqrt(12 * rounding_of(np.array([[4.29, 4, 120, 1 / 3], [4.3, np.nan, 7, 0]]))).round(9).tolist()
    [0.01, 0.1, 1.0, 0.0]
    """
    values = np.abs(np.nan_to_num(values))
    # Find the largest power of ten that divides all values of a column, and leaves two digits of the largest value.
    steps = np.zeros(values.shape[1])
    for step in 10.0 ** np.arange(-9, 1):
        is_multiple = (np.abs(values / step - np.round(values / step)) < 1e-6).all(axis=0)
        leaves_two_digits = values.max(axis=0) >= 9.999 * step  # ten steps, apart from rounding errors
        steps[is_multiple & leaves_two_digits] = step
    return steps**2 / 12  # the variance of an error that is uniform over one step


def _build_covariance(variances: Floats, correlations: Floats) -> Floats:
    """Return a covariance matrix for each row of `variances`. All have the same correlations."""
    spread = np.sqrt(variances)
    return correlations * spread[:, :, None] * spread[:, None, :]


def _compute_resolution(runs: Floats, groups: Floats, counts: Floats) -> Floats:
    """Return the least variance of the mean of each statistic."""
    spread = np.nanstd(runs, axis=0)
    magnitude = np.nanmax(np.abs(np.vstack([runs, groups])), axis=0)
    # A constant statistic has no spread, so its magnitude serves as its unit, or 1 if it is always zero.
    unit_if_constant = np.where(magnitude > 0, magnitude, 1)
    unit = np.where(spread > 1e-9 * magnitude, spread, unit_if_constant)
    # The mean of n whole numbers moves in steps of 1/n. A normal density with the variance 1 / (2 pi n²) has the
    # height n, which puts the probability 1 on one step. A setting that always gives the observed number can
    # therefore not win by an arbitrary factor.
    is_whole = (np.nan_to_num(np.vstack([runs, groups])) % 1 == 0).all(axis=0)
    step_variance = np.where(is_whole, 1 / (2 * np.pi * counts**2), 0.0)
    least: Floats = (_RESOLUTION * unit) ** 2 + step_variance
    return least
