"""The parameters of a Mesa model's constructor, as fields of a scenario."""

import inspect
import re
from typing import Any

from pydantic import ConfigDict, TypeAdapter
from pydantic.errors import PydanticUserError

from ...core.copies import field_with
from ...core.errors import InputError
from ..scenario import Scenario

__all__ = ["scenario_field"]


def scenario_field(kind: Any, parameter: inspect.Parameter) -> tuple[Any, Any]:
    """Return the type and the field of the scenario for a parameter of a constructor."""
    name = parameter.name
    if name.startswith("_") or hasattr(Scenario, name):
        raise InputError(
            f"{kind.__name__}: accord cannot set the parameter {name}, because it uses this name itself; rename it"
        )
    described = re.search(rf"^\s*{name}\b[^:\n]*:\s*(.+)$", inspect.getdoc(kind.__init__) or "", re.MULTILINE)
    meaning = described[1] if described else f"parameter {name} of {kind.__name__}"
    required = parameter.default is parameter.empty
    default = ... if required else parameter.default
    return _type(parameter), field_with(default, description=meaning, validate_default=False)


def _type(parameter: inspect.Parameter) -> Any:
    """Return the type of a parameter: its annotation, or else the type of its default."""
    default = parameter.default
    if parameter.annotation is parameter.empty or isinstance(parameter.annotation, str):
        plain = {bool: bool, int: int | float, float: int | float, str: str}  # 1 can also stand for 1.0
        return plain.get(type(default), Any)
    try:
        kind = parameter.annotation if default is not None else parameter.annotation | None
        TypeAdapter(kind, config=ConfigDict(arbitrary_types_allowed=True))
    except (PydanticUserError, TypeError):  # an annotation can be any object, such as the function `callable`
        return Any
    return kind
