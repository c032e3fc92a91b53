"""Private losses: the loss function of each party, and the central optimum.

The loss of a party is the sum of the losses of its samples, divided by the mean number of samples per party, plus a
penalty for large coefficients. The mean of all parties' losses is therefore the usual loss of a fit to all samples.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property

import numpy as np
from scipy.optimize import minimize, root
from scipy.sparse import csr_array

from ...agents.optimisation.losses import Loss
from ...core.array_types import Flags, Indices, Values
from ...core.errors import InputError
from ...core.party_calls import call_for_each_party, takes_arrays
from .data_sets import Samples

__all__ = ["Optimum", "PrivateLosses"]


_FLAT = 1e-10  # smallest curvature at a unique minimum, as a share of the greatest
_APART = 0.01  # distance between two minima, as a share of their size
_ROUNDING = 1e-14
_MOST_ITERATIONS = 1000


@dataclass(frozen=True, eq=False)
class Optimum:
    """The best coefficients, (coefficients,), and their mean loss."""

    coefficients: Values
    loss: float


@dataclass(frozen=True, eq=False)
class PrivateLosses:
    """The loss functions of n parties. Each contains `ridge` times half of the sum of the squared coefficients.

    Examples
    --------
    Two parties have the numbers 0 and 4. The best common number is their mean.

    >>> from accord.agents.optimisation.losses.quadratic import Quadratic
    >>> samples = Samples(np.ones((2, 1)), np.array([0.0, 4.0]), np.array([0, 1]))
    >>> PrivateLosses(samples, 2, Quadratic()).optimum()
    Optimum(coefficients=array([2.]), loss=2.0)
    """

    samples: Samples
    n: int
    loss: Loss
    ridge: float = 0.0

    @cached_property
    def _sums(self) -> csr_array:
        """The matrix that adds the values of each party's samples, and divides them by the mean number of samples."""
        size = len(self.samples.targets)
        return csr_array(
            (np.full(size, self.n / size), (self.samples.owners, np.arange(size))), shape=(self.n, size)
        )

    @cached_property
    def _squares(self) -> Values:
        """The sum over each party's samples of the outer products of the features, (n, coefficients, coefficients)."""
        features = self.samples.features
        width = features.shape[1]
        products = np.einsum("ij,ik->ijk", features, features).reshape(len(features), -1)
        return np.asarray(self._sums @ products).reshape(self.n, width, width)

    @cached_property
    def curvature(self) -> float:
        """An upper bound on the curvature of all parties' losses; it is exact for quadratic losses."""
        steepest = float(np.linalg.eigvalsh(self._squares)[:, -1].max())
        return self.loss.greatest_curvature * steepest + self.ridge

    def _apply_loss(self, name: str, predicted: Values) -> Values:
        """Return the result of a method of the loss, such as "slope", for each sample."""
        _, targets, owners = self.samples
        method: Callable[[Values, Values], Values] = getattr(self.loss, name)
        if takes_arrays(self.loss, name):
            return method(predicted, targets)

        def apply(samples: Indices) -> Values:
            return method(predicted[samples], targets[samples])

        return call_for_each_party(method, owners, apply, float)

    def gradient(self, points: Values) -> Values:
        """Return the gradient of each party's loss at its own point, (n, coefficients)."""
        features, _, owners = self.samples
        predicted = np.einsum("ij,ij->i", features, points[owners])
        slopes = self._apply_loss("slope", predicted)[:, None] * features
        gradients: Values = np.asarray(self._sums @ slopes) + self.ridge * points
        return gradients

    def scale_gradients(self, point: Values) -> tuple[Values, float]:
        """Return each party's gradient at a common point, (n, coefficients), and the greatest curvature.

        Both are divided by the mean curvature, as in Newton's method. The gradients then have the units of the
        coefficients, so that a large feature cannot hide an error in the coefficient of a small one.
        """
        curvatures = self.loss.greatest_curvature * self._squares + self.ridge * np.eye(len(point))
        inverse = np.linalg.inv(curvatures.mean(axis=0))
        gradients = self.gradient(np.broadcast_to(point, (self.n, len(point))))
        greatest_curvature = np.linalg.eigvals(inverse @ curvatures).real.max()
        return gradients @ inverse, float(greatest_curvature)

    def values(self, points: Values) -> Values:
        """Return the loss of each party at its own point, (n,)."""
        features, _, owners = self.samples
        losses = self._apply_loss("value", np.einsum("ij,ij->i", features, points[owners]))
        penalties: Values = self.ridge / 2 * np.einsum("ij,ij->i", points, points)
        totals: Values = np.asarray(self._sums @ losses)
        return totals + penalties

    def mean(self, point: Values) -> float:
        """Return the mean loss of all parties at a common point."""
        return float(self.values(np.broadcast_to(point, (self.n, len(point)))).mean())

    def minimum(self, slopes: Values, strengths: Values, centres: Values) -> Values:
        """Return the point x where each party's loss + slope x + strength (x - centre)² / 2 is least.

        Parameters
        ----------
        slopes, centres : (n, coefficients)
        strengths : (n, 1)

        Notes
        -----
        Newton's method with an upper bound on the curvature always converges [1]_. For quadratic losses, it needs one
        iteration.

        References
        ----------
        .. [1] D. Böhning, B. G. Lindsay, "Monotonicity of quadratic-approximation algorithms", Annals of the Institute
               of Statistical Mathematics 40 (1988) 641-663, doi:10.1007/BF00049423.
        """
        width = centres.shape[1]
        bound = self.loss.greatest_curvature * self._squares
        inverse = np.linalg.inv(bound + (self.ridge + strengths)[:, :, None] * np.eye(width))
        points = centres
        for _ in range(_MOST_ITERATIONS):
            slope = self.gradient(points) + slopes + strengths * (points - centres)
            change = np.einsum("ijk,ik->ij", inverse, slope)
            points = points - change
            if not (np.abs(change) > _ROUNDING * np.maximum(np.abs(points), 1)).any():
                break
        return points

    def of(self, parties: Flags) -> PrivateLosses:
        """Return the losses of some parties, which get the numbers 0, 1 and so on. The losses stay the same."""
        features, targets, owners = self.samples
        kept = parties[owners]
        number = np.cumsum(parties) - 1
        part = Samples(features[kept], targets[kept], number[owners[kept]])
        some = replace(self, samples=part, n=int(parties.sum()))
        some.__dict__["_sums"] = self._sums[parties][:, kept]  # they keep their scale
        return some

    def optimum(self) -> Optimum:
        """Return the coefficients with the least mean loss of all parties.

        Raises
        ------
        InputError
            If there is no minimum, or if several coefficients are equally good.
        """
        features, targets, _ = self.samples
        weights = np.asarray(self._sums.sum(axis=0)) / self.n
        width = features.shape[1]
        if not self.ridge and not self.loss.has_minimum(features, targets):
            raise InputError(
                f"loss={self.loss} has no minimum for these data, because some coefficients separate the two "
                "classes perfectly",
                "use ridge=0.01, or data in which the classes overlap",
                changes=[("ridge", 0.01)],
            )

        def slope(point: Values) -> Values:
            slopes = weights * self._apply_loss("slope", features @ point)
            gradient: Values = slopes @ features + self.ridge * point
            return gradient

        def curvature(point: Values) -> Values:
            curvatures = weights * self._apply_loss("curvature", features @ point)
            hessian: Values = (curvatures[:, None] * features).T @ features + self.ridge * np.eye(width)
            return hessian

        middle = np.linalg.lstsq(features, targets, rcond=None)[0]
        reach = 1 + float(np.linalg.norm(middle))
        # if several coefficients are equally good, the search finds different ones from opposite sides
        one, other = (
            minimize(
                self.mean,
                start,
                jac=slope,
                hess=curvature,
                method="trust-exact",
                options={"initial_trust_radius": reach, "max_trust_radius": 1000 * reach},
            ).x
            for start in (np.zeros(width), 2 * middle)
        )
        bends = np.linalg.eigvalsh(curvature(one))
        if not bends[0] > _FLAT * bends[-1] or np.abs(one - other).max() > _APART * reach:
            raise InputError(
                f"several coefficients have the same least loss={self.loss}, because the honest parties have too "
                "few samples, features that depend on each other, or features as large as years or incomes",
                "use more samples, fewer features, ridge=0.01, or for large features data=file(path=..., "
                "standardise=true)",
                changes=[("ridge", 0.01)],
            )
        exact = root(slope, one, jac=curvature, tol=_ROUNDING).x
        return Optimum(exact, self.mean(exact))
