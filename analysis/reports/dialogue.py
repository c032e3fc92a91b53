"""The dialogue of a run with language models or persons, for a terminal.

An answer becomes a line of the form "Answer of MODEL for node 2 (valid): TEXT". `Usage` holds the answers that a run
received. In a negotiation, a *table* is one session between some parties.
"""

from ...agents.language.records import Usage
from ...models.catalogue.negotiation import Negotiation
from .games import describe_moves, make_printable, name_parties

__all__ = ["describe_dialogue"]

_MAX_LINES = 200


def describe_dialogue(usage: Usage, model: object) -> list[str]:
    """Return the answers of a run. In a negotiation, valid answers appear as the moves that they made.

    `model` is None if the run has failed. Each entry is one line without control characters.
    """
    if isinstance(model, Negotiation):
        lines = _list_spoken_moves(model)
        answers = [answer for answer in usage.dialogue if answer["outcome"] != "valid"]
    else:
        lines = []
        answers = list(usage.dialogue)

    for answer in answers:
        speaker = answer["model"]
        if answer["party"] is not None:
            speaker += f" for node {answer['party']}"
        lines.append(f"Answer of {speaker} ({answer['outcome']}): {answer['answer']}")

    if len(lines) > _MAX_LINES:
        more = (
            f"and {len(lines) - _MAX_LINES:,} more lines; in Python, the frame result.answers has all answers"
        )
        lines = [*lines[:_MAX_LINES], more]
    return [make_printable(line) for line in lines]


def _list_spoken_moves(model: Negotiation) -> list[str]:
    """Return the moves of the sessions in which a language model or a person takes part."""
    lines = []
    for number, table in enumerate(model.tables, start=1):
        if any(table.speaks):
            session = f"Session {number}. " if len(model.tables) > 1 else ""
            moves = describe_moves([*table.transcript], table.space, name_parties(table.transcript))
            lines += [f"{session}{move}" for move in moves]
    return lines
