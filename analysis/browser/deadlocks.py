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

    run = pd.DataFrame(
        [{**playback.canonical.settings, **model.outcome(), "max_steps": model.scenario.max_steps}]
    )
    if cautions := list_deadlock_cautions(run, model.Scenario):
        return [str(caution) for caution in cautions]

    # A sweep blames only the default tactic, and only without traitors. The sessions of a run reveal more.
    stuck_count = sum(map(_are_tactics_stuck, model.tables))
    if not stuck_count:
        return []
    finding = f"the tactics got stuck in {plural(stuck_count, 'session')} in which a deal was possible"
    if isinstance(model.scenario.procedure, MonotonicConcession):
        finding += ", because monotonic concession ends after one round without a concession"
    return [f"{finding}; try other tactics, or procedure=alternating-offers"]


def _are_tactics_stuck(table: Table) -> bool:
    """Return whether the procedure gave up, although neither the preferences nor a lie ruled out a deal."""
    if table.deal is None or table.deal.ending is not Ending.STUCK:
        return False
    if any(isinstance(tactic, Lying) for tactic in table.tactics):
        return False
    is_acceptable = [claimed.utilities > claimed.reservation for claimed in table.profiles]
    return bool(np.all(is_acceptable, axis=0).any())
