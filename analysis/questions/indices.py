"""Sensitivity indices: how much each parameter matters for a response, by the methods of Sobol, Morris and PAWN.

Each method chooses points in the unit cube, with one coordinate for each parameter, and computes indices from the
responses at these points. SALib does the calculations.

A response can depend on random numbers. The replicates of a point differ only in these numbers, and replicate k has the
same random numbers at all points. The indices are those of the mean over the replicates, which estimates the expected
response. Zhu and Sudret [1]_ compare this choice with the two others in the literature. To treat the random numbers as
a further parameter, each point would need its own random numbers. An index for each replicate, and their mean, would
also count the effects that parameters have only together with certain random numbers. `noise` shows how large these
effects are.

References
----------
.. [1] X. Zhu, B. Sudret, "Global sensitivity analysis for stochastic simulators based on generalized lambda surrogate
       models", Reliability Engineering & System Safety 214 (2021) 107815, doi:10.1016/j.ress.2021.107815.
"""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from math import nan
from typing import Any, ClassVar, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.special import ndtri, stdtrit
lazy from SALib.analyze import morris, pawn, sobol
lazy from SALib.sample import morris as morris_design
lazy from SALib.sample import sobol as sobol_design
lazy from scipy.stats import qmc

from ...core.errors import InputError

__all__ = ["METHODS", "Index", "Method", "Morris", "Noise", "Pawn", "Sobol", "estimated", "noise"]

Floats = NDArray[np.float64]

_CONFIDENCE = 0.95
_Z_SCORE = float(ndtri((1 + _CONFIDENCE) / 2))  # half of an interval's width, in standard errors


class Index(NamedTuple):
    """An index of each parameter.

    Parameters
    ----------
    value : (parameters,)
    margin : (parameters,)
        Half of the widths of the 95 % confidence intervals; NaN if the method has none for this index.
    """

    value: Floats
    margin: Floats


class Method(ABC):
    """A method of sensitivity analysis.

    Attributes
    ----------
    samples, least : int
        Default and smallest number of samples.
    resamples : int
        Number of resamples for intervals.
    needs_values : bool
        Whether `indices` needs the places of the values that the parameters had, and not the points themselves.
    names : dict
        The names of the indices, with their labels in figures.
    main : str
        The index that ranks the parameters.
    quantity : str
        What the indices measure.
    """

    samples: ClassVar[int]
    least: ClassVar[int]
    resamples: ClassVar[int] = 200
    needs_values: ClassVar[bool] = False
    names: ClassVar[Mapping[str, str]]
    main: ClassVar[str]
    quantity: ClassVar[str]

    @abstractmethod
    def points(self, parameters: int, samples: int, rng: np.random.Generator) -> Floats:
        """Return points in the unit cube, (n, parameters). More samples add points to those of fewer samples."""

    @abstractmethod
    def indices(
        self, points: Floats, responses: Floats, rng: np.random.Generator, resamples: int
    ) -> dict[str, Index]:
        """Return the indices by their names. `responses` (n,) has the response at each point."""


class Sobol(Method):
    """Shares of the variance of the response.

    `S1`, the first-order index, is the share that a parameter explains alone. `ST`, the total index, also includes its
    interactions with other parameters [1]_.

    References
    ----------
    .. [1] A. Saltelli, P. Annoni, I. Azzini, F. Campolongo, M. Ratto, S. Tarantola, "Variance based sensitivity
           analysis of model output. Design and estimator for the total sensitivity index", Computer Physics
           Communications 181 (2010) 259-270, doi:10.1016/j.cpc.2009.09.018.
    """

    samples = 512
    least = 2
    names: ClassVar = {"ST": "With interactions (ST)", "S1": "Alone (S1)"}
    main = "ST"
    quantity = "Share of the variance"

    def points(self, parameters: int, samples: int, rng: np.random.Generator) -> Floats:
        """Return pairs of random points, and after each pair its mixtures: one for each parameter."""
        _check_power_of_2(samples)
        problem = _describe_unit_cube(parameters)
        return np.asarray(sobol_design.sample(problem, samples, calc_second_order=False, seed=rng))

    def indices(
        self, points: Floats, responses: Floats, rng: np.random.Generator, resamples: int
    ) -> dict[str, Index]:
        """Return `S1` and `ST`. They are 0 if all responses are equal, for example without one of the replicates."""
        if np.ptp(responses) == 0:
            parameters = points.shape[1]
            return dict.fromkeys(self.names, Index(value=np.zeros(parameters), margin=np.zeros(parameters)))
        analysis = sobol.analyze(
            _describe_unit_cube(points.shape[1]),
            responses,
            calc_second_order=False,
            num_resamples=resamples,
            conf_level=_CONFIDENCE,
            seed=rng,
        )
        return {name: Index(analysis[name], analysis[f"{name}_conf"]) for name in self.names}


class Morris(Method):
    """Mean changes of the response when one parameter changes.

    The changes are relative to the whole range of the parameter: `mu_star` is in the unit of the response. `sigma` is
    their standard deviation. It is large if the effect is not linear, or depends on other parameters [1]_ [2]_.

    Parameters
    ----------
    grid
        Number of values that each parameter has, an even number.

    References
    ----------
    .. [1] M. D. Morris, "Factorial sampling plans for preliminary computational experiments", Technometrics 33 (1991)
           161-174, doi:10.1080/00401706.1991.10484804.
    .. [2] F. Campolongo, J. Cariboni, A. Saltelli, "An effective screening design for sensitivity analysis of large
           models", Environmental Modelling & Software 22 (2007) 1509-1518, doi:10.1016/j.envsoft.2006.10.004.
    """

    samples = 20
    least = 2
    needs_values = True
    names: ClassVar = {"mu_star": "Mean (mu*)", "sigma": "Standard deviation (sigma)"}
    main = "mu_star"
    quantity = "Change"

    def __init__(self, grid: int = 4) -> None:
        self.grid = grid

    def points(self, parameters: int, samples: int, rng: np.random.Generator) -> Floats:
        """Return paths through a grid. On each path, each parameter changes once."""
        return np.asarray(
            morris_design.sample(_describe_unit_cube(parameters), samples, num_levels=self.grid, seed=rng)
        )

    def indices(
        self, points: Floats, responses: Floats, rng: np.random.Generator, resamples: int
    ) -> dict[str, Index]:
        """Return `mu_star` and `sigma`."""
        parameters = points.shape[1]
        analysis = morris.analyze(
            _describe_unit_cube(parameters),
            points,
            responses,
            num_resamples=resamples,
            conf_level=_CONFIDENCE,
            num_levels=self.grid,
            seed=rng,
        )
        # SALib divides each change by the step of the grid, but a parameter with few values makes other steps. The
        # scale replaces SALib's step by the mean step that each parameter really made.
        paths = points.reshape(-1, parameters + 1, parameters)  # (paths, points of a path, parameters)
        steps_by_path = np.abs(np.diff(paths, axis=1)).sum(axis=1)
        mean_steps = steps_by_path.mean(axis=0)
        grid_step = self.grid / (2 * (self.grid - 1))  # the usual step in Morris's method
        scale = grid_step / mean_steps
        mean = scale * np.asarray(analysis["mu_star"])
        margin = scale * np.asarray(analysis["mu_star_conf"])
        sigma = scale * np.asarray(analysis["sigma"])
        return {"mu_star": Index(mean, margin), "sigma": Index(sigma, np.full(parameters, nan))}


class Pawn(Method):
    """Differences between distributions of the response.

    `PAWN` compares the distribution of all responses with the distribution if the parameter lies in a short interval.
    It is the median of the Kolmogorov-Smirnov distances, from 0 to 1, over the intervals [1]_. With few samples, it is
    greater than 0 even without an effect. `dummy` is therefore the index of a parameter that the model does not have.

    References
    ----------
    .. [1] F. Pianosi, T. Wagener, "Distribution-based sensitivity analysis from a generic input-output sample",
           Environmental Modelling & Software 108 (2018) 197-207, doi:10.1016/j.envsoft.2018.07.019.
    """

    samples = 512
    least = 64
    resamples = 50  # SALib also computes p-values, so these already take seconds
    names: ClassVar = {"PAWN": "PAWN index", "dummy": "Dummy without effect"}
    main = "PAWN"
    quantity = "Distance between distributions"
    intervals = 12  # if a parameter has 2, 3, 4 or 6 levels, no interval contains two of them

    def points(self, parameters: int, samples: int, rng: np.random.Generator) -> Floats:
        """Return random points that fill the ranges evenly."""
        _check_power_of_2(samples)
        return np.asarray(qmc.Sobol(parameters, rng=rng).random(samples))

    def indices(
        self, points: Floats, responses: Floats, rng: np.random.Generator, resamples: int
    ) -> dict[str, Index]:
        """Return `PAWN` and `dummy`."""
        n = len(points)
        # The dummy is the last column. It is always the same, so that the jackknife in `estimated` sees only the effect
        # of the replicates.
        points = np.column_stack([points, np.random.default_rng(0).random(n)])
        # SALib has no intervals for this method, so they come from a bootstrap.
        resampled_rows = rng.integers(n, size=(resamples, n))
        bootstrap = [self._compute_distances(points[rows], responses[rows]) for rows in resampled_rows]
        value = self._compute_distances(points, responses)
        margin = _Z_SCORE * np.std(bootstrap, axis=0, ddof=1)
        # The dummy's index is repeated for each real parameter.
        parameters = len(value) - 1
        dummy = Index(np.full(parameters, value[-1]), np.full(parameters, margin[-1]))
        return {"PAWN": Index(value[:-1], margin[:-1]), "dummy": dummy}

    def _compute_distances(self, points: Floats, responses: Floats) -> Floats:
        analysis = pawn.analyze(_describe_unit_cube(points.shape[1]), points, responses, S=self.intervals)
        return np.asarray(analysis["median"])


METHODS: Mapping[str, type[Method]] = {"sobol": Sobol, "morris": Morris, "pawn": Pawn}
"""The methods by their names."""


def estimated(
    method: Method, points: Floats, responses: Floats, rng: np.random.Generator
) -> dict[str, Index]:
    """Return the indices of the mean response.

    The intervals include two uncertainties: the choice of the points, by bootstrap, and the choice of the replicates'
    random numbers, by jackknife. With a single replicate, the second one is unknown and left out. With few replicates,
    it is itself uncertain. The intervals therefore use the t distribution, with the degrees of freedom of Welch and
    Satterthwaite.

    Parameters
    ----------
    method
    points : (n, parameters)
        The points that the method chose.
    responses : (n, replicates)
    """
    indices = method.indices(points, responses.mean(axis=1), rng, method.resamples)
    replicates = responses.shape[1]
    if replicates == 1:
        return indices

    # The jackknife leaves out one replicate at a time. It needs no intervals, so two resamples are enough.
    jackknife = []
    for replicate in range(replicates):
        other_replicates = np.delete(responses, replicate, axis=1)
        jackknife.append(method.indices(points, other_replicates.mean(axis=1), rng, resamples=2))

    widened = {}
    for name, (value, margin) in indices.items():
        estimates = [estimate[name].value for estimate in jackknife]
        replicate_variance = np.var(estimates, axis=0) * (replicates - 1)  # the jackknife's formula
        bootstrap_variance = (margin / _Z_SCORE) ** 2
        total_variance = bootstrap_variance + replicate_variance
        replicate_share = np.divide(
            replicate_variance, total_variance, out=np.zeros_like(total_variance), where=total_variance > 0
        )
        # In the formula of Welch and Satterthwaite, the variance from the bootstrap counts as exactly known.
        # The lower limit of the share prevents a division by zero.
        freedom = (replicates - 1) / np.maximum(replicate_share, 1e-3) ** 2
        t_quantile = stdtrit(freedom, (1 + _CONFIDENCE) / 2)
        widened[name] = Index(value, t_quantile * np.sqrt(total_variance))
    return widened


class Noise(NamedTuple):
    """Shares of variance that random numbers cause, from 0 to 1; NaN if there is only one replicate.

    Parameters
    ----------
    of_runs
        Share of the variance of single runs.
    of_means
        Share of the variance of the means over replicates, from which the indices are computed.
    """

    of_runs: float
    of_means: float


def noise(responses: Floats) -> Noise:
    """Return how much of the variance of responses (n, replicates) is noise.

    The variance has three components: the parameters, the random numbers, and effects that parameters have only
    together with certain random numbers. They follow from an analysis of variance with the factors point and replicate.
    The second component shifts all means equally, so only the third one disturbs the indices.

    >>> [round(share, 3) for share in noise(np.array([[1.0, 2.0], [3.0, 4.0], [5.0, 6.0]]))]
    [0.111, 0.0]
    """
    n, replicates = responses.shape
    if replicates == 1:
        return Noise(nan, nan)
    grand_mean = responses.mean()
    point_means = responses.mean(axis=1, keepdims=True)
    replicate_means = responses.mean(axis=0, keepdims=True)

    residuals = responses - point_means - replicate_means + grand_mean
    interaction_variance = float(np.sum(residuals**2)) / ((n - 1) * (replicates - 1))
    # The mean square between the points estimates replicates * parameter_variance + interaction_variance.
    between_points = float(np.var(point_means, ddof=1)) * replicates
    parameter_variance = max(between_points - interaction_variance, 0.0) / replicates
    # The variance of the replicates' means estimates replicate_variance + interaction_variance / n.
    replicate_variance = float(np.var(replicate_means, ddof=1)) - interaction_variance / n

    noise_variance = max(replicate_variance, 0.0) + interaction_variance
    return Noise(
        of_runs=noise_variance / (parameter_variance + noise_variance),
        of_means=min(interaction_variance / between_points, 1.0),
    )


def _describe_unit_cube(parameters: int) -> dict[str, Any]:
    """Return the description of the unit cube for SALib."""
    names = [str(number) for number in range(parameters)]
    return {"num_vars": parameters, "names": names, "bounds": [[0.0, 1.0]] * parameters}


def _check_power_of_2(samples: int) -> None:
    if samples & (samples - 1):  # this is 0 only if a single bit is set
        next_power = 2 ** samples.bit_length()
        raise InputError(
            f"samples={samples} must be a power of 2, because the points fill the ranges evenly only then",
            f"use {next_power // 2} or {next_power}",
        )
