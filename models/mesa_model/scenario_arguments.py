"""The arguments of a Mesa scenario. Each run builds a new one, and its `__init__` can derive or convert fields."""

from collections.abc import Mapping
from functools import partial
from inspect import Parameter
from typing import Any

from ...core.copies import own_copies
from ...core.errors import InputError, quote_value
from ...core.signatures import read_signature
from ...core.traced_arguments import OMITTED, Recipe, TracedArguments, trace_arguments
from ...core.written_objects import Expression
from ..mesa_bridge.versions import MesaScenario
from .default_scenario import find_changed_values

__all__ = ["choose_arguments", "read_traced_defaults", "trace_scenario"]


def trace_scenario(scenario: Any, expression: Expression | None) -> TracedArguments:
    """Return the arguments of a scenario, except for its seed. `expression` has created it, and can be unknown."""
    kind = type(scenario)
    entries = find_changed_values(scenario)
    construct = partial(_construct_from_copies, scenario)
    if kind.__init__ is MesaScenario.__init__:
        return TracedArguments.of_plain_class(scenario, entries, construct)

    written = None if expression is None else expression.read_arguments(kind)
    if written is not None:
        entries |= {
            name: vars(scenario)[name] for name in sorted(written.names & vars(scenario).keys() - {"rng"})
        }
    parameters = _read_named_parameters(kind)
    unstored = [name for name in parameters if name not in vars(scenario)]
    defaults = {name: getattr(kind, name) for name in entries if hasattr(kind, name)}
    defaults |= {name: default for name, default in parameters.items() if default is not Parameter.empty}
    omissions = dict.fromkeys([*entries, *unstored], OMITTED)
    return trace_arguments(
        Recipe(scenario, entries, construct, omissions, defaults, unstored=unstored), written
    )


def choose_arguments(traced: TracedArguments, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments that a new scenario needs besides some `values`. Raise InputError if they are unknown."""
    if traced.lost.difference(values):
        _check_attributes_survive(traced, values)
    arguments = traced.replace(values, prefix="")
    return {name: argument for name, argument in arguments.items() if name not in values}


def read_traced_defaults(traced: TracedArguments) -> dict[str, Any]:
    """Return the arguments that differ from the values of their fields, such as None for a derived budget."""
    recipe = traced.recipe
    return {
        name: recipe.defaults.get(name) if argument is OMITTED else argument
        for name, argument in traced.known.items()
        if name in recipe.entries and argument is not recipe.entries[name]
    }


def _check_attributes_survive(traced: TracedArguments, values: Mapping[str, Any]) -> None:
    """Refuse a scenario that its known arguments do not give again, unless the difference is random."""
    scenario = traced.recipe.settings
    for name, new in traced.find_changed_attributes().items():
        if name not in values and name != "rng":
            raise InputError(
                f"each run builds {type(scenario).__name__} again from its fields, which would change {name} from "
                f"{quote_value(vars(scenario)[name])} to {quote_value(new)}",
                "create the scenario in the signature of the constructor, with plain values",
            )


def _read_named_parameters(kind: Any) -> dict[str, Any]:
    """Return the default of each parameter that the constructor of a scenario names, except for the seed."""
    parameters = [*read_signature(kind.__init__).parameters.values()][1:]  # without `self`
    return {
        parameter.name: parameter.default
        for parameter in parameters
        if parameter.kind not in (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD) and parameter.name != "rng"
    }


def _construct_from_copies(scenario: Any, arguments: Mapping[str, Any]) -> Any:
    copies, _ = own_copies({**arguments, "rng": scenario.rng}, named={})
    return type(scenario)(**copies)
