"""Results of economic dispatch by price consensus: agreement, balance of supply and demand, and cost.

**Measures.** The table has one row for each network, rule and conduct. It has the share of runs in which the honest
units agreed on a price, the share in which supply met demand, and the share in which the cost was minimal. It also has
the means of the surplus power, of the costs above the minimum, of the range of prices, and of a traitor's gain with and
without its lies. For each network, it has the number of traitors that the rule W-MSR is proven to tolerate.
**Input columns.** `agreement`, `balance`, `optimality`, `mismatch`, `excess_cost`, `misallocation`, `price_range`,
`traitor_gain`, `traitor_due`, `control` and the settings of the runs.
"""

from functools import lru_cache

import numpy as np
from pandas import DataFrame

from ...agents.errors import InputError
from ...experiments.frames.controls import honest_gains
from ...models.networks.topologies import topologies
from ..drawing.labels import level_labels, share
from ..runs.scenarios import described
from ..statistics.endings import held
from ..statistics.summary import factors, summarise
from ..statistics.tallies import tally
from ..theory.robustness import ENUMERABLE, tolerated_traitors
from . import measure

__all__ = ["dispatch"]

_HONEST = "honest"


def _answer(table: DataFrame) -> str:
    phrases = []
    honest = table[(table["traitors"] == 0) & (table["runs"] > 0)]
    if len(honest):
        phrases.append(f"Without traitors, {tally(honest, 'optimal')} reached the optimum.")
    lies = _lies(table[(table["conduct"] != _HONEST) & (table["runs"] > 0)])
    conducts, rules = level_labels(lies["conduct"]), level_labels(lies["rule"])
    for (conduct, rule), part in lies.groupby(["conduct", "rule"], sort=False):
        paired = part[part["traitor_truth"].notna()]
        gain = f"{_mean(part if paired.empty else paired, 'traitor_gain'):.3g}"
        if len(paired):
            gain += f" ({_mean(paired, 'traitor_truth'):.3g} without lies)"
        text = (
            f"{conducts[conduct]} traitors, rule {rules[rule]}: mismatch {_mean(part, 'mismatch'):+.1f} MW, cost "
            f"{share(_mean(part, 'misallocation'))} above the least cost of the same power, gain of a "
            f"traitor {gain}"
        )
        is_robust = part["bears"] >= part["traitors"]
        sides = {"on networks that are robust enough": part[is_robust], "on other networks": part[~is_robust]}
        shares = [f"{tally(side, 'agreed')} {where}" for where, side in sides.items() if len(side)]
        phrases.append(f"{text}; agreement in {' and '.join(shares)}.")
    return " ".join(phrases)


def _mean(table: DataFrame, column: str) -> float:
    return float(np.average(table[column], weights=table["runs"]))


def _lies(table: DataFrame) -> DataFrame:
    """Return the rows without false cost claims, or all rows if every row has false cost claims.

    The measure `best-lies` is for false cost claims.
    """
    prices: DataFrame = table[~table["conduct"].str.startswith("misreport")]
    return table if prices.empty else prices


def _digest(table: DataFrame) -> DataFrame:
    return _lies(table).reset_index(drop=True)


@measure(
    features=("deals",),
    needs=("balance", "optimality", "mismatch", "excess_cost", "price_range", "traitor_gain", "traitor_due"),
    answer=_answer,
    digest=_digest,
)
def dispatch(runs: DataFrame) -> DataFrame:
    """Shares of runs with agreement, with balanced power and with minimal cost, by network, rule and conduct.

    The shares and means are over all placements of the traitors. `bears` is the number of traitors that W-MSR provably
    tolerates on the network if each traitor sends the same value to all neighbours. It is missing for large or random
    networks. `mismatch` is the delivered power minus the demand, in MW. `excess_cost` is the cost above the least cost
    of the demand, as a share of this least cost. It contains the cost of power that exceeds the demand. `misallocation`
    compares the cost with the least cost of the same power instead. `traitor_due` is the gain of a traitor in theory if
    no party lies. `traitor_truth` is its gain in the control run, or `traitor_due` if the sweep has no control runs.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network`, `rule`, `traitors`, `conduct` and the other settings
        that vary. `bears` depends only on the network. `runs` is the number of finished runs, and `failed` the number
        of all others. `agreed`, `balanced` and `optimal` are shares of runs. `mismatch`, `excess_cost`,
        `misallocation`, `price_range`, `traitor_gain`, `traitor_due` and `traitor_truth` are means. All of them have
        intervals.
    """
    runs = described(runs)
    nodes = runs["nodes"].fillna(0) if "nodes" in runs.columns else [0] * len(runs)
    runs = runs.assign(
        traitor_truth=honest_gains(runs),
        # version 0.1 did not record this column
        misallocation=runs["misallocation"] if "misallocation" in runs.columns else np.nan,
        conduct=runs["conduct"].where(runs["traitors"] > 0, _HONEST),
        bears=[_tolerated(*each) for each in zip(runs["network"], nodes, strict=True)],
    )
    return summarise(
        runs,
        [*factors(runs, "network", "rule", "traitors", "conduct", pooled=["placement"]), "bears"],
        shares={
            "agreed": held(runs, "agreement"),
            "balanced": held(runs, "balance"),
            "optimal": held(runs, "optimality"),
        },
        means=(
            "mismatch",
            "excess_cost",
            "misallocation",
            "price_range",
            "traitor_gain",
            "traitor_due",
            "traitor_truth",
        ),
    )


@lru_cache(maxsize=64)
def _tolerated(text: str, nodes: int) -> float:
    """Return the number of traitors that W-MSR provably tolerates on a network, which is given as text."""
    try:
        topology = topologies.choose(text)
        topology = (
            topology.sized(int(nodes)) or topology
        )  # a level such as "ring" takes the size of each case
        network = None if topology.is_random else topology.build()
        if network is None or network.n > ENUMERABLE:
            return np.nan
        return float(tolerated_traitors(network))
    except InputError:  # the network was passed as an object, or it is not connected
        return np.nan
