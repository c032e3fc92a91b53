"""The parameter `patience` of models that end at rest, and the parts of the user for which their runs wait."""

from typing import Any

from pydantic import Field

from ...agents.conducts import Conduct
from ...agents.party.parts import Agents
from ...core.cautions import Caution
from ...core.parameters import Parameters, is_of_accord, is_parameter_changed

__all__ = ["declare_patience_field", "list_idle_patience", "may_act_later", "may_lie_later"]

_MAX_PATIENCE = 10_000_000  # the greatest step limit


def declare_patience_field() -> Any:
    """Return the field `patience`."""
    return Field(
        100,
        ge=1,
        le=_MAX_PATIENCE,
        title="Idle time before stopping (rounds)",
        description="number of quiet steps that end a run with your code, unless its class sets settles = True",
    )


def may_act_later(part: Parameters, *methods: str) -> bool:
    """Return whether the user wrote one of the methods by which a part acts, and has not promised that it `settles`."""
    if isinstance(part, Agents):
        return not all(kind.settles for kind in part.classes)

    settles: bool | None = getattr(part, "settles", None)
    if settles is not None:
        return not settles
    return not all(is_of_accord(getattr(type(part), method)) for method in methods)


def may_lie_later(conduct: Conduct) -> bool:
    """Return whether the user's code may change the quotes of a traitor after a quiet step."""
    return any(
        may_act_later(single, "quote", "quote_by") and single.quotes and not single._has_constant_quotes()
        for single in conduct.singles
    )


def list_idle_patience(scenario: Parameters, *, waits: bool) -> list[str]:
    """Return a caution if the user has set `patience` although the runs never wait."""
    if waits or not is_parameter_changed(scenario, "patience"):
        return []
    caution = Caution.idle(
        "patience",
        "patience has no effect",
        reason="a run waits only for your own agents, parts and steps, and not for a class with settles = True",
        fix="remove it",
        plain="the waiting time at the end of a run has no effect on parties that are known to stay at rest",
    )
    return [caution]
