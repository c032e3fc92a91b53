"""Dependent defaults: parameters that change with a factor of a sweep, although the user did not vary them.

By default, the rule `trimmed-mean` drops as many opinions as there are traitors. A sweep over `traitors` therefore also
changes the defence, which summaries and captions must say. Finding such parameters takes three steps:

1. At each point of the sweep (a combination of levels), take a fingerprint of every parameter that the user did not
   set, and that can affect the runs. This is its value or, if the run computes it later, the values from which it is
   computed.
2. For each parameter whose fingerprint varies between the points, find the factors that change it.
3. Leave out what is obvious.

A *part* is an object in a scenario that has parameters of its own, such as the rule. The plain name `f` belongs to the
model, and not to a part: it is the number of faults that the model's protocol must tolerate.
"""

from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import pandas as pd

from ...core.assumptions import Assumption
from ...core.by_party import walk_named_parts
from ...core.frame_types import AnySeries, TextSeries
from ...models.declarations import Assumptions
from ...models.placements.given import Given
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .corruptible_groups import has_unstated_group
from .default_sources import FAULTS, find_sources, read_source
from .points import Points
from .setting_columns import get_field_name

__all__ = ["FAULT_THRESHOLDS", "DependentDefault", "find_dependent_defaults", "fingerprint_fault_thresholds"]

FAULT_THRESHOLDS = ("f", "rule.f")
_MAX_VALUES = 4
_MAX_VALUE_LENGTH = 30


class DependentDefault(NamedTuple):
    """A parameter that the user did not set, and that changes with some factors."""

    name: str
    factors: tuple[str, ...]  # empty if they are unknown, as they can be in a sample
    values: tuple[object, ...]  # empty if they are many or long, or if only the runs compute them
    is_requested: bool = False  # as with f="traitors"

    @classmethod
    def of(cls, assumption: Assumption) -> DependentDefault:
        """Return the default that an assumption describes. Its values are texts."""
        return cls(assumption.setting, assumption.factors, assumption.values, not assumption.is_default)


class _Parameter(NamedTuple):
    """A parameter, such as "rule.f", and the class that has it. Two rules can give the same name different defaults."""

    name: str
    owner: type


class _Default(NamedTuple):
    """A parameter that the user did not set in one scenario."""

    parameter: _Parameter
    sources: tuple[str, ...]  # the quantities from which the run will compute it; empty if it has a value
    fingerprint: str  # a text that changes when the parameter's value does
    value: object
    is_requested: bool = False


def find_dependent_defaults(declared: Assumptions[Any], points: Points) -> list[DependentDefault]:
    """Return the parameters that follow factors. `declared` has the model's `reported_assumptions`."""
    if points.levels.columns.empty:
        return []
    defaults: dict[_Parameter, dict[Hashable, _Default]] = {}
    computed_from_f = set()  # such as the size of a quorum
    for point, scenario in points.scenarios.items():
        for default in _list_effective_defaults(declared, scenario, points.unknown[point]):
            defaults.setdefault(default.parameter, {})[point] = default
            if default.parameter.name != "f" and FAULTS in default.sources:  # it stands for the value of `f`
                computed_from_f.add(default.parameter)

    are_groups_stated = not any(map(has_unstated_group, points.scenarios.values()))
    factors_by_parameter = {}
    for parameter, by_point in defaults.items():
        if parameter.name == "corruptible" and are_groups_stated:
            continue
        fingerprints = {point: default.fingerprint for point, default in by_point.items()}
        if len(set(fingerprints.values())) > 1:
            factors_by_parameter[parameter] = _find_deciding_factors(pd.Series(fingerprints), points.levels)
    followers = _drop_obvious_parameters(factors_by_parameter, computed_from_f)
    # a model that states `f` among its choices must also say if other factors change it
    thresholds = [name for name in FAULT_THRESHOLDS if name not in declared.choices]
    followers = _restrict_thresholds_to_traitors(followers, thresholds, points.levels)

    # two classes, such as two rules, can have a parameter of the same name
    merged: dict[tuple[str, tuple[str, ...]], list[_Default]] = {}
    for parameter, factors in followers.items():
        merged.setdefault((parameter.name, tuple(factors)), []).extend(defaults[parameter].values())
    return [
        DependentDefault(*key, _list_few_values(found), all(default.is_requested for default in found))
        for key, found in merged.items()
    ]


def _list_effective_defaults(
    declared: Assumptions[Any], scenario: Scenario, unknown: Collection[str]
) -> Iterator[_Default]:
    """Yield the defaults that can affect the runs. `unknown` has the parts whose classes are not loaded."""
    for default in _list_defaults(declared, scenario):
        field = get_field_name(default.parameter.name)  # "rule" in "rule.f"
        is_named_by_conduct = isinstance(default.value, Given)  # as in ``conduct={0: "bluff"}``
        if (
            field not in unknown
            and not is_named_by_conduct
            and declared.can_affect_runs(field, scenario, unknown)
        ):
            yield default


def _list_few_values(defaults: Sequence[_Default]) -> tuple[object, ...]:
    """Return the distinct values of a parameter, if they are known and suit a sentence."""
    if any(default.sources for default in defaults):
        return ()
    value_by_text = {default.fingerprint: default.value for default in defaults}
    # the text of an object from Python has a checksum after "#"
    are_readable = all(len(text) <= _MAX_VALUE_LENGTH and "#" not in text for text in value_by_text)
    return tuple(value_by_text.values()) if are_readable and len(value_by_text) <= _MAX_VALUES else ()


def fingerprint_fault_thresholds(declared: Assumptions[Any], scenario: Scenario) -> tuple[str, ...]:
    """Return texts that change with the defaults of `f` and `rule.f`; none if the user has set them."""
    defaults = _list_defaults(declared, scenario)
    return tuple(default.fingerprint for default in defaults if default.parameter.name in FAULT_THRESHOLDS)


def _list_defaults(declared: Assumptions[Any], scenario: Scenario) -> Iterator[_Default]:
    """Yield each parameter that the user did not set, in the scenario and in its parts, such as its rule."""
    for path, part in [("", scenario), *walk_named_parts(scenario)]:  # a path is a name such as "rule"
        for field in type(part).model_fields:
            name = f"{path}.{field}" if path else field
            if name in ("max_steps", "max_events"):  # reports already count the runs that reach a limit
                continue

            parameter = _Parameter(name, type(part))
            sources = find_sources(declared, scenario, part, name)
            # an explicit None asks for the default, too
            is_unset = field not in part.model_fields_set or vars(part).get(field) is None
            if sources:  # the parameter has no value yet
                values = [read_source(declared, scenario, source) for source in sources]
                yield _Default(
                    parameter, sources, fingerprint=str(values), value=None, is_requested=not is_unset
                )
            elif is_unset:
                value = getattr(part, field)
                yield _Default(parameter, sources, fingerprint=str(value), value=value)


def _find_deciding_factors(fingerprints: TextSeries, levels: pd.DataFrame) -> list[str]:
    """Return the factors that change a fingerprint while all other factors stay the same.

    >>> levels = pd.DataFrame({"traitors": [0, 0, 1, 1], "network": [0, 1, 0, 1]})
    >>> _find_deciding_factors(pd.Series(["0", "0", "2", "2"]), levels)
    ['traitors']
    """
    levels = levels.loc[fingerprints.index]
    if len(levels.columns) == 1:
        return [*levels.columns]

    deciding = []
    for factor in levels.columns:
        others = [levels[other] for other in levels.columns if other != factor]
        if fingerprints.groupby(others).nunique().max() > 1:
            deciding.append(factor)
    if deciding:
        return deciding

    # randomly drawn points differ in all factors at once; look for a factor that groups them as the fingerprints do
    return [factor for factor in levels.columns if _form_same_groups(levels[factor], fingerprints)]


def _form_same_groups(first: AnySeries, second: AnySeries) -> bool:
    """Return whether two columns repeat their values in the same pattern, as 7, 3, 7 and "a", "b", "a" do."""
    first_groups, _ = first.factorize()
    second_groups, _ = second.factorize()
    return list(first_groups) == list(second_groups)


def _drop_obvious_parameters(
    factors_by_parameter: Mapping[_Parameter, list[str]], computed_from_f: set[_Parameter]
) -> dict[_Parameter, list[str]]:
    """Leave out the parameters that readers expect to follow their factors.

    There are four cases:

    - The parameter is itself a factor, and one of its levels is None, which asks for the default.
    - It changes only through `f`. If `f` follows `traitors`, the sentence says so, but omits `protocol.quorum`.
    - The number of traitors follows their share.
    - It belongs to a part that follows the same factors as a whole, such as `network.n` of a default `network`.
    """
    factors_by_name = {parameter.name: factors for parameter, factors in factors_by_parameter.items()}
    # `f` changes either with the factors that it follows, or because it is a factor itself
    factors_of_f = factors_by_name.get("f", ["f"])

    kept = {}
    for parameter, factors in factors_by_parameter.items():
        follows_itself = parameter.name in factors
        follows_only_f = parameter in computed_from_f and factors == factors_of_f
        follows_own_share = parameter.name == "traitors" and factors == [SHARE]
        part_name = parameter.name.rpartition(".")[0]
        follows_own_part = factors_by_name.get(part_name) == factors
        if not (follows_itself or follows_only_f or follows_own_share or follows_own_part):
            kept[parameter] = factors
    return kept


def _restrict_thresholds_to_traitors(
    factors_by_parameter: Mapping[_Parameter, list[str]], thresholds: Collection[str], levels: pd.DataFrame
) -> dict[_Parameter, list[str]]:
    """Keep `thresholds` only as followers of the traitors, who could then be blamed for their effects."""
    kept = {}
    for parameter, factors in factors_by_parameter.items():
        candidates = factors or levels.columns  # in a sample, the deciding factors can be unknown
        traitor_factors = [factor for factor in candidates if factor in ("traitors", SHARE)]
        if parameter.name not in thresholds:
            kept[parameter] = factors
        elif traitor_factors:
            kept[parameter] = traitor_factors if factors else []
    return kept
