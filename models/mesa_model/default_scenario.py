"""Default scenarios: the values that a Mesa model uses if its caller passes no Mesa `Scenario`.

accord always passes a scenario, because it carries the seed. A default in the signature, such as ``Harvest(n=500)``,
supplies the other values, or else a fallback in the body (see `fallback_scenario.py`).
"""

import ast
from collections.abc import Iterable, Mapping
from inspect import Parameter
from typing import Any

from ...core.signatures import read_annotations, read_signature
from ..mesa_bridge.versions import MesaScenario

__all__ = ["find_changed_values", "list_changed_fields"]


def find_changed_values(scenario: object) -> dict[str, Any]:
    """Return the arguments of a Mesa scenario that differ from the defaults of its class, except for the seed."""
    kind = type(scenario)
    names = vars(scenario).keys() - {"rng"}
    if kind.__init__ is not MesaScenario.__init__:  # it may derive other attributes from its arguments
        fields = {name for owner in kind.__mro__ for name in read_annotations(owner)}
        names &= {*fields, *read_signature(kind.__init__).parameters}
    values = {name: vars(scenario)[name] for name in sorted(names)}
    return {name: value for name, value in values.items() if not _is_default(kind, name, value)}


def list_changed_fields(kind: type, code: Iterable[ast.AST], namespace: Mapping[str, Any]) -> list[str]:
    """Return the fields that have other values than their defaults in the scenarios that some code creates or names."""
    fields: list[str] = []
    for node in code:
        match node:
            case ast.Name(name) if isinstance(namespace.get(name), kind):
                fields += find_changed_values(namespace[name])
            case ast.Call(callee, _, keywords) if ast.unparse(callee).rpartition(".")[2] == kind.__name__:
                for keyword in keywords:
                    value = keyword.value.value if isinstance(keyword.value, ast.Constant) else keyword.value
                    if keyword.arg and keyword.arg != "rng" and not _is_default(kind, keyword.arg, value):
                        fields.append(keyword.arg)
    return fields


def _is_default(kind: Any, name: str, value: object) -> bool:
    parameter = read_signature(kind.__init__).parameters.get(name)
    default = parameter.default if parameter else getattr(kind, name, Parameter.empty)
    are_plain = isinstance(value, int | float | str) and isinstance(default, int | float | str)
    return value is default or (are_plain and bool(value == default))
