"""Ranking of tactics by their mean utility against all tactics."""

import numpy as np
from pandas import DataFrame

from ..runs.frames import select_finished_runs
from ..statistics.digests import build_digest
from ..statistics.intervals import mean_interval
from ..subjects.tournaments import payoffs, table_of_games
from . import measure

__all__ = ["tournament"]


@measure(
    features=("deals",),
    needs=("tactic", "rivals", "utility", "rival_utility", "deals", "tables"),
    digest=lambda table: build_digest(table, "utility", "itself", "agreed", "best_to", keep="entry"),
)
def tournament(runs: DataFrame) -> DataFrame:
    """Mean utility of each tactic against all tactics, over both sides and all domains, in descending order.

    If other settings vary, each combination of their levels has its own ranking.

    `entry` is the tactic. `winning` is the share of bootstrap resamples in which it has the greatest mean utility.
    `first` and `second` are its mean utilities as the party that speaks first and as the party that speaks second.
    `itself` is its mean utility against itself. `best_to` is the number of tactics to which it is a best response.

    Returns
    -------
    DataFrame
        The table has one row for each tactic (`entry`) that played on both sides, with its `rank`, and for each
        combination of the other settings that vary, except the domain. `runs` is the number of finished runs in which
        the tactic took part, and `failed` the number of its runs that did not finish. A run of a tactic against itself
        counts twice. `utility` is its mean utility, with an interval over replicates, or over domains if there is only
        one replicate. All opponents have the same weight, including the tactic itself. `agreed` is the share of
        sessions with a deal. The other columns are `winning`, `first`, `second`, `itself` and `best_to`.
    """
    return table_of_games(runs, _rank_tactics)


def _rank_tactics(encounters: DataFrame) -> DataFrame:
    """Return the ranking of a game. `encounters` has two rows for each run, one for each side."""
    # In the matrices of `game`, the row is the tactic that gets the payoff, and the column is its opponent. A payoff
    # is NaN if the two did not meet. The means below are those of DataFrames, which skip NaN.
    game = payoffs(encounters)
    finished = select_finished_runs(encounters)
    run_counts = encounters.groupby("entry", sort=False).size()
    finished_counts = (
        finished.groupby("entry", sort=False).size().reindex(game.entries, fill_value=0).to_numpy()
    )
    # side 0 speaks first, and side 1 second
    utility_by_side = finished.pivot_table(index="entry", columns="side", values="utility").reindex(
        index=game.entries, columns=[0, 1]
    )

    # for each tactic, its mean utility against all opponents in each sample (a replicate or a domain)
    scores = [DataFrame(game.samples[:, row]).mean(axis=1).dropna() for row in range(len(game.entries))]
    intervals = np.array([mean_interval(samples) for samples in scores])

    table = DataFrame(
        {
            "entry": game.entries,
            "runs": finished_counts,
            "failed": run_counts.reindex(game.entries).to_numpy() - finished_counts,
            "cut": encounters.groupby("entry")["cut"].sum().reindex(game.entries).to_numpy(),
            "utility": DataFrame(game.mean).mean(axis=1),
            "utility_low": intervals[:, 0],
            "utility_high": intervals[:, 1],
            "winning": game.winning,
            "first": utility_by_side[0].to_numpy(),
            "second": utility_by_side[1].to_numpy(),
            "itself": np.diagonal(game.mean),
            "agreed": finished.groupby("entry", sort=False)["agreed"].mean().reindex(game.entries).to_numpy(),
            "best_to": game.best.sum(axis=1),
        }
    ).sort_values("utility", ascending=False, kind="stable", ignore_index=True)
    table.insert(0, "rank", np.arange(1, len(table) + 1))
    return table
