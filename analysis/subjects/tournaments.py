"""Tournaments: the payoff of each bargaining tactic against every tactic, from a sweep over all pairs.

Such a sweep defines an empirical game [1]_ in which each player chooses a tactic. The payoff of a tactic against
another tactic is its mean utility over all domains, both as the party that speaks first and as the rival. If these two
roles have different payoffs, for example because the first party proposes the only offer, each role has a separate
game matrix. Within a replicate, all pairs use the same random numbers and the same random domains. The bootstrap
therefore resamples whole replicates. If there is only one replicate, it resamples domains.

References
----------
.. [1] M. P. Wellman, "Methods for empirical game-theoretic analysis", AAAI 2006, 1552-1555.
"""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame, Index, concat
from scipy.special import stdtrit

from ...core.errors import InputError
from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..statistics.comparisons import compute_sign_test
from ..statistics.endings import is_cut, read_outcome
from ..statistics.summary import factors

__all__ = ["Payoffs", "encounters", "have_two_roles", "payoffs", "require_two_sides", "table_of_games"]

Floats = NDArray[np.float64]

# In this file, `met` is a frame of encounters, as `encounters` returns it, and an entry is a tactic in the tournament.
# A run is cut if a limit of steps stopped it before it ended. `described` adds a column for each setting to the runs.

_RESAMPLES = 1000
_FALSE_ALARM_RATE = 0.01  # probability of finding two roles although the payoffs are the same
_TOLERANCE = 1e-9  # smaller differences between utilities are rounding errors


def require_two_sides(runs: DataFrame, asker: str) -> None:
    """Raise InputError if some parties had neither `tactic` nor `rivals`. The frame must come from `described`."""
    if "tactics" not in runs.columns:
        return
    # `tactics` is the text of a mapping from single parties to their own tactics, so "{}" means that there are none.
    others = [tactics for tactics in runs["tactics"].unique() if tactics != "{}"]
    if others:
        raise InputError(
            f"{asker} compares `tactic` with `rivals`, but some parties have other tactics (tactics={others[0]})",
            "select the runs without them, or use the frame of parties",
        )


def encounters(runs: DataFrame) -> DataFrame:
    """Return two rows for each run: one for the tactic of the first party, and one for the tactic of its rivals.

    Runs with a tactic that was used on only one side are left out.

    Parameters
    ----------
    runs
        One row for each run, with `tactic`, `rivals`, `utility`, `rival_utility`, `deals` and `tables`.

    Returns
    -------
    DataFrame
        `entry`, the tactic; `opponent`, the tactic of the other side; `side`, which is 0 for the party that speaks
        first and 1 for its rivals; `utility`; `agreed`, the share of sessions with a deal, which is missing if a cut
        run left it open; `cut`; `sample`, the replicate or the domain of the run; and `status`, if the runs have
        this column.

    Raises
    ------
    InputError
        If no tactic was used on both sides, or if a party had a tactic of neither side.
    """
    return _build_encounters(described(runs))


def _build_encounters(runs: DataFrame) -> DataFrame:
    """Return the encounters of runs that come from `described`."""
    require_two_sides(runs, "a tournament")
    on_both_sides = set(runs["tactic"].unique()) & set(runs["rivals"].unique())
    if not on_both_sides:
        raise InputError(
            "a tournament needs tactics that were used on both sides, but there are no such tactics",
            "sweep `tactic` and `rivals` over the same tactics",
        )

    runs = runs[runs["tactic"].isin(on_both_sides) & runs["rivals"].isin(on_both_sides)]
    has_replicates = "replicate" in runs.columns and runs["replicate"].nunique() > 1
    status_columns = ["status"] if "status" in runs.columns else []
    shared_columns = runs[status_columns].assign(
        agreed=read_outcome(runs, "deal_share").values,
        cut=is_cut(runs),
        sample=runs["replicate" if has_replicates else "domain"],
    )

    columns_by_side = [("tactic", "rivals", "utility"), ("rivals", "tactic", "rival_utility")]
    sides = []
    for side, (entry, opponent, utility) in enumerate(columns_by_side):
        utilities = runs[utility].astype(float)
        sides.append(
            shared_columns.assign(entry=runs[entry], opponent=runs[opponent], side=side, utility=utilities)
        )
    return concat(sides, ignore_index=True)


def table_of_games(runs: DataFrame, table: Callable[[DataFrame], DataFrame]) -> DataFrame:
    """Return the tables of all games in a sweep as one table.

    Runs with different settings are different games. Only the tactics and the domains vary within a game.

    Parameters
    ----------
    runs
        One row for each run.
    table
        Function that returns the table of a game from its encounters.
    """
    runs = described(runs)
    game_factors = factors(runs, pooled=("tactic", "rivals", "domain"))  # all factors except these three
    groups = runs.groupby(game_factors, sort=False, dropna=False) if game_factors else ()
    # a game needs a tactic that was used on both sides
    games = [(setting, group) for setting, group in groups if set(group["tactic"]) & set(group["rivals"])]
    if not games:  # treat all runs as one game
        return _drop_unused_cut_column(table(_build_encounters(runs)))

    tables = []
    for setting, game_runs in games:
        game_table = table(_build_encounters(game_runs))
        setting_columns = DataFrame([setting] * len(game_table), columns=game_factors)
        tables.append(setting_columns.join(game_table))
    return _drop_unused_cut_column(concat(tables, ignore_index=True))


def _drop_unused_cut_column(table: DataFrame) -> DataFrame:
    """Return a table with the column `cut` only if some run was cut, as in all summaries."""
    return table.drop(columns="cut") if "cut" in table.columns and not table["cut"].any() else table


class Payoffs(NamedTuple):
    """The empirical game: the payoffs of the tactics against each other in each sample.

    Parameters
    ----------
    entries
        The tactics, in the order in which they first appear.
    samples : (samples, entries, entries)
        Payoff of the row's tactic against the column's tactic in each sample; NaN if these tactics did not meet.
    """

    entries: list[str]
    samples: Floats

    @property
    def mean(self) -> Floats:
        """Mean payoff of the row's tactic against the column's tactic, (entries, entries)."""
        equal_weights = np.ones((1, len(self.samples)))  # a single row of weights
        mean: Floats = self._compute_weighted_means(equal_weights)[0]
        return mean

    @property
    def best(self) -> NDArray[np.bool_]:
        """Whether the row's tactic is a best response to the column's tactic, (entries, entries)."""
        return _mark_greatest(self.mean)

    @property
    def certainty(self) -> Floats:
        """Share of resamples in which the row's tactic is a best response to the column's, (entries, entries)."""
        certainty: Floats = _mark_greatest(self._resampled_means).mean(axis=0)
        return certainty

    @property
    def winning(self) -> Floats:
        """Share of resamples in which a tactic has the greatest mean payoff over its opponents, (entries,)."""
        means = np.ma.masked_invalid(self._resampled_means)  # some tactics may not have met
        # `_mark_greatest` compares within columns, so the scores of each resample form one column.
        scores = means.mean(axis=2).filled(np.nan)[..., None]  # (resamples, entries, 1)
        is_winner = _mark_greatest(scores)[..., 0]  # (resamples, entries)
        winning: Floats = is_winner.mean(axis=0)
        return winning

    @property
    def equilibria(self) -> NDArray[np.bool_]:
        """Whether the tactics of the row and the column are best responses to each other, (entries, entries)."""
        return self.best & self.best.T

    @property
    def _resampled_means(self) -> Floats:
        """The mean payoffs in each bootstrap resample, (resamples, entries, entries)."""
        count = len(self.samples)
        # how often each resample contains each sample, (resamples, samples)
        times_drawn = np.random.default_rng(0).multinomial(count, np.full(count, 1 / count), _RESAMPLES)
        return self._compute_weighted_means(times_drawn)

    def _compute_weighted_means(self, weights: Floats | NDArray[np.int64]) -> Floats:
        """Return the mean payoffs over the samples for each row of weights, (rows, entries, entries).

        A mean is NaN if the two tactics did not meet in any sample with a positive weight.
        """
        have_met = ~np.isnan(self.samples)
        # Both products are weighted sums over the samples.
        total = np.tensordot(weights, np.where(have_met, self.samples, 0.0), axes=1)
        count = np.tensordot(weights, have_met, axes=1).astype(float)
        means: Floats = np.divide(total, count, out=np.full(total.shape, np.nan), where=count > 0)
        return means


def payoffs(met: DataFrame) -> Payoffs:
    """Return the empirical game of the given encounters. Runs that did not finish are ignored.

    If all runs of a pair of tactics failed on one side in a sample, the other side does not count either. Otherwise,
    failures would give more weight to one side.

    Examples
    --------
    >>> met = DataFrame({"entry": ["hawk", "hawk", "dove", "dove"], "opponent": ["hawk", "dove", "hawk", "dove"],
    ...                  "sample": 0, "utility": [-1.0, 2.0, 0.0, 1.0]})
    >>> payoffs(met).equilibria.tolist()
    [[False, True], [True, False]]
    """
    cell_keys = ["sample", "entry", "opponent"]
    finished = select_finished_runs(met)
    if len(finished) < len(met) and "side" in met.columns:
        finished = _average_complete_sides(met, cell_keys)

    means = finished.groupby(cell_keys, sort=False)["utility"].mean().reset_index()
    entries = met["entry"].unique().tolist()
    samples = means["sample"].unique().tolist()
    values = np.full((max(len(samples), 1), len(entries), len(entries)), np.nan)
    sample_indices = Index(samples).get_indexer(means["sample"])
    rows = Index(entries).get_indexer(means["entry"])
    columns = Index(entries).get_indexer(means["opponent"])
    values[sample_indices, rows, columns] = means["utility"]
    return Payoffs(entries, values)


def _average_complete_sides(met: DataFrame, cell_keys: list[str]) -> DataFrame:
    """Return the mean utility on each side of each cell. Omit the cells in which all runs of a side failed."""
    utilities = met["utility"].where(met["status"] == "ok")  # NaN for runs that did not finish
    sides = met.assign(utility=utilities).groupby([*cell_keys, "side"], sort=False)
    side_means = sides["utility"].mean().reset_index()
    is_complete = side_means.groupby(cell_keys)["utility"].transform(lambda means: means.notna().all())
    complete_means: DataFrame = side_means[is_complete.astype(bool)]
    return complete_means


def have_two_roles(met: DataFrame) -> bool:
    """Return whether tactics have other payoffs if they speak first than if they are the rival.

    The payoffs of both roles are compared within each sample. Random differences do not count, and a few equal
    differences can be random too. If no payoff varies between the samples, there is only one game, whose roles are
    compared without a test.
    """
    first, rival = (payoffs(met[met["side"] == side]) for side in (0, 1))
    if sorted(first.entries) != sorted(rival.entries) or len(first.samples) != len(rival.samples):
        return False

    # Put the rows and the columns of the rival's matrices in the order of the first party's tactics.
    order = [rival.entries.index(entry) for entry in first.entries]
    rival_samples = rival.samples[:, order][:, :, order]

    # The differences have a row for each sample, and a column for each pair of tactics that met in all samples.
    differences = (first.samples - rival_samples).reshape(len(first.samples), -1)
    differences = differences[:, ~np.isnan(differences).any(axis=0)]
    sample_count, pair_count = differences.shape
    if not pair_count:
        return False

    # A two-sided paired t test for each pair, with Bonferroni's correction. `stdtrit` is the quantile of Student's t.
    mean_difference = np.abs(differences.mean(axis=0))
    standard_error = (
        differences.std(axis=0, ddof=1) / np.sqrt(sample_count) if sample_count > 1 else np.zeros(pair_count)
    )
    critical_t = stdtrit(max(sample_count - 1, 1), 1 - _FALSE_ALARM_RATE / 2 / pair_count)
    differs = mean_difference > np.maximum(critical_t * standard_error, _TOLERANCE)

    # The t test calls equal differences significant, however few they are. If there are too few samples for the sign
    # test to confirm this, such pairs do not count.
    is_random = any((np.abs(role.samples - role.mean) > _TOLERANCE).any() for role in (first, rival))
    smallest_p_value = compute_sign_test(sample_count)  # if all differences have the same sign
    if is_random and smallest_p_value >= _FALSE_ALARM_RATE / pair_count:
        has_varying_differences = standard_error > _TOLERANCE
        differs &= has_varying_differences
    return bool(differs.any())


def _mark_greatest(values: Floats) -> NDArray[np.bool_]:
    """Mark the greatest values along the second-to-last axis. Missing values are never marked."""
    comparable = np.where(np.isnan(values), -np.inf, values)
    maxima: Floats = comparable.max(axis=-2, keepdims=True)
    greatest: NDArray[np.bool_] = (comparable >= maxima - _TOLERANCE) & np.isfinite(comparable)
    return greatest
