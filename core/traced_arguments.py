"""Traced arguments: those from which the user's class has built an object.

To change one field, accord calls the class again. It cannot pass the present values of the other fields, because the
class may have derived or converted them. Suppose that a class replaces ``budget=None`` by ``2 * n``, and that an object
has ``n=10`` and ``budget=20``. Trials show which arguments give this object: both ``budget=20`` and no budget do.

- If the source code shows the call, as in ``settings=Settings()``, the arguments are *known*.
- If the object had ``budget=50``, only one argument would give it, which is then known, too.
- Otherwise, the budget is *doubtful*. A level is refused only if the doubt matters, as it does for ``n=100``.
"""

import random
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property
from types import MemberDescriptorType
from typing import Any, Self

import numpy as np

from .errors import InputError, quote_value
from .fingerprints import take_fingerprint
from .written_objects import WrittenArguments

__all__ = ["OMITTED", "Recipe", "TracedArguments", "drop_omitted", "read_attributes", "trace_arguments"]

OMITTED: Any = object()
"""The value of an argument that a call leaves out."""

type _Constructor = Callable[[Mapping[str, Any]], Any]

_PLAIN = bool, int, float, str, type(None)


@dataclass(frozen=True)
class Recipe:
    """An object, and the ways in which its class may have been called."""

    settings: Any
    entries: Mapping[str, Any]  # the present values of the parameters
    construct: _Constructor  # calls the class, and changes none of the arguments
    omissions: Mapping[str, Any]  # for each parameter that a call can leave out, the argument that does so
    defaults: Mapping[str, Any]  # the declared defaults, without those of factories
    accepts_none: Collection[str] = ()  # parameters that can be None, although this is not their default
    unset: Collection[str] = ()  # parameters that the object itself marks as left out
    computed: Collection[str] = ()  # parameters whose default factories read other fields
    unstored: Collection[str] = ()  # parameters that the object does not keep

    def try_building(self, arguments: Mapping[str, Any]) -> Any:
        """Return the object for some arguments, or None if the class refuses them."""
        with suppress(Exception):  # the checks in the user's class can raise any error
            return self.construct(drop_omitted(arguments))
        return None

    def leaves_open(self, key: str) -> bool:
        """Return whether the default of a parameter is no value of its own, so that the class can fill it in."""
        return key in self.computed or self.defaults.get(key, OMITTED) is None


@dataclass(frozen=True)
class TracedArguments:
    """What is known about the arguments of an object."""

    recipe: Recipe
    known: Mapping[str, Any]  # arguments that give the object, as far as any do
    doubtful: Mapping[str, Any]  # other values that some of them can have had
    lost: frozenset[str]  # parameters whose arguments cannot be recovered, such as a converted percentage

    @classmethod
    def of_plain_class(cls, settings: Any, entries: Mapping[str, Any], construct: _Constructor) -> Self:
        """Return the arguments of an object whose class only stores them."""
        recipe = Recipe(settings, entries, construct, omissions={}, defaults={})
        return cls(recipe, known=entries, doubtful={}, lost=frozenset())

    def find_changed_attributes(self) -> dict[str, Any]:
        """Return the values that the known arguments give instead of those of the object, unless they are random."""
        settings = self.recipe.settings
        with _restore_global_generators():
            first = self.recipe.try_building(self.known)
            second = self.recipe.try_building(self.known)
        changed = {}
        for key, value in read_attributes(first).items():
            if not hasattr(settings, key):
                continue
            is_repeatable = _have_same(key, first, second)
            if is_repeatable and not _have_same(key, first, settings):
                changed[key] = value
        return changed

    def is_derived(self, key: str) -> bool:
        """Return whether the class has, or may have, filled in a field."""
        is_open = self.recipe.leaves_open(key) and self.known.get(key) is not self.recipe.entries.get(key)
        return is_open or key in self.doubtful

    def replace(self, replaced: Mapping[str, Any], prefix: str) -> dict[str, Any]:
        """Return the arguments for an object with some other values. `prefix` begins the names of its factors.

        Raises InputError if this object depends on a doubtful argument.
        """
        if replaced and self.doubtful.keys() - replaced.keys():
            self._check_doubts(replaced, prefix)
        return drop_omitted({**self.known, **replaced})

    def check_effects(self, built: Any, replaced: Mapping[str, Any], prefix: str) -> None:
        """Raise InputError if the class has overwritten a number in `built`, and would do so for others, too."""
        for key, level in replaced.items():
            value = getattr(built, key, level)
            are_numbers = {type(level), type(value)} <= {int, float}
            if are_numbers and value != level and self._ignores_number(key, value, replaced):
                raise InputError(
                    f"{prefix}{key}={level} has no effect, because {type(built).__name__} replaces it by {value}",
                    f"vary the fields from which it follows, or let the class fill in {key} only if it is None",
                    setting=f"{prefix}{key}",
                )

    def _ignores_number(self, key: str, value: float, replaced: Mapping[str, Any]) -> bool:
        """Return whether numbers below and above the value of a field give the same object as its level."""
        lower = self._build({**replaced, key: value - abs(value) // 2 - 1})
        higher = self._build({**replaced, key: value + abs(value) + 1})
        built = self._build(replaced)  # last, to undo what the others have written to shared objects
        if lower is None or higher is None:
            return False
        names = read_attributes(built)
        return all(_have_same(name, built, lower) and _have_same(name, built, higher) for name in names)

    def _check_doubts(self, replaced: Mapping[str, Any], prefix: str) -> None:
        derived = self._build({**self.doubtful, **replaced})
        kept = self._build(replaced)
        reference = self._build(self.doubtful)  # last, to undo what the others have written to shared objects
        if reference is None or not self.lost.isdisjoint(replaced):
            reference = self.recipe.settings
        if derived is None:
            return

        for key, argument in self.doubtful.items():
            if key in replaced or _have_same(key, derived, reference):
                continue
            can_be_kept = kept is not None and self.known[key] is not argument
            if not (can_be_kept and _have_same(key, derived, kept)):
                raise self._describe_doubt(key, replaced, prefix)

    def _build(self, changes: Mapping[str, Any]) -> Any:
        with _restore_global_generators():  # all objects get the same random numbers
            return self.recipe.try_building({**self.known, **changes})

    def _derives(self, key: str, request: Any, replaced: Mapping[str, Any]) -> bool:
        """Return whether a factor with the value `request` would make the class derive a field as it did before."""
        requested = self._build({**self.doubtful, **replaced, key: request})
        return self.lost.issubset(replaced) and not _are_same(getattr(requested, key, request), request)

    def _describe_doubt(self, key: str, replaced: Mapping[str, Any], prefix: str) -> InputError:
        value = self.recipe.entries[key]
        factor = f"{prefix}{key}"
        levels = " and ".join(f"{prefix}{name}" for name in replaced)
        finding = (
            f"accord cannot tell whether {factor}={quote_value(value)} was given, or was derived and must follow "
            f"{levels}"
        )

        can_be_typed = type(value) in _PLAIN and self.known[key] is value
        keeping = f'add "{factor}": {quote_value(value) if can_be_typed else "VALUE"} to the factors'
        argument = self.doubtful[key]
        request = self.recipe.defaults.get(key, OMITTED) if argument is OMITTED else argument
        if type(request) in _PLAIN and self._derives(key, request, replaced):
            deriving = f'add "{factor}": {request!r}'
        elif prefix:
            deriving = f"give whole objects as the levels of {prefix.removesuffix('.')}"
        else:  # the fields of a Mesa scenario have no prefix
            deriving = "create the scenario in the signature of the constructor, with plain values"
        return InputError(finding, f"to keep it, {keeping}; to derive it, {deriving}", setting=factor)


def trace_arguments(recipe: Recipe, written: WrittenArguments | None) -> TracedArguments:
    """Find out the arguments of an object. `written` are those in the source code, if it is known."""
    shown = {key: recipe.omissions[key] for key in recipe.unset}
    if written is not None:
        shown |= {key: omission for key, omission in recipe.omissions.items() if key not in written.names}
        parameters = {*recipe.entries, *recipe.unstored}
        shown |= {key: value for key, value in written.constants.items() if key in parameters}
    unshown = [key for key in recipe.entries if key not in shown]

    with _restore_global_generators():
        search = _Search(recipe)
        if shown and not search.adopt(shown):  # some default is random, or the object was changed later
            search.adopt_each(shown)
        known, wrong = dict(search.arguments), search.wrong

        search.adopt_each({key: recipe.omissions[key] for key in unshown if key in recipe.omissions})
        # these can be tested together
        search.adopt({key: OMITTED for key in unshown if recipe.leaves_open(key)})
        search.adopt_each({key: None for key in unshown if key in recipe.accepts_none})
        found = {key: value for key, value in search.arguments.items() if value is not known[key]}

        doubtful = {}
        for key, value in found.items():
            if (
                key in wrong
            ):  # the present value gives another object, so the one that was found takes its place
                known[key] = value
            if key not in wrong or recipe.leaves_open(key):
                doubtful[key] = value

        lost = {*recipe.unstored}.difference(shown) | (search.wrong & recipe.entries.keys())
        unexplained = recipe.entries.keys() - found
        uncertain = {key for key in unexplained if known[key] is recipe.entries[key]}
        given = shown.keys() - recipe.unset if written is None else written.constants.keys()
        for key in sorted(uncertain - given):
            if search.is_filled_unrepeatably(key, has_lost_arguments=bool(lost - {key})):
                doubtful[key] = OMITTED
        recipe.try_building(known)  # this undoes what the trials have written to shared objects
    return TracedArguments(recipe, known, doubtful, frozenset(lost))


class _Search:
    """Arguments that are improved step by step, and the attributes that they do not yet reproduce."""

    def __init__(self, recipe: Recipe) -> None:
        self._recipe = recipe
        self._attributes = {**read_attributes(recipe.settings), **recipe.entries}
        self.arguments = dict(recipe.entries)
        self.wrong = self._find_wrong_attributes(self.arguments)

    def adopt(self, changes: Mapping[str, Any]) -> bool:
        """Change some arguments if they then reproduce their fields and spoil no others. Return whether they do."""
        if all(key in self.arguments and self.arguments[key] is value for key, value in changes.items()):
            return True
        arguments = {**self.arguments, **changes}
        wrong = self._find_wrong_attributes(arguments)
        if not (wrong <= self.wrong and wrong.isdisjoint(changes)):
            return False
        self.arguments = arguments
        self.wrong = wrong
        return True

    def adopt_each(self, changes: Mapping[str, Any]) -> None:
        """Try changes one at a time. One that fails can succeed after another has corrected an attribute."""
        while True:
            wrong = self.wrong
            changes = {key: value for key, value in changes.items() if not self.adopt({key: value})}
            if self.wrong == wrong:
                return

    def is_filled_unrepeatably(self, key: str, *, has_lost_arguments: bool) -> bool:
        """Return whether the class can fill in a field from values that no trial has: lost or random ones."""
        if not self._recipe.leaves_open(key) or self.arguments[key] is None:
            return False
        arguments = {**self.arguments, key: OMITTED}
        first = self._recipe.try_building(arguments)
        if getattr(first, key, None) is None:
            return False
        return has_lost_arguments or not _have_same(key, first, self._recipe.try_building(arguments))

    def _find_wrong_attributes(self, arguments: Mapping[str, Any]) -> set[str]:
        rebuilt = self._recipe.try_building(arguments)
        if rebuilt is None:
            return {*self._attributes}
        wrong = {
            key
            for key, value in self._attributes.items()
            if not _are_same(value, getattr(rebuilt, key, OMITTED))
        }
        return wrong | (_read_set_fields(self._recipe.settings) - _read_set_fields(rebuilt))


def drop_omitted(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments that a call passes."""
    return {key: value for key, value in arguments.items() if value is not OMITTED}


def read_attributes(settings: Any) -> dict[str, Any]:
    """Return all that an object stores, also in slots and in private attributes, but without cached properties."""
    fields = getattr(type(settings), "__dataclass_fields__", ())
    slots = {name: getattr(settings, name) for name in fields if _is_filled_slot(settings, name)}
    private = getattr(settings, "__pydantic_private__", None) or {}
    attributes = {**slots, **getattr(settings, "__dict__", {}), **private}
    return {
        name: value
        for name, value in attributes.items()
        if not isinstance(getattr(type(settings), name, None), cached_property)
    }


def _is_filled_slot(settings: Any, name: str) -> bool:
    return isinstance(getattr(type(settings), name, None), MemberDescriptorType) and hasattr(settings, name)


def _read_set_fields(settings: Any) -> set[str]:
    """Return the fields of a pydantic model that a call or a validator has set."""
    return getattr(settings, "__pydantic_fields_set__", set())


def _have_same(key: str, first: Any, second: Any) -> bool:
    return _are_same(getattr(first, key, OMITTED), getattr(second, key, OMITTED))


def _are_same(first: Any, second: Any) -> bool:
    """Return whether two values have the same state. Neither `==` nor `repr` can tell this for arrays and graphs."""
    if first is second:
        return True
    with suppress(Exception):  # an array has no truth value, and the user's `__eq__` can raise any error
        # the objects of pandas have `equals`
        is_equal = first.equals(second) if hasattr(first, "equals") else first == second
        if is_equal is True or is_equal is np.True_:
            return True
    return take_fingerprint(first) == take_fingerprint(second)


@contextmanager
def _restore_global_generators() -> Iterator[None]:
    state = random.getstate()
    numpy_state = np.random.get_state()  # noqa: NPY002
    try:
        yield
    finally:
        random.setstate(state)
        np.random.set_state(numpy_state)  # noqa: NPY002
