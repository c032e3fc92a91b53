"""Best responses among tactics, and the pairs of tactics in equilibrium."""

import numpy as np
from pandas import DataFrame, concat

from ..runs.frames import select_finished_runs
from ..statistics.digests import build_digest
from ..statistics.intervals import mean_interval
from ..subjects.tournaments import Payoffs, have_two_roles, payoffs, table_of_games
from . import measure

__all__ = ["best_responses"]


_ROLES = ("first", "second")
_BOTH = "both"


def _build_main_table(table: DataFrame) -> DataFrame:
    best = table[table["best"]].sort_values("opponent", kind="stable")
    return build_digest(best, "utility", "certain", "equilibrium", keep="opponent")


@measure(
    features=("deals",),
    needs=("tactic", "rivals", "utility", "rival_utility", "deals", "tables"),
    digest=_build_main_table,
)
def best_responses(runs: DataFrame) -> DataFrame:
    """Best responses to each opponent, with their mean utility over all domains.

    The mean includes runs in which the tactic speaks first, and runs in which the opponent speaks first. `role`
    separates the two if they have different payoffs. `entry` is the tactic that gets the utility. `certain` is the
    share of bootstrap resamples in which this tactic is a best response to `opponent`. If other settings vary, each
    combination of their levels is a separate game. The complete table has all pairs of tactics.

    Returns
    -------
    DataFrame
        The table has one row for each tactic (`entry`) and `opponent`, and for each combination of the other settings
        that vary, except the domain. If some game has two roles, the column `role` says whether the entry speaks
        "first" or "second"; it is "both" for games with one role. `runs` is the number of finished runs in which the
        two met, and `failed` the number of their runs that did not finish. A run of a tactic against itself counts
        twice. `utility` is the mean utility of the entry, with an interval over replicates, or over domains if there is
        only one replicate. `agreed` is the share of sessions with a deal. `best` is true if the entry is a best
        response to the opponent. `certain` is the share of bootstrap resamples in which this is true. `equilibrium` is
        true if the two are best responses to each other. Such a pair is a pure equilibrium of the empirical game, in
        which each player chooses a tactic and the payoffs are the measured utilities.
    """
    table = table_of_games(runs, _pair_tactics)
    return table.fillna({"role": _BOTH}) if "role" in table.columns else table


def _pair_tactics(encounters: DataFrame) -> DataFrame:
    """Return the pairs of tactics in a game. `encounters` has two rows for each run, one for each side."""
    if not have_two_roles(encounters):  # one matrix of payoffs serves both sides
        game = payoffs(encounters)
        return _pair_tactics_in_role(encounters, game, game)

    # side 0 speaks first, and side 1 second
    by_side = [encounters[encounters["side"] == side] for side in (0, 1)]
    games = [payoffs(side_encounters) for side_encounters in by_side]
    tables = []
    for side, role in enumerate(_ROLES):
        table = _pair_tactics_in_role(by_side[side], games[side], games[1 - side])
        tables.append(table.assign(role=role)[["role", *table.columns]])
    return concat(tables, ignore_index=True)


def _pair_tactics_in_role(encounters: DataFrame, game: Payoffs, opponent_game: Payoffs) -> DataFrame:
    """Return the pairs of tactics from the encounters in one role.

    `game` has the payoffs of this role, and `opponent_game` those of the other role. In their matrices, the row is the
    tactic that gets the payoff, and the column is the tactic that it plays against.
    """
    pairs = [(entry, opponent) for entry in game.entries for opponent in game.entries]
    by = ["entry", "opponent"]
    finished = select_finished_runs(encounters)
    run_counts = encounters.groupby(by).size().reindex(pairs, fill_value=0).to_numpy()
    finished_counts = finished.groupby(by).size().reindex(pairs, fill_value=0).to_numpy()

    # a row for each sample (a replicate or a domain), and a column for each pair; NaN if the two did not meet
    utilities = game.samples.reshape(len(game.samples), -1)
    intervals = np.array([mean_interval(samples[~np.isnan(samples)]) for samples in utilities.T])

    # Bring the opponents' matrix into the order of `game`. After transposing, its cell [entry, opponent] says whether
    # the opponent is a best response to the entry.
    order = [opponent_game.entries.index(entry) for entry in game.entries]
    is_opponent_best = opponent_game.best[np.ix_(order, order)].T

    table = DataFrame(pairs, columns=by).assign(
        runs=finished_counts,
        failed=run_counts - finished_counts,
        cut=encounters.groupby(by)["cut"].sum().reindex(pairs, fill_value=0).to_numpy(),
        utility=game.mean.ravel(),
        utility_low=intervals[:, 0],
        utility_high=intervals[:, 1],
        agreed=finished.groupby(by)["agreed"].mean().reindex(pairs).to_numpy(),
        best=game.best.ravel(),
        certain=game.certainty.ravel(),
        equilibrium=(game.best & is_opponent_best).ravel(),
    )
    return table[run_counts > 0].reset_index(drop=True)
