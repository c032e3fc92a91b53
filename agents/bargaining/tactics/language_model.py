"""Let a language model choose each move, and say something with it.

**Tactic.** The model gets the rules, the party's utilities, its role, the round, and the latest offers with their
texts. It
accepts, makes an offer or leaves. An invalid answer goes back to the model with the reason. After `tries` invalid
answers, the session ends as `invalid`.
**Effect.** No rule corrects a valid move. The model can therefore sign a deal below its reservation value, and the
verdict then says that validity is violated.
**Names.** LLM negotiator, LLM agent.
"""

from typing import Self

from pydantic import Field, model_validator

from ....core.errors import InputError
from ...language.prompts import Prompts
from ...language.speaker import Speaker
from ..question import Question
from ..short_question import reword_question
from ..speaking import Speaking
from ..view import Act

__all__ = ["LanguageModel"]


class LanguageModel(Speaking, Speaker):
    """Ask a language model for each move."""

    talk: bool = Field(
        True,
        title="Free-text messages",
        description="whether the party writes texts with its moves, and reads those of others",
    )

    @model_validator(mode="after")
    def _can_be_silent(self) -> Self:
        if not self.talk and self.prompts == "first":
            raise InputError("talk=false does not work with prompts=first", "use prompts=second")
        return self

    @property
    def wording(self) -> Prompts:
        """The set of prompts. The first set always has talk."""
        return super().wording if self.talk else self._named_wording

    def reply(self, question: Question) -> tuple[Act, str]:
        """Return the model's move and its text. Raise InvalidAnswers if it gives no valid answer."""
        asked = reword_question(question, self.wording, talk=self.talk)
        return self.decide_on("negotiation", asked.facts, asked.schema, asked.check, luck=asked.view.luck)
