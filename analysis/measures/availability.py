"""Availability of a store if each server is down with a given probability, compared with the formula for quorums."""

from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame, isna, to_numeric
from scipy.stats import binom

from ..runs.quantities import quantities
from ..runs.scenarios import described
from ..runs.sizes import separate_sizes
from ..statistics.comparisons import mark_significant_rows
from ..statistics.digests import build_digest
from ..statistics.intervals import combine_strata
from ..statistics.summary import factors, summarise
from ..theory import quorums
from . import measure

__all__ = ["availability"]

Counts = NDArray[Any]

# The values of p, the probability that a server is down.
_PROBABILITIES = (0.01, 0.05, *(tenths / 10 for tenths in range(1, 10)))


@measure(
    features=("store",),
    needs=("protocol", "nodes", "traitors", "asked", "answered"),
    digest=lambda table: build_digest(table[table["p"].isin((0.1, 0.3, 0.5, 0.7))], "available", across="p"),
    check=lambda table: ~table["within"],
)
def availability(runs: DataFrame) -> DataFrame:
    """Probability that all commands are answered if servers are down independently, each with probability p.

    The limit of a run is the deadline for the answers, because servers without a quorum can try again forever.
    The availability is missing if the sweep lacks runs for some number of down servers from 0 to n - 1. Runs with n
    down servers are not necessary, because no command is answered in them. `formula` is the theoretical probability
    that enough servers for a quorum are up. `within` is false if the availability differs significantly from it (5 %
    level, with Holm's correction for the number of rows).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `f`, `p` and the other settings that vary.
        `f` is the number of faults that the protocol is set up to tolerate. It is missing in results of earlier
        versions that did not set `f`, because it then was the number of traitors of each run. `runs` is the number of
        finished runs, and `failed` the number of all others. Both are totals over all numbers of down servers.
        `available` is the availability, with an interval from `low` to `high`. `formula` is missing for protocols
        without a formula. It is also missing if the quorum depends on `f` and `f` is missing.

    Notes
    -----
    Each traitor counts as a server that is down. For each number k of servers that are down, the measure computes the
    share of runs in which all commands were answered in time. The availability for p is the mean of these shares,
    weighted by the binomial distribution of k. One sweep therefore gives the availability for every p, even if p is
    very small.
    """
    runs = separate_sizes(described(runs))
    runs = runs.assign(f=to_numeric(runs["f"]))
    by = factors(runs, "protocol", "nodes", "f", pooled=["traitors"])
    shares = {"answered": quantities["all_answered"].of(runs)}
    # each traitor is a server that is down, and a stratum has the runs with one number of such servers
    strata = summarise(runs, [*by, "traitors"], shares=shares)

    # A point is one combination of the settings in `by`. It has a stratum for each number of down servers.
    by_point = strata.groupby(by, sort=False, dropna=False)
    points = [(dict(zip(by, levels, strict=True)), _count_runs(rows)) for levels, rows in by_point]

    def tabulate_estimates(confidence: float) -> DataFrame:
        estimates = []
        for settings, (totals, answered, trials) in points:
            for p in _PROBABILITIES:
                weights = _compute_down_probabilities(len(trials), p)
                available, low, high = combine_strata(answered, trials, weights, confidence)
                estimates.append(
                    {**settings, "p": p, **totals, "available": available, "low": low, "high": high}
                )
        return DataFrame(estimates)

    table = tabulate_estimates(0.95)
    rows = table[["protocol", "nodes", "f", "p"]].itertuples(index=False, name=None)
    formula = np.array(
        [quorums.available(protocol, n, None if isna(f) else int(f), p) for protocol, n, f, p in rows],
        dtype=float,
    )

    def tabulate_intervals(confidence: float) -> DataFrame:
        # the test of significance reads the interval from the columns `available_low` and `available_high`
        return tabulate_estimates(confidence).add_prefix("available_")

    differs = mark_significant_rows(tabulate_intervals, "available", least=formula, greatest=formula)
    return table.assign(formula=formula, within=~differs)


def _count_runs(strata: DataFrame) -> tuple[dict[str, int], Counts, Counts]:
    """Return `totals`, `answered` and `trials` for the strata of one point.

    `totals` has the numbers of finished, failed and cut runs in all strata. A cut run was stopped by its limit.
    With k servers down, `trials[k]` runs finished, and in `answered[k]` of them all commands were answered.
    """
    n = int(strata["nodes"].iloc[0])
    strata = strata.set_index("traitors")
    totals = {name: int(strata[name].sum()) for name in ("runs", "failed", "cut") if name in strata.columns}
    trials = strata["runs"].reindex(range(n), fill_value=0).to_numpy()
    answered_shares = strata["answered"].reindex(range(n)).fillna(0.0)
    answered = (answered_shares * trials).round().to_numpy()
    return totals, answered, trials


@lru_cache(maxsize=1_000)
def _compute_down_probabilities(n: int, p: float) -> Counts:
    """Return the probability that k of n servers are down, for each k from 0 to n - 1."""
    return np.asarray(binom.pmf(np.arange(n), n, p))
