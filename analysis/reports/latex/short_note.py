"""Keep the note of a table short. Each sentence has a rank, and those with the last ranks give way first."""

from collections.abc import Collection, Sequence
from enum import IntEnum

from ...labels import plural
from ...vocabulary.sentences import form_sentences
from ...vocabulary.setting_sentences import SettingSentences
from ...vocabulary.title import lower_first_word

__all__ = ["MAX_WORDS", "Rank", "count_and_name", "fit_note", "rank_settings"]

MAX_WORDS = 80
"""The greatest length of a note, without its cautions. Only the sentences that a reader needs can exceed it."""

_MAX_NAMED_LEVELS = 6


class Rank(IntEnum):
    """How much a reader needs a sentence. If a note is too long, the last ranks give way."""

    NEEDED = 0
    SETTING = 1
    DEFINITION = 2
    METHOD = 3  # it always stays, but takes no room from the earlier ranks
    DEFAULT = 4


def count_and_name(labels: Sequence[str], factor: str, own_names: Collection[str] = ()) -> str:
    """Return the number of the attacks or placements that were tried, with their labels if these are few.

    >>> count_and_name(["Silent", "Crash (at = 2)"], "conduct"), count_and_name(["Cut", "Hubs"], "placement", ["Hubs"])
    ('2 attacks (silent, crash (at = 2))', '2 placements (cut, “Hubs”)')
    """
    count = plural(len(labels), "attack" if factor == "conduct" else factor)
    names = [f"“{label}”" if label in own_names else lower_first_word(label) for label in labels]
    return f"{count} ({', '.join(names)})" if len(labels) <= _MAX_NAMED_LEVELS else count


def rank_settings(settings: SettingSentences) -> list[tuple[Rank, str]]:
    """Return the sentences and clauses on the fixed settings. All that is typed or assumed must stay."""
    return [
        (Rank.NEEDED, settings.names),
        (Rank.NEEDED, settings.size),
        *((Rank.NEEDED, clause) for clause in settings.chosen),
        *((Rank.DEFAULT, clause) for clause in settings.defaults),
        (Rank.NEEDED, settings.traitors),
        (Rank.NEEDED, settings.others),
    ]


def fit_note(ranked: Sequence[tuple[Rank, str]]) -> tuple[list[str], list[str]]:
    """Return the sentences of a note in their given order, and those without room. The needed ones always stay.

    Texts without a full stop are clauses, which become sentences.

    >>> fit_note([(Rank.DEFAULT, "we try"), (Rank.DEFAULT, "we see"), (Rank.SETTING, "So long. " * 50)])[0]
    ['We try.', 'We see.']
    """
    texts = list(dict.fromkeys(text for _, text in ranked if text))
    kept: set[str] = set()
    for rank, text in sorted(ranked, key=lambda pair: pair[0]):
        trial = form_sentences([other for other in texts if other in {*kept, text}])
        if rank in (Rank.NEEDED, Rank.METHOD) or len(" ".join(trial).split()) <= MAX_WORDS:
            kept.add(text)
    note = form_sentences([text for text in texts if text in kept])
    return note, form_sentences([text for text in texts if text not in kept])
