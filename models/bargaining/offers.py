"""The frame `offers`, with one row for each offer and each answer of a negotiation."""

from collections.abc import Sequence
from math import nan
from typing import Any

from numpy.typing import NDArray

from ...core.columns import Column
from ..records import by_column
from .session import Table

__all__ = ["OFFERS", "build_offer_columns", "describe_outcome"]

OFFERS = {
    "session": Column.of_integer("index of the session, from 0; the frame `parties` calls it `table`"),
    "round": Column(
        "int64", "rounds", "round of the offer, from 0; an answer has the round of the offer that it answers"
    ),
    "party": Column.of_integer("position of the moving party among the nodes, from 0; -1 for a mediator"),
    "label": Column.of_text("name of the party, or its node id if it has no name; mediator for a mediator"),
    "move": Column.of_text(
        "offer, accept, reject (no further round followed, so there was no counteroffer), leave, invalid (the party "
        "gave no valid answer), refused or filtered; votes on the texts of a mediator have no rows"
    ),
    "outcome": Column.of_text(
        "value of each issue in the offered, accepted or rejected outcome; empty for other moves"
    ),
    "utility": Column.of_utility(
        "true, undiscounted utility of the outcome for the party that moved; missing without an outcome, and for a "
        "mediator"
    ),
    "text": Column.of_text("words of the party; empty if it said nothing"),
}


def build_offer_columns(tables: Sequence[Table], labels: Sequence[str]) -> dict[str, NDArray[Any]]:
    """Return the columns in `OFFERS` for all moves so far, by session and then in order of time."""
    rows = []
    texts: dict[tuple[int, int | None], str] = {}  # by the id of the space, and the outcome
    for session, table in enumerate(tables):
        for number, seat, kind, outcome, text in table.transcript:
            node, label = (
                (-1, "mediator") if seat < 0 else (table.nodes[seat], str(labels[table.nodes[seat]]))
            )
            utility = nan if seat < 0 or outcome is None else table.bargain.profiles[seat].utilities[outcome]
            key = id(table.space), outcome
            if key not in texts:
                texts[key] = describe_outcome(table, outcome)
            rows.append((session, number, node, label, kind, texts[key], utility, text))
    return by_column(rows, OFFERS)


def describe_outcome(table: Table, outcome: int | None) -> str:
    """Return the value of each issue in an outcome as text; empty without an outcome."""
    if outcome is None:
        return ""
    return ", ".join(f"{issue}={value}" for issue, value in table.space.outcome(outcome).items())
