"""How six kinds of ledgers scale: throughput, latency, stale blocks, safety and messages.

**Measures.** The table has the means of throughput, latency, stale blocks and messages. It also has the mean
probability that liars replace a final transaction, and the shares of runs in which they could not do this (safe), and
in which they could not stop the ledger (live). Snowball has two latencies and two shares `live`: with and without a
conflicting block. The latency and the throughput of proof of work follow from the parameters `interval` and `block`,
which are inputs.
**Input columns.** `ledger`, `nodes`, `throughput`, `latency`, `stale`, `messages`, `safe` and `live`.
"""

from math import inf

from pandas import DataFrame

from ..drawing.labels import level_labels, number
from ..runs.scenarios import described, with_sizes
from ..statistics.endings import Outcome, held
from ..statistics.summary import factors, summarise
from ..subjects.ledgers import messages as predicted
from . import measure

__all__ = ["scaling"]

_MEANS = ("throughput", "latency", "stale", "messages")
_JUDGED_AS = {"safe": "agreement", "live": "termination", "untied_live": "termination"}


def _answer(table: DataFrame) -> str:
    largest = table[(table["nodes"] == table["nodes"].max()) & (table["runs"] > 0)].drop_duplicates("ledger")
    names = level_labels(largest["ledger"])
    found = []
    for row in largest.sort_values("throughput", ascending=False).to_dict("records"):
        risks = [name for name, column in (("unsafe", "safe"), ("can be stopped", "live")) if row[column] < 1]
        notes = f" ({', '.join(risks)})" if risks else ""
        found.append(f"{names[row['ledger']]} {number(row['throughput'])}{notes}")
    return f"Transactions per round with {number(largest['nodes'].max())} nodes: {'; '.join(found)}."


@measure(theory=("scaling",), needs=("ledger", "nodes", *_MEANS, "safe", "live"), answer=_answer)
def scaling(runs: DataFrame) -> DataFrame:
    """Throughput, latency, cost and safety of ledgers, by their number of nodes.

    A run without liars tests neither safety nor liveness.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `ledger`, `nodes` and the other settings that vary. `runs` is the
        number of finished runs, and `failed` the number of all others. `throughput` (transactions per round), `latency`
        (rounds), `stale` (share of blocks) and `messages` (for each transaction) are means. `safe` is the share of runs
        in which the liars did not replace final transactions, and `live` the share in which they could not stop the
        ledger. All six have intervals. Runs of this version also have the means `attack_success` and `tied_latency`,
        and the share `untied_live`; see the columns of the model. `messages_theory` is the number of messages by the
        formula of the protocol; missing if there is none.
    """
    runs = with_sizes(described(runs))
    by = factors(runs, "ledger", "nodes")
    shares = {name: _share(runs, name) for name in _JUDGED_AS if name in runs.columns}
    means = (*_MEANS, *(each for each in ("tied_latency", "attack_success") if each in runs.columns))
    theory = predicted.of(runs.drop_duplicates(by)).astype(float).to_numpy()
    ranges = {each: (0, 1 if each in ("stale", "attack_success") else inf) for each in means}
    return summarise(runs, by, means=means, shares=shares, ranges=ranges).assign(messages_theory=theory)


def _share(runs: DataFrame, name: str) -> Outcome:
    """Return whether the ledgers resisted their liars. A run without liars did not test this."""
    values = runs[name].astype("boolean").astype(float)
    if _JUDGED_AS[name] not in runs.columns:
        return Outcome(values, True, bounds=(0, 1))
    untested = held(runs, _JUDGED_AS[name]).gaps["untested"] & (values == 1)
    return Outcome(values.mask(untested), True, {"untested": untested}, (0, 1))
