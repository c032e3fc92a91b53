"""Keep the note of a table short. Each sentence has a rank, and those with the last ranks give way first."""

from collections.abc import Sequence
from enum import IntEnum
from itertools import groupby

from ...labels import plural
from ...vocabulary.setting_sentences import SettingSentences, write_sentence
from ...vocabulary.title import lower_first_word

__all__ = ["MAX_WORDS", "Rank", "fit_note", "name_attacks", "rank_settings"]

MAX_WORDS = 80
"""The greatest length of a note, without its cautions."""

_MAX_NAMED_ATTACKS = 6
_MAX_CLAUSES = 3  # in one sentence


class Rank(IntEnum):
    """How much a reader needs a sentence. If a note is too long, the last ranks give way."""

    NEEDED = 0
    SETTING = 1
    DEFINITION = 2
    DEFAULT = 3


def name_attacks(labels: Sequence[str]) -> str:
    """Return the number of some attacks, with their names if these are few and short.

    >>> name_attacks(["Silent", "Forging"]), name_attacks(["Silent", "Crash (at = 2)"])
    ('2 attacks (silent, forging)', '2 attacks')
    """
    count = plural(len(labels), "attack")
    are_short = len(labels) <= _MAX_NAMED_ATTACKS and not any(" " in label for label in labels)
    return f"{count} ({', '.join(map(lower_first_word, labels))})" if are_short else count


def rank_settings(settings: SettingSentences) -> list[tuple[Rank, str]]:
    """Return the sentences and clauses on the fixed settings, each with its rank."""
    is_short = settings.size.startswith("There are") and settings.size.count(" ") <= 3
    size = f"t{settings.size[1:-1]}" if is_short else settings.size  # as a clause, it joins the next ones
    return [
        (Rank.NEEDED, size),
        *((Rank.SETTING, clause) for clause in settings.chosen),
        *((Rank.DEFAULT, clause) for clause in settings.defaults),
        (Rank.NEEDED, settings.traitors),
    ]


def fit_note(ranked: Sequence[tuple[Rank, str]]) -> tuple[list[str], list[str]]:
    """Return the sentences of a note in their given order, and those without room. The needed ones always stay.

    Texts without a full stop are clauses, of which a few in a row form a sentence.

    >>> fit_note([(Rank.DEFAULT, "we try"), (Rank.DEFAULT, "we see"), (Rank.SETTING, "So long. " * 50)])[0]
    ['We try, and we see.']
    """
    texts = list(dict.fromkeys(text for _, text in ranked if text))
    kept: set[str] = set()
    for rank, text in sorted(ranked, key=lambda pair: pair[0]):
        trial = _form_sentences([other for other in texts if other in {*kept, text}])
        if rank == Rank.NEEDED or len(" ".join(trial).split()) <= MAX_WORDS:
            kept.add(text)
    note = _form_sentences([text for text in texts if text in kept])
    return note, _form_sentences([text for text in texts if text not in kept])


def _form_sentences(texts: Sequence[str]) -> list[str]:
    sentences: list[str] = []
    for is_sentence, group in groupby(texts, key=lambda text: text.rstrip().endswith(".")):
        members = list(group)
        size = 2 if len(members) == _MAX_CLAUSES + 1 else _MAX_CLAUSES  # no clause is left alone
        starts = range(0, len(members), size)
        sentences += (
            members if is_sentence else [write_sentence(members[start : start + size]) for start in starts]
        )
    return sentences
