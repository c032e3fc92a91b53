"""Games in which parties of the same role are interchangeable, and their equilibria.

A *profile* counts the parties that play each strategy. A *mixture* has the share of each strategy within its role, and
each party draws its strategy from it independently. A mixture is a Nash equilibrium if no party gains by another
strategy. The solver finds these mixtures by Newton's method on each support, which is the set of the strategies in use.
It classifies them by the replicator dynamics [1]_, in which a strategy spreads if it earns more than its role's mean.

References
----------
.. [1] P. D. Taylor, L. B. Jonker, "Evolutionary stable strategies and game dynamics", Mathematical Biosciences 40
       (1978) 145-156, doi:10.1016/0025-5564(78)90077-9.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import combinations, islice
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy.special import gammaln

__all__ = ["Equilibrium", "Floats", "Game"]

Floats = NDArray[np.float64]

_SUPPORTS = 1_000  # of the smallest supports, this many are all tried
_ROUNDING = 1e-9  # smaller relative differences are rounding errors
_SMALLEST = 1e-6  # the smallest share in an equilibrium
_GRID = np.sin(np.linspace(0, np.pi / 2, 402)) ** 2  # the shares at which a pair of strategies is compared
_MUTANTS = 1e-4  # the dynamics keep each strategy at this share or above
_NEAR = 0.05  # a path of the dynamics has reached an equilibrium if no share differs by more
_PATHS = 200


class Equilibrium(NamedTuple):
    """A mixture at which no party gains by switching.

    After a small disturbance, the dynamics return to a "stable" equilibrium, can leave an "unstable" one, and do
    neither at a "neutral" one. `welfare` is the gain of all parties, as a share of their gain if all are honest.
    """

    kind: str
    shares: Floats
    welfare: float


class Game:
    """A payoff table for each replicate.

    Parameters
    ----------
    roles : (m,) array
        The role of each strategy, ascending from 0.
    counts : (profiles, m) array
        All profiles.
    gains : (replicates, profiles, m) array
        The mean gain of the parties that play each strategy. It is ignored if there are none.
    totals : (replicates, profiles) array
        The gain of all parties together.
    honest : (replicates,) array
        The same if all are honest.
    has_same_seats : bool
        Whether all replicates happen to give each strategy to the same parties.
    """

    def __init__(
        self,
        roles: Any,
        counts: Any,
        gains: Floats,
        totals: Floats,
        honest: Floats,
        *,
        has_same_seats: bool = False,
    ) -> None:
        self._has_same_seats = has_same_seats
        self.roles, self.counts, self.gains = np.asarray(roles), np.asarray(counts), gains
        self._totals, self._honest = totals, honest
        # multiplying by this matrix adds up the values within each strategy's role
        self._same = np.equal.outer(self.roles, self.roles).astype(float)
        # the solver needs the payoffs by the profile of the other parties
        profile, strategy = np.nonzero(self.counts)
        others = self.counts[profile] - np.eye(len(self.roles))[strategy]
        self._others, rows = np.unique(others, axis=0, return_inverse=True)
        table = np.zeros((len(gains), *self._others.shape))
        table[:, rows.ravel(), strategy] = gains[:, profile, strategy]
        self._payoffs = table
        self._advantages = table - table[..., self._same.argmax(axis=0)]  # over the role's first strategy
        self._rounding = _ROUNDING * np.abs(table).max()
        self._mean = np.full((1, len(gains)), 1 / len(gains))

    @property
    def matters(self) -> bool:
        """Whether the choice of a strategy changes a party's mean gain in any profile."""
        return bool(self._tables(self._mean).any())

    @property
    def varies(self) -> bool:
        """Whether the advantage of a strategy differs between the replicates."""
        return not np.allclose(self._advantages, self._advantages[0], atol=self._rounding)

    @property
    def is_deterministic(self) -> bool:
        """Whether the replicates show that chance affects no gain. A single replicate, or a single seating, cannot."""
        if len(self.gains) == 1 or self._has_same_seats:
            return False
        return not self.varies and np.allclose(
            self._totals, self._totals[0], rtol=_ROUNDING, atol=self._rounding
        )

    def payoffs(self, mixture: Floats) -> Floats:
        """Return the expected gain of each strategy if all other parties draw theirs from a mixture."""
        return np.asarray(self._chances(mixture, self._others) @ self._payoffs.mean(axis=0))

    def errors(self, point: Equilibrium) -> tuple[Floats, float]:
        """Return the standard errors of the payoffs and of the welfare, if the shares of an equilibrium are given."""
        payoffs = self._chances(point.shares, self._others) @ self._payoffs
        misses = self._totals @ self._chances(point.shares, self.counts) - point.welfare * self._honest
        relative_misses = misses / (self._honest.mean() or np.nan)
        errors = pd.DataFrame(np.column_stack([payoffs, relative_misses])).sem().to_numpy()
        return errors[:-1], float(errors[-1])

    def equilibria(self) -> tuple[list[Equilibrium], Floats]:
        """Return the equilibria of the mean table, and the share of random starts that the dynamics lead to each.

        These shares are the basins of attraction. If their sum is below 1, some paths did not converge. Where a whole
        range of mixtures is in equilibrium, one of them stands for the range.
        """
        table, ends = self._tables(self._mean)[0], self._paths()
        survivors = np.where(ends > 20 * _MUTANTS, ends, 0)
        starts = np.vstack([self._random_starts(400), survivors / (survivors @ self._same)])
        (found,) = self._solved(self._mean, starts, ranges=True)
        if not found:
            return [], np.empty(0)
        shares = np.array([point.shares for point in found])
        is_isolated = self._classified(shares, table[None])[1]
        distances = np.abs(ends[:, None] - shares).max(axis=2)
        # A path can end anywhere in a range of equilibria. It counts for the widest range that has its strategies.
        regrets = self._excess(ends, self._chances(ends, self._others) @ table).max(axis=1)
        is_in_range = ((survivors > 0)[:, None] <= (shares > 0)).all(axis=2) & ~is_isolated
        is_in_range &= regrets[:, None] <= 0.001 * np.ptp(table)
        distances = np.where(is_in_range, _MUTANTS / (shares > 0).sum(axis=1), distances)
        reached = distances.argmin(axis=1)[distances.min(axis=1) < _NEAR]
        basins = np.bincount(reached, minlength=len(found)) / _PATHS
        kept = [place for place in np.argsort(-basins, kind="stable") if basins[place] or is_isolated[place]]
        return [found[place] for place in kept], basins[kept]

    def resampled(self) -> list[list[Equilibrium]]:
        """Return the isolated equilibria of the mean table, followed by those of each resample of the replicates."""
        (whole,) = self._solved(self._mean, self._random_starts(400))
        starts = np.vstack([self._random_starts(16), *(point.shares for point in whole)])
        return [whole, *self._solve_resamples(starts, ranges=False)]

    def follow_in_resamples(self, points: Sequence[Equilibrium]) -> list[list[Equilibrium]]:
        """Return for each resample of the replicates the equilibria that a search from these points finds."""
        if not points or not self.varies:
            return []
        return self._solve_resamples(np.array([point.shares for point in points]), ranges=True)

    def _solve_resamples(self, starts: Floats, *, ranges: bool) -> list[list[Equilibrium]]:
        size, draws = len(self.gains), int(np.clip(200_000 // len(self._others), 100, 1_000))
        resamples = np.random.default_rng(0).multinomial(size, [1 / size] * size, draws) / size
        weights, places = np.unique(resamples, axis=0, return_inverse=True)
        batch = 1 + 1_000_000 // (len(starts) * len(self._others))  # limits the memory
        found = []
        for first in range(0, len(weights), batch):
            found += self._solved(weights[first : first + batch], starts, ranges)
        return [found[place] for place in places.ravel()]

    def _tables(self, weights: Floats) -> Floats:
        """Return the advantages for each row of weights of the replicates, (rows, profiles of the others, m)."""
        tables = np.tensordot(weights, self._advantages, 1)
        return np.where(np.abs(tables) > self._rounding, tables, 0)

    def _chances(self, mixtures: Floats, counts: NDArray[Any]) -> Floats:
        """Return the multinomial probability of each row of counts under each mixture."""
        ways = (gammaln(counts @ self._same + 1) / self._same.sum(axis=0) - gammaln(counts + 1)).sum(axis=1)
        # a share of 0 gets a finite logarithm, because counts can be 0, but one whose exponential is exactly 0
        logarithms = np.where(mixtures <= 0, -1e9, np.log(mixtures.clip(1e-300)))
        return np.asarray(np.exp(logarithms @ counts.T + ways))

    def _excess(self, mixtures: Floats, payoffs: Floats) -> Floats:
        """Return what each strategy earns above the mean of its role."""
        return np.asarray(payoffs - (payoffs * mixtures) @ self._same)

    def _linearised(self, mixtures: Floats, tables: Floats) -> tuple[Floats, Floats]:
        """Return the differences of payoffs within the supports, and their derivatives by the logarithms of shares."""
        terms = (self._chances(mixtures, self._others)[..., None] * tables).swapaxes(1, 2)
        slopes = terms @ self._others - terms @ (self._others @ self._same) * mixtures[:, None]
        used = mixtures > 0
        role_means = self._same * (used / (used @ self._same))[:, None]
        centring = used[..., None] * (np.eye(len(self.roles)) - role_means)
        return centring @ terms.sum(axis=2, keepdims=True), centring @ slopes

    def _freedom(self, mixtures: NDArray[Any]) -> NDArray[np.int_]:
        """Return the number of shares that can change independently within the support of each mixture."""
        return np.asarray((mixtures > 0).sum(axis=1) - self.roles[-1] - 1)

    @cached_property
    def _supports(self) -> NDArray[np.bool_]:
        """The smallest sets of strategies that have one for each role, as rows of a mask."""
        strategies, roles = range(len(self.roles)), {*self.roles}
        sizes = range(len(roles), len(strategies) + 1)
        subsets = (subset for size in sizes for subset in combinations(strategies, size))
        supports = (subset for subset in subsets if {*self.roles[[*subset]]} == roles)
        return np.array([np.isin(strategies, support) for support in islice(supports, _SUPPORTS)])

    def _random_starts(self, number: int) -> Floats:
        """Return all pure mixtures, and about this many random ones on the supports with several free shares."""
        freedom = self._freedom(self._supports)
        copies = max(3, number // max(int((freedom > 1).sum()), 1))
        supports = self._supports.repeat(np.select([freedom == 0, freedom > 1], [1, copies]), axis=0)
        starts = supports * np.random.default_rng(0).exponential(size=supports.shape)
        return np.asarray(starts / (starts @ self._same))

    def _crossings(self, tables: Floats) -> Iterator[tuple[NDArray[np.int_], Floats]]:
        """Yield the starts on each support with one free share, and their tables' numbers.

        They lie where the better of the two strategies changes, because random starts would miss close equilibria.
        """
        for support in self._supports[self._freedom(self._supports) == 1]:
            pair = np.flatnonzero(support & (support @ self._same == 2))
            line = np.tile(support, (len(_GRID), 1)).astype(float)
            line[:, pair] = np.column_stack([1 - _GRID, _GRID])
            is_possible = ~self._others[:, ~support].any(axis=1)
            advantages = tables[:, is_possible, pair[1]] - tables[:, is_possible, pair[0]]
            gaps = advantages @ self._chances(line, self._others[is_possible]).T
            owners, left = np.nonzero(np.sign(gaps[:, :-1]) != np.sign(gaps[:, 1:]))
            yield owners, (line[left] + line[left + 1]) / 2

    def _solved(self, weights: Floats, starts: Floats, ranges: bool = False) -> list[list[Equilibrium]]:
        """Return the equilibria for each row of weights. With `ranges`, they need not be isolated."""
        tables = self._tables(weights)
        # the owner of a mixture is the number of its table
        shared = np.arange(len(weights)).repeat(len(starts)), np.tile(starts, (len(weights), 1))
        owners, mixtures = map(np.concatenate, zip(shared, *self._crossings(tables), strict=True))
        owners, mixtures = self._rest_points(tables, owners, mixtures)
        kinds, is_isolated = self._classified(mixtures, tables[owners])
        honest = (weights @ self._honest)[owners]
        totals = (self._chances(mixtures, self.counts) * (weights @ self._totals)[owners]).sum(axis=1)
        welfare = totals / np.where(honest > 0, honest, np.nan)
        found: list[dict[Any, Equilibrium]] = [{} for _ in weights]
        for place in np.flatnonzero((kinds != "") & (is_isolated | ranges)):
            own, shares = found[owners[place]], mixtures[place]
            # the most even mixture of a range stands for its support
            key = place if is_isolated[place] else (shares > 0).tobytes()
            if key not in own or shares.std() < own[key].shares.std():
                own[key] = Equilibrium(str(kinds[place]), shares, float(welfare[place]))
        return [[*points.values()] for points in found]

    def _rest_points(
        self, tables: Floats, owners: NDArray[np.int_], starts: Floats
    ) -> tuple[NDArray[np.int_], Floats]:
        """Return the distinct mixtures at which the used strategies of a role earn the same, with their owners.

        Newton's method changes the logarithms of the shares, so each start keeps its support.
        """
        mixtures, is_root = starts.copy(), np.zeros(len(starts), dtype=bool)
        active, unit = np.arange(len(starts)), np.eye(len(self.roles))
        for _ in range(40):
            gaps, slopes = self._linearised(mixtures[active], tables[owners[active]])
            # the slopes are singular, so a step solves a slightly damped problem of least squares
            squares = slopes.swapaxes(1, 2) @ slopes
            damping = 1e-12 * squares.max(axis=(1, 2), keepdims=True) + 1e-250
            steps = -np.linalg.solve(squares + damping * unit, slopes.swapaxes(1, 2) @ gaps)[..., 0]
            lengths = np.abs(steps).max(axis=1)
            moved = mixtures[active] * np.exp(steps / (lengths[:, None] / 2).clip(1))
            mixtures[active] = moved = moved / (moved @ self._same)
            is_still = lengths < 1e-9
            is_inside = ((moved == 0) | (moved > _SMALLEST)).all(axis=1)
            is_root[active] = is_still & is_inside & (np.abs(gaps).max(axis=(1, 2)) <= self._rounding)
            active = active[~is_still & is_inside]
            if not len(active):
                break
        # the shift keeps simple fractions away from the borders of the rounding
        keys = np.column_stack([owners, (mixtures[:, ::-1] + 1e-7 * np.pi).round(5), mixtures > 0])
        roots = np.flatnonzero(is_root)[np.unique(keys[is_root], axis=0, return_index=True)[1]]
        return owners[roots], mixtures[roots]

    def _classified(self, mixtures: Floats, tables: Floats) -> tuple[NDArray[np.str_], NDArray[np.bool_]]:
        """Return the kind of each rest point (empty unless it is an equilibrium), and whether it is isolated."""
        disturbed = 0.99 * mixtures + 0.01 / self._same.sum(axis=0)
        here = (self._chances(mixtures, self._others)[..., None] * tables).sum(axis=1)
        nearby = (self._chances(disturbed, self._others)[..., None] * tables).sum(axis=1)
        excess = self._excess(mixtures, here)
        # if an unused strategy is exactly as good as the used ones, a small disturbance decides
        is_tied, unused = np.abs(excess) <= self._rounding, mixtures == 0
        trend = np.where(is_tied, self._excess(mixtures, nearby), excess) * unused
        trend[is_tied & (np.abs(trend) <= _ROUNDING * np.abs(nearby))] = 0
        # within the support, the eigenvalues of the dynamics decide, unless they are as small as rounding errors
        slopes, freedom = self._linearised(mixtures, tables)[1], self._freedom(mixtures)
        least = 1e-6 * np.abs(slopes).max(axis=(1, 2), initial=0) + 1e-3 * self._rounding
        growth = np.linalg.eigvals(slopes).real / least.clip(1e-250)[:, None]
        kinds = {
            "": (excess > self._rounding).any(axis=1),
            "unstable": (trend > 0).any(axis=1) | (growth > 1).any(axis=1),
            "stable": ((trend < 0) == unused).all(axis=1) & ((growth < -1).sum(axis=1) == freedom),
        }
        ranks = (np.linalg.svd(slopes, compute_uv=False) > least[:, None]).sum(axis=1)
        return np.select([*kinds.values()], [*kinds], "neutral"), ranks == freedom

    def _paths(self) -> Floats:
        """Return the ends of the replicator dynamics from random mixtures, at a pace that slows down."""
        table = self._tables(self._mean)[0]
        mixtures = np.random.default_rng(0).exponential(size=(_PATHS, len(self.roles)))
        mixtures /= mixtures @ self._same
        for pace in np.geomspace(0.3, 0.005, 1_000):
            excess = self._excess(mixtures, self._chances(mixtures, self._others) @ table)
            spread = np.sqrt((mixtures * excess**2).sum(axis=1, keepdims=True)) + self._rounding + 1e-250
            mixtures = (mixtures * np.exp(pace * (excess / spread).clip(-1, 1))).clip(_MUTANTS)
            mixtures /= mixtures @ self._same
        return mixtures
