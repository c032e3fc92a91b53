"""The question for a negotiator that reads: the rules, the situation, the form of the answer, and its check.

These are the words of the first set of prompts. Recorded answers are stored under the checksum of their question.
A change of these words makes old records useless.
"""

import json
from dataclasses import dataclass
from math import isfinite
from typing import Any

from ...core.errors import quote_value
from ..language.briefing import object_schema
from ..language.reading import replace_lone_surrogates
from .outcomes import Continuous, Integer, Issue
from .points import is_long, issue_text, outcome_text, points_text, shown
from .profile import Profile
from .transcript import Move, Transcript
from .view import Act, Answer, View

__all__ = ["Question"]


@dataclass(frozen=True)
class Question:
    """The question for a party's next move.

    Parameters
    ----------
    view
        The party's information.
    offer
        Number of the outcome that the party can accept; None if there is no such offer.
    """

    view: View
    offer: int | None

    @property
    def can_offer(self) -> bool:
        """Whether a round is left for another offer."""
        return self.view.deadline is None or self.view.round < self.view.deadline

    @property
    def moves(self) -> list[str]:
        """The names of the valid moves."""
        return ["offer", "leave"] if self.offer is None else ["accept", "offer", "leave"]

    @property
    def rules(self) -> str:
        """The procedure, the issues and the points. This text is the same in all rounds."""
        view, count = self.view, len(self._transcript.names)
        others = [(view.seat + k) % count for k in range(1, count)]
        if view.rivals:
            knowledge = "All parties know the points of all parties."
        elif view.rival_utilities:
            knowledge = (
                "All parties know the points of all parties for deals, "
                "but only their own points without a deal."
            )
        else:
            knowledge = "Only you know your points."

        lines = [
            f"You are {self._name(view.seat)} in a negotiation with {' and '.join(map(self._name, others))}.",
            f"The order of the parties is: {', '.join(map(self._name, range(count)))}.",
            self._transcript.rules,
            f"There is no deal if there is none in round {view.deadline} at the latest."
            if view.deadline
            else "",
            f"After each round without a deal, the negotiation breaks off with probability {view.break_off:g}."
            if view.break_off
            else "",
            "A deal has one value for each issue:",
            *(f"- {issue_text(issue)}" for issue in view.space.issues),
            points_text(view.space, view.profile),
            self._without_deal(view.profile, "you get"),
            knowledge,
        ]
        for seat, rival in zip(others, view.rivals, strict=False):
            name = self._name(seat)
            lines += [points_text(view.space, rival, f"{name}'s"), self._without_deal(rival, f"{name} gets")]
        for seat, utilities in zip(others, () if view.rivals else view.rival_utilities, strict=False):
            lines.append(points_text(view.space, Profile(utilities), f"{self._name(seat)}'s"))
        return "\n".join(line for line in lines if line)

    @property
    def situation(self) -> str:
        """All moves so far with their texts, the round, and the valid moves."""
        view = self.view
        lines = [self._line(move) for move in self._transcript] or ["There is no offer yet."]
        if view.outside:
            points = view.profile.reservation + view.outside
            lines.append(
                f"Somebody else has offered you a deal with {points:g} points. You cannot sign both deals."
            )
        if view.told:
            lines.append(
                f"A rival offer to {self._name(1 - view.seat)} is reported. {self._describe_better_deal()}"
            )
        if self.offer is not None:
            lines.append(f"You can accept {self._worth(self.offer)}.")
        if not self.can_offer:
            lines.append("This was the last round. If you do not accept, there is no deal.")
        else:
            limit = f" of at most {view.deadline}" if view.deadline else ""
            lines.append(f"Your offer would be in round {view.round + 1}{limit}.")
        return "\n".join([*lines, f"Your move: {', '.join(self.moves[:-1])} or leave?"])

    @property
    def facts(self) -> dict[str, str]:
        """The text of each placeholder."""
        return {"game": self.rules, "form": self.form, "state": self.situation}

    @property
    def form(self) -> str:
        """The form of the answer in words, because some servers do not show the schema to the model."""
        values = ", ".join(f"{json.dumps(name, ensure_ascii=False)}: VALUE" for name in self.view.space.names)
        return (
            f'Answer with one JSON object: {{"move": MOVE, "offer": {{{values}}}, "text": TEXT}}. MOVE is "accept", '
            '"offer" or "leave". If you make no offer, "offer" is null. TEXT is a short message to the other parties.'
        )

    @property
    def schema(self) -> dict[str, Any]:
        """The JSON schema of the valid answers."""
        offer = object_schema({issue.name: _values(issue) for issue in self.view.space.issues})
        move = {"type": "string", "enum": self.moves}
        offer_or_null = {"anyOf": [offer, {"type": "null"}]}
        return object_schema({"move": move, "offer": offer_or_null, "text": {"type": "string"}})

    def check(self, answer: Any) -> tuple[Act, str]:
        """Return the move and the text of an answer. A move can be valid and yet bad for the party.

        Raises
        ------
        ValueError, InputError
            If the answer is invalid. The message gives the reason.
        """
        if not isinstance(answer, dict):
            raise ValueError('the answer must be a JSON object with "move", "offer" and "text"')
        move, offer, text = answer.get("move"), answer.get("offer"), answer.get("text")
        if move not in self.moves:
            fault = (
                "there is no offer to accept" if move == "accept" else f"{quote_value(move)} is not a move"
            )
            raise ValueError(f'{fault}; "move" must be one of {json.dumps(self.moves)}')
        if not isinstance(text, str | None):
            raise ValueError('"text" must be a string')
        text = replace_lone_surrogates(text or "")
        if move == "offer":
            return self._outcome(offer), text
        if move == "accept" and offer and self._outcome(offer) != self.offer:
            raise ValueError(
                'you accept, but "offer" names another deal; set "offer" to null, or "move" to "offer"'
            )
        return Answer(move), text

    def _outcome(self, offer: Any) -> int:
        """Return the number of the outcome in an answer."""
        space = self.view.space
        if not isinstance(offer, dict):
            raise ValueError(
                f'"offer" must be an object with a value for each issue: {", ".join(space.names)}'
            )
        named = [issue for issue in space.issues if issue.name in offer]
        try:
            outcome = space.index(offer | {issue.name: _exact(issue, offer[issue.name]) for issue in named})
        except OverflowError:
            raise ValueError('"offer" has a number that is far too large') from None
        for issue, value in zip(space.issues, space.outcome(outcome).values(), strict=True):
            if isinstance(offer[issue.name], bool) != isinstance(value, bool):  # in Python, True equals 1
                raise ValueError(f"{json.dumps(offer[issue.name])} is not a value of {issue_text(issue)}")
        return outcome

    @property
    def _transcript(self) -> Transcript:
        return self.view.transcript or Transcript(["", ""])

    def _name(self, seat: int) -> str:
        return "the mediator" if seat < 0 else self._transcript.names[seat] or f"party {seat + 1}"

    def _worth(self, outcome: int) -> str:
        view = self.view
        return f"{outcome_text(view.space, outcome)} ({view.profile.utilities[outcome]:g} points for you)"

    def _describe_better_deal(self) -> str:
        """Return a sentence about the deal that beats the rival offer of the other party."""
        matching = self.view.matching
        return "No deal beats it." if matching is None else f"This beats it: {self._worth(matching)}."

    def _line(self, move: Move) -> str:
        """Return a move as one line. The text has quotes, so that it cannot pass for further moves."""
        who = "you" if move.party == self.view.seat else self._name(move.party)
        did = f"offered {self._worth(move.outcome or 0)}" if move.kind == "offer" else "accepted"
        said = f" and said {json.dumps(move.text, ensure_ascii=False)}" if move.text else ""
        return f"Round {move.round + 1}: {who} {did}{said}"

    def _without_deal(self, profile: Profile, who_gets: str) -> str:
        """Return the points without a deal, and the cost of waiting."""
        if profile.discount == 1:
            return f"Without a deal, {who_gets} {profile.reservation:g} points."
        if self._transcript.discounts_no_deal:
            points, which = profile.reservation, "with or without a deal"
        else:  # the view has the reservation value that applies to undiscounted utilities
            points = profile.reservation * profile.discount**self.view.round
            which = "for a deal, but not those without one,"
        return (
            f"Without a deal, {who_gets} {points:g} points. With each round after the first, the points that "
            f"{who_gets} {which} are multiplied by {profile.discount:g}. All points are shown without this factor."
        )


def _exact(issue: Issue, value: Any) -> Any:
    """Return the possible value that a number stands for if it has six correct digits, such as 1/3 for 0.333333.

    All other values stay as they are. Errors name the nearest possible value with six digits, so these must suffice.
    """
    if not (isinstance(issue, Continuous) and isinstance(value, float) and isfinite(value)):
        return value
    share = min(max((value - issue.low) / (issue.high - issue.low), 0), 1)
    nearest = issue.value(round(share * ((issue.size or 0) - 1)))
    return nearest if f"{nearest:g}" == f"{value:g}" else value


def _values(issue: Issue) -> dict[str, Any]:
    """Return the schema of an issue's values."""
    if isinstance(issue, Integer | Continuous) and is_long(issue):
        kind = "integer" if isinstance(issue, Integer) else "number"
        return {"type": kind, "minimum": issue.low, "maximum": issue.high}
    return {"enum": [shown(issue, level) for level in range(issue.size or 0)]}
