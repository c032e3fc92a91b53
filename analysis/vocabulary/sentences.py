"""Join clauses to sentences."""

from collections.abc import Sequence

__all__ = ["form_sentences"]

_MAX_CLAUSES = 3  # in one sentence


def form_sentences(clauses: Sequence[str]) -> list[str]:
    """Return sentences of a few clauses each. No clause is left alone.

    >>> form_sentences(["there is no escrow", "prices are posted", "bids are shaded", "traitors collude"])
    ['There is no escrow, and prices are posted.', 'Bids are shaded, and traitors collude.']
    """
    sentences = []
    rest = list(clauses)
    while rest:
        size = 2 if len(rest) == _MAX_CLAUSES + 1 else _MAX_CLAUSES
        sentences.append(_write_sentence(rest[:size]))
        del rest[:size]
    return sentences


def _write_sentence(clauses: Sequence[str]) -> str:
    *others, last = clauses
    has_inner_joints = any(", " in clause or " and " in clause for clause in others)
    text = "; ".join(clauses) if has_inner_joints or not others else f"{', '.join(others)}, and {last}"
    return f"{text[0].upper()}{text[1:]}."
