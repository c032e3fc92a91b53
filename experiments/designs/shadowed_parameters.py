"""Shadowed parameters: a factor without a dot sets a parameter of the model, even if the user's class has one too."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...core.cautions import Caution
from ...core.parameters import Parameters, is_of_accord

__all__ = ["describe_shadowed_parameters"]


def describe_shadowed_parameters(levels: Mapping[str, Sequence[Any]]) -> list[Caution]:
    """Return a caution for each factor that also names a parameter of the user's class, unless that one is set too."""
    cautions = {}
    for name, choices in levels.items():
        for part in _list_own_parts(choices):
            for factor in _list_unset_parameters(part):
                dotted = f"{name}.{factor}"
                if factor in levels and factor != name and dotted not in levels:
                    cautions[dotted] = Caution.decisive(
                        factor,
                        f"{factor} sets the parameter of the model, and not that of {type(part).__name__}",
                        fix=f"write {dotted} for your class, or set both to confirm that you mean the model",
                        plain="a setting applies to the model, and not to the parameter of the same name in a custom "
                        "class",
                    )
    return list(cautions.values())


def _list_own_parts(levels: Sequence[Any]) -> list[Parameters]:
    """Return the user's parts among some levels, including those that are joined with a plus sign."""
    distinct = {id(level): level for level in levels if isinstance(level, Parameters)}
    parts = [part for level in distinct.values() for part in level.joined]
    return [part for part in parts if not is_of_accord(type(part))]


def _list_unset_parameters(part: Parameters) -> list[str]:
    """Return the parameters that the user has declared in the class of a part, and has left at their defaults."""
    excluded = set(part.model_fields_set)
    for base in filter(is_of_accord, type(part).__mro__):
        excluded.update(getattr(base, "model_fields", ()))
    return [name for name in type(part).model_fields if name not in excluded]
