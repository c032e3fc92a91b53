"""What the language models or human players of a run said, as lines for a terminal.

An answer becomes a line of the form "Answer of MODEL for node 2 (valid): TEXT".
"""

from ...agents.language.records import Usage
from ...models.catalogue.negotiation import Negotiation
from .games import describe_moves, make_printable, name_parties

__all__ = ["describe_dialogue"]

_MAX_LINES = 200


def describe_dialogue(usage: Usage, model: object) -> list[str]:
    """Return the answers of a run. In a negotiation, valid answers appear as the moves that they made.

    `usage` holds the answers that the run received. `model` is the simulation (not a language model), or None if the
    run has failed. The lines have no control characters.
    """
    if isinstance(model, Negotiation):
        lines = _list_spoken_moves(model)
        answers = [answer for answer in usage.dialogue if answer["outcome"] != "valid"]
    else:
        lines = []
        answers = list(usage.dialogue)

    for answer in answers:
        speaker = answer["model"]  # the name of the language model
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
    sessions = model.tables  # one for each negotiating table
    for number, session in enumerate(sessions, start=1):
        if any(session.speaks):
            prefix = f"Session {number}. " if len(sessions) > 1 else ""
            moves = describe_moves([*session.transcript], session.space, name_parties(session.transcript))
            lines += [f"{prefix}{move}" for move in moves]
    return lines
