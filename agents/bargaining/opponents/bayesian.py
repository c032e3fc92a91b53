"""Learn the rival's weights and values by Bayes' rule, assuming that it concedes steadily.

**Model.** The rival's utility is a weighted sum of the values of all issues. With n issues, the hypotheses about the
weight of an issue are ``2 r / (n (n + 1))`` for its rank r from 1 to n. The hypotheses about the values of an issue are
triangles: one level is the best, and the values fall linearly to 0 on both sides. If the levels have no order, one
level has the value 1 and all others 0. Each new offer changes the probabilities of the hypotheses. The utility of the
k-th new offer is assumed to be normally distributed around ``1 - concession (k - 1)``, with the standard deviation
`sigma`. The estimate is the expected utility.
**Assumptions.** The rival's utility is additive, and its new offers are worth less and less to it. The hypotheses about
each issue are updated separately, with expected values for all other issues (the scalable version). Repeated offers do
not count.
**Accuracy.** If the values of each issue have a single peak, the model finds the rival's preferences from fewer offers
than the frequency model. If the values of ordered levels are arbitrary, as in the domain `random`, the frequency model
is better.
**Cost.** One update of all hypotheses for each new offer.
**Names.** Bayesian learning, scalable Bayesian model.

References
----------
.. [1] K. Hindriks, D. Tykhonov, "Opponent modelling in automated multi-issue negotiation using Bayesian learning",
       AAMAS 2008, 331-338.
"""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, PositiveFloat

from ....core.fields import Proportion
from ..outcomes import Issue, Space
from . import OpponentModel

__all__ = ["Bayesian"]

Floats = NDArray[np.float64]

_MIN_PROBABILITY = np.finfo(float).tiny
_MAX_PEAKS = 11  # greatest number of triangles for an issue


class Bayesian(OpponentModel):
    """Learn the rival's weights and values by Bayes' rule."""

    concession: Proportion = Field(
        0.003,
        title="Assumed concession per offer (utility)",
        description="utility that the rival is assumed to concede with each new offer",
    )
    sigma: PositiveFloat = Field(
        0.25,
        title="Assumed noise σ of offers (utility)",
        description="standard deviation of the rival's utility from its assumed value",
    )
    _belief: _Belief | None = None

    def estimate(self, space: Space, heard: Sequence[int], outcomes: NDArray[np.intp]) -> Floats:
        """Return the expected utility of each outcome for the rival."""
        belief = self._belief
        if (
            belief is None
            or belief.issues != space.issues
            or belief.heard != list(heard[: len(belief.heard)])
        ):
            belief = self._belief = _Belief(space)

        for offer in heard[len(belief.heard) :]:
            if offer not in belief.heard:
                belief.update(space.levels(offer), self.concession, self.sigma)
            belief.heard.append(offer)
        return sum(
            (values[column[outcomes]] for values, column in zip(belief.expected, space.columns, strict=True)),
            start=np.zeros(len(outcomes)),
        )


class _Belief:
    """The probabilities of all hypotheses after some offers."""

    def __init__(self, space: Space) -> None:
        issues = len(space.issues)
        self.issues = space.issues
        self.heard: list[int] = []
        self._updates = 0

        self._weights = 2 * np.arange(1, issues + 1) / (issues * (issues + 1))
        self._weight_beliefs = np.full((issues, issues), 1 / issues)  # probabilities, (issues, weights)
        self._shapes = [
            _build_shapes(issue, levels) for issue, levels in zip(space.issues, space.shape, strict=True)
        ]
        self._shape_beliefs = [np.full(len(shapes), 1 / len(shapes)) for shapes in self._shapes]

    def update(self, levels: Sequence[int], concession: float, sigma: float) -> None:
        """Update all probabilities after a new offer with the given level of each issue."""
        target = max(1 - concession * self._updates, 0.0)
        self._updates += 1

        worth = [shapes[:, level] for shapes, level in zip(self._shapes, levels, strict=True)]
        values = np.array(
            [belief @ by_shape for belief, by_shape in zip(self._shape_beliefs, worth, strict=True)]
        )
        weights = self._weight_beliefs @ self._weights
        others = weights @ values - weights * values  # expected utility from the other issues

        self._weight_beliefs = _compute_posterior(
            self._weight_beliefs, target - others[:, None] - values[:, None] * self._weights, sigma
        )
        self._shape_beliefs = [
            _compute_posterior(belief, target - other - weight * by_shape, sigma)
            for belief, other, weight, by_shape in zip(
                self._shape_beliefs, others, weights, worth, strict=True
            )
        ]

    @property
    def expected(self) -> list[Floats]:
        """For each issue, the expected value of each level, multiplied by the expected weight."""
        weights = self._weight_beliefs @ self._weights
        issues = zip(weights / weights.sum(), self._shape_beliefs, self._shapes, strict=True)
        return [weight * (belief @ shapes) for weight, belief, shapes in issues]


def _compute_posterior(prior: Floats, error: Floats, sigma: float) -> Floats:
    """Return the probabilities after an observation that differs by `error` from the value of each hypothesis."""
    squares = error**2
    likely = prior * np.exp((squares.min(axis=-1, keepdims=True) - squares) / (2 * sigma**2))
    # with a small sigma, all probabilities could otherwise become 0 if the rival changes its mind
    likely = np.maximum(likely, _MIN_PROBABILITY)
    found: Floats = likely / likely.sum(axis=-1, keepdims=True)
    return found


def _build_shapes(issue: Issue, levels: int) -> Floats:
    """Return the value of each level for each hypothesis, (hypotheses, levels)."""
    if not issue.is_ordered:
        return np.eye(levels)
    places = np.arange(levels)
    peaks = np.unique(np.linspace(0, levels - 1, min(levels, _MAX_PEAKS)).round())[:, None]
    below = places / np.maximum(peaks, 1)
    above = (levels - 1 - places) / np.maximum(levels - 1 - peaks, 1)
    return np.where(places == peaks, 1.0, np.where(places < peaks, below, above))
