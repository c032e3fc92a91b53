"""The base of tactics that ask a language model or a person for each decision."""

from abc import abstractmethod
from typing import Self

from pydantic import model_validator

from ...core.errors import InputError
from ...core.parameters import get_public_name, list_changed_parameters
from .question import Question
from .tactics import Tactic
from .view import Act, Answer, View

__all__ = ["Speaking"]


class Speaking(Tactic):
    """A tactic that asks one question for each move. No rule corrects the move, even if it is bad for the party."""

    @model_validator(mode="after")
    def _decides_alone(self) -> Self:
        if "accept" in list_changed_parameters(self):
            raise InputError(
                f"the tactic {get_public_name(type(self))} decides itself which offers it accepts",
                "omit accept",
            )
        return self

    @property
    def speaks(self) -> bool:
        """Always True."""
        return True

    @abstractmethod
    def reply(self, question: Question) -> tuple[Act, str]:
        """Return the move and the text that answer a question, as `question.check` returns them."""

    def say(self, view: View, offer: int | None) -> tuple[Act, str]:
        """Return the party's move and its text."""
        return self.reply(Question(view, offer))

    def respond(self, view: View, offer: int | None) -> Act:
        """Return the party's move without its text."""
        return self.say(view, offer)[0]

    def bid(self, view: View) -> int:
        """Return the party's offer. Raise InputError if it leaves, because no offer may replace this answer."""
        act = self.respond(view, None)
        if isinstance(act, Answer):
            raise InputError(f"the tactic {self} left instead of bidding", "call its method respond, not bid")
        return act

    def approves(self, view: View, text: int, standing: int) -> bool:
        """Raise InputError, because the question has no votes."""
        raise InputError(
            f"the tactic {self} cannot vote",
            "use procedure=alternating-offers",
            changes=[("procedure", "alternating-offers")],
        )
