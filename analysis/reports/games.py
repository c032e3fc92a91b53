"""Negotiations in words for people: the moves so far, the next decision, and the result next to theory.

The terminal of ``accord play`` and the browser show the same words. Rounds count from 1, as in the question.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np

from ...agents.bargaining.outcomes import Space
from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.transcript import Move, Transcript
from ...agents.bargaining.turns import Turn
from ...models.bargaining.deal_quality import gained, standing
from ...models.bargaining.session import Table
from ...models.deals.deal import Ending

__all__ = [
    "Line",
    "briefing",
    "conclusion",
    "decision",
    "hindsight",
    "lines",
    "names_in",
    "persons",
    "points",
    "printable",
    "terms",
    "worth",
]

_MOST_LISTED = 12
_BETTER = 3  # largest number of better deals that are named
_DID = {
    "offer": "offered",
    "accept": "accepted",
    "reject": "rejected",
    "leave": "left",
    "invalid": "gave no valid answer",
    "refused": "refused to answer",
    "filtered": "gave an answer that a filter stopped",
}
_WHY = {
    Ending.BREACHED: "a party broke the deal that it had signed",
    Ending.DEADLINE: "the last round is over",
    Ending.LEFT: "a party left",
    Ending.BROKEN_OFF: "the talks broke off by chance",
    Ending.STUCK: "the offers did not meet",
    Ending.INVALID: "a party gave no valid answer",
    Ending.REFUSED: "a party refused to answer",
    Ending.FILTERED: "a filter stopped the answer of a party",
    Ending.OUTBID: "a party has signed with somebody else",
}


class Line(NamedTuple):
    """A move in words, what its outcome is worth to the reader, and the text of the party. The text is untrusted."""

    move: str
    worth: str
    text: str

    def __str__(self) -> str:
        return self.move + f" ({self.worth})" * bool(self.worth) + f': "{self.text}"' * bool(self.text)


def names_in(transcript: Transcript, reader: int | None = None) -> list[str]:
    """Return the names of the parties in a session. The party with the index `reader` is called "you"."""
    return [
        "you" if seat == reader else name or f"party {seat + 1}" for seat, name in enumerate(transcript.names)
    ]


def lines(moves: Sequence[Move], space: Space, names: Sequence[str], utilities: Any = None) -> list[Line]:
    """Return moves in words. `utilities` are those of the reader for all outcomes, if the reader is a party."""
    found = []
    for number, seat, kind, outcome, text in moves:
        what = "" if outcome is None else f" {terms(space, outcome)}"
        move = f"Round {number + 1}: {'the mediator' if seat < 0 else names[seat]} {_DID[kind]}{what}"
        own = "" if utilities is None or outcome is None else f"{points(utilities[outcome])} for you"
        found.append(Line(printable(move), own, printable(text)))
    return found


def briefing(turn: Turn) -> list[str]:
    """Return the lines with the rules and the person's points. A language model gets the same information."""
    view, rules = turn.view, turn.question.rules
    if parts := value_points(view.space, view.profile):  # a list of 101 values is hard to read
        for issue, each in zip(view.space.issues, parts, strict=True):
            is_line = len(each) > _MOST_LISTED and np.allclose(np.diff(each, 2), 0) and hasattr(issue, "low")
            first, last = (f"{shown(issue, level)} -> {each[level]:g}" for level in (0, len(each) - 1))
            if is_line:
                listed = rf"^- {re.escape(f'{issue.name}: {first}')}, .*(\n  These values.*)?"
                short = f"- {issue.name}: {first}, {last}, and linear between them"
                rules = re.sub(listed, short.replace("\\", r"\\"), rules, count=1, flags=re.MULTILINE)
    rules = re.sub(
        r"(?<= -> )-?\d+\.\d+(?=,|$)", lambda found: f"{float(found[0]):.4g}", rules, flags=re.MULTILINE
    )
    return [printable(line) for line in rules.split("\n")]


def decision(turn: Turn) -> str:
    """Return the round, and what the person gets by accepting and by leaving."""
    view, offer = turn.view, turn.question.offer
    when = f"Round {view.round + 1}" + (f" of {view.deadline}" if view.deadline else "")
    now = view.answering or view.profile
    return (
        (f"{when}." if turn.can_offer else "The last round is over.")
        + ("" if offer is None else f" Accepting gives you {worth(turn, offer, is_heard=True)}.")
        + f" Leaving is worth {points(now.reservation)} to you."
    )


def worth(turn: Turn, outcome: int, *, is_heard: bool = False) -> str:
    """Return the points of the person's own offer, or of a heard offer, with a warning if no deal is better."""
    view = turn.view
    profile = view.answering if is_heard and view.answering else view.profile
    utility = profile.utilities[outcome]
    return points(utility) + (", which is less than no deal" if utility < profile.reservation else "")


def conclusion(model: Any) -> list[str]:
    """Return the deal, the gains and the comparison with theory, for each session in which a person is a party."""
    played = [(number, table) for number, table in enumerate(model.tables) if persons(table)]
    return [
        printable(f"Session {number + 1}: " * (len(model.tables) > 1) + sentence)
        for number, table in played
        for sentence in _concluded(table)
    ]


def hindsight(model: Any) -> list[str]:
    """Return what the other parties wanted, and which deals were better, for each session with one person."""
    played = [(number, table) for number, table in enumerate(model.tables) if len(persons(table)) == 1]
    return [
        printable(f"Session {number + 1}: " * (len(model.tables) > 1) + sentence)
        for number, table in played
        for sentence in _missed(table, persons(table)[0])
    ]


def _missed(table: Table, reader: int) -> Iterator[str]:
    space, utilities, names = table.space, table.bargain.utilities, names_in(table.transcript, reader)
    for seat, profile in enumerate(table.bargain.profiles):
        if seat != reader:
            yield f"The best deal for {names[seat]} was {terms(space, int(profile.order[0]))}."
            if (parts := value_points(space, profile)) and len(parts) > 1:
                stakes = (
                    f"{points(np.ptp(each))} for {issue.name}"
                    for issue, each in zip(space.issues, parts, strict=True)
                )
                yield f"At stake for {names[seat]}: {', '.join(stakes)}."
    gains = utilities - (table.bargain.disagreement if table.agreed is None else utilities[table.agreed])
    gains[np.abs(gains) <= [each.rounding for each in table.bargain.profiles]] = 0
    better = np.flatnonzero((gains >= 0).all(axis=1) & (gains > 0).any(axis=1))
    # the deals with the greatest product of gains come first, as in Nash's solution
    order = np.lexsort((-gains[better].sum(axis=1), -gains[better].prod(axis=1)))
    for outcome in better[order[:_BETTER]]:
        more = ", ".join(
            f"{points(gain)} more for {name}" for name, gain in zip(names, gains[outcome], strict=True)
        )
        yield f"A better deal was {terms(space, int(outcome))}: {more}."


def persons(table: Table) -> list[int]:
    """Return the indices of the parties of a session that are persons."""
    tactics = (getattr(each, "honest", each) for each in table.tactics)  # a person can be a traitor
    return [seat for seat, each in enumerate(tactics) if not getattr(each, "needs_server", True)]


def _concluded(table: Table) -> Iterator[str]:
    seats, deal, outcome = persons(table), table.deal, table.agreed
    names = names_in(table.transcript, seats[0] if len(seats) == 1 else None)

    def each_of(gains: Any) -> str:
        return ", ".join(f"{points(gain)} for {name}" for name, gain in zip(names, gains, strict=True))

    if deal is None or outcome is None:
        yield f"No deal: {'the run reached max_steps' if deal is None else _WHY[deal.ending]}. Nobody gains anything."
    else:
        yield f"Deal in round {deal.round + 1}: {terms(table.space, outcome)}."
        yield f"Gains over no deal: {each_of(table.gains())}."
    nash = standing(table.bargain).points[0]
    if nash is None:
        yield "Theory: no deal was possible that gives every party as much as no deal."
        return
    fair = int((table.bargain.utilities == nash).all(axis=1).argmax())
    yield (
        f"Theory: the Nash bargaining solution is {terms(table.space, fair)}, with these gains: "
        f"{each_of(nash - table.bargain.disagreement)}."
    )
    if outcome is not None:
        distance = gained(table)["frontier_distance"]
        losers = [names[seat] for seat in table.seats if table.gains()[seat] <= table.profiles[seat].rounding]
        if losers:
            yield f"For {' and '.join(losers)}, this deal is no better than no deal."
        if distance > 0:
            yield (
                "Another deal was better for one party and worse for none. "
                f"The distance to the Pareto frontier is {points(distance)}."
            )
        elif not losers:
            yield "The deal is Pareto optimal: no other deal is better for one party and worse for none."


def terms(space: Space, outcome: int) -> str:
    """Return the value of each issue in an outcome."""
    levels = zip(space.issues, space.levels(outcome), strict=True)
    return ", ".join(f"{issue.name}={shown(issue, level)}" for issue, level in levels)


def points(utility: float) -> str:
    """Return a utility as people read it.

    >>> points(0.123456), points(1.0)
    ('0.1235 points', '1 point')
    """
    number = f"{float(f'{utility:.4g}') + 0.0:g}"
    return f"{number} point{'s' * (number != '1')}"


def printable(text: str) -> str:
    r"""Return a text in one line, without characters that control a terminal or the direction of writing.

    >>> printable("a\x1b[2J\nb")
    'a [2J b'
    """
    return "".join(each if each.isprintable() else " " for each in text)
