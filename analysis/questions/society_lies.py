"""The conducts that can act in a `Society`. Only its runs show whether it asks for statements, claims or deliveries."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import product
from warnings import catch_warnings

from ...agents.conducts.honest import Honest
from ...core.errors import InputError, NoEffectWarning
from ...core.user_line import warn_at_user_line
from ...models.mesa_model.acts import can_act
from ...models.society.run import SocietyRun
from ...models.society.says import find_says_declaration
from ...models.society.state import SocietyState
from .repeated_sweeps import notes_once
from .stages import Stages
from .strategies import Strategies

__all__ = ["drop_idle_conducts"]


def drop_idle_conducts(stages: Stages, replicates: int, *, are_named: bool) -> Strategies:
    """Return the strategies without the conducts that a society never calls. Warn if the user has named them.

    If none can act, the user's own code may play the traitors, so the strategies stay, with a warning.
    """
    space = stages.space
    if not issubclass(space.model, SocietyRun):
        return space

    occasions: set[str] = set()
    try:
        with notes_once(), catch_warnings(action="ignore"):
            for society in _run_societies(stages, replicates):
                occasions |= society._acts_of_accord.occasions
                for candidate in space.candidates.values():
                    candidate.offer_statements(find_says_declaration(society))
    except InputError:  # the search reports failed runs itself
        return space

    able = {name: lie for name, lie in space.candidates.items() if can_act(lie.default, occasions)}
    if not able:
        sentence = (
            "no conduct of the search could act in the trial runs; unless your own code plays the traitors, choose "
            "other conducts, or check that says names the attributes that agents hear"
        )
        warn_at_user_line(sentence, NoEffectWarning)
        return space
    idle = [name for name in space.candidates if name not in able]
    if idle and are_named:
        sentence = f"conduct={', '.join(idle)} cannot act in this society, so the search leaves it out"
        warn_at_user_line(sentence, NoEffectWarning)
    return replace(space, candidates=able)


def _run_societies(stages: Stages, replicates: int) -> Iterator[SocietyState]:
    """Yield finished societies, with honest and with lying traitors, at each level that the traitors can choose."""
    first = stages.space.defaults[0]
    choices = {
        name: [*levels.values()] for name, levels in stages.space.levels.items() if name != "placement"
    }
    changes = [{name: level} for name, levels in choices.items() for level in levels[1:]]
    strategies = [
        {**first, **change, "conduct": conduct}
        for change, conduct in product([{}, *changes], [Honest(), first["conduct"]])
    ]
    # the sweep applies the time limit, so only runs that end are repeated in this process
    result = replace(stages, folder=None, workers=1).sweep(strategies, "trial", replicates)
    for run in result.runs.loc[result.runs["status"] == "ok", "run"]:
        model = result.replay(int(run))
        assert isinstance(model, SocietyRun)
        yield model.mesa_model
