"""The caption and the note of a table. They speak to the reader of a paper, who has neither accord nor its report."""

import re
from collections.abc import Collection, Iterable, Iterator

from ....core.errors import InputError, quote_value
from ....experiments.frames.interval_choice import PADDED
from ...labels import headings
from .content import Table, contain_intervals

__all__ = [
    "check_caption_and_label",
    "explain_intervals",
    "remove_advice",
    "select_explanations",
    "split_sentences",
]

_MARKUP_CHARACTERS = set("\\{}%#~\n")
_END_OF_SENTENCE = re.compile(r"(?<=[.?])(?<!\.\w\.)(?<!\bvs\.)(?<!\bal\.) (?=[A-Z`\"])")
_NAME = re.compile(r"`(\w+)`(?: \(headed \w+\))?")
_OUTSIDE_THE_PAPER = re.compile(r"complete table|CSV file|`accord\.|`--|the measure `")
_CONTINUATION = re.compile(r"(It|They|This|These)\b")
# Folders store some of these sentences, so the advice is removed from the finished text.
_ADVICE = re.compile(
    r"; (also try|a cartel is) `[^`]*`"
    r"| \(see `covered`\); `runs\.uncovered` says why"
    r"| \(add '.*?' to columns to use it\)"
    r"| \(keep=rejected keeps them\)"
)


def check_caption_and_label(caption: object, label: object) -> None:
    """Raise InputError unless both are texts or None, and LaTeX can read the label."""
    if not isinstance(caption, str | None):
        raise InputError(f"caption={quote_value(caption)} must be a text, such as caption='Prices'")
    if not isinstance(label, str | None) or set(label or "") & _MARKUP_CHARACTERS:
        raise InputError(
            f"label={quote_value(label)} must be a text without markup, such as label='tab:prices'"
        )


def remove_advice(lines: Iterable[str]) -> list[str]:
    """Return lines about the circumstances of runs, without their hints for accord's user.

    >>> remove_advice(["Unless set, `f` follows `traitors`.", "Traitors: `silent` (default; also try `forging`)."])
    ['By default, `f` follows `traitors`.', 'Traitors: `silent` (default).']
    """
    return [_ADVICE.sub("", line).replace("Unless set, ", "By default, ") for line in lines]


def explain_intervals(table: Table, *, is_padded: bool) -> list[str]:
    """Return the sentences about the intervals of a table; none if no cell has one."""
    if not contain_intervals([*table.keys, *table.values]):
        return []
    sentences = ["Brackets contain 95 % confidence intervals."]
    return [*sentences, PADDED] if is_padded else sentences


def split_sentences(text: str) -> list[str]:
    """Return the sentences of a description.

    >>> split_sentences("Raft vs. PBFT in the U.S. Senate. `gain` is a share.")
    ['Raft vs. PBFT in the U.S. Senate.', '`gain` is a share.']
    """
    return _END_OF_SENTENCE.split(text)


def select_explanations(
    sentences: Iterable[str], shown: Collection[str], known: Collection[str] = ()
) -> Iterator[str]:
    """Yield the sentences that apply to a table with the columns `shown`, with headings in place of their names.

    A name in backquotes is a column if it is `known` as one, or begins its sentence. A sentence that names an absent
    column is left out, and so is one that continues it with a pronoun.

    >>> sentences = ["`slope` is a change.", "It can be negative.", "`top_share` is a share."]
    >>> list(select_explanations(sentences, shown=["top_share"]))
    ['"Top share" is a share.']
    """
    titles = {name: f'"{title}"' for name, title in zip(shown, headings(shown), strict=True)}
    present = {re.split("=|: ", name)[0] for name in shown}  # as in "traitors=1" and "latency: Raft"

    is_kept = True
    for sentence in sentences:
        columns = {name[1] for name in _NAME.finditer(sentence) if name[1] in known}
        if subject := _NAME.match(sentence):
            columns.add(subject[1])
        has_lost_subject = not is_kept and _CONTINUATION.match(sentence)
        is_kept = columns <= present and not has_lost_subject and not _OUTSIDE_THE_PAPER.search(sentence)
        if is_kept:
            yield _NAME.sub(lambda name: titles.get(name[1], name[0]), sentence)
