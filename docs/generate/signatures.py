"""The signatures of functions and classes, as the reference shows them."""

import inspect
from enum import Enum
from typing import Any

from accord.agents.party.acting import Acting
from accord.core.parameters import Parameters, is_of_accord
from accord.models.agreement import AgreementModel
from accord.models.catalogue import models
from accord.models.mesa_model.call_settings import resolve_default

_MOST = 8  # parameters of a class that is no model


def signature_of(value: Any) -> str:
    """Return the parameters of a function or class, without types. Base classes that users never call have none."""
    if inspect.isfunction(value) or inspect.ismethod(value):
        return f"({', '.join(_parameters(value))})"
    is_own_class = inspect.isclass(value) and is_of_accord(value)
    if not is_own_class or issubclass(value, Enum | Exception | dict | Acting):
        return ""
    if issubclass(value, AgreementModel) and value in models.values():
        return f"(*, {', '.join(value.Scenario.model_fields)})"
    if value is not AgreementModel and (inspect.isabstract(value) or vars(value).get("_is_protocol")):
        return ""
    shown = [*value.model_fields] if issubclass(value, Parameters) else _parameters(value)
    return f"({', '.join([*shown[:_MOST], '...'] if shown[_MOST:] else shown)})" if shown else ""


def _parameters(function: Any) -> list[str]:
    shown: list[str] = []
    for name, each in inspect.signature(function).parameters.items():
        stars = {"VAR_POSITIONAL": "*", "VAR_KEYWORD": "**"}.get(each.kind.name, "")
        if each.kind is each.KEYWORD_ONLY and not any(part[0] == "*" for part in shown):
            shown.append("*")
        if name != "self":
            shown.append(stars + name + ("" if each.default is each.empty else f"={_default(each.default)}"))
    return shown


def _default(given: Any) -> str:
    value = resolve_default(given)
    if isinstance(value, tuple):
        return f"({', '.join(map(_default, value))}{',' * (len(value) == 1)})"
    if isinstance(value, str):
        return f'"{value}"'
    return repr(value) if isinstance(value, int | float | None) else "..."
