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

import numpy as np
from numpy.typing import NDArray
from scipy.special import chdtri, fdtrc, logsumexp, softmax

from .likelihood import rounding_of
from .measurement import ADVICE, Measurement
from .posterior import Posterior
from .surface import Floats, Surface

__all__ = ["PanelLikelihood"]

_SHARES = (0.0, 0.5, 1.0)
_AT_ONCE = 500_000  # predicted answers that exist at the same time
_GIVEN = 50  # degrees of freedom in the test of fit: a given error need only be right within about a fifth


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
        self._filled = filled = np.isfinite(answers)
        self._answers = np.nan_to_num(answers)
        self._columns = columns
        self._given = error
        self.counts = np.bincount(columns[filled]).astype(float)
        self.observed: Floats = np.bincount(columns[filled], answers[filled]) / self.counts
        self._size = int(filled.sum())
        self._freedom = self._size - places.shape[1]
        self._patterns = [(waves, (filled == waves).all(axis=1)) for waves in np.unique(filled, axis=0)]

        complete = np.isfinite(values).all(axis=(1, 2))
        self._places = places
        self._complete = np.asarray(complete)
        values = values[complete]
        self._means = values[:, 0]
        # All opinions share the kernel of their first principal component, so the time grows only with their number.
        left, sizes, _ = np.linalg.svd(self._means - self._means.mean(axis=0), full_matrices=False)
        self._surface = Surface(places[complete], left[:, 0] * sizes[0], np.zeros(len(values)))
        self._spread = float(np.sqrt(self._means.var(axis=0).mean()))
        self._rounding = float(
            rounding_of(answers[filled][:, None])[0] + (1e-6 * answers[filled].std() + 1e-12) ** 2
        )
        self._least = max(self._rounding, (error or 0) ** 2)

        changes = values[:, 1:, columns] * filled
        pairs = np.maximum(filled.T.astype(float) @ filled, 1) * max(changes.shape[1], 1)
        self._carried = np.einsum("pkit,pkis->pts", changes, changes) / pairs
        # the first wave adds this variance to the sum of all answers; at least as if each person kept its error
        if_kept = (filled.sum(axis=1) ** 2).sum()
        self._inherited = max((changes.sum(axis=(2, 3)) ** 2).mean(), if_kept) if changes.size else 0
        self._shares = _SHARES if changes.size else _SHARES[:1]

        best = np.array([self._best(share, places.shape[1]) for share in self._shares])
        at_best = [self._distance(at[None], share) for at, share in zip(best, self._shares, strict=True)]
        # Each share has its best place. Only the form of the residuals at one common place says which share is right.
        common = [self._distance(best[len(best) // 2][None], share) for share in self._shares]
        least = self._size * self._rounding
        logs = [-self._size / 2 * np.log(distance[0] + least) - volume[0] for distance, _, volume in common]
        self._logs = np.array(logs)
        best_logs = [self._log(distance, surface_error)[0] for distance, surface_error, _ in at_best]
        self._offsets = self._logs - np.array(best_logs)

        likely = int((self._logs + 1e-6 * np.array(self._shares)).argmax())
        self._share = self._shares[likely]
        distance, _, _ = at_best[likely]
        self._estimate = distance[0] / max(self._freedom, 1)
        self._variance = max(self._estimate if error is None else error**2, self._least)

    @property
    def measurement(self) -> Measurement:
        """The error of one answer, and the warnings about it."""
        error = float(np.sqrt(self._variance))
        warnings = []
        if self._given is None and self._freedom < 3:
            warnings.append(
                f"The panel has too few answers to tell their error from the parameters. {ADVICE}"
            )
        elif self._given is None and error > max(float(self._answers[self._filled].std()), self._spread):
            warnings.append(
                f"The estimated error of an answer, {error:.2g}, is greater than the differences between the answers. "
                f"The data cannot tell this error from a wrong model. {ADVICE}"
            )
        if len(self._shares) > 1 and softmax(self._logs)[[0, -1]].min() > 0.2:
            warnings.append(
                "The data cannot tell whether the first wave has errors, too. The intervals allow for both cases. "
                "More waves would decide it."
            )
        return Measurement(error, tuple(warnings))

    def log(self, places: Floats) -> Floats:
        """Return the logarithm of the likelihood at some places."""
        logs = np.array([self._log(*self._distance(places, share)[:2]) for share in self._shares])
        nearest = ((places[:, None] - self._places) ** 2).sum(axis=2).argmin(axis=1)
        possible = np.where(self._complete[nearest], 0, -1e9)  # the runs there failed or were cut
        return np.asarray(logsumexp(logs + self._offsets[:, None], axis=0, b=1 / len(logs)) + possible)

    def marginals(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the mean and the variance of each observed mean, (places, statistics)."""
        shares, error = self._surface.shares(places)
        waves = np.zeros(len(self.observed), dtype=int)
        waves[self._columns[self._filled]] = np.nonzero(self._filled)[1]
        variance = np.diagonal(self._covariance(shares, self._share), axis1=1, axis2=2) * self._variance
        return shares @ self._means, variance[:, waves] / self.counts + error[:, None] / len(waves)

    def draws(self, places: Floats, rng: np.random.Generator) -> Floats:
        """Return random answers without their correlations, one row for each place."""
        mean, variance = self.marginals(places)
        return rng.normal(mean, np.sqrt(variance))

    def misfit(self, places: Floats) -> Floats:
        """Return the distance of the data at some places, on the scale of a chi-squared distribution."""
        # an estimated error explains any misfit, up to the differences between the answers and between the runs
        most = self._answers[self._filled].var() + self._spread**2 + self._least
        distance, error, _ = self._distance(places, self._share)
        variance = (most if self._given is None else self._variance) + error
        freedom = max(self._freedom, 1)
        beyond = fdtrc(freedom, _GIVEN, distance / variance / freedom)
        size = max(len(self.observed) - places.shape[1], 1)
        return np.asarray(chdtri(size, np.maximum(beyond, 1e-300)))

    def sum_variances(self, place: Floats, weights: Floats) -> Floats:
        """Return the variance of weighted sums of the means at one place. `weights` is (sums, statistics)."""
        shared = self._variance * self._inherited / self._size + self._surface.at(place)[1]
        shared = shared / self._size + self._rounding
        return np.asarray(weights**2 @ (self._variance / self.counts) + weights.sum(axis=1) ** 2 * shared)

    def excess(self, places: Floats) -> Floats:
        """Return zeros, because the error explains all differences between groups."""
        return np.zeros(len(self.observed))

    def _best(self, share: float, size: int) -> Floats:
        rng = np.random.default_rng(0)
        return Posterior.of(lambda at: self._log(*self._distance(at, share)[:2]), size, 20, rng).best

    def _log(self, distance: Floats, error: Floats) -> Floats:
        """Return the log likelihood of a t distribution, in which the unknown variance is integrated out."""
        # The errors of the surface are not independent, so each answer gets their sum.
        least = self._size * (self._least + error)
        # below its least value, the variance is known, and the likelihood is that of a normal distribution
        return np.asarray(
            -self._size / 2 * (np.log(np.maximum(distance, least)) + np.minimum(distance / least, 1))
        )

    def _covariance(self, shares: Floats, share: float) -> Floats:
        """Return the covariance of the residuals of one person for errors of the size 1, (places, waves, waves)."""
        sizes, axes = np.linalg.eigh(np.tensordot(shares, self._carried, 1))
        return np.asarray((axes * (1 + share * np.maximum(sizes, 0))[:, None]) @ axes.swapaxes(1, 2))

    def _distance(self, places: Floats, share: float) -> tuple[Floats, Floats, Floats]:
        """Return the squared Mahalanobis distance, the error of the surface, and half the log determinant."""
        shares, error = self._surface.shares(places)
        distance, volume = np.zeros((2, len(places)))
        for part in self._parts(len(places)):
            gaps = (shares[part] @ self._means)[:, self._columns] - self._answers
            covariance = self._covariance(shares[part], share)
            for waves, persons in self._patterns:
                residuals = gaps[:, persons][:, :, waves]
                matrix = covariance[:, waves][:, :, waves]
                distance[part] += (residuals @ np.linalg.inv(matrix) * residuals).sum(axis=(1, 2))
                volume[part] += persons.sum() / 2 * np.linalg.slogdet(matrix)[1]
        return distance, error, volume

    def _parts(self, number: int) -> Iterator[slice]:
        size = max(_AT_ONCE // max(self._answers.size, self._answers.shape[1] ** 2), 1)
        return (slice(start, start + size) for start in range(0, number, size))
