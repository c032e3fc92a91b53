"""The limit of steps or events that has ended a single run. `is_cut` answers the same question for a frame of runs."""

from ...models.agreement import AgreementModel
from ...models.messages.base import MessageModel
from ...models.verdict import Status
from ..labels import plural

__all__ = ["name_reached_limit"]


def name_reached_limit(model: AgreementModel) -> str:
    """Return the words for the limit that has ended a run; empty if the run goes on, or has ended by itself.

    >>> from accord.models import Averaging, Generals
    >>> name_reached_limit(Averaging(max_steps=9, rng=1).run()), name_reached_limit(Averaging(rng=1).run())
    ('the limit of 9 steps', '')
    >>> name_reached_limit(Generals(max_events=5, rng=1).run())
    'the limit of 5 events'
    """
    if model.running:
        return ""
    if isinstance(model, MessageModel):
        return _name_limit_of_simulation(model)
    return _name_step_limit(model) if _has_reached_step_limit(model) else ""


def _name_limit_of_simulation(model: MessageModel) -> str:
    if model.over:
        return ""
    if model.simulation.cut:
        return f"the limit of {plural(model.simulation.max_events, 'event')}"
    if model.schedule is not None:
        return "the end of the recorded schedule"
    return _name_step_limit(model)


def _name_step_limit(model: AgreementModel) -> str:
    return f"the limit of {plural(model.clock, 'step')}"


def _has_reached_step_limit(model: AgreementModel) -> bool:
    """Return whether a run that is over would have gone on with a higher limit."""
    scenario = model.scenario
    termination = model.verdict.get("termination")
    is_open = termination is not None and termination.status is Status.INCONCLUSIVE
    max_steps: int | None = scenario.max_steps
    if max_steps is None:  # the model has chosen its limit during the run
        return is_open
    if model.clock < max_steps:
        return False

    # Termination can hold although the run would go on, for example if all periods so far were settled.
    has_periods_left = scenario.count_planned_steps().get("periods", 0) > model.clock
    never_ends = termination is None or model.result_rules.has_planned_length
    return is_open or has_periods_left or never_ends
