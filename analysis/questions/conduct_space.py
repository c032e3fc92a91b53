"""The space of conducts: the values of a conduct's parameters in which an optimiser can search.

The types, bounds and defaults of a conduct's fields define the space, so a new conduct in the catalogue is searched
without any change here. Users can fix parameters, as in "extreme(side=low)", or give ranges, as in "crash(at=0..50)".
Parameters that only markets accept get their values from `market_lies`.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from math import ceil, floor, log10
from operator import add
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Self, Union, get_args, get_origin

import numpy as np
from pydantic.fields import FieldInfo

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.stubborn import Stubborn
from ...core.errors import InputError, UnknownNameError
from ...core.fields import BOUNDS, list_entry_names
from ...core.parameters import Parameters, get_public_name, list_changed_parameters
from ...core.text_form import parse_text_form, split_outside_brackets
from ...core.user_classes import OWN
from ...models.scenario import Scenario
from ...models.society.says import Choices, Says, find_says_declaration, name_choice
from .market_lies import STARTS, Options, market_options

__all__ = ["ConductSpace", "is_continuous"]

_REACH = 10.0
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
        if isinstance(level, type):
            level = conducts.choose(level)
        if isinstance(level, Mapping) and "name" in level:  # a factor such as "conduct.share" changed a text
            arguments = ", ".join(f"{key}={level[key]}" for key in level if key != "name")
            level = f"{level['name']}({arguments})"
        # A conduct such as "bluff + breach" joins single conducts, and each of them has its own space.
        singles = level.joined if isinstance(level, Parameters) else split_outside_brackets(str(level), "+")
        self._spaces = [_SingleSpace.read(single) for single in singles]
        for field, text in (ranges or {}).items():
            fields = [name for space in self._spaces for name in space.conduct_class.model_fields]
            if field not in fields:
                raise UnknownNameError(f"parameter of {level}:", field, fields)
            self._spaces = [space.with_range(field, text) for space in self._spaces]
        # Adding conducts joins them.
        self.default: Conduct = reduce(add, [space.build_conduct() for space in self._spaces])
        """The conduct with the default of each parameter, or the start of its range if this excludes the default."""

    def suit(self, scenario: Scenario) -> None:
        """Add the parameters that can act only in some scenarios, if they can act in this one."""
        options = market_options(scenario, self.default)
        self._spaces = [space.with_options(options) for space in self._spaces]
        # A society is a user's Mesa model, which can declare the values that its agents say.
        society = getattr(scenario, "_society", None)
        self.offer_statements(find_says_declaration(society))

    def keep_defaults(self, example: Conduct) -> None:
        """Leave the parameters that an example changes out of the search, in conducts of exactly its class."""
        unsearched = dict.fromkeys(list_changed_parameters(example), ())
        for index, space in enumerate(self._spaces):
            if space.conduct_class is type(example):
                self._spaces[index] = replace(space, listed={**space.listed, **unsearched})

    def offer_statements(self, says: Says | None) -> None:
        """Let `stubborn` choose among the values that a society has declared, if there are any."""
        if says is not None:
            options: Options = {(Stubborn, "value"): _list_named_values(says)}
            self._spaces = [space.with_options(options) for space in self._spaces]

    def suggest(self, trial: Any, name: str) -> Conduct:
        """Return the conduct that an Optuna trial suggests. `name` precedes the names of its parameters."""
        singles = [space.suggest(trial, prefix) for prefix, space in self._pair_with_prefixes(name)]
        return reduce(add, singles)

    def starts(self, name: str) -> list[dict[str, Any]]:
        """Return the parameters of Optuna trials with known attacks; usually none. See `suggest` for `name`."""
        trials: list[dict[str, Any]] = []
        for known_attack in STARTS:
            parameters: dict[str, Any] = {}
            for prefix, space in self._pair_with_prefixes(name):
                parameters |= space.encode_start(known_attack, prefix)
            sets_a_parameter = any(parameters.values())
            if sets_a_parameter and parameters not in trials:
                trials.append(parameters)
        return trials

    def _pair_with_prefixes(self, name: str) -> list[tuple[str, _SingleSpace]]:
        """Return each space with the prefix of its parameters in a trial: "name", "name.1", "name.2" and so on."""
        return [(f"{name}.{index}" if index else name, space) for index, space in enumerate(self._spaces)]

    def beyond(self, conduct: Conduct) -> list[str]:
        """Return conducts with a wider range, such as "drift(rate=0..100)", that are worth a search.

        There is one for each parameter of `conduct` that has no bound, but is close to the end of the searched range.
        Ranges that the user chose do not count.
        """
        wider: list[str] = []
        for space, single in zip(self._spaces, conduct.joined, strict=False):
            if space.conduct_class is type(single):
                wider += space.widen_ranges(single)
        return wider


@dataclass(frozen=True)
class _SingleSpace:
    """The space of a single conduct, which is not joined to another.

    Parameters
    ----------
    conduct_class
        The class of the conduct.
    fixed
        The fixed parameters.
    ranges
        The smallest and the largest value of parameters for which the user gave a range.
    listed
        The values other than the default, for parameters whose values depend on the scenario.
    """

    conduct_class: type[Conduct]
    fixed: Mapping[str, Any]
    ranges: Mapping[str, tuple[float, float]]
    listed: Mapping[str, Sequence[Any]]

    @classmethod
    def read(cls, level: Any) -> Self:
        """Return the space of a conduct or of its text form."""
        if isinstance(level, Conduct):
            given = list_changed_parameters(level) | level.model_fields_set
            return cls(type(level), {name: getattr(level, name) for name in given}, {}, {})

        name, positional, arguments = parse_text_form(level)
        # `OWN` has the classes from the user's own files, and `conducts` is the catalogue of accord.
        conduct_class: Any = OWN[name] if name in OWN else conducts[name]
        arguments |= dict(zip(conduct_class.model_fields, positional, strict=False))
        fixed = {}
        ranges = {}
        for field, value in arguments.items():
            ends = _parse_range(conduct_class, field, value, arguments)
            if ends is None:
                fixed[field] = value
            else:
                ranges[field] = ends
        return cls(conduct_class, fixed, ranges, {})

    def with_range(self, field: str, text: str) -> Self:
        """Return the space in which a parameter has a range, if the conduct has this parameter.

        The range replaces a fixed value only if this is the default.
        """
        if field not in self.conduct_class.model_fields:
            return self
        is_changed = field in self.fixed and field in list_changed_parameters(self.build_conduct())
        if is_changed or field in self.ranges:
            raise InputError(f"conduct.{field} is given twice", "give it once")
        ends: Any = _parse_range(self.conduct_class, field, text, self.fixed)
        fixed = {name: value for name, value in self.fixed.items() if name != field}
        return replace(self, fixed=fixed, ranges={**self.ranges, field: ends})

    def with_options(self, options: Options) -> Self:
        """Return the space in which the listed values are those that `options` has for this conduct."""
        listed = {
            field: values
            for (owner, field), values in options.items()
            if issubclass(self.conduct_class, owner)
        }
        return replace(self, listed=listed)

    def encode_start(self, start: Mapping[str, float], prefix: str) -> Iterator[tuple[str, Any]]:
        """Translate a known attack into the parameters of an Optuna trial, and yield their names and values.

        For each field that the attack sets, `start` has a position among the listed values, from 0 for the first to 1
        for the last. The other fields keep their defaults. The names are those that `_suggest_listed_value` asks for.
        """
        for field, values in self.listed.items():
            if values and field not in self.fixed and field not in self.ranges:
                yield f"{prefix}.{field} is set", field in start
                if field in start:
                    index = round(start[field] * (len(values) - 1))
                    yield f"place of {prefix}.{field}", index

    def _is_listed(self, field: str) -> bool:
        """Return whether a parameter can have only its default and its listed values, of which there may be none."""
        if field in self.ranges:
            return False
        return field in self.listed or field in self.conduct_class.in_markets_only

    def build_conduct(self, **suggested: Any) -> Conduct:
        """Return the conduct with the suggested parameters. The start of a range replaces a default outside it."""
        range_starts = {}
        for field, (low, high) in self.ranges.items():
            default = self.conduct_class.model_fields[field].get_default(call_default_factory=True)
            uses_default = field not in suggested and default is not None
            if uses_default and not low <= default <= high:
                range_starts[field] = low
        return self.conduct_class(**self.fixed, **range_starts, **suggested)

    def suggest(self, trial: Any, prefix: str) -> Conduct:
        """Return the conduct with the parameters that an Optuna trial suggests."""
        suggested = {}
        for field, info in self.conduct_class.model_fields.items():
            # A conduct that needs a briefing asks a language model, whose server may refuse values such as a high
            # temperature. Its parameters are therefore searched only if the user gives a range.
            is_searchable = field in self.ranges or not self.conduct_class.needs_briefing
            if field in self.fixed or not is_searchable:
                continue

            name = f"{prefix}.{field}"
            if self._is_listed(field):
                value = _suggest_listed_value(trial, name, self.listed.get(field, ()), info.default)
            else:
                value = _suggest_value(trial, name, info, self.ranges.get(field), self.conduct_class)
            if value != info.default:
                suggested[field] = value
        return self.build_conduct(**suggested)

    def widen_ranges(self, conduct: Parameters) -> Iterator[str]:
        """Yield the conduct with a range ten times as wide, for each value in the last tenth of its searched range."""
        for field, info in self.conduct_class.model_fields.items():
            value = getattr(conduct, field)
            is_restricted = field in self.fixed or field in self.ranges or self._is_listed(field)
            if is_restricted or not isinstance(value, int | float):
                continue

            # The search has covered the values from -reach to reach, as far as the bounds allow them.
            reach = _find_reach(info)
            lower_bound, upper_bound = _read_bounds(info)
            is_near_top = value > 0.9 * reach and reach < upper_bound
            is_near_bottom = -value > 0.9 * reach and reach < -lower_bound
            if is_near_top or is_near_bottom:
                wider = f"0..{10 * reach:g}" if value > 0 else f"{-10 * reach:g}..0"
                yield f"{get_public_name(self.conduct_class)}({field}={wider})"


def is_continuous(given: Any) -> bool:
    """Return whether a factor is a range without a step, whose ends are not both whole numbers."""
    if not isinstance(given, str):
        return False
    is_range_without_step = given.count("..") == 1 and bool(_RANGE.fullmatch(given))
    has_decimal_point = "." in given.replace("..", "")
    return is_range_without_step and has_decimal_point


def _parse_range(
    conduct_class: type[Conduct], field: str, value: Any, arguments: Mapping[str, Any]
) -> tuple[float, float] | None:
    """Return the ends of a range such as "0..50"; None for any other value. `arguments` has all given parameters."""
    match = _RANGE.fullmatch(value) if isinstance(value, str) else None
    if match is None:
        return None
    try:
        low, high = float(match[1]), float(match[2])
    except ValueError:
        low = high = 0.0  # the next check refuses these
    if not -np.inf < low < high < np.inf:
        raise InputError(
            f"{get_public_name(conduct_class)}: {field}={value} must be two numbers, the smaller one first, "
            f"such as {field}=0..5"
        )

    # Build the conduct at both ends, which raises an error if an end is outside the field's bounds.
    required_names = [name for name, info in conduct_class.model_fields.items() if info.is_required()]
    required = {name: arguments[name] for name in required_names if name in arguments}
    for end in (low, high):
        number = int(end) if end.is_integer() else end
        conduct_class(**{**required, field: number})
    return low, high


def _suggest_listed_value(trial: Any, name: str, values: Sequence[Any], default: Any) -> Any:
    """Return the default or one of the values. The default is a separate choice, because it is often the best."""
    if not values:
        return default
    is_set = trial.suggest_categorical(f"{name} is set", [False, True])
    if not is_set:
        return default
    return values[trial.suggest_int(f"place of {name}", 0, len(values) - 1)]


def _suggest_value(
    trial: Any, name: str, info: FieldInfo, limits: tuple[float, float] | None, owner: type[Conduct]
) -> Any:
    """Return a value for a parameter of the conduct `owner`. `limits` is the user's range, if there is one.

    A parameter that is neither a conduct, nor a choice, nor a number keeps its default.
    """
    default = info.get_default(call_default_factory=True)
    if info.annotation is Conduct:
        candidates = [entry for entry in list_entry_names(info) if _can_be_inner(conducts[entry], owner)]
        inner_name = trial.suggest_categorical(name, candidates)
        return _SingleSpace.read(inner_name).suggest(trial, f"{name}.{inner_name}")

    # A form is a type, such as `int`, or a single value, such as "low" or True.
    forms = set(_list_accepted_forms(info.annotation))
    choices = [form for form in forms if not isinstance(form, type)]
    if choices:
        return trial.suggest_categorical(name, sorted(choices, key=str))
    if int not in forms and float not in forms:
        return default
    may_be_unset = NoneType in forms and limits is None
    if may_be_unset and not trial.suggest_categorical(f"{name} is set", [False, True]):
        return None

    low, high = _find_searched_range(info) if limits is None else limits
    if float not in forms:
        return trial.suggest_int(name, ceil(low), floor(high))
    return _round_within_range(trial.suggest_float(name, low, high), low, high)


def _round_within_range(value: float, low: float, high: float) -> float:
    """Return a value with three significant digits, which are easy to read, or with more if its range is narrow.

    >>> _round_within_range(0.12345, 0, 1), _round_within_range(1004.321, 1001, 1009)
    (0.123, 1004.32)
    """
    digits = 3
    is_narrow = 0 < high - low < abs(value) / 20  # three digits could leave fewer than five values
    if is_narrow:
        digits += ceil(log10(abs(value) / (high - low)))
    rounded = float(f"{value:.{digits}g}")
    return min(max(rounded, low), high)


def _can_be_inner(candidate: type[Conduct], owner: type[Conduct]) -> bool:
    """Return whether the search tries a conduct as the value of a parameter of the conduct `owner`."""
    return candidate is not owner and not candidate.needs_briefing and not candidate.defines("accuses")


def _list_accepted_forms(annotation: Any) -> Collection[Any]:
    """Return the types that an annotation accepts. Choices are returned as values."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin in (Union, UnionType):
        return [form for member in arguments for form in _list_accepted_forms(member)]
    if origin is Annotated:
        return _list_accepted_forms(arguments[0])
    if origin is Literal:
        return arguments
    if annotation is bool:
        return (False, True)
    return (origin or annotation,)


def _find_searched_range(info: FieldInfo) -> tuple[float, float]:
    """Return the smallest and the largest value that is searched for a number."""
    lower_bound, upper_bound = _read_bounds(info)
    reach = _find_reach(info)
    low = float(max(lower_bound, -reach))
    high = float(min(upper_bound, reach))

    # The search keeps a small distance from a strict bound ("gt" or "lt"), which is not allowed itself.
    margin = (high - low) / 1000
    bounds = _collect_bounds(info)
    if "gt" in bounds and low == lower_bound:
        low += margin
    if "lt" in bounds and high == upper_bound:
        high -= margin
    return low, high


def _collect_bounds(info: FieldInfo) -> dict[str, Any]:
    """Return the bounds that a field declares, by names such as "ge"."""
    bounds = {}
    for constraint in info.metadata:
        bounds.update({name: getattr(constraint, name) for name in BOUNDS if hasattr(constraint, name)})
    return bounds


def _read_bounds(info: FieldInfo) -> tuple[float, float]:
    """Return the lower and the upper bound that a field declares. A missing bound is infinite."""
    bounds = _collect_bounds(info)
    low = max(bounds.get("ge", -np.inf), bounds.get("gt", -np.inf))
    high = min(bounds.get("le", np.inf), bounds.get("lt", np.inf))
    return low, high


def _find_reach(info: FieldInfo) -> float:
    """Return the greatest absolute value that is searched for a number without a closer bound."""
    default = info.get_default(call_default_factory=True)
    magnitude = abs(default) if isinstance(default, int | float) else 0.0
    return _REACH * max(1.0, magnitude)


def _list_named_values(says: Says) -> list[float | str]:
    """Return the values that a search tries: all choices, or evenly spaced ones if there are too many."""
    values: list[float | str] = []
    for domain in says.spaces.values():  # the possible values of each attribute that agents say
        if isinstance(domain, Choices) and len(domain.values) <= _MAX_SEARCHED_VALUES:
            values += map(name_choice, domain.values)
        else:
            # Twelve digits remove the rounding errors of the spacing, as in 0.30000000000000004.
            numbers = [float(f"{number:.12g}") for number in np.linspace(*domain.ends, _MAX_SEARCHED_VALUES)]
            values += [name_choice(domain.decode(number)) for number in numbers]
    return list(dict.fromkeys(values))
