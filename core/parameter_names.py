"""Parameter names: if a Mesa model's parameter has the name of a column of every sweep, its field gets a suffix.

The parameter `steps` thus becomes the field, the factor and the column `steps_parameter`. Both names set it.
"""

from collections.abc import Collection, Mapping

from .errors import InputError

__all__ = ["add_suffixes", "choose_field_name", "find_factor_name", "remove_suffix"]

_COLUMNS = ("run", "replicate", "status", "vacuous", "steps", "seconds", "error", "traceback")
_FIELD_NAMES = {column: f"{column}_parameter" for column in _COLUMNS}
_PARAMETER_NAMES = {field: parameter for parameter, field in _FIELD_NAMES.items()}


def choose_field_name(parameter: str, parameters: Collection[str]) -> str:
    """Return the name of the field for one of a constructor's parameters."""
    name = _FIELD_NAMES.get(parameter, parameter)
    return parameter if name in parameters else name


def remove_suffix(field: str, parameters: Collection[str]) -> str:
    """Return the name by which a constructor takes a field. This reverses `choose_field_name`."""
    return field if field in parameters else _PARAMETER_NAMES.get(field, field)


def find_factor_name(given: str, fields: Collection[str]) -> str:
    """Return the factor that a user's name stands for.

    >>> find_factor_name("run.length", ["run_parameter"]), find_factor_name("steps", ["n"])
    ('run_parameter.length', 'steps')
    """
    parameter, dot, path = str(given).partition(".")
    if parameter in fields or _FIELD_NAMES.get(parameter) not in fields:
        return given
    return _FIELD_NAMES[parameter] + dot + path


def add_suffixes[Value](given: Mapping[str, Value], fields: Collection[str]) -> dict[str, Value]:
    """Return some settings by the names of their factors. Raise InputError if one is given by both its names."""
    renamed = {}
    for name, value in given.items():
        factor = find_factor_name(name, fields)
        if factor != name and factor in given:
            raise InputError(f"{name} and {factor} are the same parameter", "give it once")
        renamed[factor] = value
    return renamed
