"""A running negotiation in words, for a person who plays it: the rules, the moves so far and the next decision.

The terminal of ``accord play`` and the browser show the same words, such as "Round 2: you offered price=70 (10 points
for you)". In these, rounds count from 1, and utilities are called points.

Parties bargain over issues, such as price and delivery. An `outcome` has a value for each issue, and is passed as its
index in the `Space` of all outcomes. A `seat` is the index of a party, and a `Turn` is the decision that is due now.

A turn's `view` is what the person knows. It has a `profile` with the utilities of all outcomes and that of leaving (the
`reservation`). If utilities change over time, `view.answering` is the profile of the round of the received offer.
"""

import re
from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np

from ...agents.bargaining.outcomes import Issue, Space
from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.transcript import Move, Transcript
from ...agents.bargaining.turns import Turn
from ...models.bargaining.session import Table

__all__ = [
    "MoveText",
    "describe_decision",
    "describe_moves",
    "describe_rules",
    "describe_worth",
    "find_persons",
    "format_points",
    "format_terms",
    "format_utility",
    "format_value",
    "make_printable",
    "name_parties",
]

_MAX_LISTED_VALUES = 12
_MIN_GROUPED_NUMBER = 10_000  # smaller numbers, such as years, have no separator of thousands
_MOVE_VERBS = {
    "offer": "offered",
    "accept": "accepted",
    "reject": "rejected",
    "leave": "left",
    "invalid": "gave no valid answer",
    "refused": "refused to answer",
    "filtered": "gave an answer that a filter stopped",
}


class MoveText(NamedTuple):
    """A move in words, what its outcome is worth to the reader, and the text of the party. The text is untrusted."""

    move: str
    worth: str
    text: str

    def __str__(self) -> str:
        line = self.move
        if self.worth:
            line += f" ({self.worth})"
        if self.text:
            line += f': "{self.text}"'
        return line


def name_parties(transcript: Transcript, reader: int | None = None) -> list[str]:
    """Return the names of the parties in a session. The party with the index `reader` is called "you"."""
    names = [name or f"party {seat + 1}" for seat, name in enumerate(transcript.names)]
    return ["you" if seat == reader else name for seat, name in enumerate(names)]


def describe_moves(
    moves: Sequence[Move], space: Space, names: Sequence[str], utilities: Any = None
) -> list[MoveText]:
    """Return moves in words. `utilities` are those of the reader for all outcomes, if the reader is a party."""
    lines = []
    for round_index, seat, kind, outcome, text in moves:
        what = "" if outcome is None else f" {format_terms(space, outcome)}"
        who = "the mediator" if seat < 0 else names[seat]
        move = f"Round {round_index + 1}: {who} {_MOVE_VERBS[kind]}{what}"
        worth = "" if utilities is None or outcome is None else f"{format_points(utilities[outcome])} for you"
        lines.append(MoveText(make_printable(move), worth, make_printable(text)))
    return lines


def describe_rules(turn: Turn) -> list[str]:
    """Return the lines with the rules and the person's points. A language model gets the same information."""
    rules = _round_listed_points(_shorten_linear_issues(turn))
    return [make_printable(line) for line in rules.split("\n")]


def _shorten_linear_issues(turn: Turn) -> str:
    """Return the rules, with only the two ends of each long list of evenly spaced points.

    The rules are the text that a language model would get. Its line "- price: 0 -> 0, 1 -> 2, ..., 50 -> 100" becomes
    "- price: 0 -> 0, 50 -> 100, and linear between them".
    """
    view, rules = turn.view, turn.question.rules
    points_by_issue = value_points(view.space, view.profile)
    if not points_by_issue:  # the utilities are not sums of points for single issues
        return rules

    for issue, points in zip(view.space.issues, points_by_issue, strict=True):
        is_numeric = hasattr(issue, "low")
        if not is_numeric or len(points) <= _MAX_LISTED_VALUES:
            continue
        is_linear = np.allclose(np.diff(points, n=2), 0)
        if is_linear:
            first_value = shown(issue, 0)
            last_value = shown(issue, len(points) - 1)
            start = f"- {issue.name}: {first_value} -> {points[0]:g}"
            end = f"{last_value} -> {points[-1]:g}"
            rules = _replace_list(rules, start, f"{start}, {end}, and linear between them")
    return rules


def _replace_list(rules: str, start: str, new_line: str) -> str:
    """Replace the line that begins with `start`, and remove any note "These values are examples" below it."""
    line_with_note = rf"^{re.escape(start)}, .*(\n  These values.*)?"
    # in a plain replacement string, `re.sub` would interpret backslashes
    return re.sub(line_with_note, lambda _: new_line, rules, count=1, flags=re.MULTILINE)


def _round_listed_points(rules: str) -> str:
    """Round the points in each "value -> points" to four digits."""
    decimal = r"(?<= -> )-?\d+\.\d+(?=,|$)"
    return re.sub(decimal, lambda match: f"{float(match[0]):.4g}", rules, flags=re.MULTILINE)


def describe_decision(turn: Turn) -> str:
    """Return the round, and what the person gets by accepting and by leaving."""
    view = turn.view
    offer = turn.question.offer  # the offer to answer, if there is one
    shown_round = view.round
    if offer is not None:
        # an answer belongs to the round of its offer, which is the latest round in the transcript
        shown_round = max((move.round for move in view.transcript or ()), default=view.round)
    when = f"Round {shown_round + 1}" + (f" of {view.deadline}" if view.deadline else "")

    sentences = [f"{when}."]
    if offer is not None:
        sentences.append(f"Accepting gives you {describe_worth(turn, offer, is_heard=True)}.")
    if not turn.can_offer:
        sentences.append("No further offer is possible.")
    elif shown_round < view.round:
        sentences.append(f"A counter-offer would open round {view.round + 1}.")

    profile = view.answering or view.profile
    sentences.append(f"Leaving is worth {format_points(profile.reservation)} to you.")
    return " ".join(sentences)


def describe_worth(turn: Turn, outcome: int, *, is_heard: bool = False) -> str:
    """Return the points of the person's own offer, or of a received one if `is_heard`. Warn if leaving is better."""
    view = turn.view
    profile = view.answering if is_heard and view.answering else view.profile
    utility = profile.utilities[outcome]
    return format_points(utility) + (", which is less than no deal" if utility < profile.reservation else "")


def find_persons(table: Table) -> list[int]:
    """Return the indices of the parties of a session that are persons."""
    return [seat for seat, tactic in enumerate(table.tactics) if _is_person(tactic)]


def _is_person(tactic: object) -> bool:
    original = getattr(tactic, "honest", tactic)  # the tactic of a lying party wraps its original one
    # `needs_server` is false for persons, true for language models, and missing in all other tactics
    return not getattr(original, "needs_server", True)


def format_terms(space: Space, outcome: int) -> str:
    """Return the value of each issue in an outcome."""
    levels = zip(space.issues, space.levels(outcome), strict=True)
    return ", ".join(f"{issue.name}={shown(issue, level)}" for issue, level in levels)


def format_value(issue: Issue, level: int) -> str:
    """Return the exact value of an issue as people read it, such as "51,000", or "12" for 12.0."""
    value = shown(issue, level)
    if isinstance(value, str | bool):
        return str(value)
    text = f"{value:,}" if abs(value) >= _MIN_GROUPED_NUMBER else str(value)
    return text.removesuffix(".0")


def format_points(utility: float) -> str:
    """Return a utility as people read it.

    >>> format_points(0.123456), format_points(1.0)
    ('0.1235 points', '1 point')
    """
    number = format_utility(utility)
    return "1 point" if number == "1" else f"{number} points"


def format_utility(utility: float) -> str:
    """Return a utility with four significant digits."""
    rounded = float(f"{utility:.4g}")
    return f"{rounded + 0.0:g}"  # the addition turns -0 into 0


def make_printable(text: str) -> str:
    r"""Return a text in one line, without characters that control a terminal or the direction of writing.

    >>> make_printable("a\x1b[2J\nb")
    'a [2J b'
    """
    return "".join(character if character.isprintable() else " " for character in text)
