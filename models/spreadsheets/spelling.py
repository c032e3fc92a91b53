"""Names that look the same but differ, such as O'Neil with a straight and with a curly apostrophe.

accord never merges such names, because they can belong to different persons. A note names them.
"""

from collections.abc import Collection
from typing import Final
from unicodedata import normalize

__all__ = ["notes_on_spelling"]

_MAX_TYPED_NAMES: Final = 10_000  # more names were hardly typed by hand, so they are not compared
# The table for `str.translate`, which replaces typographic signs by plain ones.
_PLAIN_SIGNS: Final = {
    # accents, primes, angle quotes and other signs that look like apostrophes or quotation marks
    **dict.fromkeys(map(ord, '"`\xab\xb4\xbb\u02b9\u02bb\u02bc\u2032\u2033\u2039\u203a'), "'"),
    **dict.fromkeys(range(0x2018, 0x2020), "'"),  # curly apostrophes and quotation marks
    **dict.fromkeys((*range(0x2010, 0x2016), 0x2212), "-"),  # hyphens, dashes and the minus sign
    **dict.fromkeys(map(ord, "\xad\u200b\u200c\u200d\u200e\u200f\u2060\ufeff"), ""),  # invisible signs
}


def notes_on_spelling(names: Collection[str], among: Collection[str] | None = None) -> tuple[str, ...]:
    """Return a note if names differ only in capitals, in their last sign or in their typography; otherwise nothing.

    With `among`, only these names and those that look like them count.

    >>> notes_on_spelling(["Ann", "Bob", "ANN", "Bob"])
    ('names that look the same but differ: ANN, Ann',)
    """
    n_inputs = 1 if among is None else 2  # with `among`, the names of two inputs are compared
    if len(names) > _MAX_TYPED_NAMES * n_inputs:
        return ()
    spellings: dict[str, set[str]] = {}  # the names, grouped by their simplified form
    for name in names:
        spellings.setdefault(_simplify_name(name), set()).add(name)

    groups = [group for group in spellings.values() if len(group) > 1]
    if among is not None:
        groups = [group for group in groups if not group.isdisjoint(among)]
    similar = ", ".join(name for group in groups for name in sorted(group))
    return (f"names that look the same but differ: {similar:.80}",) if similar else ()


def _simplify_name(name: str) -> str:
    """Return a name in lower case, with plain signs and single blanks, and without punctuation at its ends."""
    plain = normalize("NFKC", name.translate(_PLAIN_SIGNS)).casefold()
    return " ".join(plain.split()).strip(" .,;:'")
