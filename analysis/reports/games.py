"""Negotiations in words for people: the moves so far, the next decision, and the result next to theory.

The terminal of ``accord play`` and the browser show the same words. Rounds count from 1, as in the question.
"""

import re
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
import pandas as pd

from ...agents.bargaining.outcomes import Space
from ...agents.bargaining.points import shown, value_points
from ...agents.bargaining.transcript import Move, Transcript
from ...agents.bargaining.turns import Turn
from ...models.bargaining.deal_quality import measure_session, solve_bargain
from ...models.bargaining.session import Table
from ...models.deals.deal import Ending

if TYPE_CHECKING:
    from ...models.catalogue.negotiation import Negotiation


__all__ = [
    "Hindsight",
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
        line = self.move
        if self.worth:
            line += f" ({self.worth})"
        if self.text:
            line += f': "{self.text}"'
        return line


class Hindsight(NamedTuple):
    """A finished session: how it ended, a table that compares its result with other deals, and comments on both.

    The table consists of strings. It has a row for each deal, and a column for each issue and for each party's gain.
    """

    ending: str
    deals: pd.DataFrame
    comments: list[str]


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
    present = view.round
    if offer is not None:  # an answer belongs to the round of its offer, as in the transcript and the result
        present = max((move.round for move in view.transcript or ()), default=present)
    when = f"Round {present + 1}" + (f" of {view.deadline}" if view.deadline else "")

    sentences = [f"{when}."]
    if offer is not None:
        sentences.append(f"Accepting gives you {worth(turn, offer, is_heard=True)}.")
    if not turn.can_offer:
        sentences.append("No further offer is possible.")
    elif present < view.round:
        sentences.append(f"A counter-offer would open round {view.round + 1}.")
    now = view.answering or view.profile
    sentences.append(f"Leaving is worth {points(now.reservation)} to you.")
    return " ".join(sentences)


def worth(turn: Turn, outcome: int, *, is_heard: bool = False) -> str:
    """Return the points of the person's own offer, or of a heard offer, with a warning if no deal is better."""
    view = turn.view
    profile = view.answering if is_heard and view.answering else view.profile
    utility = profile.utilities[outcome]
    return points(utility) + (", which is less than no deal" if utility < profile.reservation else "")


def conclusion(model: "Negotiation") -> list[str]:
    """Return the deal, the gains and the comparison with theory, for each session in which a person is a party."""
    sentences = []
    for number, table in enumerate(model.tables):
        if persons(table):
            session = f"Session {number + 1}: " if len(model.tables) > 1 else ""
            sentences += [printable(session + sentence) for sentence in _describe_result(table)]
    return sentences


def hindsight(table: Table) -> Hindsight:
    """Return the result of a session with a person, next to the Nash bargaining solution and to better deals."""
    seats, space, bargain = persons(table), table.space, table.bargain
    names = _names(table)
    others = [seat for seat in table.seats if seat not in seats]
    fair = _nash_outcome(table)
    alternatives = [
        *([] if fair is None else [("Nash bargaining solution", fair)]),
        *(("Pareto improvement", outcome) for outcome in _improvements(table) if outcome != fair),
        *((f"Best deal for {names[seat]}", int(bargain.profiles[seat].order[0])) for seat in others),
    ]

    def row(title: str, outcome: int | None, gains: Any) -> list[str]:
        values = ["–"] * len(space.issues)
        if outcome is not None:
            values = [str(shown(*pair)) for pair in zip(space.issues, space.levels(outcome), strict=True)]
        return [title, *values, *map(_format_utility, gains)]

    if table.agreed is None:
        rows, listed = [row("No deal", None, np.zeros(len(names)))], table.gains()
    else:
        listed = bargain.utilities[table.agreed] - bargain.disagreement
        rows = [row("Your deal", table.agreed, listed)]
    rows += [row(title, deal, bargain.utilities[deal] - bargain.disagreement) for title, deal in alternatives]
    columns = ["Outcome", *(issue.name for issue in space.issues), *(f"Gain for {name}" for name in names)]
    comments = [*_assess_deal(table)]
    if not np.allclose(listed, table.gains()):
        real = ", ".join(
            f"{points(gain)} for {name}" for name, gain in zip(names, table.gains(), strict=True)
        )
        comments.insert(0, f"The table ignores delay and default. In the end, the gains were {real}.")
    for seat in others:
        if (parts := value_points(space, bargain.profiles[seat])) and len(parts) > 1:
            stakes = (
                f"{points(np.ptp(part))} for {issue.name}"
                for issue, part in zip(space.issues, parts, strict=True)
            )
            comments.append(f"At stake for {names[seat]}: {', '.join(stakes)}.")
    return Hindsight(f"{_ending(table)}.", pd.DataFrame(rows, columns=columns), comments)


def _improvements(table: Table) -> list[int]:
    """Return some outcomes that are better than the result for one party, and worse for none."""
    utilities = table.bargain.utilities
    gains = utilities - (table.bargain.disagreement if table.agreed is None else utilities[table.agreed])
    gains[np.abs(gains) <= [each.rounding for each in table.bargain.profiles]] = 0
    better = np.flatnonzero((gains >= 0).all(axis=1) & (gains > 0).any(axis=1))
    # the deals with the greatest product of gains come first, as in Nash's solution
    order = np.lexsort((-gains[better].sum(axis=1), -gains[better].prod(axis=1)))
    return [int(outcome) for outcome in better[order[:_BETTER]]]


def persons(table: Table) -> list[int]:
    """Return the indices of the parties of a session that are persons."""
    tactics = (getattr(each, "honest", each) for each in table.tactics)  # a person can be a traitor
    return [seat for seat, each in enumerate(tactics) if not getattr(each, "needs_server", True)]


def _names(table: Table) -> list[str]:
    """Return the names of the parties. A person is called "you", unless there are several."""
    seats = persons(table)
    return names_in(table.transcript, seats[0] if len(seats) == 1 else None)


def _ending(table: Table) -> str:
    if table.deal is None:
        return "No deal: the run reached max_steps"
    if table.agreed is None:
        return f"No deal: {_WHY[table.deal.ending]}"
    return f"Deal in round {table.deal.round + 1}"


def _nash_outcome(table: Table) -> int | None:
    nash = solve_bargain(table.bargain).points[0]
    return None if nash is None else int((table.bargain.utilities == nash).all(axis=1).argmax())


def _describe_result(table: Table) -> Iterator[str]:
    def each_of(gains: Any) -> str:
        return ", ".join(
            f"{points(gain)} for {name}" for name, gain in zip(_names(table), gains, strict=True)
        )

    if table.agreed is None:
        yield f"{_ending(table)}. Nobody gains anything."
    else:
        yield f"{_ending(table)}: {terms(table.space, table.agreed)}."
        yield f"Gains over no deal: {each_of(table.gains())}."
    if (fair := _nash_outcome(table)) is not None:
        yield (
            f"Theory: the Nash bargaining solution is {terms(table.space, fair)}, with these gains: "
            f"{each_of(table.bargain.utilities[fair] - table.bargain.disagreement)}."
        )
    yield from _assess_deal(table)


def _assess_deal(table: Table) -> Iterator[str]:
    """Yield whether a deal was possible, and whether the signed one is individually rational and Pareto optimal."""
    if _nash_outcome(table) is None:
        yield "Theory: no deal was possible that gives every party as much as no deal."
    elif table.agreed is not None:
        names = _names(table)
        distance = measure_session(table)["frontier_distance"]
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
    number = _format_utility(utility)
    return "1 point" if number == "1" else f"{number} points"


def _format_utility(utility: float) -> str:
    return f"{float(f'{utility:.4g}') + 0.0:g}"


def printable(text: str) -> str:
    r"""Return a text in one line, without characters that control a terminal or the direction of writing.

    >>> printable("a\x1b[2J\nb")
    'a [2J b'
    """
    return "".join(each if each.isprintable() else " " for each in text)
