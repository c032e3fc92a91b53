"""The constructor of a Mesa model: the parameters that users can set, and the seed.

A constructor with ``**kwargs`` can also take the parameters of its parent class, and read others by their names. Its
source code shows which parameters these are. If it does not, the constructor accepts parameters with any name.
"""

import ast
import inspect
import sys
from collections.abc import Collection, Mapping
from copy import deepcopy
from dataclasses import dataclass, replace
from functools import cache, cached_property
from textwrap import dedent
from types import SimpleNamespace
from typing import Any, NamedTuple, get_args, get_type_hints

import mesa

from ...core.copies import is_immutable
from ...core.signatures import read_annotations, read_signature
from ..mesa_bridge.versions import MesaScenario
from ..scenario import Scenario
from .default_scenario import find_changed_values, list_fallback_fields
from .seeding import Seeding
from .simulator import new_simulator

__all__ = ["ClassAddress", "Constructor", "inspect_constructor", "nodes", "passes_to_parent"]

_SEEDS = "rng", "seed"
_OWN = {*_SEEDS, "simulator", "scenario"}
"""The parameters that accord sets itself."""
_READING = "get", "pop", "setdefault"
"""The methods of a dict that read the value of one key."""
_VARIABLE = inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD
"""The kinds of the parameters ``*args`` and ``**kwargs``."""


class ClassAddress(str):  # a subclass of str cannot have slots
    """A level such as "mine.py:Thief". Results have the text, and the model gets `target`, even in another process."""

    target: Any


@dataclass(frozen=True)
class Constructor:
    """The parameters of a Mesa model."""

    kind: type[mesa.Model]  # the class of the model
    own: Mapping[str, inspect.Parameter]  # the parameters that its constructor takes, also through `**kwargs`
    scenario: Any  # the class of the Mesa scenario that the constructor takes; None if it takes none
    is_open: bool  # whether the constructor accepts parameters with any name
    infers_scenario: bool = False  # whether only the default of `scenario` shows its class

    @cached_property
    def settings(self) -> dict[str, inspect.Parameter]:
        """The parameters that users set, including those of the Mesa scenario."""
        reserved = _OWN - {"scenario"} if self.scenario is None else _OWN
        parameters = {**self.own, **self._inner}
        return {name: parameter for name, parameter in parameters.items() if name not in reserved}

    @cached_property
    def mutable_defaults(self) -> list[str]:
        """The settings whose defaults a run could change. The constructor gets copies of them."""
        names = []
        for name, setting in self.settings.items():
            if setting.kind is not setting.POSITIONAL_ONLY and not is_immutable(setting.default):
                names.append(name)
        return names

    def list_mutable_defaults(self, given: Collection[str]) -> list[str]:
        """Return those `mutable_defaults` that a run needs. A given Mesa scenario brings its own values."""
        if "scenario" not in given:
            return list(self.mutable_defaults)
        return [name for name in self.mutable_defaults if not self._is_inner(name)]

    def accepts(self, name: str) -> bool:
        """Return whether the model accepts a parameter that is not one of `settings`."""
        if name == "scenario":
            return self.infers_scenario
        others = self.is_open or (MesaScenario is not None and self.scenario is MesaScenario)
        return others and name.isidentifier() and name not in _OWN

    def call(self, given: Mapping[str, Any], seed: int) -> tuple[mesa.Model, Any, Seeding]:
        """Return a new model, its simulator if the constructor takes one, and its seeding."""
        given = {
            name: value.target if isinstance(value, ClassAddress) else value for name, value in given.items()
        }
        inner = {name: value for name, value in given.items() if self._is_inner(name)}
        arguments = {name: value for name, value in given.items() if name not in inner}
        simulator = None
        if "simulator" in self.own:
            simulator = arguments["simulator"] = new_simulator(self.own["simulator"], self.kind)

        if self.scenario is not None and "scenario" not in given:
            arguments["scenario"] = self._create_scenario(inner, seed)
        elif inner:  # the given scenario takes the place of the default
            parameters = {**self.own, "scenario": _parameter("scenario", given["scenario"])}
            arguments["scenario"] = replace(self, own=parameters)._create_scenario(inner, seed)
        seed_names = [name for name in _SEEDS if name in self.own]
        if seed_names and (self.scenario is None or self.infers_scenario):
            arguments[seed_names[0]] = seed

        seeding = Seeding(self.kind, seed)
        with seeding.watch():
            model = self.kind(**arguments)
        return model, simulator, seeding

    def depends_on_default_scenario(self, given: Collection[str]) -> bool:
        """Return whether the default scenario in the signature changes a run with the `given` parameters."""
        if self._default is None or self.infers_scenario:  # without an annotation, it was never ignored
            return False
        unset = self._changed_defaults.keys() - filter(self._is_inner, given)
        return bool(unset) or type(self._default) is not self.scenario

    def list_ignored_fallbacks(self, given: Collection[str]) -> list[str]:
        """Return the fields that code such as ``scenario or Harvest(n=500)`` sets in vain, unless they are `given`."""
        return sorted(self._fallback_fields - {name for name in given if self._is_inner(name)})

    def _create_scenario(self, given: Mapping[str, Any], seed: int) -> Any:
        """Return the Mesa scenario of a run. Values that are not given are those of the default in the signature."""
        if self._default is None:
            return self.scenario(rng=seed, **given)

        if self.infers_scenario and self._default.rng is not None:
            seed = _copy(self._default.rng)  # as in a call of the constructor; a caution reports equal seeds
        kept = {name: _copy(value) for name, value in self._changed_defaults.items() if name not in given}
        scenario = type(self._default)(rng=seed, **kept, **given)
        for name, value in vars(self._default).items():
            if name not in vars(scenario):
                vars(scenario)[name] = _copy(value)
        return scenario

    @cached_property
    def _default(self) -> Any:
        """The Mesa scenario that is the default in the signature, or None."""
        if self.scenario is None:
            return None
        default = self.own["scenario"].default
        return default if isinstance(default, MesaScenario) else None

    @cached_property
    def _changed_defaults(self) -> dict[str, Any]:
        return {} if self._default is None else find_changed_values(self._default)

    @cached_property
    def _fallback_fields(self) -> set[str]:
        if self.scenario is None or self._default is not None:
            return set()
        fields: set[str] = set()
        for owner in self.kind.__mro__:
            start = vars(owner).get("__init__")
            if inspect.isfunction(start):
                namespace = inspect.unwrap(start).__globals__
                fields.update(list_fallback_fields(self.scenario, nodes(start), namespace))
        return fields

    @cached_property
    def _inner(self) -> dict[str, inspect.Parameter]:
        """The parameters of the Mesa scenario."""
        if self.scenario is None:
            return {}
        defaults = self.scenario if self._default is None else self._default
        parameters = {}
        for owner in reversed(self.scenario.__mro__):
            namespace = {**vars(owner), **getattr(sys.modules.get(owner.__module__), "__dict__", {})}
            for name, annotation in read_annotations(owner).items():
                default = getattr(defaults, name, inspect.Parameter.empty)
                parameters[name] = _parameter(name, default, _resolve_hint(annotation, namespace))
        if self.infers_scenario:  # a field with one of accord's own names keeps its default
            parameters = {name: parameters[name] for name in parameters if not hasattr(Scenario, name)}
        return {name: parameter for name, parameter in parameters.items() if not name.startswith("_")}

    def _is_inner(self, name: str) -> bool:
        if self.scenario is None or name in self.own:
            return False
        return name in self._inner or not self.is_open


@cache
def inspect_constructor(kind: type[mesa.Model]) -> Constructor:
    """Return the constructor of a Mesa model."""
    parameters: dict[str, inspect.Parameter] = {}
    scenario = None
    is_open = False
    passed = _Given("", 0, frozenset())  # what the constructor of the subclass passes on by itself
    for owner in kind.__mro__:
        if "__init__" not in vars(owner) or passed.parent not in ("", owner.__name__):
            continue
        start = vars(owner)["__init__"]
        signature = [*read_signature(start).parameters.values()][1:]
        if owner is mesa.Model:  # it passes all other parameters on to `object`, which refuses them
            signature = [parameter for parameter in signature if parameter.name in _SEEDS]
        # the other arguments of `Society` are a class of agents and dotted names
        if "_run_class" in vars(owner):
            signature = [parameter for parameter in signature if parameter.kind is parameter.KEYWORD_ONLY]
            passed = passed._replace(values=0)

        plain = [parameter for parameter in signature if parameter.kind not in _VARIABLE]
        for parameter in plain[passed.values :]:
            if parameter.name not in passed.names:
                parameters.setdefault(parameter.name, _resolve_annotation(parameter, start))
        if scenario is None and "scenario" in parameters:
            scenario = _scenario_class(parameters["scenario"], start)

        # Follow `**kwargs` to the parent class.
        rest = [parameter.name for parameter in signature if parameter.kind is parameter.VAR_KEYWORD]
        if not rest:
            break
        use = _use(start, rest[0])
        is_open |= use.is_open
        for name, default in use.read.items():
            parameters.setdefault(name, _parameter(name, default))
        if use.given is None:
            break
        passed = use.given

    default = parameters["scenario"].default if "scenario" in parameters else None
    if scenario is None and MesaScenario is not None and isinstance(default, MesaScenario):
        return Constructor(kind, parameters, type(default), is_open, infers_scenario=True)
    return Constructor(kind, parameters, scenario, is_open)


def passes_to_parent(kind: type[mesa.Model], name: str) -> bool:
    """Return whether a parameter leaves the user's constructors by name, in a call of a parent's constructor."""
    for owner in reversed(kind.__mro__):
        start = vars(owner).get("__init__")
        if inspect.isfunction(start) and name in read_signature(start).parameters:
            calls = (node for node in nodes(start) if isinstance(node, ast.Call))
            of_parents = (call for call in calls if _last(call.func) == "__init__")
            return any(keyword.arg == name for call in of_parents for keyword in call.keywords)
    return False


def _copy(value: Any) -> Any:
    return value if is_immutable(value) else deepcopy(value)


def _parameter(name: str, default: Any, annotation: Any = inspect.Parameter.empty) -> inspect.Parameter:
    return inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=default, annotation=annotation)


def _resolve_annotation(parameter: inspect.Parameter, start: Any) -> inspect.Parameter:
    """Return a parameter whose annotation is an object, not a text, if this is possible."""
    if not isinstance(parameter.annotation, str):
        return parameter
    namespace = getattr(inspect.unwrap(start), "__globals__", {})
    return parameter.replace(annotation=_resolve_hint(parameter.annotation, namespace, include_extras=True))


def _resolve_hint(hint: Any, namespace: dict[str, Any], *, include_extras: bool = False) -> Any:
    """Return a type hint as an object, or as a text if it cannot be resolved."""
    described: Any = SimpleNamespace(__annotations__={"it": hint})
    try:
        return get_type_hints(described, namespace, include_extras=include_extras)["it"]
    except Exception:  # a hint can name a class that exists only for type checkers
        return str(hint)


class _Given(NamedTuple):
    """What a constructor itself passes on to its parent class."""

    parent: str  # the name of the parent class; empty for `super()`
    values: int  # the number of values without a name
    names: frozenset[str]  # the names of the other values


class _Use(NamedTuple):
    """The use that a constructor makes of its ``**kwargs``."""

    read: Mapping[str, Any]  # the parameters that it reads by their names, with their defaults
    given: _Given | None  # what its parent class gets besides `**kwargs`; None if it does not pass them on
    is_open: bool  # whether it also uses them in another way


def _use(start: Any, rest: str) -> _Use:
    """Return how a constructor uses its ``**kwargs``, whose name is `rest`."""
    start = inspect.unwrap(start)
    code = nodes(start)
    if code:  # the signature can show another name, as in a `Society`
        rest = inspect.getargs(start.__code__).varkw or rest

    read: dict[str, Any] = {}
    passed = None
    others = sum(_is(node, rest) for node in code)
    for node in code:
        match node:
            case ast.Call(ast.Attribute(named, method), [ast.Constant(str(key)), *default]) if (
                method in _READING and _is(named, rest)
            ):
                read[key] = _literal(default)
            case ast.Subscript(named, ast.Constant(str(key))) if _is(named, rest):
                read.setdefault(key, None)
            case ast.Compare(ast.Constant(str(key)), [ast.In() | ast.NotIn()], [named]) if _is(named, rest):
                read.setdefault(key, None)
            case ast.Call(ast.Attribute(parent, "__init__"), values, keywords) if (
                passed is None and _are_unpacked(rest, keywords)
            ):
                passed = _describe_parent_call(parent, values, keywords)
            case _:
                continue
        others -= 1
    is_open = not code or others > 0 or bool({"locals", "vars"} & {*start.__code__.co_names})
    return _Use(read, passed, is_open)


def _are_unpacked(rest: str, keywords: list[ast.keyword]) -> bool:
    """Return whether the keywords of a call include ``**kwargs``, whose name is `rest`."""
    return any(keyword.arg is None and _is(keyword.value, rest) for keyword in keywords)


def _describe_parent_call(parent: ast.expr, values: list[ast.expr], keywords: list[ast.keyword]) -> _Given:
    """Return what a call of the parent's constructor passes on, besides ``*args`` and ``**kwargs``."""
    plain = sum(not isinstance(value, ast.Starred) for value in values)
    names = {keyword.arg for keyword in keywords if keyword.arg}
    if names & {*_SEEDS}:  # Mesa refuses two seeds
        names |= {*_SEEDS}

    if isinstance(parent, ast.Call):  # super()
        return _Given("", plain, frozenset(names))
    # Parent.__init__(self, ...) also has the model as a value
    return _Given(_last(parent), plain - 1, frozenset(names))


def nodes(function: Any) -> list[ast.AST]:
    """Return the syntax nodes of a function; none if its source code is unknown, as for a function from `exec`."""
    try:
        return [*ast.walk(ast.parse(dedent(inspect.getsource(function))))]
    except (OSError, TypeError, SyntaxError):
        return []


def _is(node: Any, name: str) -> bool:
    return isinstance(node, ast.Name) and node.id == name


def _last(parent: ast.expr) -> str:
    """Return the name of a class, without the module."""
    return ast.unparse(parent).rpartition(".")[2]


def _literal(default: list[Any]) -> Any:
    """Return the default in a call such as ``kwargs.get("width", 20)``; None if it is not a literal."""
    try:
        return ast.literal_eval(default[0]) if default else None
    except ValueError:
        return None


def _scenario_class(parameter: inspect.Parameter, start: Any) -> Any:
    """Return the class of the Mesa scenario that a constructor takes, or None.

    It is the default or the annotation of the parameter, or else a class that the constructor names in its code.
    """
    if MesaScenario is None:
        return None
    start = inspect.unwrap(start)
    named = (start.__globals__.get(name) for name in start.__code__.co_names)
    annotation = parameter.annotation
    for candidate in (parameter.default, annotation, *get_args(annotation), *named):
        if isinstance(candidate, type) and issubclass(candidate, MesaScenario):
            return candidate
    return None
