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

from collections.abc import Iterator
from itertools import combinations, islice
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.special import gammaln
from scipy.stats import norm, t

__all__ = ["Equilibrium", "Floats", "Game"]

Floats = NDArray[np.float64]

_SUPPORTS = 1_000  # of the smallest supports, this many are all tried
_ROUNDING = 1e-9  # smaller relative differences are rounding errors
_RARE = 1e-4  # the smallest share in an equilibrium, and the share of mutants in the dynamics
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
    """

    def __init__(self, roles: Any, counts: Any, gains: Floats, totals: Floats, honest: Floats) -> None:
        self.roles, self.counts, self.gains = np.asarray(roles), np.asarray(counts), gains
        self._totals, self._honest = totals, honest
        self._same = np.equal.outer(self.roles, self.roles).astype(float)
        profile, strategy = np.nonzero(self.counts)
        others = self.counts[profile] - np.eye(len(self.roles), dtype=int)[strategy]
        self._others, rows = np.unique(others, axis=0, return_inverse=True)
        table = np.zeros((len(gains), *self._others.shape))
        table[:, rows.ravel(), strategy] = gains[:, profile, strategy]
        self._payoffs = table.mean(axis=0)
        self._advantages = table - table[..., self._same.argmax(axis=0)]  # over the role's first strategy
        self._rounding = _ROUNDING * np.abs(table).max()
        self._mean = np.full((1, len(gains)), 1 / len(gains))

    @property
    def matters(self) -> bool:
        """Whether the choice of a strategy changes a party's mean gain in any profile."""
        return bool(self._tables(self._mean).any())

    def payoffs(self, mixture: Floats) -> Floats:
        """Return the expected gain of each strategy if all other parties draw theirs from a mixture."""
        return np.asarray(self._chances(mixture, self._others) @ self._payoffs)

    def equilibria(self) -> tuple[list[Equilibrium], Floats]:
        """Return the equilibria of the mean table, and the share of random starts that the dynamics lead to each.

        These shares are the basins of attraction. If their sum is below 1, some paths did not converge. Where a whole
        range of mixtures is in equilibrium, one of them stands for the range.
        """
        table, ends = self._tables(self._mean)[0], self._paths()
        used = np.where(ends > 20 * _RARE, ends, 0)
        found = self._solved(
            self._mean, np.vstack([self._starts(400), used / (used @ self._same)]), ranges=True
        )[0]
        if not found:
            return [], np.empty(0)
        shares = np.array([each.shares for each in found])
        is_isolated = self._classified(shares, table[None])[1]
        regrets = self._excess(ends, self._chances(ends, self._others) @ table).max(axis=1)
        is_in_range = ((used > 0)[:, None] <= (shares > 0)).all(axis=2) & ~is_isolated
        is_in_range &= regrets[:, None] <= 0.001 * np.ptp(table)
        distances = np.abs(ends[:, None] - shares).max(axis=2)
        distances = np.where(
            is_in_range, _RARE / (shares > 0).sum(axis=1), distances
        )  # the widest range wins
        reached = distances.argmin(axis=1)[distances.min(axis=1) < _NEAR]
        basins = np.bincount(reached, minlength=len(found)) / _PATHS
        kept = [place for place in np.argsort(-basins, kind="stable") if basins[place] or is_isolated[place]]
        return [found[place] for place in kept], basins[kept]

    def intervals(self) -> tuple[list[Equilibrium], list[list[Equilibrium]], float]:
        """Return the equilibria without the unstable pure ones, their 95 % limits, and their certainty.

        The replicates are resampled. The certainty is the share of resamples with the same supports and kinds, and only
        these resamples determine the limits. Both are NaN if the replicates do not differ.
        """
        size, draws = len(self.gains), int(np.clip(200_000 // len(self._others), 100, 1_000))
        weights = np.random.default_rng(0).multinomial(size, [1 / size] * size, draws) / size
        (whole,) = self._solved(self._mean, self._starts(400))
        starts = np.vstack([self._starts(len(self.roles) ** 3), *(each.shares for each in whole)])
        parts = np.array_split(weights, 1 + draws * len(starts) * len(self._others) // 2_000_000)
        found, *resampled = (
            [each for each in points if each.kind != "unstable" or (each.shares % 1).any()]
            for points in [
                whole,
                *(points for part in parts if len(part) for points in self._solved(part, starts)),
            ]
        )
        patterns = [[(each.kind, *(each.shares > 0)) for each in points] for points in (found, *resampled)]
        alike = [
            points
            for points, pattern in zip((found, *resampled), patterns, strict=True)
            if pattern == patterns[0]
        ]
        # plain percentiles would be too close together with few replicates
        tail = norm.cdf(t.ppf(0.025, size - 1) * np.sqrt(size / (size - 1))) if size > 1 else 0.0
        limits = []
        for same in zip(*alike, strict=True):
            ends = np.quantile([[each.welfare, *each.shares] for each in same], [tail, 1 - tail], axis=0)
            ends[:, ends[1] - ends[0] <= 1e-6] = np.nan  # equal values say nothing about further runs
            limits.append([Equilibrium(same[0].kind, end[1:], end[0]) for end in ends])
        is_fixed = np.allclose(self._advantages, self._advantages[0], atol=self._rounding)
        return found, limits, np.nan if is_fixed else (len(alike) - 1) / draws

    def _tables(self, weights: Floats) -> Floats:
        """Return the advantages for each row of weights of the replicates, (rows, profiles of the others, m)."""
        tables = np.tensordot(weights, self._advantages, 1)
        return np.where(np.abs(tables) > self._rounding, tables, 0)

    def _chances(self, mixtures: Floats, counts: NDArray[Any]) -> Floats:
        """Return the multinomial probability of each row of counts under each mixture."""
        ways = (gammaln(counts @ self._same + 1) / self._same.sum(axis=0) - gammaln(counts + 1)).sum(axis=1)
        return np.asarray(np.exp(np.log(mixtures.clip(1e-300)) @ counts.T + ways))

    def _excess(self, mixtures: Floats, payoffs: Floats) -> Floats:
        """Return what each strategy earns above the mean of its role."""
        return np.asarray(payoffs - (payoffs * mixtures) @ self._same)

    def _linearised(self, mixtures: Floats, tables: Floats) -> tuple[Floats, Floats]:
        """Return the differences of payoffs within the supports, and their derivatives by the logarithms of shares."""
        terms = (self._chances(mixtures, self._others)[..., None] * tables).swapaxes(1, 2)
        slopes = terms @ self._others - terms @ (self._others @ self._same) * mixtures[:, None]
        used = mixtures > 0
        centring = used[..., None] * (
            np.eye(len(self.roles)) - self._same * (used / (used @ self._same))[:, None]
        )
        return centring @ terms.sum(axis=2, keepdims=True), centring @ slopes

    def _supports(self) -> Iterator[NDArray[np.bool_]]:
        """Yield the supports, the smallest first."""
        for size in range(self.roles[-1] + 1, len(self.roles) + 1):
            for chosen in combinations(range(len(self.roles)), size):
                if len({*self.roles[[*chosen]]}) > self.roles[-1]:
                    yield np.isin(np.arange(len(self.roles)), chosen)

    def _starts(self, number: int) -> Floats:
        """Return about this many random mixtures, but at least three for each support."""
        supports = np.array([*islice(self._supports(), _SUPPORTS)])
        is_mixed = supports.sum(axis=1) > self.roles[-1] + 1
        starts = supports.repeat(np.where(is_mixed, max(3, number // max(is_mixed.sum(), 1)), 1), axis=0)
        starts = starts * np.random.default_rng(0).exponential(size=starts.shape)
        return np.asarray(starts / (starts @ self._same))

    def _solved(self, weights: Floats, starts: Floats, ranges: bool = False) -> list[list[Equilibrium]]:
        """Return the equilibria for each row of weights. With `ranges`, they need not be isolated."""
        tables, owners = self._tables(weights), np.arange(len(weights)).repeat(len(starts))
        mixtures, is_root = np.tile(starts, (len(weights), 1)), np.zeros(len(owners), dtype=bool)
        active, unit = np.arange(len(owners)), np.eye(len(self.roles))
        for _ in range(40):
            gaps, slopes = self._linearised(mixtures[active], tables[owners[active]])
            squares = slopes.swapaxes(1, 2) @ slopes
            damping = 1e-12 * squares.max(axis=(1, 2), keepdims=True, initial=0) + 1e-250
            steps = -np.linalg.solve(squares + damping * unit, slopes.swapaxes(1, 2) @ gaps)[..., 0]
            lengths = np.abs(steps).max(axis=1, keepdims=True, initial=0)
            moved = mixtures[active] * np.exp(steps / (lengths / 2).clip(1))
            mixtures[active] = moved = moved / (moved @ self._same)
            is_still, is_inside = lengths[:, 0] < 1e-9, ((moved == 0) | (moved > _RARE)).all(axis=1)
            is_root[active] = (
                is_still & is_inside & (np.abs(gaps).max(axis=(1, 2), initial=0) <= self._rounding)
            )
            if not len(active := active[~is_still & is_inside]):
                break
        # the shift keeps simple fractions away from the borders of the rounding
        keys = np.column_stack([owners, (mixtures[:, ::-1] + 1e-7 * np.pi).round(5)])[is_root]
        roots = np.flatnonzero(is_root)[np.unique(keys, axis=0, return_index=True)[1]]
        owners, mixtures = owners[roots], mixtures[roots]
        kinds, is_isolated = self._classified(mixtures, tables[owners])
        honest = (weights @ self._honest)[owners]
        totals = (self._chances(mixtures, self.counts) * (weights @ self._totals)[owners]).sum(axis=1)
        welfare = totals / np.where(honest > 0, honest, np.nan)
        found: list[dict[Any, Equilibrium]] = [{} for _ in weights]
        for place in np.flatnonzero((kinds != "") & (is_isolated | ranges)):
            key = place if is_isolated[place] else (mixtures[place] > 0).tobytes()
            point, own = (
                Equilibrium(str(kinds[place]), mixtures[place], float(welfare[place])),
                found[owners[place]],
            )
            own[key] = min(
                own.get(key, point), point, key=lambda each: each.shares.std()
            )  # the most even one
        return [[*points.values()] for points in found]

    def _classified(self, mixtures: Floats, tables: Floats) -> tuple[NDArray[np.str_], NDArray[np.bool_]]:
        """Return the kind of each rest point (empty unless it is an equilibrium), and whether it is isolated."""
        disturbed = 0.99 * mixtures + 0.01 / self._same.sum(axis=0)
        here, nearby = (
            (self._chances(each, self._others)[..., None] * tables).sum(1) for each in (mixtures, disturbed)
        )
        excess = self._excess(mixtures, here)
        # if an unused strategy is exactly as good as the used ones, a small disturbance decides
        is_tied, unused = np.abs(excess) <= self._rounding, mixtures == 0
        trend = np.where(is_tied, self._excess(mixtures, nearby), excess) * unused
        trend[is_tied & (np.abs(trend) <= _ROUNDING * np.abs(nearby))] = 0
        slopes, freedom = self._linearised(mixtures, tables)[1], (~unused).sum(axis=1) - self.roles[-1] - 1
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
            mixtures = (mixtures * np.exp(pace * (excess / spread).clip(-1, 1))).clip(_RARE)
            mixtures /= mixtures @ self._same
        return mixtures
