"""Upgrade a model that version 0.10.0 has pickled, or refuse its further steps if they could differ."""

from functools import partial
from typing import Any, NoReturn

from ...agents.opinions.rules import Rule
from ...core.errors import InputError
from ...core.parameters import get_public_name, has_own_code, is_of_accord
from ...core.user_line import warn_at_user_line
from ...experiments.past_faults.corrections import CORRECTIONS
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from .new_state import ADDITIONS
from .renamed import RENAMED

__all__ = ["upgrade_model"]

_ORIGIN = "this model was pickled by accord 0.10.0 or earlier"
_REPEAT = "repeat the run with type(model)(model.scenario, rng=model.seed)"
_CORRECTED_STEPS = (
    "stale-gossip undelayed-quotes early-rest pending-faults faults-after-limit zero-delays lost-disks "
    "crash-in-markets crash-offers crash-in-negotiations crash-in-settlement"
)
"""The corrections since 0.10.0 that change steps. Those that change the set-up leave a stored model as it is."""


def upgrade_model(model: AgreementModel) -> None:
    """Give an old model and its parts today's attributes."""
    parts = [(part, address) for part in _list_parts(model) for address in _list_addresses(type(part))]
    for part, address in parts:
        _rename_attributes(vars(part), RENAMED.get(address, {}))

    try:
        for part, address in parts:
            if address in ADDITIONS:
                ADDITIONS[address](part, model)
        obstacle = _describe_correction(model)
    except (AttributeError, InputError) as error:  # the pickle is even older, or an input file has gone
        obstacle = f"its state cannot be restored ({error})"

    if obstacle and model.running:
        # Each step begins with `_check_running`, and no fast path skips an `advance` of the instance.
        refuse = partial(refuse_step, obstacle)
        vars(model).update(_check_running=refuse, advance=refuse)
    elif doubt := obstacle or _describe_faults_of_own_code(model.scenario):
        warn_at_user_line(f"{_ORIGIN}, and {doubt}; to check its results, {_REPEAT}", UserWarning)


def refuse_step(obstacle: str) -> NoReturn:
    """Raise the error of a run that cannot continue. New pickles of such a model name this function."""
    raise InputError(f"{_ORIGIN}, and {obstacle}; continue it with that version, or {_REPEAT}")


def _list_parts(model: AgreementModel) -> list[Any]:
    """Return a model and the objects of accord inside it. A model inside another one upgrades itself."""
    parts = []
    seen = set()
    waiting: list[Any] = [model]
    while waiting:
        thing = waiting.pop()
        if id(thing) in seen or (isinstance(thing, AgreementModel) and thing is not model):
            continue
        seen.add(id(thing))
        if isinstance(thing, dict):
            waiting.extend(thing.values())
        elif isinstance(thing, list | tuple):
            waiting.extend(thing)
        elif _list_addresses(type(thing)) and hasattr(thing, "__dict__"):
            parts.append(thing)
            waiting.extend(vars(thing).values())
    return parts


def _list_addresses(kind: type) -> list[str]:
    """Return the addresses of accord's classes among a class and its bases, beginning with the most general."""
    bases = filter(is_of_accord, reversed(kind.__mro__))
    return [f"{base.__module__.removeprefix('accord.')}:{base.__name__}" for base in bases]


def _rename_attributes(attributes: dict[str, Any], new_names: dict[str, str]) -> None:
    for old, new in new_names.items():
        if old in attributes:
            attributes[new] = attributes.pop(old)


def _describe_correction(model: AgreementModel) -> str:
    """Say which correction could make the run a mixture of two versions; empty if there is none."""
    model_names = [get_public_name(base) for base in type(model).__mro__ if is_of_accord(base)]
    for name in _CORRECTED_STEPS.split():
        correction = CORRECTIONS[name]
        is_recorded = correction.frame in ("", *model.record)
        if is_recorded and correction.covers_any(model_names) and correction.concerns(model.scenario):
            return f"the correction {name} has since changed such runs"
    return ""


def _describe_faults_of_own_code(scenario: Scenario) -> str:
    """Say which corrections a run with a user's rule or conduct goes without; empty for other runs."""
    rule = getattr(scenario, "rule", None)
    conduct = getattr(scenario, "conduct", None)
    if isinstance(rule, Rule) and (has_own_code(rule) or has_own_code(conduct)):
        return "it lacks the corrections padded-neighbours and own-true-quotes, which can concern your code"
    return ""
