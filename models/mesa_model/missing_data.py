"""Find out from the code of a Mesa model which of its data the results will lack."""

import ast
import inspect
from functools import cache
from itertools import takewhile
from typing import Any

import mesa

from ...core.code_owners import is_own_definition, is_user_code
from ...core.lazy_globals import resolve_global
from ...core.signatures import read_members
from .constructor import nodes

__all__ = ["NO_TABLES", "missing_data"]


_NO_DATA = "{} has no DataCollector, so the results have only the steps, the status and any deals of each run"
NO_TABLES = (
    "the results do not contain the tables of the DataCollector; to store them, record steps and tables"
)


@cache
def missing_data(kind: type[mesa.Model]) -> str:
    """Return a sentence about data that the results will not contain; empty if the code of the model shows none."""
    # Examine the methods of the model's classes below `mesa.Model`, and all functions and helpers that they name.
    model_classes = takewhile(lambda base: base is not mesa.Model, kind.__mro__)
    unexamined: list[Any] = [
        member for model_class in model_classes for member in read_members(model_class).values()
    ]
    seen = set()
    has_data = bool(getattr(kind, "reporters_from_outside", None))
    while unexamined:
        function = inspect.unwrap(unexamined.pop())
        if not inspect.isfunction(function) or function in seen or not is_own_definition(function):
            continue
        seen.add(function)

        names = function.__code__.co_names  # the global names and the attributes that the function uses
        if any(name.lower().endswith(("datacollector", "recorder")) for name in names):
            has_data = True
        if "TableDataSet" in names or ("DataCollector" in names and _makes_tables(function)):
            return NO_TABLES
        named = [resolve_global(function.__globals__, name) for name in names]
        unexamined += named
        unexamined += [vars(helper).get("__init__") for helper in named if _is_helper_class(helper)]
    return "" if has_data else _NO_DATA.format(kind.__name__)


def _is_helper_class(value: Any) -> bool:
    """Return whether a value is a class of the user whose instances can keep a collector for the model."""
    is_class = issubclass(type(value), type)  # `isinstance` would load a lazy object
    return is_class and not issubclass(value, mesa.Model | mesa.Agent) and is_user_code(value.__module__)


def _makes_tables(function: Any) -> bool:
    """Return whether a function creates a DataCollector with tables."""
    syntax_nodes = nodes(function)
    calls = [node for node in syntax_nodes if isinstance(node, ast.Call)]
    collector_calls = [call for call in calls if ast.unparse(call.func).endswith("DataCollector")]
    return any(keyword.arg == "tables" for call in collector_calls for keyword in call.keywords)
