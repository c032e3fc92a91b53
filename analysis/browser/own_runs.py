"""Runs with code of the user. This code can use the global random generators, which all tabs share."""

from contextlib import AbstractContextManager, nullcontext

from ...agents.bargaining.tactics.negmas import Negmas
from ...core.by_party import walk_named_parts
from ...core.parameters import has_own_code, is_of_accord
from ...models.scenario import Scenario
from ...models.seeds import GENERATOR_LOCK

__all__ = ["reserve_generators", "runs_user_code"]


def runs_user_code(kind: type, scenario: Scenario) -> bool:
    """Return whether a run has a model or a part of the user, or a negotiator of NegMAS."""
    has_guest = any(isinstance(part, Negmas) for _, part in walk_named_parts(scenario))
    return has_guest or not is_of_accord(kind) or has_own_code(scenario)


def reserve_generators(kind: type, scenario: Scenario) -> AbstractContextManager[object]:
    """Return a reusable block in which no other tab uses the global generators. Built-in runs need not wait."""
    return GENERATOR_LOCK if runs_user_code(kind, scenario) else nullcontext()
