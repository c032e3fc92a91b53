"""Turn clauses into sentences."""

from collections.abc import Iterable

__all__ = ["form_sentences"]


def form_sentences(clauses: Iterable[str]) -> list[str]:
    """Return a sentence for each clause, because most settings are unrelated. Whole sentences stay as they are.

    >>> form_sentences(["there is no escrow", "pH is 7."])
    ['There is no escrow.', 'pH is 7.']
    """
    return [text if text.rstrip().endswith(".") else f"{text[0].upper()}{text[1:]}." for text in clauses]
