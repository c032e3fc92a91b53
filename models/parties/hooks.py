"""Hooks: the methods that a user's conduct, tactic or trader overrides, and that a model may never call.

A scenario names the methods that its model calls itself. These can call others: by default, `keeps` calls `honours`,
and `respond` calls `bid`. `calls` finds them by the names in the code. If it is in doubt, a method counts as called.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from inspect import getattr_static, isclass, isfunction, ismodule, unwrap
from types import CodeType, FunctionType

from ...agents.bargaining.tactics import Tactic
from ...agents.conducts import Conduct, Joined
from ...agents.market.traders import Trader, Unlearning
from ...agents.parameters import is_of_accord

__all__ = ["Calls", "calls", "conduct_calls", "ignored_hooks", "own_hooks"]

Calls = list[tuple[type, frozenset[str]]]
"""Classes of parts, each with the names that the model or the class can call."""


def calls(part: object, *hooks: str, skipped: str = "") -> Calls:
    """Return what a model can call of a part, given the hooks that it calls itself.

    `skipped` is a method that accord's code names, but does not reach with these settings.
    """
    return [(type(part), _named(type(part), hooks, skipped) | set(hooks))]


def conduct_calls(conduct: Conduct, *hooks: str) -> Calls:
    """Return the same for each single conduct."""
    unused = {"under": not conduct.needs_briefing, "tempted": not conduct.adaptive}
    hooks = tuple(hook for hook in hooks if not unused.get(hook))
    if isinstance(conduct, Joined):  # it passes on only some calls
        hooks = tuple(_named(Joined, hooks, ""))
    return [called for single in conduct.singles for called in calls(single, *hooks)]


def ignored_hooks(called: Iterable[tuple[type, frozenset[str]]]) -> list[str]:
    """Return one sentence for each class of the user with hooks that none of these calls reaches."""
    reached = defaultdict[type, set[str]](set)
    for kind, names in called:
        reached[kind] |= names
    sentences = []
    for kind, known in reached.items():
        if ignored := [f"{kind.__name__}.{hook}" for hook in own_hooks(kind) if hook not in known]:
            used = ", ".join(hook for hook in _hooks(kind) if hook in known and not hook.startswith("check"))
            fix = (
                "set learns = True"
                if ignored == [f"{kind.__name__}.hear"]
                else "move the code to one of those"
            )
            sentences.append(
                f"{', '.join(ignored)} {'have' if ignored[1:] else 'has'} no effect, because the model calls other "
                f"methods with these settings ({used}); {fix}, or remove it for this model"
            )
    return sentences


def own_hooks(kind: type) -> list[str]:
    """Return the hooks of a class that the user has written."""
    methods = {hook: getattr(kind, hook) for hook in _hooks(kind)}
    return [hook for hook, method in methods.items() if callable(method) and not is_of_accord(method)]


def _hooks(kind: type) -> list[str]:
    """Return the public methods of the base classes that users derive their parts from."""
    bases = [base for base in (Conduct, Tactic, Trader, Unlearning) if base in kind.__mro__]
    methods = {name for base in bases for name, value in vars(base).items() if isfunction(value)}
    return sorted(name for name in methods if not name.startswith(("_", "model_")))


@lru_cache(maxsize=256)
def _named(kind: type, hooks: tuple[str, ...], skipped: str) -> frozenset[str]:
    """Return the names in the code of some methods, and in all code that these methods can call."""
    found, seen = set[str](), set[FunctionType]()
    waiting = [*_methods(kind, hooks, inherited=False)]
    while waiting:
        function = waiting.pop()
        if not isfunction(function) or function in seen:
            continue
        seen.add(function)
        names = set(_names(function.__code__))
        if is_of_accord(function):
            names.discard(skipped)
        elif "site-packages" not in function.__code__.co_filename:
            waiting += _outer_values(function, names)
        found |= names
        waiting += _methods(kind, names, inherited="super" in names)
    return frozenset(found)


def _methods(kind: type, names: Iterable[str], *, inherited: bool) -> Iterator[object]:
    """Yield the methods and properties with these names; with `inherited`, also those that the class overrides."""
    for name in names:
        defined = [vars(base)[name] for base in kind.__mro__ if name in vars(base)]
        for method in defined if inherited else defined[:1]:
            yield unwrap(getattr(method, "fget", getattr(method, "func", method)))


def _names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names(constant)


def _outer_values(function: FunctionType, names: set[str]) -> list[object]:
    """Return the global and enclosed values that a function uses, and what it uses of classes and modules."""
    values = [function.__globals__.get(name) for name in names]
    for cell in function.__closure__ or ():
        with suppress(ValueError):  # the variable has no value yet
            values.append(cell.cell_contents)
    owners = [value for value in values if isclass(value) or ismodule(value)]
    return values + [getattr_static(owner, name, None) for owner in owners for name in names]
