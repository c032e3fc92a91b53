"""What has happened in a run of `negotiation`: the deals, and why the other sessions failed."""

from collections import Counter

from ....models.catalogue.negotiation import Negotiation
from ....models.deals.deal import Ending
from ...labels import join_names, plural
from .wording import RunSummary, state_counts

__all__ = ["summarise_negotiation"]

_SESSION_ENDINGS = {
    Ending.DEADLINE: "reached the deadline",
    Ending.STUCK: "got stuck",
    Ending.LEFT: "ended when a party left",
    Ending.BROKEN_OFF: "broke off by chance",
}


def summarise_negotiation(model: Negotiation) -> RunSummary:
    """Return the counts of the deals, and the endings of the sessions without one."""
    counts = state_counts(model, str(model.count_deals()))
    endings = Counter(table.ending for table in model.tables)
    failures = {words: endings[ending] for ending, words in _SESSION_ENDINGS.items() if endings[ending]}
    if not failures:
        return RunSummary(counts, model.verdict.event)
    if len(model.tables) == 1:
        return RunSummary(counts, f"The session {next(iter(failures))}.")
    sessions = [f"{plural(count, 'session')} that {words}" for words, count in failures.items()]
    return RunSummary(counts, f"No deal was made in {join_names(sessions)}.")
