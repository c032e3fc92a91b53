"""The form of a summary of a run, and the phrases that several models use."""

from collections.abc import Mapping
from typing import NamedTuple

from ....models.agreement import AgreementModel
from ...labels import join_names, number
from ...runs.reached_limit import name_reached_limit

__all__ = ["RunSummary", "count_parties", "state_counts", "write_range"]


class RunSummary(NamedTuple):
    """A sentence with the counts of a run, and one with their reason or another event. Both can be empty."""

    counts: str = ""
    remark: str = ""


def state_counts(model: AgreementModel, clause: str) -> str:
    """Return a clause as a sentence, which also says whether the run goes on, has ended, or was cut off."""
    if model.running:
        return f"So far, {clause}."
    limit = name_reached_limit(model)
    return f"At {limit}, {clause}." if limit else f"In the end, {clause}."


def count_parties(nouns: tuple[str, str], total: int, groups: Mapping[str, int], goal: str) -> str:
    """Return a clause on how many parties have done what. Those in no group have not reached the `goal`.

    >>> count_parties(("voter", "voters"), 5, {"said yes": 3, "said no": 1}, "voted")
    '3 of the 5 voters have said yes, 1 has said no and 1 has not voted'
    """
    noun, plural_noun = nouns
    rest = total - sum(groups.values())
    counts = {act: count for act, count in {**groups, f"not {goal}": rest}.items() if count}
    first_act = next(iter(counts))
    if total == 1:
        return f"the only {noun} has {first_act}"
    if rest == total:
        return f"none of the {total:,} {plural_noun} has {goal}"
    if len(counts) == 1:
        return f"all {total:,} {plural_noun} have {first_act}"

    clauses = [f"{count:,} {'has' if count == 1 else 'have'} {act}" for act, count in counts.items()]
    clauses[0] = clauses[0].replace(" ", f" of the {total:,} {plural_noun} ", 1)
    return join_names(clauses)


def write_range(low: float, high: float) -> str:
    """Return the words for a range of numbers, with enough digits to tell its ends apart.

    >>> write_range(0.51234, 0.8), write_range(0.94976, 0.94981)
    ('from 0.512 to 0.8', 'from 0.94976 to 0.94981')
    """
    if number(low, short=True) != number(high, short=True):
        return f"from {number(low, short=True)} to {number(high, short=True)}"
    digits = next((digits for digits in range(4, 17) if f"{low:.{digits}g}" != f"{high:.{digits}g}"), 17)
    return f"from {low:.{digits}g} to {high:.{digits}g}"
