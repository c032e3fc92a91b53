"""Results of economic dispatch by price consensus: agreement, balance of supply and demand, and cost."""

import numpy as np
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...experiments.frames.controls import honest_gains
from ...models.networks.topologies import topologies
from ..runs.scenarios import described
from ..statistics.digests import build_digest, drop_implied_settings
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..theory.robustness import ENUMERABLE, tolerated_traitors
from . import measure

__all__ = ["dispatch"]

_HONEST = "honest"
_PROPERTIES = {"agreed": "agreement", "balanced": "balance", "optimal": "optimality"}  # by their shares
_GAINS = ("traitor_gain", "traitor_due")
_MEANS = ("mismatch", "excess_cost", "misallocation", "price_range", *_GAINS, "traitor_truth")


def _digest(table: DataFrame) -> DataFrame:
    """Return the rows with lies first. False cost claims are left to `best-lies` if there are other lies."""
    is_honest, is_claim = table["conduct"] == _HONEST, table["conduct"].str.startswith("misreport")
    lies = table[~is_honest] if (is_honest | is_claim).all() else table[~is_honest & ~is_claim]
    rows = concat([lies, table[table["traitors"] == 0]]) if len(lies) else table
    shown = drop_intervals(drop_implied_settings(rows, "bears", "traitors")).round(
        {"mismatch": 3, "excess_cost": 6}
    )
    return build_digest(
        shown, "agreed", "mismatch", "excess_cost", "traitor_gain", "traitor_truth", keep="conduct"
    )


@measure(
    features=("deals",),
    needs=(*_PROPERTIES.values(), "mismatch", "excess_cost", "price_range", *_GAINS),
    digest=_digest,
)
def dispatch(runs: DataFrame) -> DataFrame:
    """Agreement, surplus power in MW, excess cost, and a traitor's gain with and without its lie, over its placements.

    The shares and means are over all placements of the traitors. `bears` is the number of traitors that W-MSR provably
    tolerates on the network if each traitor sends the same value to all neighbours. It is missing for large or random
    networks. `mismatch` is the delivered power minus the demand, in MW. `excess_cost` is the cost above the least cost
    of the demand, as a share of this least cost. It contains the cost of power that exceeds the demand. `misallocation`
    compares the cost with the least cost of the same power instead. `traitor_due` is the gain of a traitor in theory if
    no party lies. `traitor_truth` is a traitor's gain in the control run, or its theoretical gain without lies if the
    sweep has no control runs.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network`, `rule`, `traitors`, `conduct` and the other settings
        that vary. `bears` depends only on the network. `agreed` is the share of runs in which the honest units agreed
        on a price, `balanced` the share in which supply met demand, and `optimal` the share in which the cost was
        minimal. `mismatch`, `excess_cost`, `misallocation`, `price_range`, `traitor_gain`, `traitor_due` and
        `traitor_truth` are means. All of them have intervals.
    """
    runs = described(runs)
    nodes = runs["nodes"].fillna(0) if "nodes" in runs.columns else [0] * len(runs)
    networks = list(zip(runs["network"], nodes, strict=True))
    tolerated = {network: _count_tolerated_traitors(*network) for network in set(networks)}
    runs = runs.assign(
        traitor_truth=honest_gains(runs),
        # stored runs can lack this column
        misallocation=runs["misallocation"] if "misallocation" in runs.columns else np.nan,
        conduct=runs["conduct"].where(runs["traitors"] > 0, _HONEST),
        bears=[tolerated[network] for network in networks],
    )
    by = [*factors(runs, "network", "rule", "traitors", "conduct", pooled=["placement"]), "bears"]
    shares = {share: judge_properties(runs, name) for share, name in _PROPERTIES.items()}
    return summarise(runs, by, shares=shares, means=_MEANS)


def _count_tolerated_traitors(text: str, nodes: int) -> float:
    """Return the number of traitors that W-MSR provably tolerates on a network, which is given as text."""
    try:
        topology = topologies.choose(text)
        # a level such as "ring" takes the size of each case
        topology = topology.sized(int(nodes)) or topology
        network = None if topology.is_random else topology.build()
        if network is None or network.n > ENUMERABLE:
            return np.nan
        return float(tolerated_traitors(network))
    except InputError:  # the network was passed as an object, or it is not connected
        return np.nan
