"""How six kinds of ledgers scale: throughput, latency, stale blocks, safety and messages."""

from math import inf

from pandas import DataFrame

from ..runs.scenarios import described
from ..runs.sizes import separate_sizes
from ..statistics.digests import build_digest
from ..statistics.endings import Outcome, judge_properties
from ..statistics.excerpts import add_missing_levels
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.ledgers import messages as predicted_messages
from . import measure

__all__ = ["scaling"]

_MEANS = ("throughput", "latency", "stale", "messages")
# For each share of the table, the property whose verdict says whether a run has tested it.
_JUDGED_AS = {"safe": "agreement", "live": "termination", "untied_live": "termination"}


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the rows with the fewest and the most nodes, then a row for each level of a setting that they lack."""
    is_extreme = table["nodes"].isin([table["nodes"].min(), table["nodes"].max()])
    shown = add_missing_levels(table, table[is_extreme])
    return build_digest(
        drop_intervals(shown), "throughput", "latency", "messages", "safe", "live", keep="nodes"
    )


@measure(theory=("scaling",), needs=("ledger", "nodes", *_MEANS, "safe", "live"), digest=_build_main_table)
def scaling(runs: DataFrame) -> DataFrame:
    """Transactions per round (throughput), rounds until final (latency), and messages per transaction, by ledger.

    The table begins with the fewest and the most nodes. A run without liars tests neither safety nor liveness.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `ledger`, `nodes` and the other settings that vary. `throughput`
        (transactions per round), `latency` (rounds), `stale` (share of blocks) and `messages` (for each transaction)
        are means. `safe` is the share of runs in which the liars did not replace final transactions, and `live` the
        share in which they could not stop the ledger. All six have intervals. Runs of this version also have the means
        `attack_success` (probability that liars replace a final transaction) and `tied_latency`, and the share
        `untied_live`. For Snowball, `tied_latency` and `live` are measured with a conflicting block, and `latency` and
        `untied_live` without one. `messages_theory` is the number of messages by the formula of the protocol; missing
        if there is none. The latency and the throughput of proof of work follow from the parameters `interval` and
        `block`, which are inputs.
    """
    runs = separate_sizes(described(runs))
    by = factors(runs, "ledger", "nodes")
    shares = {name: _judge_resistance(runs, name) for name in _JUDGED_AS if name in runs.columns}
    newer_means = [name for name in ("tied_latency", "attack_success") if name in runs.columns]
    means = (*_MEANS, *newer_means)
    theory = predicted_messages.of(runs.drop_duplicates(by)).astype(float).to_numpy()
    ranges = {name: (0, 1) if name in ("stale", "attack_success") else (0, inf) for name in means}
    return summarise(runs, by, means=means, shares=shares, ranges=ranges).assign(messages_theory=theory)


def _judge_resistance(runs: DataFrame, name: str) -> Outcome:
    """Return whether the ledgers resisted their liars. A run without liars did not test this."""
    resisted = runs[name].astype("boolean").astype(float)  # 1, 0 or NaN
    property_name = _JUDGED_AS[name]
    if property_name not in runs.columns:
        return Outcome(resisted, is_share=True, bounds=(0, 1))
    # A success does not count if the run never tested the property. A failure always counts.
    untested = judge_properties(runs, property_name).gaps["untested"] & (resisted == 1)
    return Outcome(resisted.mask(untested), is_share=True, gaps={"untested": untested}, bounds=(0, 1))
