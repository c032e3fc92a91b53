"""The warning beside a finished negotiation whose tactics did not suit the procedure or the deadline."""

import numpy as np
import pandas as pd

from ...models.bargaining.deadlock_cautions import list_deadlock_cautions
from ...models.bargaining.liars import Lying
from ...models.bargaining.procedures.monotonic_concession import MonotonicConcession
from ...models.bargaining.session import Table
from ...models.catalogue.negotiation import Negotiation
from ...models.deals.deal import Ending
from ..labels import plural
from .game import has_person
from .playback import Playback

__all__ = ["explain_deadlocks"]


def explain_deadlocks(playback: Playback) -> list[str]:
    """Return the cautions that a sweep of this run would give about deadlocks, or else one about stuck sessions."""
    model = playback.model
    if not isinstance(model, Negotiation) or model.running or has_person(model.scenario):
        return []

    row = {**playback.canonical.settings, **model.outcome(), "max_steps": model.scenario.max_steps}
    if cautions := list_deadlock_cautions(pd.DataFrame([row]), model.Scenario):
        return [str(caution) for caution in cautions]

    # A sweep blames only the default deadline and sealed offers. The sessions of a run reveal more.
    if len(model.tables) > 1 and all(table.ending is Ending.DEADLINE for table in model.tables):
        return _explain_missed_deadlines(model)
    stuck = [table for table in model.tables if table.ending is Ending.STUCK]
    stuck_count = sum(map(_was_deal_possible, stuck))
    if not stuck_count:
        return []
    finding = f"the tactics got stuck in {plural(stuck_count, 'session')} in which a deal was possible"
    if isinstance(model.scenario.procedure, MonotonicConcession):
        finding += ", because monotonic concession ends after one round without a concession"
    return [f"{finding}; try other tactics, or procedure=alternating-offers"]


def _explain_missed_deadlines(model: Negotiation) -> list[str]:
    """Return the warning for a run in which every session reached the deadline. A few such sessions are normal."""
    count = sum(map(_was_deal_possible, model.tables))
    if not count:
        return []
    finding = f"the tactics conceded too little in {plural(count, 'session')} in which a deal was possible"
    return [f"{finding}; try other tactics, or a later deadline"]


def _was_deal_possible(table: Table) -> bool:
    """Return whether the offers were sincere, and some deal gave each party a positive gain by its own claims."""
    if any(isinstance(tactic, Lying) for tactic in table.tactics):
        return False
    is_acceptable = [claimed.utilities > claimed.reservation for claimed in table.profiles]
    return bool(np.all(is_acceptable, axis=0).any())
