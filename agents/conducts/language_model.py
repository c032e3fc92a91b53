"""Let a language model choose what the traitor says.

**Lie.** In `Averaging`, the language model chooses the opinion that the traitor quotes to each honest neighbour, or
silence. It knows the rule, the step, the traitor's own opinion and the opinions of these neighbours. In `Market`, it
chooses the values or costs that the traitor claims, and whether the traitor keeps each deal that it has signed. Without
a `role`, its goal is to disturb the agreement, or to gain in the market. After `tries` invalid answers, the run has the
status `invalid`.
**Cost.** Opinions need one request for each traitor and step. A market needs one request for each traitor whenever the
values change, and one for each deal of a traitor.
**Limits.** Other models do not state their rules in words, and refuse this conduct. In negotiations, give a role to the
tactic `language-model` instead. The conduct cannot be joined with others.
**Names.** LLM adversary, deceptive agent.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, Self

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ..language.briefing import Briefing, Numbers, listed, object_schema
from ..language.records import asking_for
from ..language.speaker import Speaker
from . import Claims, Conduct, View
from ._base import Setting, Values

__all__ = ["LanguageModel"]

_KEEP_SCHEMA = object_schema({"keep": {"type": "boolean"}})


class LanguageModel(Speaker, Conduct):
    """Ask a language model for quotes and claims, and whether to keep a deal."""

    needs_luck: ClassVar[bool] = True
    needs_briefing: ClassVar[bool] = True

    _rule: str = "of averaging"  # replaces $rule in the prompts, until `under` names the rule

    def under(self, rule: str) -> Self:
        """Return a copy that names this rule in its requests."""
        copy = self.model_copy()
        copy._rule = rule
        return copy

    def quote_by(self, speakers: NDArray[np.intp], view: View) -> Values:
        """Return the quotes of the traitors of one run. One request asks for all quotes of a traitor."""
        quotes = np.empty(len(speakers))
        for traitor in np.unique(speakers):
            # The view has one entry for each pair of a traitor and a listener. The traitor's first entry supplies the
            # facts that do not depend on the listener.
            entries = np.flatnonzero(speakers == traitor)
            first_entry = entries[0]
            answer_format = Numbers("quotes", len(entries), optional=True)
            # The keys are the placeholders of the prompt. `listed` writes numbers as text.
            facts = {
                "first": listed([view.opening[first_entry]]),  # the traitor's initial opinion
                "honest": listed([view.own[first_entry]]),  # what it would quote if it were honest
                "low": listed([view.low[first_entry]]),
                "high": listed([view.high[first_entry]]),
                "rule": self._rule,
                "step": str(view.step),
                "neighbours": listed(view.listener[entries]),
                "form": answer_format.form,
            }
            # `decide_on` fills the prompt "opinions" with the facts, and returns the language model's checked answer.
            with asking_for(traitor):
                quotes[entries] = self.decide_on(
                    "opinions", facts, answer_format.schema, answer_format.read, luck=view.luck[first_entry]
                )
        return quotes

    def claim_by(self, owners: NDArray[np.intp], claims: Claims, briefing: Briefing) -> Values:
        """Return the claims of the traitors. One request asks for all claims of a traitor."""
        claimed = np.empty(len(owners))
        for traitor in np.unique(owners).tolist():
            # `claims` has one entry for each unit that a traitor wants to buy or sell.
            units = np.flatnonzero(owners == traitor)
            first_unit = units[0]
            answer_format = Numbers("claims", len(units), claims.low[first_unit], claims.high[first_unit])
            # `is_first` asks for the words of the first set of prompts. Claims are made between two rounds.
            facts = briefing.facts(traitor, is_first=self.wording.is_first, is_between=True)
            facts |= {
                "worth": "value" if claims.buys[first_unit] else "cost",
                "units": listed(claims.truth[units]),
                "low": listed([answer_format.low]),
                "high": listed([answer_format.high]),
                "form": answer_format.form,
            }
            with asking_for(traitor):
                claimed[units] = self.decide_on(
                    "claim", facts, answer_format.schema, answer_format.read, luck=briefing.luck()
                )
        return claimed

    def honours_by(self, traitor: int, deal: str, briefing: Briefing) -> bool:
        """Return whether the traitor keeps a deal."""
        facts = briefing.facts(traitor, is_first=self.wording.is_first)
        facts |= {"deal": deal, "breach": briefing.breach(traitor)}
        with asking_for(traitor):
            return self.decide_on("keep", facts, _KEEP_SCHEMA, _read_keep_decision, luck=briefing.luck())

    def _unable(self, reason: str, setting: Setting) -> InputError:
        """Return the error for a model that cannot use this conduct. The message is the same for every reason."""
        return InputError(
            f"conduct={self} needs a model that states its rules in words, and must be the only conduct",
            "use one of "
            "the models averaging (with opinions that are single numbers) and market, or the tactic language-model",
        )


def _read_keep_decision(answer: Mapping[str, Any]) -> bool:
    keep = answer.get("keep")
    if not isinstance(keep, bool):
        raise ValueError('"keep" must be true or false')
    return keep
