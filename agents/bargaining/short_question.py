"""The question for a negotiator in the second and third set of prompts, and in the sets of users.

Recorded answers are stored under the checksum of their question. A change of these words makes old records useless.
"""

import json
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ..language.briefing import object_schema, steps_schema
from ..language.prompts import Prompts
from ..language.reading import as_quotation
from .outcomes import Continuous, Integer, Issue
from .points import issue_text, points_text, shown
from .profile import Profile
from .question import Question
from .transcript import ONE_ROUND, Move
from .view import Act

__all__ = ["ShortQuestion", "reword_question"]

_REMEMBERED = 10  # number of moves in a question
_LONGEST = 400  # characters of a text in a question


def reword_question(
    question: Question, prompts: Prompts, *, talk: bool = True, with_form: bool = True
) -> Question:
    """Return a question in the words of a set of prompts."""
    if prompts.is_first:
        return question
    return ShortQuestion(question.view, question.offer, prompts, talk, with_form)


@dataclass(frozen=True)
class ShortQuestion(Question):
    """A question whose length does not grow with the rounds, and whose schema permits only valid moves.

    Parameters
    ----------
    prompts
        The templates.
    talk
        Whether the party reads and writes texts.
    with_form
        Whether the rules describe the JSON of an answer. A person does not need this.
    """

    prompts: Prompts
    talk: bool = True
    with_form: bool = True

    @property
    def moves(self) -> list[str]:
        """The names of the valid moves."""
        if self.offer is None:
            return ["offer", "leave"]
        return ["accept", "offer" if self.can_offer else "reject", "leave"]

    @property
    def rules(self) -> str:
        """The goal, the procedure, the issues and the points."""
        return self.prompts.filled("negotiation", "rules", self.facts)

    @property
    def situation(self) -> str:
        """The latest moves, the round, and the valid moves."""
        return self.prompts.filled("negotiation", "question", self.facts)

    @cached_property
    def facts(self) -> dict[str, str]:
        """The text of each placeholder."""
        view, count = self.view, len(self._transcript.names)
        others = [self._name((view.seat + k) % count) for k in range(1, count)]
        moves = list(self._transcript)
        history = [self._line(move) for move in moves[-_REMEMBERED:]]
        if len(moves) > _REMEMBERED:
            history.insert(0, f"These are the latest {_REMEMBERED} of {len(moves)} moves:")
        return {
            "parties": f"You are {self._name(view.seat)} in a negotiation with {' and '.join(others)}.\n"
            f"The order of the parties is: {', '.join(map(self._name, range(count)))}.",
            "procedure": "\n".join(self._procedure()),
            "issues": "\n".join(f"- {issue_text(issue)}" for issue in view.space.issues),
            "points": f"{self._points(view.profile, 'Your')}\n{self._without_deal(view.profile, 'you get')}",
            "others": "\n".join(self._knowledge(others)),
            "form": self.form if self.with_form else "",
            "history": "\n".join(history) or "There is no offer yet.",
            "state": "\n".join(self._state()),
            "moves": f"{', '.join(self.moves[:-1])} or leave",
        }

    @property
    def form(self) -> str:
        """The form of the answer in words, because some servers do not show the schema to the model."""
        values = ", ".join(f"{json.dumps(name, ensure_ascii=False)}: VALUE" for name in self.view.space.names)
        text = ', "text": TEXT' * self.talk
        limit = f" They read only its first {_LONGEST} characters." if self.prompts.edition > 2 else ""
        return (
            f'Answer with one JSON object: {{"move": MOVE{text}}}. To make an offer, MOVE is {{{values}}}. Otherwise, '
            'MOVE is the name of your move, such as "accept" or "leave".'
            + f" TEXT is a short message to the other parties.{limit}"
            * self.talk
        )

    @property
    def schema(self) -> dict[str, Any]:
        """The JSON schema of the valid answers. OpenAI's strict mode permits alternatives only inside an object."""
        move: dict[str, Any] = {"type": "string", "enum": [kind for kind in self.moves if kind != "offer"]}
        if "offer" in self.moves:
            offer = object_schema({issue.name: _values(issue) for issue in self.view.space.issues})
            move = {"anyOf": [offer, move]}
        return object_schema({"move": move, **({"text": {"type": "string"}} if self.talk else {})})

    def check(self, answer: Any) -> tuple[Act, str]:
        """Return the move and the text of an answer, which can also have the form of the first set."""
        if not isinstance(answer, dict):
            raise ValueError('the answer must be a JSON object with "move"')
        move, offer = answer.get("move"), answer.get("offer")
        if isinstance(move, dict):
            if offer not in (None, move):
                raise ValueError('"move" and "offer" name different deals; omit "offer"')
            move, offer = "offer", move
        elif move in ("leave", "reject") and offer:
            raise ValueError(f'you cannot {move} and make an offer; omit "offer", or make it your "move"')
        elif move == "reject" and move in self.moves and self.offer is not None:
            move, offer = "offer", self.view.space.outcome(self.offer)  # a late offer is a rejection
        elif (move == "offer" and offer is None) or move not in (*self.moves, "offer"):
            named = " or ".join(json.dumps(kind) for kind in self.moves if kind != "offer")
            deal = f", or an object with a value for each issue: {', '.join(self.view.space.names)}"
            raise ValueError(f'"move" must now be {named}{deal * ("offer" in self.moves)}')
        text = answer.get("text") if self.talk else None
        return Question(self.view, self.offer).check({"move": move, "offer": offer, "text": text})

    @property
    def _has_rounds(self) -> bool:
        return not self._transcript.rules.startswith(ONE_ROUND)

    def _procedure(self) -> list[str]:
        view, lines = self.view, [self._transcript.rules]
        if view.deadline and self._has_rounds:
            lines.append(f"The last round with an offer is round {view.deadline}.")
        if view.break_off and self._has_rounds:
            lines.append(
                f"After each round without a deal, the negotiation breaks off with probability {view.break_off:g}."
            )
        return lines

    def _points(self, profile: Profile, whose: str) -> str:
        return points_text(self.view.space, profile, whose, is_short=True)

    def _knowledge(self, others: list[str]) -> list[str]:
        """Return the lines about the points of the other parties."""
        view = self.view
        if view.rivals:
            return ["All parties know the points of all parties."] + [
                self._points(rival, f"{name}'s") + "\n" + self._without_deal(rival, f"{name} gets")
                for name, rival in zip(others, view.rivals, strict=True)
            ]
        if view.rival_utilities:
            return [
                "All parties know the points of all parties for deals, but only their own without a deal."
            ] + [
                self._points(Profile(utilities), f"{name}'s")
                for name, utilities in zip(others, view.rival_utilities, strict=True)
            ]
        return ["Only you know your points."]

    def _state(self) -> list[str]:
        """Return the lines about outside options, the standing offer and the round."""
        view, lines = self.view, []
        if view.outside:
            lines.append(
                f"Somebody else has offered you a deal that gives you {view.outside:g} points more than no deal. You "
                "cannot sign both deals."
            )
        if view.told:
            better_deal = self._describe_better_deal()
            lines.append(
                f"{self._name(1 - view.seat)} claims to have an offer from somebody else. {better_deal}"
            )
        if self.offer is not None:
            lines.append(f"You can accept {self._worth(self.offer)}.{self._factor(view.round - 1)}")
        if not self.can_offer:
            lines.append("This was the last round, so you cannot make another offer.")
        elif self._has_rounds:
            limit = f" of at most {view.deadline}" if view.deadline else ""
            last = " It would be the last round." if view.round + 1 == view.deadline else ""
            lines.append(
                f"Your offer would be in round {view.round + 1}{limit}.{last}{self._factor(view.round)}"
            )
        return lines

    def _factor(self, number: int) -> str:
        """Return a sentence with the discount of a deal in a round, from 0; empty if there is none."""
        if not self.can_offer:  # after the deadline, all answers belong to the last round
            number = self._transcript.offers[0][-1] if self._transcript.offers[0] else number
        factor = self.view.profile.discount**number
        return "" if factor == 1 else f" Your points for this deal are multiplied by {factor:.4g}."

    def _line(self, move: Move) -> str:
        who = "you" if move.party == self.view.seat else self._name(move.party)
        did = f"offered {self._worth(move.outcome or 0)}" if move.kind == "offer" else f"{move.kind}ed"
        text = move.text[:_LONGEST]
        if len(move.text) > _LONGEST:
            text += "..."
        said = f" and said {as_quotation(text)}" if text and self.talk else ""
        return f"Round {move.round + 1}: {who} {did}{said}"


def _values(issue: Issue) -> dict[str, Any]:
    """Return the schema of an issue's values. OpenAI's strict mode needs the type of each list."""
    size = issue.size or 0
    if isinstance(issue, Integer | Continuous):
        return steps_schema(issue.low, issue.high, size, lambda level: shown(issue, level))
    kinds: dict[str, list[Any]] = {}
    for value in map(issue.value, range(size)):
        if isinstance(value, bool):
            kind = "boolean"
        elif isinstance(value, str):
            kind = "string"
        else:
            kind = "number"
        kinds.setdefault(kind, []).append(value)
    lists = [{"type": kind, "enum": values} for kind, values in kinds.items()]
    return lists[0] if len(lists) == 1 else {"anyOf": lists}
