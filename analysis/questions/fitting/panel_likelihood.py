"""The likelihood of a panel: the answers of single persons, for a deterministic model.

Each answer has an independent error. If the first wave gives the initial opinions, the runs inherit its errors, and
carry them to all later waves. The residuals of one person then have the covariance ``error² (I + share G)``.

* G is the covariance that errors of the size 1 in the first wave cause in the later waves, averaged over the persons.
  Runs with slightly shifted initial opinions measure it.
* The share is 0 if the first wave is exact, and 1 if it is as noisy as the others. The correlation of the later waves
  shows which is the case. With only one later wave, all shares are equally likely.

The likelihood of the parameters has no determinant of this covariance, as in total least squares. With it, the fit
would favour rules that forget the first wave.
"""

from collections.abc import Iterator
from functools import partial

import numpy as np
from numpy.typing import NDArray
from scipy.special import chdtri, fdtrc, logsumexp, softmax

from .likelihood import rounding_of
from .measurement import ADVICE, Measurement
from .posterior import Posterior
from .surface import Floats, Surface

__all__ = ["PanelLikelihood"]

# A place is a point of the unit cube, with a coordinate from 0 to 1 for each free parameter.

_SHARES = (0.0, 0.5, 1.0)  # the values of the share in the formula above that are tried
_MAX_BATCH_ANSWERS = 500_000  # predicted answers that exist at the same time
# With these degrees of freedom in the test of fit, the user's error need only be right within about a fifth.
_FREEDOM_OF_GIVEN_ERROR = 50


class PanelLikelihood:
    """The likelihood of the answers of all groups, at each place of the unit cube.

    Parameters
    ----------
    places : (points, parameters)
    values : (points, runs, statistics)
        The opinions of a run, and their changes for each unit by which further runs shift the initial opinions.
    answers : (persons, waves)
        The answers of the persons of all groups; NaN for a gap.
    columns : (persons, waves)
        The number of the statistic that predicts each answer.
    error
        The standard deviation of the error of one answer; None to estimate it.
    """

    def __init__(
        self, places: Floats, values: Floats, answers: Floats, columns: NDArray[np.intp], error: float | None
    ) -> None:
        is_filled = np.isfinite(answers)
        self._is_filled = is_filled
        self._answers = np.nan_to_num(answers)
        self._columns = columns
        self._given_error = error
        # the number of answers for each statistic, and their mean
        self.counts = np.bincount(columns[is_filled]).astype(float)
        self.observed: Floats = np.bincount(columns[is_filled], answers[is_filled]) / self.counts
        self._answer_count = int(is_filled.sum())
        self._freedom = self._answer_count - places.shape[1]
        # Persons who answered in the same waves share a covariance matrix. Each pair has masks of waves and of persons.
        self._patterns = [(waves, (is_filled == waves).all(axis=1)) for waves in np.unique(is_filled, axis=0)]

        # The small second term keeps the variance positive for answers that are not rounded.
        filled_answers = answers[is_filled]
        self._rounding_variance = float(
            rounding_of(filled_answers[:, None])[0] + (1e-6 * filled_answers.std() + 1e-12) ** 2
        )
        self._least_variance = max(self._rounding_variance, (error or 0) ** 2)

        # Only the points at which all runs have all statistics are used.
        self._places = places
        self._is_complete = np.asarray(np.isfinite(values).all(axis=(1, 2)))
        complete_values = values[self._is_complete]
        self._fit_surface(places[self._is_complete], opinions=complete_values[:, 0])
        self._estimate_inherited_errors(changes=complete_values[:, 1:, columns] * is_filled)
        self._weigh_shares(places.shape[1])

    def _fit_surface(self, places: Floats, opinions: Floats) -> None:
        """Prepare the interpolation of the simulated opinions, (points, statistics), between the points."""
        self._means = opinions
        self._spread = float(np.sqrt(opinions.var(axis=0).mean()))
        # A surface for each statistic would be slow. One surface is fitted to the first principal component of the
        # opinions. Its method `shares` gives each point a weight at a place, and these weights serve all statistics.
        vectors, singular_values, _ = np.linalg.svd(opinions - opinions.mean(axis=0), full_matrices=False)
        first_component = vectors[:, 0] * singular_values[0]
        self._surface = Surface(places, first_component, noise=np.zeros(len(opinions)))

    def _estimate_inherited_errors(self, changes: Floats) -> None:
        """Estimate how errors in the first wave affect the later waves, from the changes in the shifted runs.

        `changes` has the axes points (p), shifted runs (k), persons (i) and waves (t, s), and is 0 at gaps.
        """
        is_filled = self._is_filled
        # G is the mean product of the changes in two waves, over the shifted runs and the persons with both answers.
        persons_with_both = is_filled.T.astype(float) @ is_filled
        pair_counts = np.maximum(persons_with_both, 1) * max(changes.shape[1], 1)
        self._carried_covariance = np.einsum("pkit,pkis->pts", changes, changes) / pair_counts

        # Errors of the size 1 in the first wave add `_inherited_variance` to the variance of the sum of all answers.
        # It is at least the variance that results if each person keeps its first error in all its answers.
        if changes.size:
            measured_variance = (changes.sum(axis=(2, 3)) ** 2).mean()
            variance_if_kept = (is_filled.sum(axis=1) ** 2).sum()
            self._inherited_variance = max(measured_variance, variance_if_kept)
        else:
            self._inherited_variance = 0
        # Without shifted runs, the first wave counts as exact, so only the share 0 is tried.
        self._shares = _SHARES if changes.size else _SHARES[:1]

    def _weigh_shares(self, parameter_count: int) -> None:
        """Find how likely each share is, choose the most likely one, and set the variance of an answer's error."""
        best_places = np.array([self._find_best_place(share, parameter_count) for share in self._shares])
        at_best = [
            self._measure_distance(place[None], share)
            for place, share in zip(best_places, self._shares, strict=True)
        ]
        # The shares are compared at one common place, the best place of the middle share. The residuals are then the
        # same for all shares, and only their covariance differs. `_share_logs` has the log likelihood of each share.
        common_place = best_places[len(best_places) // 2]
        at_common = [self._measure_distance(common_place[None], share) for share in self._shares]
        least_distance = self._answer_count * self._rounding_variance
        self._share_logs = np.array(
            [
                -self._answer_count / 2 * np.log(distance[0] + least_distance) - half_log_det[0]
                for distance, _, half_log_det in at_common
            ]
        )
        # The offsets shift the likelihood of each share, so that its maximum is the value at the common place.
        best_logs = [
            self._convert_distance_to_log(distance, surface_error)[0]
            for distance, surface_error, _ in at_best
        ]
        self._offsets = self._share_logs - np.array(best_logs)

        # The small term breaks a tie in favour of the larger share.
        likely_index = int((self._share_logs + 1e-6 * np.array(self._shares)).argmax())
        self._likely_share = self._shares[likely_index]
        if self._given_error is None:
            best_distance, _, _ = at_best[likely_index]
            variance = best_distance[0] / max(self._freedom, 1)
        else:
            variance = self._given_error**2
        self._variance = max(variance, self._least_variance)

    @property
    def measurement(self) -> Measurement:
        """The error of one answer, and the warnings about it."""
        error = float(np.sqrt(self._variance))
        is_estimated = self._given_error is None
        answer_spread = float(self._answers[self._is_filled].std())
        warnings = []
        if is_estimated and self._freedom < 3:
            warnings.append(
                f"The panel has too few answers to tell their error from the parameters. {ADVICE}"
            )
        elif is_estimated and error > max(answer_spread, self._spread):
            warnings.append(
                f"The estimated error of an answer, {error:.2g}, is greater than the differences between the answers. "
                f"The data cannot tell this error from a wrong model. {ADVICE}"
            )
        # Warn if the shares 0 and 1 both have a probability above a fifth.
        if len(self._shares) > 1 and softmax(self._share_logs)[[0, -1]].min() > 0.2:
            warnings.append(
                "The data cannot tell whether the first wave has errors, too. The intervals allow for both cases. "
                "More waves would decide it."
            )
        return Measurement(error, tuple(warnings))

    def log(self, places: Floats) -> Floats:
        """Return the logarithm of the likelihood at some places."""
        logs = np.array([self._compute_log_for_share(places, share) for share in self._shares])
        # The likelihood is the mean of the likelihoods of all shares.
        log_of_mean = logsumexp(logs + self._offsets[:, None], axis=0, b=1 / len(logs))
        # A place is practically impossible if runs at the nearest simulated point failed or were cut.
        squared_distances = ((places[:, None] - self._places) ** 2).sum(axis=2)  # (places, points)
        nearest = squared_distances.argmin(axis=1)
        penalty = np.where(self._is_complete[nearest], 0, -1e9)
        return np.asarray(log_of_mean + penalty)

    def marginals(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the mean and the variance of each observed mean, (places, statistics)."""
        point_weights, surface_error = self._surface.shares(places)
        wave_of_statistic = np.zeros(len(self.observed), dtype=int)
        _, wave_of_answer = np.nonzero(self._is_filled)
        wave_of_statistic[self._columns[self._is_filled]] = wave_of_answer

        covariance = self._build_covariance(point_weights, self._likely_share)
        variance_by_wave = np.diagonal(covariance, axis1=1, axis2=2) * self._variance
        sampling_variance = variance_by_wave[:, wave_of_statistic] / self.counts
        surface_variance = surface_error[:, None] / len(wave_of_statistic)
        return point_weights @ self._means, sampling_variance + surface_variance

    def draws(self, places: Floats, rng: np.random.Generator) -> Floats:
        """Return random answers without their correlations, one row for each place."""
        mean, variance = self.marginals(places)
        return rng.normal(mean, np.sqrt(variance))

    def misfit(self, places: Floats) -> Floats:
        """Return the distance of the data at some places, on the scale of a chi-squared distribution."""
        # An estimated error would explain any misfit. The test therefore uses the greatest plausible variance instead,
        # which is that between the answers plus that between the simulated points.
        greatest_variance = self._answers[self._is_filled].var() + self._spread**2 + self._least_variance
        distance, surface_error, _ = self._measure_distance(places, self._likely_share)
        variance = (greatest_variance if self._given_error is None else self._variance) + surface_error
        freedom = max(self._freedom, 1)
        # The ratio of variances has an F distribution. The result is the chi-squared value with the same upper tail.
        upper_tail = fdtrc(freedom, _FREEDOM_OF_GIVEN_ERROR, distance / variance / freedom)
        freedom_of_means = max(len(self.observed) - places.shape[1], 1)
        return np.asarray(chdtri(freedom_of_means, np.maximum(upper_tail, 1e-300)))

    def sum_variances(self, place: Floats, weights: Floats) -> Floats:
        """Return the variance of weighted sums of the means at one place. `weights` is (sums, statistics)."""
        # Each mean has an independent error. All means also share the errors of the first wave, of the surface and of
        # the rounding.
        _, surface_error = self._surface.at(place)
        inherited_variance = self._variance * self._inherited_variance / self._answer_count
        shared_variance = (inherited_variance + surface_error) / self._answer_count + self._rounding_variance
        independent_part = (weights**2) @ (self._variance / self.counts)
        shared_part = weights.sum(axis=1) ** 2 * shared_variance
        return np.asarray(independent_part + shared_part)

    def excess(self, places: Floats) -> Floats:
        """Return zeros, because the error explains all differences between groups."""
        return np.zeros(len(self.observed))

    def _find_best_place(self, share: float, parameter_count: int) -> Floats:
        """Return the place with the greatest likelihood for one share. A rough posterior is enough to find it."""
        log_likelihood = partial(self._compute_log_for_share, share=share)
        return Posterior.of(log_likelihood, parameter_count, enough=20, rng=np.random.default_rng(0)).best

    def _compute_log_for_share(self, places: Floats, share: float) -> Floats:
        """Return the log likelihood at some places, if the share is known."""
        distance, surface_error, _ = self._measure_distance(places, share)
        return self._convert_distance_to_log(distance, surface_error)

    def _convert_distance_to_log(self, distance: Floats, surface_error: Floats) -> Floats:
        """Return the log likelihood of a t distribution, in which the unknown variance is integrated out."""
        # The errors of the surface are not independent, so each answer gets their sum.
        least_distance = self._answer_count * (self._least_variance + surface_error)
        # Above the least distance, only the first term varies, as in a t distribution. Below it, the variance is known
        # to have its least value, and only the second term varies, as in a normal distribution.
        t_term = np.log(np.maximum(distance, least_distance))
        normal_term = np.minimum(distance / least_distance, 1)
        return np.asarray(-self._answer_count / 2 * (t_term + normal_term))

    def _build_covariance(self, point_weights: Floats, share: float) -> Floats:
        """Return the covariance of the residuals of one person for errors of the size 1, (places, waves, waves)."""
        # This is I + share G. G is interpolated between the points, which can make eigenvalues negative; they become 0.
        interpolated = np.tensordot(point_weights, self._carried_covariance, 1)
        eigenvalues, eigenvectors = np.linalg.eigh(interpolated)
        new_eigenvalues = 1 + share * np.maximum(eigenvalues, 0)
        return np.asarray((eigenvectors * new_eigenvalues[:, None]) @ eigenvectors.swapaxes(1, 2))

    def _measure_distance(self, places: Floats, share: float) -> tuple[Floats, Floats, Floats]:
        """Return three arrays with a value for each place.

        They are the squared Mahalanobis distance of the answers from their predictions, the variance of the surface's
        error, and half the log determinant of the answers' covariance.
        """
        point_weights, surface_error = self._surface.shares(places)
        distance, half_log_det = np.zeros((2, len(places)))
        for batch in self._split_into_batches(len(places)):
            predictions = point_weights[batch] @ self._means
            all_residuals = predictions[:, self._columns] - self._answers  # (places, persons, waves)
            covariance = self._build_covariance(point_weights[batch], share)
            for waves, persons in self._patterns:
                residuals = all_residuals[:, persons][:, :, waves]
                matrix = covariance[:, waves][:, :, waves]
                distance[batch] += ((residuals @ np.linalg.inv(matrix)) * residuals).sum(axis=(1, 2))
                _, log_det = np.linalg.slogdet(matrix)
                half_log_det[batch] += persons.sum() / 2 * log_det
        return distance, surface_error, half_log_det

    def _split_into_batches(self, place_count: int) -> Iterator[slice]:
        """Return slices that divide the places into batches, so that the arrays of a batch stay small."""
        # Each place needs an array of residuals, and a covariance matrix of the waves.
        _, wave_count = self._answers.shape
        entries_per_place = max(self._answers.size, wave_count**2)
        batch_size = max(_MAX_BATCH_ANSWERS // entries_per_place, 1)
        return (slice(start, start + batch_size) for start in range(0, place_count, batch_size))
