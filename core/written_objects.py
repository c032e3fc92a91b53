"""Written objects: the expression that has created a default, such as ``Settings(n=10)`` in a model's signature.

An object does not remember which arguments it was given, but its expression shows them. Nothing here is evaluated.
"""

import ast
import inspect
import linecache
import sys
import warnings
from collections import Counter, defaultdict
from contextlib import suppress
from functools import lru_cache
from typing import Any, NamedTuple

from .signatures import read_annotations, read_signature

__all__ = [
    "Expression",
    "WrittenArguments",
    "find_default_expression",
    "find_field_expression",
    "find_function_expression",
]


type _Definition = ast.FunctionDef | ast.Lambda | ast.ClassDef


class WrittenArguments(NamedTuple):
    """The arguments in a call of a class."""

    names: frozenset[str]
    constants: dict[str, Any]  # the values of those that are literals


class _Module(NamedTuple):
    """The syntax of a file or of a notebook's cell."""

    definitions: dict[tuple[str, int], list[_Definition]]  # by their name and their first line
    assigned: dict[str, ast.expr]  # the globals whose names are bound only once


class Expression(NamedTuple):
    """An expression in the user's code."""

    node: ast.expr
    module: _Module
    variables: dict[str, Any]  # the globals

    def read_arguments(self, kind: type) -> WrittenArguments | None:
        """Return the arguments if the expression calls this class and shows all their names; otherwise None."""
        nodes = self._bind_arguments(kind)
        if nodes is None:
            return None
        constants = {}
        for name, node in nodes.items():
            with suppress(ValueError, TypeError):
                constants[name] = ast.literal_eval(self._follow_name(node))
        return WrittenArguments(frozenset(nodes), constants)

    def find_entry(self, settings: Any, key: Any) -> Expression | None:
        """Return the expression of an entry of the settings that this expression has created; None if it is unknown."""
        node = self._follow_name(self.node)
        if isinstance(node, ast.Dict) and None not in node.keys:
            items = zip(node.keys, node.values, strict=True)
            values = {written.value: value for written, value in items if isinstance(written, ast.Constant)}
            return self._replace(node=values[key]) if key in values else None

        nodes = self._bind_arguments(type(settings))
        if nodes is None:
            return None
        if key in nodes:
            return self._replace(node=nodes[key])
        return find_field_expression(type(settings), key)

    def _bind_arguments(self, kind: type) -> dict[str, ast.expr] | None:
        call = self._follow_name(self.node)
        if not isinstance(call, ast.Call):
            return None
        callee = ast.unparse(call.func)
        if callee.rpartition(".")[2] != kind.__name__ and self.variables.get(callee) is not kind:
            return None

        named = {keyword.arg: keyword.value for keyword in call.keywords if keyword.arg}
        if len(named) < len(call.keywords) or any(isinstance(value, ast.Starred) for value in call.args):
            return None
        positional = read_signature(kind).parameters if call.args else {}
        nodes = dict(zip(positional, call.args, strict=False)) | named
        aliases = _read_aliases(kind)
        return {aliases.get(name, name): node for name, node in nodes.items()}

    def _follow_name(self, node: ast.expr) -> ast.expr:
        return self.module.assigned.get(node.id, node) if isinstance(node, ast.Name) else node


def find_default_expression(model: type, name: str) -> Expression | None:
    """Return the default of a parameter in the first constructor of a model that has it; None if it is unknown."""
    for owner in model.__mro__:
        init = vars(owner).get("__init__")
        if not inspect.isfunction(init) or name not in read_signature(init).parameters:
            continue
        init = inspect.unwrap(init)
        function = _find_function(init)
        node = None if function is None else _read_defaults(function.args).get(name)
        return None if node is None else find_function_expression(init, node)
    return None


def find_field_expression(kind: type, name: str) -> Expression | None:
    """Return the expression of the default of a field of a dataclass or a pydantic model; None if it is unknown."""
    fields = getattr(kind, "__pydantic_fields__", None) or getattr(kind, "__dataclass_fields__", {})
    factory = getattr(fields.get(name), "default_factory", None)
    if isinstance(factory, type):
        return Expression(ast.Call(ast.Name(factory.__name__)), _Module({}, {}), {})
    if isinstance(function := _find_function(factory), ast.Lambda):
        return find_function_expression(factory, function.body)

    owner = next((owner for owner in kind.__mro__ if name in read_annotations(owner)), None)
    return None if owner is None else _find_declared_default(owner, name)


def _find_declared_default(owner: type, name: str) -> Expression | None:
    """Return the value in a line of a class such as ``bank: Bank = Bank()``."""
    variables = getattr(sys.modules.get(owner.__module__), "__dict__", {})
    # A notebook has no file, but each function of the class knows its cell.
    files = [member.__code__.co_filename for member in vars(owner).values() if inspect.isfunction(member)]
    for file in dict.fromkeys([variables.get("__file__") or "", *files]):
        module = _read_module(file, variables)
        for definition in module.definitions.get((owner.__name__, vars(owner).get("__firstlineno__", 0)), ()):
            for statement in ast.iter_child_nodes(definition):
                match statement:
                    case ast.AnnAssign(ast.Name(field), _, ast.expr() as value) if field == name:
                        return Expression(_unwrap_field(value), module, variables)
    return None


def _unwrap_field(node: ast.expr) -> ast.expr:
    """Return the default in ``field(default=...)`` or ``Field(...)``. Other expressions do not change."""
    if not isinstance(node, ast.Call) or ast.unparse(node.func).rpartition(".")[2] not in ("field", "Field"):
        return node
    named = [keyword.value for keyword in node.keywords if keyword.arg == "default"]
    return [*node.args, *named, node][0]


def find_function_expression(function: Any, node: ast.expr) -> Expression:
    """Return a part of the syntax of a function as an expression."""
    return Expression(
        node, _read_module(function.__code__.co_filename, function.__globals__), function.__globals__
    )


def _read_defaults(parameters: ast.arguments) -> dict[str, ast.expr | None]:
    positional = zip(
        reversed([*parameters.posonlyargs, *parameters.args]), reversed(parameters.defaults), strict=False
    )
    named = zip(parameters.kwonlyargs, parameters.kw_defaults, strict=True)
    return {parameter.arg: default for parameter, default in (*positional, *named)}


def _find_function(function: Any) -> ast.FunctionDef | ast.Lambda | None:
    if not inspect.isfunction(function):
        return None
    code = function.__code__
    definitions = _read_module(code.co_filename, function.__globals__).definitions
    match definitions.get((code.co_name, code.co_firstlineno)):
        case [ast.FunctionDef() | ast.Lambda() as definition]:
            return definition
    return None


def _locate_definition(node: _Definition) -> tuple[str, int]:
    """Return the name and the first line of a function or a class, as Python records them."""
    if isinstance(node, ast.Lambda):
        return "<lambda>", node.lineno
    return node.name, (node.decorator_list[0] if node.decorator_list else node).lineno


def _read_module(file: str, variables: dict[str, Any]) -> _Module:
    return _parse_module("".join(linecache.getlines(file, variables)))


@lru_cache(maxsize=16)
def _parse_module(source: str) -> _Module:
    try:
        with warnings.catch_warnings(action="ignore"):  # Python has issued them when it compiled the file
            tree = ast.parse(source)
    except SyntaxError:  # the file can have changed since its import
        return _Module({}, {})

    definitions = defaultdict(list)
    bindings = Counter[str]()
    for node in ast.walk(tree):
        match node:
            case ast.FunctionDef() | ast.Lambda() | ast.ClassDef():
                definitions[_locate_definition(node)].append(node)
            case ast.Name(name, ast.Store()) | ast.arg(name):
                bindings[name] += 1
            case ast.Attribute(ast.Name(name), _, ast.Store()) | ast.Subscript(
                ast.Name(name), _, ast.Store()
            ):
                bindings[name] += 1  # the object is no longer what its expression says

    assigned = {}
    for statement in tree.body:
        match statement:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value):
                assigned[name] = value
    return _Module(definitions, {name: value for name, value in assigned.items() if bindings[name] == 1})


def _read_aliases(kind: type) -> dict[str, str]:
    """Return the name of each field of a pydantic class by its alias."""
    fields = getattr(kind, "__pydantic_fields__", {})
    return {
        field.validation_alias: name
        for name, field in fields.items()
        if isinstance(field.validation_alias, str)
    }
