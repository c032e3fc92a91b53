"""The columns of `price-ledger`, and the rows that describe its agents."""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.columns import Column, Duration
from ..dissemination.task import Task
from ..records import PARTY_POSITION, SOLVED_FOR_REST, TRAITOR_NODES

__all__ = ["MEASURES", "PARTY_COLUMNS", "RUN_COLUMNS", "STEP_COLUMNS", "build_agent_columns"]

_ENTRIES = "of the entries of the honest servers that are not witnesses"
_SHORT_ENTRIES = "of the entries of honest non-witness servers"
_SHARES_NOTE = "Shares refer to all prices that honest non-witness servers should record."
MEASURES = {
    "true_share": Column.of_number(
        f"share {_ENTRIES} that are within the tolerance of the true price",
        title="Share of true prices",
        worse="lower",
        definition=f"share {_SHORT_ENTRIES} that are within the tolerance of the true price",
        note=_SHARES_NOTE,
    ),
    "false_share": Column.of_number(
        f"share {_ENTRIES} that have a false price",
        title="Share of false prices",
        worse="higher",
        definition=f"share {_SHORT_ENTRIES} that have a false price",
        note=_SHARES_NOTE,
    ),
    "missing_share": Column.of_number(
        f"share {_ENTRIES} that have no price",
        title="Share of missing prices",
        worse="higher",
        definition=f"share {_SHORT_ENTRIES} that have no price",
        note=_SHARES_NOTE,
    ),
    "price_error": Column.of_value(
        f"mean absolute error {_ENTRIES}, in money; missing if they have recorded no price",
        title="Mean absolute price error (monetary units)",
        worse="higher",
        is_magnitude=True,
        definition=f"mean absolute error {_SHORT_ENTRIES}, in money",
    ),
}
RUN_COLUMNS = {
    "nodes": Column.of_parties(
        "number of servers, including the traitors", title="Number of servers", worse="neither"
    ),
    "edges": Column(
        "int64", "edges", "number of links in the network", title="Number of links", worse="neither"
    ),
    "witnesses": Column.of_parties("number of witnesses", title="Number of witnesses", worse="neither"),
    "traitor_witnesses": Column.of_parties(
        "number of witnesses that are traitors",
        title="Number of traitors among the witnesses",
        worse="neither",
    ),
    "traitor_nodes": TRAITOR_NODES,
    "deals": Column.of_deals(
        "number of negotiations that ended with a deal", title="Number of deals", worse="neither"
    ),
    "price": Column.of_value(
        "mean price of the deals; missing without a deal",
        title="Mean transaction price (monetary units)",
        worse="neither",
        is_magnitude=True,
    ),
    **MEASURES,
    "messages": Column.of_messages(
        "messages of all servers except liars, each with one price for one neighbour; lost messages count too, but not "
        "those of the final wait",
        title="Number of messages, excluding liars",
        worse="neither",
    ),
    "rounds": Column(
        "int64",
        "rounds",
        "last round in which a server recorded or revised a price, before the final wait",
        title="Time to the last entry (rounds)",
        worse="neither",
        duration=Duration(ends_with_agreement=True),
    ),
    "solved_for_rest": SOLVED_FOR_REST,
}
STEP_COLUMNS = {
    **MEASURES,
    "disagreement": Column.of_value(
        "greatest difference between two honest entries for one deal",
        title="Largest gap between honest entries (monetary units)",
        is_magnitude=True,
    ),
}
PARTY_COLUMNS = {
    "party": PARTY_POSITION,
    "label": Column.of_text("name of the agent"),
    "role": Column.of_text("server, traitor, buyer or seller"),
    "witness": Column.of_flag("whether the agent is a witness"),
    "true_entries": Column.of_deals(
        "true prices in the ledger of an honest server; 0 for other agents", title="Number of true prices"
    ),
    "false_entries": Column.of_deals(
        "false prices in the ledger of an honest server", title="Number of false prices"
    ),
    "entry": Column.of_value(
        "price of deal 0 in the server's ledger; missing if it has none; trajectories also have `entry_1` and so on",
        title="Recorded price (monetary units)",
    ),
}


def build_agent_columns(
    task: Task, ledgers: NDArray[np.float64], pairs: int, *, all_deals: bool
) -> dict[str, NDArray[Any]]:
    """Return the role and the entries of each server and negotiator, given the ledgers at one step, (n, deals)."""
    servers, agents = task.network.n, task.network.n + 2 * pairs
    roles = np.array(["server"] * servers + ["seller", "buyer"] * pairs, dtype=object)
    roles[list(task.conducts)] = "traitor"

    audit = task.audit_ledgers(ledgers)
    true, false = np.zeros((2, agents), dtype=np.int64)
    true[list(task.witnesses.difference(task.conducts))] = len(task.prices)
    true[audit.learners] = audit.is_true.sum(axis=1)
    false[audit.learners] = audit.is_false.sum(axis=1)

    entries = np.full((pairs, agents), np.nan)
    entries[: len(task.prices), :servers] = ledgers.T
    return {
        "role": roles,
        "witness": np.isin(np.arange(agents), list(task.witnesses)),
        "true_entries": true,
        "false_entries": false,
        "entry": entries[0],
        **{f"entry_{deal}": entries[deal] for deal in range(1, pairs) if all_deals},
    }
