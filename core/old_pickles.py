"""The migration of pickled parameters. A pickle gets the former behaviour of each parameter that it lacks."""

from typing import Any

from pydantic import ConfigDict, TypeAdapter
from pydantic.fields import FieldInfo

from .former_defaults import list_former_defaults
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
    if not missing:
        return

    stored = {name: _part_to_text(value) for name, value in values.items() if name in fields}
    rows = list_former_defaults(kind)
    for name, field in missing.items():
        former = next((row for row in rows if row.parameter == name and row.applies(stored)), None)
        if former is not None:
            values[name] = _validate_value(field, former.value)
            part.model_fields_set.add(name)
        elif not field.is_required():
            values[name] = _validate_value(field, field.get_default(call_default_factory=True))


def _part_to_text(value: Any) -> Any:
    return str(value) if isinstance(value, Parameters) else value


def _validate_value(field: FieldInfo, value: Any) -> Any:
    """Return a value as its field holds it, such as the part for a text."""
    # pydantic accepts a configuration only if the type is no model, hence the list
    annotation: Any = field.rebuild_annotation()
    adapter = TypeAdapter(list[annotation], config=ConfigDict(arbitrary_types_allowed=True))
    return adapter.validate_python([value])[0]
