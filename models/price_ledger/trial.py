"""The trial run of `price-ledger`, which is another model with the same seed."""

from functools import partial

from ..dissemination.own_servers.forging import Forger
from ..dissemination.own_servers.trial import run_guarded_trial
from ..placements.given import Given
from .base import LedgerModel

__all__ = ["try_plain_lies"]


def try_plain_lies(model: LedgerModel) -> bool:
    """Return whether a copy of the run with early, plain lies ends without an error or any data."""
    if model._usage is not None:  # the answers of a language model can cost money
        return False
    classes = {type(agent) for agent in model.agents}
    return run_guarded_trial(partial(_play_trial, model), type(model), [model.scenario, *classes])


def _play_trial(model: LedgerModel) -> bool:
    scenario = model.scenario
    if scenario.placement.tried > 1:
        scenario = scenario.but(placement=Given.at(model.traitors.tolist(), model.network))
    trial = type(model)(scenario, rng=model.seed)
    forger: Forger = vars(trial)["rounds"].forger
    forger.may_speak_first = True

    while trial.running and not forger.has_seen_data:
        trial.step()
    return not forger.has_seen_data
