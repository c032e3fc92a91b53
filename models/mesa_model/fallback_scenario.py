"""Fallbacks: the Mesa scenarios that a constructor creates if it gets none, as in ``scenario or Harvest(n=500)``.

accord always passes a scenario, so the constructor never evaluates its fallback. accord therefore evaluates it instead.
This is impossible if it depends on what the constructor computes first, and such a model is refused.
"""

import ast
import inspect
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from ...core.closures import read_closure_variables
from ...core.errors import InputError
from ...core.lazy_globals import resolve_global
from ...core.signatures import read_signature
from ...core.traced_arguments import TracedArguments
from ...core.written_objects import find_function_expression
from ..mesa_bridge.versions import MesaScenario
from .default_scenario import list_changed_fields
from .scenario_arguments import trace_scenario

__all__ = ["Fallback", "find_fallback"]

_WHOLE_SCENARIO = "scenario"
_TESTS_FOR_NONE = "scenario is None", "scenario == None", "not scenario"
_TESTS_FOR_SCENARIO = "scenario is not None", "scenario != None", "scenario"


@dataclass(frozen=True)
class Fallback:
    """The fallback in the constructor `init`."""

    init: Any
    expression: ast.expr | None  # the part that accord can evaluate
    unknown_fields: frozenset[str]  # the fields that the other parts set; "scenario" stands for all of them

    def create_scenario(self, arguments: Mapping[str, Any]) -> Any:
        """Return the scenario for some arguments of the constructor; None if the fallback does not give one."""
        if self.expression is None:
            return None
        namespace = _read_outer_names(self.init)
        for name, parameter in read_signature(self.init).parameters.items():
            is_kwargs = parameter.kind is parameter.VAR_KEYWORD
            default = None if parameter.default is parameter.empty else parameter.default
            namespace[name] = {} if is_kwargs else arguments.get(name, default)
        code = compile(ast.Expression(self.expression), self.init.__code__.co_filename, "eval")
        scenario = eval(code, namespace)  # this is a part of the user's constructor
        return scenario if isinstance(scenario, MesaScenario) else None

    def trace_scenario(self, arguments: Mapping[str, Any]) -> TracedArguments | None:
        """Create the scenario as `create_scenario` does, and return its arguments."""
        scenario = self.create_scenario(arguments)
        if scenario is None or self.expression is None:
            return None
        return trace_scenario(scenario, find_function_expression(self.init, self.expression))

    def check_fields_are_given(self, given: Collection[str]) -> None:
        """Raise InputError unless the user has given all fields whose values accord cannot find out."""
        missing = sorted(self.unknown_fields.difference(given))
        if missing:
            subject = "its scenario" if _WHOLE_SCENARIO in missing else ", ".join(missing)
            raise InputError(
                f"{self.init.__qualname__} computes {subject} only if it gets no scenario, but accord passes one",
                "make that scenario the default in the signature, and vary its fields as factors",
            )


def find_fallback(init: Any, code: list[ast.AST], kind: type, parameters: Collection[str]) -> Fallback | None:
    """Return the fallback among the syntax nodes of a constructor, or None.

    `kind` is the class of the scenario. `parameters` are those that reach this constructor as the user gives them.
    """
    init = inspect.unwrap(init)
    function = next((node for node in code if isinstance(node, ast.FunctionDef)), None)
    if function is None:
        return None

    expression = next(_find_unconditional_fallbacks(function.body), None)
    if expression is None:
        choices = filter(_depends_on_scenario, code)
        branches = [part for choice in choices for part in ast.walk(choice)]
        fields = list_changed_fields(kind, branches, _read_outer_names(init))
        return Fallback(init, None, frozenset(fields)) if fields else None

    unknown_names = _list_unknown_names(init, code)
    if not (isinstance(expression, ast.Call) and _names_scenario_class(expression.func, init)):
        if _uses_names(expression, unknown_names):
            return Fallback(init, None, frozenset([_WHOLE_SCENARIO]))
        return Fallback(init, expression, frozenset())

    variables = [node for node in code if isinstance(node, ast.Name)]
    assigned = {variable.id for variable in variables if isinstance(variable.ctx, ast.Store)}
    known_keywords = []
    unknown_fields = set()
    for keyword in expression.keywords:
        name = keyword.arg or _WHOLE_SCENARIO
        is_passed_on = ast.unparse(keyword.value) == name and name in parameters and name not in assigned
        if is_passed_on or not _uses_names(keyword.value, unknown_names):
            known_keywords.append(keyword)
        elif name != "rng":
            unknown_fields.add(name)
    if any(_uses_names(argument, unknown_names) for argument in expression.args):
        unknown_fields.add(_WHOLE_SCENARIO)
    if _WHOLE_SCENARIO in unknown_fields:
        return Fallback(init, None, frozenset([_WHOLE_SCENARIO]))
    known_part = ast.copy_location(ast.Call(expression.func, expression.args, known_keywords), expression)
    return Fallback(init, known_part, frozenset(unknown_fields))


def _find_unconditional_fallbacks(statements: list[ast.stmt]) -> Iterator[ast.expr]:
    """Yield the expressions that replace a missing scenario, and that depend on no other condition."""
    for statement in statements:
        if isinstance(statement, ast.If):
            match _choose_branch_without_scenario(statement):
                case [ast.Assign([ast.Name("scenario") | ast.Attribute(attr="scenario")], value)]:
                    yield value
        elif isinstance(statement, ast.Assign | ast.AnnAssign | ast.Expr):
            for node in ast.walk(statement):
                match node:
                    case ast.BoolOp(ast.Or(), [ast.Name("scenario"), value]):
                        yield value
                    case ast.IfExp(body=ast.Name("scenario")) | ast.IfExp(orelse=ast.Name("scenario")):
                        if value := _choose_branch_without_scenario(node):
                            yield value


def _choose_branch_without_scenario(choice: ast.If | ast.IfExp) -> Any:
    """Return the branch that runs if the scenario is None. Return None if the test asks something else."""
    test = ast.unparse(choice.test)
    if test in _TESTS_FOR_NONE:
        return choice.body
    return choice.orelse if test in _TESTS_FOR_SCENARIO else None


def _depends_on_scenario(node: ast.AST) -> bool:
    """Return whether a node chooses between branches by the variable `scenario`."""
    match node:
        case ast.If(test) | ast.IfExp(test) | ast.Match(test) | ast.BoolOp(_, [test, *_]):
            return _uses_names(test, {"scenario"})
    return False


def _list_unknown_names(init: Any, code: list[ast.AST]) -> set[str]:
    """Return the variables of a constructor, except for ``**kwargs`` that it only unpacks."""
    names = {*init.__code__.co_varnames, *init.__code__.co_cellvars}
    kwargs_name = inspect.getargs(init.__code__).varkw or ""
    uses = Counter(node.id for node in code if isinstance(node, ast.Name))
    keywords = [node for node in code if isinstance(node, ast.keyword)]
    unpackings = Counter(ast.unparse(keyword.value) for keyword in keywords if keyword.arg is None)
    return names - {kwargs_name} if uses[kwargs_name] == unpackings[kwargs_name] else names


def _uses_names(expression: ast.AST, names: Collection[str]) -> bool:
    return any(isinstance(node, ast.Name) and node.id in names for node in ast.walk(expression))


def _names_scenario_class(expression: ast.expr, init: Any) -> bool:
    value = _read_outer_names(init).get(ast.unparse(expression))
    return isinstance(value, type) and issubclass(value, MesaScenario)


def _read_outer_names(init: Any) -> dict[str, Any]:
    """Return the global and the enclosed variables of a function."""
    for name in init.__code__.co_names:
        resolve_global(init.__globals__, name)
    return {**init.__globals__, **read_closure_variables(init)}
