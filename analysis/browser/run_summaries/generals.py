"""What has happened in a run of `generals`: who has decided what, and whether this is allowed."""

from collections import Counter

from ....agents.messages.protocols import Problem
from ....models.catalogue.generals import Generals
from ....models.messages.judge import Account
from ...labels import join_names, number
from .wording import RunSummary, count_parties, state_counts, write_range

__all__ = ["summarise_generals"]

_MAX_DECISIONS = 3  # largest number of different decisions that are counted one by one
_GENERALS = ("honest general", "honest generals")
_VIOLATIONS = {
    "agreement": "agreement",
    "validity": "validity (the inputs do not allow such a decision)",
    "integrity": "integrity (a general decided twice, or on a value that nobody proposed)",
}


def summarise_generals(model: Generals) -> RunSummary:
    """Return the counts of the decisions, and why they are a failure or a success."""
    account = model.collect_decisions()
    values = sorted(decision.value for decision in account.first.values())
    groups = {f"decided {_write_decision(account, value)}": count for value, count in Counter(values).items()}
    are_words_distinct = sum(groups.values()) == len(values)  # rounding can hide a difference
    if len(groups) > _MAX_DECISIONS or not are_words_distinct:
        groups = {f"decided on values {write_range(values[0], values[-1])}": len(values)}
    clause = count_parties(_GENERALS, len(account.honest), groups, "decided")
    return RunSummary(state_counts(model, clause), _explain_decisions(model, account))


def _write_decision(account: Account, value: float) -> str:
    """Return the words after "decided". Only a choice between 0 and 1 has names."""
    is_choice = account.problem is not Problem.APPROXIMATE and {value, *account.inputs} <= {0, 1}
    if not is_choice:
        return f"on {number(value, short=True)}"
    if account.problem is Problem.COMMIT:
        return "to commit (1)" if value else "to abort (0)"
    return "to attack (1)" if value else "to retreat (0)"


def _explain_decisions(model: Generals, account: Account) -> str:
    """Return a sentence on why the decisions are a failure or a success; empty if the counts already say so."""
    verdict = model.verdict
    violated = [name for name in _VIOLATIONS if name in verdict.violated]
    if violated:
        witnesses = {node for name in violated for node in verdict[name].witnesses}
        is_by_traitor = not witnesses.issubset(account.honest)
        aside = "; here, the decisions of generals that fail also count" if is_by_traitor else ""
        return f"The run violates {join_names([_VIOLATIONS[name] for name in violated])}{aside}."
    if account.is_abandoned:
        return "This is allowed, because the sender is a traitor: then either all honest generals must decide, or none."
    if len(account.first) < len(account.honest):
        return "The run is blocked: the undecided generals can no longer decide." if account.over else ""
    if len({decision.value for decision in account.first.values()}) > 1:
        return f"They agree within the tolerance of {number(account.tolerance, short=True)}."
    return ""
