"""The migration of pickled parameters. A pickle gets the former behaviour of each parameter that it lacks."""

from typing import Any

from .fields import validate_value
from .former_defaults import find_former_settings
from .parameters import Parameters, collect_fields

__all__ = ["complete_parameters"]


def complete_parameters(part: Parameters) -> None:
    """Give an unpickled scenario or part the parameters that it lacks, and forget given ones that no longer exist.

    A former default counts as given, so that copies keep it. Other parameters get today's defaults.
    """
    kind = type(part)
    # the class may have been incomplete when its fields were cached, if it came from the same pickle
    fields = {**collect_fields(kind), **kind.__pydantic_fields__}
    values = vars(part)
    for name in part.model_fields_set - fields.keys() - (part.model_extra or {}).keys():
        part.model_fields_set.remove(name)
        values.pop(name, None)

    missing = {name: field for name, field in fields.items() if name not in values}
    stored = {name: _part_to_text(value) for name, value in values.items() if name in fields}
    former = find_former_settings(kind, revision=0, typed=stored)  # a pickle does not name its revision
    for name, field in missing.items():
        if name in former:
            values[name] = validate_value(field, former[name])
            part.model_fields_set.add(name)
        elif not field.is_required():
            values[name] = validate_value(field, field.get_default(call_default_factory=True))


def _part_to_text(value: Any) -> Any:
    return str(value) if isinstance(value, Parameters) else value
