"""The space of conducts: the values of a conduct's parameters in which an optimiser can search.

The types, bounds and defaults of a conduct's fields define the space, so a new conduct in the catalogue is searched
without any change here. Users can fix parameters, as in "extreme(side=low)", or give ranges, as in "crash(at=0..50)".
Parameters that only markets accept get their values from `market_lies`.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from math import ceil, floor
from operator import add
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Self, Union, get_args, get_origin

import numpy as np
from pydantic.fields import FieldInfo

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.stubborn import Stubborn
from ...core.catalogue import OWN
from ...core.errors import InputError, UnknownNameError
from ...core.fields import BOUNDS, list_entry_names
from ...core.parameters import Parameters, get_public_name, list_changed_parameters
from ...core.text_form import parse_text_form, split_outside_brackets
from ...models.mesa_model.says import Choices, Says, find_says_declaration, name_choice
from ...models.scenario import Scenario
from .market_lies import STARTS, Options, market_options

__all__ = ["ConductSpace", "is_continuous"]

_FAR = 10.0
"""Without a close bound, a parameter is searched up to this multiple of its default, and at least up to this value."""
_MAX_SEARCHED_VALUES = 101  # for each attribute of a society
_RANGE = re.compile(r"(.+)\.\.(.+)")


class ConductSpace:
    """The values that the free parameters of a conduct can have.

    Parameters
    ----------
    level
        A conduct, its class or its text. The given parameters are fixed, and those with a range are searched in it.
        All others are free. A text can join conducts, as in "bluff + breach".
    ranges
        Further ranges such as "0..0.5", by parameter. Each applies to the joined conducts that have this parameter.

    Raises
    ------
    InputError
        If the conduct or a parameter is unknown or invalid.
    """

    def __init__(self, level: Any, ranges: Mapping[str, str] | None = None) -> None:
        level = conducts.choose(level) if isinstance(level, type) else level
        if isinstance(level, Mapping) and "name" in level:  # a factor such as "conduct.share" changed a text
            level = f"{level['name']}({', '.join(f'{key}={level[key]}' for key in level if key != 'name')})"
        joined = level.joined if isinstance(level, Parameters) else split_outside_brackets(str(level), "+")
        self._parts = [_Part.read(piece) for piece in joined]
        for field, text in (ranges or {}).items():
            known = [name for part in self._parts for name in part.kind.model_fields]
            if field not in known:
                raise UnknownNameError(f"parameter of {level}:", field, known)
            self._parts = [part.within(field, text) for part in self._parts]
        self.default: Conduct = reduce(add, [part.made() for part in self._parts])
        """The conduct with the default of each parameter, or the start of its range if this excludes the default."""

    def suit(self, scenario: Scenario) -> None:
        """Add the parameters that can act only in some scenarios, if they can act in this one."""
        options = market_options(scenario, self.default)
        self._parts = [part.having(options) for part in self._parts]
        self.offer_statements(find_says_declaration(getattr(scenario, "_society", None)))

    def offer_statements(self, says: Says | None) -> None:
        """Let `stubborn` choose among the values that a society has declared, if there are any."""
        if says is not None:
            options: Options = {(Stubborn, "value"): _list_named_values(says)}
            self._parts = [part.having(options) for part in self._parts]

    def suggest(self, trial: Any, name: str) -> Conduct:
        """Return the conduct that an Optuna trial suggests. `name` precedes the names of its parameters."""
        return reduce(add, [part.suggest(trial, prefix) for prefix, part in self._named(name)])

    def starts(self, name: str) -> list[dict[str, Any]]:
        """Return the parameters of Optuna trials with known attacks; usually none. See `suggest` for `name`."""
        trials: list[dict[str, Any]] = []
        for start in STARTS:
            planned: dict[str, Any] = {}
            for prefix, part in self._named(name):
                planned |= part.planned(start, prefix)
            if any(planned.values()) and planned not in trials:
                trials.append(planned)
        return trials

    def _named(self, name: str) -> list[tuple[str, "_Part"]]:
        return [(f"{name}.{place}" if place else name, part) for place, part in enumerate(self._parts)]

    def beyond(self, conduct: Conduct) -> list[str]:
        """Return conducts with a wider range, such as "drift(rate=0..100)", that are worth a search.

        There is one for each parameter of `conduct` that has no bound, but is close to the end of the searched range.
        Ranges that the user chose do not count.
        """
        pairs = zip(self._parts, conduct.joined, strict=False)
        wider: list[str] = []
        for part, piece in pairs:
            if part.kind is type(piece):
                wider += part.beyond(piece)
        return wider


@dataclass(frozen=True)
class _Part:
    """The space of a single conduct, which is not joined to another.

    Parameters
    ----------
    kind
        The class of the conduct.
    fixed
        The fixed parameters.
    ranges
        The smallest and the largest value of parameters for which the user gave a range.
    listed
        The values other than the default, for parameters whose values depend on the scenario.
    """

    kind: type[Conduct]
    fixed: Mapping[str, Any]
    ranges: Mapping[str, tuple[float, float]]
    listed: Mapping[str, Sequence[Any]]

    @classmethod
    def read(cls, level: Any) -> Self:
        """Return the space of a conduct or of its text form."""
        if isinstance(level, Conduct):
            changed = {name: getattr(level, name) for name in list_changed_parameters(level)}
            return cls(type(level), changed, {}, {})

        name, values, named = parse_text_form(level)
        kind: Any = OWN[name] if name in OWN else conducts[name]
        named |= dict(zip(kind.model_fields, values, strict=False))
        fixed = {}
        ranges = {}
        for field, value in named.items():
            ends = _range(kind, field, value, named)
            if ends is None:
                fixed[field] = value
            else:
                ranges[field] = ends
        return cls(kind, fixed, ranges, {})

    def within(self, field: str, text: str) -> Self:
        """Return the space in which a parameter has a range, if the conduct has this parameter."""
        if field not in self.kind.model_fields:
            return self
        if field in self.fixed or field in self.ranges:
            raise InputError(f"conduct.{field} is given twice; give it once")
        ends: Any = _range(self.kind, field, text, self.fixed)
        return replace(self, ranges={**self.ranges, field: ends})

    def having(self, options: Options) -> Self:
        """Return the space in which the options of this conduct have the given values."""
        listed = {field: values for (kind, field), values in options.items() if issubclass(self.kind, kind)}
        return replace(self, listed=listed)

    def planned(self, start: Mapping[str, float], name: str) -> Iterator[tuple[str, Any]]:
        """Yield the parameters of a trial in which `_among` returns the values of a start, and otherwise defaults."""
        for field, values in self.listed.items():
            if values and field not in self.fixed and field not in self.ranges:
                yield f"{name}.{field} is set", field in start
                if field in start:
                    yield f"place of {name}.{field}", round(start[field] * (len(values) - 1))

    def _is_listed(self, field: str) -> bool:
        return field not in self.ranges and (field in self.listed or field in self.kind.in_markets_only)

    def made(self, **chosen: Any) -> Conduct:
        """Return the conduct with the chosen parameters."""
        within = {}
        for field, (low, high) in self.ranges.items():
            default = self.kind.model_fields[field].get_default(call_default_factory=True)
            if field not in chosen and default is not None and not low <= default <= high:
                within[field] = low
        return self.kind(**self.fixed, **within, **chosen)

    def suggest(self, trial: Any, name: str) -> Conduct:
        """Return the conduct with the parameters that an Optuna trial suggests."""
        chosen = {}
        for field, info in self.kind.model_fields.items():
            # a server may refuse high temperatures, so these parameters are searched only in a given range
            is_free = field in self.ranges or not self.kind.needs_briefing
            if is_free and field not in self.fixed:
                if self._is_listed(field):
                    value = _among(trial, f"{name}.{field}", self.listed.get(field, ()), info.default)
                else:
                    value = _suggest_value(trial, f"{name}.{field}", info, self.ranges.get(field), self.kind)
                if value != info.default:
                    chosen[field] = value
        return self.made(**chosen)

    def beyond(self, conduct: Parameters) -> Iterator[str]:
        """Yield the conduct with a wider range for each parameter that is close to the end of the searched range."""
        for field, info in self.kind.model_fields.items():
            value = getattr(conduct, field)
            is_given = field in self.fixed or field in self.ranges or self._is_listed(field)
            if is_given or not isinstance(value, int | float):
                continue

            far = _far(info)
            low, high = _bounds(info)
            is_near_top = value > 0.9 * far and far < high
            is_near_bottom = -value > 0.9 * far and far < -low
            if is_near_top or is_near_bottom:
                wider = f"0..{10 * far:g}" if value > 0 else f"{-10 * far:g}..0"
                yield f"{get_public_name(self.kind)}({field}={wider})"


def is_continuous(given: Any) -> bool:
    """Return whether a factor is a range without a step, whose ends are not both whole numbers."""
    return (
        isinstance(given, str)
        and given.count("..") == 1
        and bool(_RANGE.fullmatch(given))
        and "." in given.replace("..", "")
    )


def _range(
    kind: type[Conduct], field: str, value: Any, named: Mapping[str, Any]
) -> tuple[float, float] | None:
    """Return the ends of a range such as "0..50"; None for any other value. `named` has all given parameters."""
    match = _RANGE.fullmatch(value) if isinstance(value, str) else None
    if match is None:
        return None
    try:
        low, high = float(match[1]), float(match[2])
    except ValueError:
        low = high = 0.0
    if not -np.inf < low < high < np.inf:
        raise InputError(
            f"{get_public_name(kind)}: {field}={value} must be two numbers, the smaller one first, such as {field}=0..5"
        )

    names = [name for name, info in kind.model_fields.items() if info.is_required()]
    required = {name: named[name] for name in names if name in named}
    for end in (low, high):  # an end outside the field's bounds raises an error
        kind(**required | {field: int(end) if end.is_integer() else end})
    return low, high


def _among(trial: Any, name: str, values: Sequence[Any], default: Any) -> Any:
    """Return the default or one of the values. The default is a separate choice, because it is often the best."""
    if not values or not trial.suggest_categorical(f"{name} is set", [False, True]):
        return default
    return values[trial.suggest_int(f"place of {name}", 0, len(values) - 1)]


def _suggest_value(
    trial: Any, name: str, info: FieldInfo, limits: tuple[float, float] | None, owner: type[Conduct]
) -> Any:
    """Return a value for a parameter. A parameter that is neither a number nor a choice keeps its default."""
    default = info.get_default(call_default_factory=True)
    if info.annotation is Conduct:
        inner = [entry for entry in list_entry_names(info) if _can_be_inner(conducts[entry], owner)]
        chosen = trial.suggest_categorical(name, inner)
        return _Part.read(chosen).suggest(trial, f"{name}.{chosen}")

    forms = set(_forms(info.annotation))
    options = [form for form in forms if not isinstance(form, type)]
    if options:
        return trial.suggest_categorical(name, sorted(options, key=str))
    if not forms & {int, float}:
        return default
    may_be_unset = NoneType in forms and limits is None
    if may_be_unset and not trial.suggest_categorical(f"{name} is set", [False, True]):
        return None

    low, high = _limits(info) if limits is None else limits
    if float not in forms:
        return trial.suggest_int(name, ceil(low), floor(high))
    # short numbers are enough, and easier to read
    return float(f"{trial.suggest_float(name, low, high):.3g}")


def _can_be_inner(kind: type[Conduct], owner: type[Conduct]) -> bool:
    """Return whether the search tries a conduct as a parameter of another one."""
    return kind is not owner and not kind.needs_briefing and not kind.defines("accuses")


def _forms(annotation: Any) -> Collection[Any]:
    """Return the types that an annotation accepts. Choices are returned as values."""
    origin, inner = get_origin(annotation), get_args(annotation)
    if origin in (Union, UnionType):
        return [form for member in inner for form in _forms(member)]
    if origin is Annotated:
        return _forms(inner[0])
    if origin is Literal:
        return inner
    return (False, True) if annotation is bool else (origin or annotation,)


def _limits(info: FieldInfo) -> tuple[float, float]:
    """Return the smallest and the largest value that is searched for a number."""
    least, most = _bounds(info)
    far = _far(info)
    low = float(max(least, -far))
    high = float(min(most, far))

    step = (high - low) / 1000  # from bounds that are not allowed themselves
    rules = _collect_bounds(info)
    if "gt" in rules and low == least:
        low += step
    if "lt" in rules and high == most:
        high -= step
    return low, high


def _collect_bounds(info: FieldInfo) -> dict[str, Any]:
    """Return the bounds that a field declares, by names such as "ge"."""
    rules = {}
    for rule in info.metadata:
        rules.update({name: getattr(rule, name) for name in BOUNDS if hasattr(rule, name)})
    return rules


def _bounds(info: FieldInfo) -> tuple[float, float]:
    """Return the bounds of a number."""
    rules = _collect_bounds(info)
    low = max(rules.get("ge", -np.inf), rules.get("gt", -np.inf))
    return low, min(rules.get("le", np.inf), rules.get("lt", np.inf))


def _far(info: FieldInfo) -> float:
    """Return the greatest absolute value that is searched for a number without a closer bound."""
    default = info.get_default(call_default_factory=True)
    return _FAR * max(1.0, abs(default) if isinstance(default, int | float) else 0.0)


def _list_named_values(says: Says) -> list[float | str]:
    """Return the values that a search tries: all choices, or evenly spaced ones if there are too many."""
    values: list[float | str] = []
    for space in says.spaces.values():
        if isinstance(space, Choices) and len(space.values) <= _MAX_SEARCHED_VALUES:
            values += map(name_choice, space.values)
        else:
            numbers = np.linspace(*space.ends, _MAX_SEARCHED_VALUES)
            values += [name_choice(space.decode(float(f"{number:.12g}"))) for number in numbers]
    return [*dict.fromkeys(values)]
