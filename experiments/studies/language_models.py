"""Language models: how a language model negotiates against tactics whose behaviour is known.

**Question.** A language model negotiates in the place of a simple tactic. Does it gain as much? Does it sign deals that
are worse than no deal, and do its words agree with its offers?
**Design.** The language model plays against `time-dependent`, `micro` and `equilibrium`, as the first and as the second
party. There are three games. The ultimatum game has one offer about a pie of 10. As its responder, the model is offered
0 to 5, and `equilibrium` takes its place in the control run. The price negotiation and the random domain have 20
rounds. All parties know all preferences, because `equilibrium` needs them. In the control run, the opponent's tactic
also takes the place of the language model, with the same random numbers.
Name the model with ``--set model=NAME``. You can set `temperature`, `role` and `tries` in the same way, and each can
have several levels. The small version uses ``model=scripted``, for which the study starts a scripted server. Its
numbers test the installation, and say nothing about any language model.
"""

from contextlib import nullcontext
from itertools import product
from typing import Any

from ...core.errors import InputError
from ..study import Answer, Small, Study, cell
lazy from ...agents.bargaining.tactics.language_model import LanguageModel
lazy from ...agents.language.scripted import SCRIPTED, scripted_server
lazy from ..designs.levels import expand_levels
lazy from ..result import Result

__all__ = ["language_models"]

_BASELINES = ["time-dependent", "micro", "equilibrium"]
# the proposers of the ultimatum game, which offer 1 to 5 of the pie of 10
_PROPOSERS = [f"time-dependent(k={k})" for k in (0.1, 0.2, 0.3, 0.4, 0.5)]

# The first party uses `tactic` and the second `rivals`, unless `tactics` puts the language model in its place. The text
# of `tactics` starts with "{0" if the model is the first party, and with "{1" if it is the second.

# With a deadline of one round, the division of the pie is the ultimatum game. The other domains have more rounds.
_DEADLINE_FITS_DOMAIN = "(deadline == 1) == domain.str.startswith('pie')"
# All baselines offer nothing in the ultimatum game, so there the model responds to only one of them, `equilibrium`.
_SAME_BASELINE = (
    "(tactic == rivals and (deadline > 1 or tactics.str.startswith('{0') or tactic == 'equilibrium'))"
)
# In the ultimatum game, the model takes the place of `equilibrium` and responds to one of `_PROPOSERS`.
_RESPONDS_TO_PROPOSER = (
    "(deadline == 1 and tactics.str.startswith('{1') and rivals == 'equilibrium' "
    "and tactic.str.contains('k='))"
)
# The study runs only the combinations of levels that meet this condition.
_WHERE = f"{_DEADLINE_FITS_DOMAIN} and ({_SAME_BASELINE} or {_RESPONDS_TO_PROPOSER})"


class _WithLanguageModel(Study):
    """A study whose factors include the parameters of a language model, which takes the place of each party in turn."""

    def run(self, **options: Any) -> Result:
        """Run the study. For the model `scripted`, start the scripted server."""
        # A speaker is a tactic that asks a language model. Its parameters become levels of the factor `tactics`.
        speaker_factors = [name for name in LanguageModel.model_fields if name in self.factors]
        speaker_levels = {name: expand_levels(self.factors[name], name) for name in speaker_factors}
        if "model" not in speaker_levels:
            raise InputError(
                f"study {self.name} needs the name of a language model",
                "use --set model=NAME, or --small for a test with a scripted server",
            )
        if "tactics" in self.factors:
            raise InputError(
                f"study {self.name} uses tactics to place the language model", "set tactic and rivals"
            )
        is_scripted = SCRIPTED in speaker_levels["model"]
        if is_scripted and len(speaker_levels["model"]) > 1:
            raise InputError(f"model={SCRIPTED} has its own server", "run it without other models")

        combinations = product(*speaker_levels.values())
        speakers = [
            LanguageModel(**dict(zip(speaker_levels, values, strict=True))) for values in combinations
        ]
        factors = {name: levels for name, levels in self.factors.items() if name not in speaker_levels}
        factors["tactics"] = [{party: speaker} for speaker in speakers for party in ("0", "1")]
        # A plain study with the same fields and the new factors does the runs.
        fields = {**dict(self), "factors": factors}
        with scripted_server() if is_scripted else nullcontext():
            return Study(**fields).run(**options)


language_models = _WithLanguageModel(
    name="language-models",
    question="Does a language model gain as much in a negotiation as a simple tactic in its place?",
    model="negotiation",
    factors={
        # the domains are small, because two parties with `micro` would otherwise not agree in time
        "domain": [
            "pie(size=10, steps=10)",
            "trade(steps=10, value=80, cost=30)",
            "random(issues=3, levels=3, opposition=0.4, reservation=0.3)",
        ],
        "deadline": [1, 20],
        "tactic": [*_BASELINES, *_PROPOSERS],
        "rivals": _BASELINES,
        "information": "complete",
    },
    where=_WHERE,
    control={"tactics": "{}"},  # no party is replaced by the language model
    replicates=10,
    seed=1,
    record=("offers",),
    measures=("language-models",),
    figures=("language-models",),
    answer=Answer(
        "On average, {speaker} earns more than a tactic in its place in {higher} of {settings} settings, and less in "
        "{lower}. These counts include differences that are not significant. If the model is named scripted, it is a "
        "test script rather than a language model.",
        # Each `cell` computes a value for the text from a column of the study's table, and `holds` says when the text
        # applies. `speaker` and `last` are the first and the last name in alphabetical order, so they are equal if
        # there is only one speaker.
        speaker=cell("speaker", of_rows="least"),
        last=cell("speaker", of_rows="greatest"),
        settings=cell("advantage", of_rows="count"),
        higher=cell("advantage", where="advantage > 1e-9", of_rows="count"),
        lower=cell("advantage", where="advantage < -1e-9", of_rows="count"),
        holds="speaker == last and settings > 0",
    ),
    small=Small(factors={"model": "scripted"}, replicates=3),
)
