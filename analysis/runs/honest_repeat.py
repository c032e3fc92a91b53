"""The same run without lies, which shows what the lies have changed.

The repeat has the same seed and settings, but the parties that lied (the traitors) now behave honestly.
"""

from contextlib import suppress
from math import inf
from threading import Event
from time import thread_time
from typing import Any, NamedTuple, TypeGuard

from ...agents.language.speaker import find_language_model_parts
from ...core.side_effects import guard_repeat
from ...experiments.user_code.model_types import has_network
from ...models.agreement import AgreementModel
from ...models.limits import DEALING_STEPS
from ...models.placements.given import Given
from .deal_numbers import collect_deal_numbers, has_gains
from .reached_limit import name_reached_limit
lazy from ...models.settlement.scenario import SettlementScenario

__all__ = ["HonestRepeat", "find_honest_settings", "repeat_without_lies"]

_MAX_SECONDS = 10.0  # longest computing time for a repeat


class HonestRepeat(NamedTuple):
    """The main numbers of the run without lies, and the words for the limit that has ended it, if one has."""

    numbers: dict[str, float]
    limit: str = ""


def repeat_without_lies(
    model: AgreementModel, cancelled: Event | None = None, *, runs_own_code: bool = True
) -> HonestRepeat | None:
    """Return the results without lies at the same step, or at the end if the run has ended.

    The result is None if the repeat fails, takes too long or is cancelled. It is also None if there are no lies to
    remove, or if the repeat needs the user's code and `runs_own_code` is false.
    """
    last_step = model.clock if model.running else inf
    deadline = thread_time() + _MAX_SECONDS
    with suppress(Exception):  # a limit, or a bug in a user's code, must not hide the run itself
        changes = find_honest_settings(model)
        if not changes:
            return None
        scenario = model.scenario.but(**changes)
        if not runs_own_code and model.involves_user_code(scenario):
            return None

        with guard_repeat(type(model), scenario):  # keeps the user's code from changing files
            honest_model = type(model)(scenario, rng=model.seed, record=())
            while honest_model.running and honest_model.clock < last_step:
                if thread_time() > deadline or (cancelled and cancelled.is_set()):
                    return None
                _step_within_limit(honest_model)
        return HonestRepeat(collect_deal_numbers(honest_model), name_reached_limit(honest_model))
    return None


def _step_within_limit(model: AgreementModel) -> None:
    """Make one step. Raise an error instead if the number of steps times the number of parties gets too large."""
    assert has_network(model)
    DEALING_STEPS.require((model.clock + 1) * model.network.n)
    model.step()


def find_honest_settings(model: AgreementModel) -> dict[str, Any]:
    """Return the settings that make all liars honest; empty if nobody lies, or if the run is steered from outside."""
    changes = _find_honest_party_settings(model)
    scenario = model.scenario
    if _has_servers(scenario) and scenario.voting.traitors and scenario.server_conduct.lies:
        changes["server_conduct"] = "honest"
    return {} if _is_steered(model) else changes


def _find_honest_party_settings(model: AgreementModel) -> dict[str, Any]:
    """Return the settings with which the same parties are traitors, but do not lie; empty if none of them lies.

    Simply setting ``traitors=0`` would change more than the lies, because the defences depend on this number.
    """
    if not has_gains(model):  # there would be no gains to compare
        return {}
    scenario = model.scenario
    if len(model.traitors) == 0 or not scenario.conduct.lies:
        return {}

    traitors_and_placement = scenario.seats()
    changes: dict[str, Any] = {"conduct": "honest", **traitors_and_placement}
    if scenario.placement.tried > 1:
        # the run chose the worst of several placements; keep it, as another could be the worst without lies
        changes["placement"] = Given.at(map(int, model.traitors), model.network)
    return changes


def _has_servers(scenario: object) -> TypeGuard[SettlementScenario]:
    """Return whether the deals are settled by servers, which can lie as well."""
    return hasattr(scenario, "server_conduct")


def _is_steered(model: AgreementModel) -> bool:
    """Return whether an outside player, a schedule or a language model makes choices in the run."""
    outside_players = getattr(model, "_awaited", None)
    schedule = getattr(model, "schedule", None)  # given choices, such as the order of the messages
    return bool(outside_players or schedule or find_language_model_parts(model.scenario))
