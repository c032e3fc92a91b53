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
from ..subjects.ledgers import messages as predicted
from . import measure

__all__ = ["scaling"]

_MEANS = ("throughput", "latency", "stale", "messages")
# The property of the verdict that belongs to each share.
_JUDGED_AS = {"safe": "agreement", "live": "termination", "untied_live": "termination"}


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the rows with the fewest and the most nodes, followed by a row for each level that they lack."""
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
    means = (*_MEANS, *(name for name in ("tied_latency", "attack_success") if name in runs.columns))
    theory = predicted.of(runs.drop_duplicates(by)).astype(float).to_numpy()
    ranges = {name: (0, 1 if name in ("stale", "attack_success") else inf) for name in means}
    return summarise(runs, by, means=means, shares=shares, ranges=ranges).assign(messages_theory=theory)


def _judge_resistance(runs: DataFrame, name: str) -> Outcome:
    """Return whether the ledgers resisted their liars. A run without liars did not test this."""
    values = runs[name].astype("boolean").astype(float)
    if _JUDGED_AS[name] not in runs.columns:
        return Outcome(values, is_share=True, bounds=(0, 1))
    untested = judge_properties(runs, _JUDGED_AS[name]).gaps["untested"] & (values == 1)
    return Outcome(values.mask(untested), is_share=True, gaps={"untested": untested}, bounds=(0, 1))
