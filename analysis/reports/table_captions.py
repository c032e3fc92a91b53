"""The caption of a table in a report. A paper has its title above the table, and some explanations in the note."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ...experiments.frames.interval_choice import PADDED

__all__ = ["Explanation", "TableCaption", "read_documented_caption", "select_explanations"]

_NAME = re.compile(r"`(\w+)`")

# A measure has only its docstring, which a user can have written.
_END_OF_SENTENCE = re.compile(r"(?<=[.?])(?<!\.\w\.)(?<!\bvs\.)(?<!\bal\.) (?=[A-Z`\"])")
_OUTSIDE_THE_PAPER = re.compile(r"complete table|CSV file|`accord\.|`--|the measure `")
_CONTINUATION = re.compile(r"(It|They|This|These)\b")
_STATED_HEADING = re.compile(r"(?<=`) \(headed \w+\)")


class Explanation(NamedTuple):
    """A sentence of a caption. It has the names of columns in backquotes."""

    text: str
    for_paper: str | None = None  # another form, or an empty one if a paper leaves the sentence out
    continues: bool = False  # whether it needs the previous sentence


class TableCaption(NamedTuple):
    """The title of a table, and the sentences that follow it.

    >>> print(TableCaption("Gains.").explain("`loss` is a share."))
    Gains. `loss` is a share.
    """

    title: str
    explanations: Sequence[Explanation] = ()
    names_intervals: bool = (
        False  # whether the title says what the brackets contain, such as credible intervals
    )
    is_padded: bool = False

    def __str__(self) -> str:
        return " ".join([self.title, *(explanation.text for explanation in self.explanations)]).strip()

    def explain(self, *sentences: str | Explanation) -> TableCaption:
        """Return the caption with further sentences."""
        added = [Explanation(sentence) if isinstance(sentence, str) else sentence for sentence in sentences]
        return self._replace(explanations=[*self.explanations, *added])

    def add_padding(self) -> TableCaption:
        """Return the caption of a table with padded intervals. A paper has their method in a comment."""
        return self.explain(Explanation(PADDED, for_paper=""))._replace(is_padded=True)


def read_documented_caption(description: str) -> TableCaption:
    """Return the caption that the description in a docstring gives. Its first sentence is the title.

    >>> caption = read_documented_caption("Raft vs. PBFT in the U.S. Senate. The CSV file has more.")
    >>> caption.title, caption.explanations[0].for_paper
    ('Raft vs. PBFT in the U.S. Senate.', '')
    """
    title, *sentences = _END_OF_SENTENCE.split(description)
    return TableCaption(title, list(map(_read_explanation, sentences)))


def _read_explanation(sentence: str) -> Explanation:
    for_paper = "" if _OUTSIDE_THE_PAPER.search(sentence) else _STATED_HEADING.sub("", sentence)
    return Explanation(sentence, for_paper, continues=bool(_CONTINUATION.match(sentence)))


def select_explanations(
    explanations: Iterable[Explanation], shown: Mapping[str, str], known: Collection[str] = ()
) -> Iterator[str]:
    """Yield the sentences for a paper's table with the columns `shown`, with their headings in place of names.

    A name in backquotes is a column if it is `known` as one, or begins its sentence. A sentence that names an absent
    column is left out, and so is one that continues it.

    >>> caption = read_documented_caption("Fits. `slope` is a change. It can be negative. `top_share` is a share.")
    >>> list(select_explanations(caption.explanations, shown={"top_share": "Top share"}))
    ['"Top share" is a share.']
    """
    titles = {name: f'"{title}"' for name, title in shown.items()}
    present = {re.split("=|: ", name)[0] for name in shown}  # as in "traitors=1" and "latency: Raft"

    is_kept = True
    for explanation in explanations:
        sentence = explanation.text if explanation.for_paper is None else explanation.for_paper
        columns = {name[1] for name in _NAME.finditer(sentence) if name[1] in known}
        if subject := _NAME.match(sentence):
            columns.add(subject[1])
        has_lost_subject = explanation.continues and not is_kept
        is_kept = bool(sentence) and columns <= present and not has_lost_subject
        if is_kept:
            yield _NAME.sub(lambda name: titles.get(name[1], name[0]), sentence)
