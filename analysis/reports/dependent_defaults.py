"""Dependent defaults: parameters that change with a factor of a sweep, although the user did not vary them.

By default, `trimmed-mean` drops as many opinions as there are traitors. A sweep over `traitors` therefore also changes
the defence. Most such parameters stay None until the run begins, so `_SOURCES` lists the quantities that decide them.
It covers rules, protocols and other parts. A model declares its own parameters in `reported_assumptions`.
Defaults that a scenario fills in itself need no entry, because their values can be compared.

A *point* is one combination of the sweep's levels, and its *scenario* holds all parameters of the model there. A *part*
is an object among them, such as a rule. `n` is the number of parties, and `f` the number of faults to tolerate. The
result is a sentence such as "In these runs, `rule.f` follows `traitors`."
"""

from collections.abc import Hashable, Iterator, Mapping
from typing import Any, NamedTuple

import pandas as pd

from ...core.by_party import walk_named_parts
from ...core.parameters import Parameters, get_public_name, is_of_accord
from ...models.declarations import Assumptions
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .plain_text import code

__all__ = ["describe_dependent_defaults"]

_SPECTRUM = ("network", "weights")  # these determine the eigenvalues of the weight matrix
_SEPARATE_QUORUMS = ("read_quorum", "write_quorum")
_SOURCES: dict[str, tuple[str, ...]] = {
    "rule.f": ("traitors",),
    "rule.meetings": ("n",),
    "rule.susceptibility": _SPECTRUM,
    "institution.price_rule": ("has_network",),
    "algorithm.step": (*_SPECTRUM, "data", "loss", "ridge"),
    "controller.proportional": _SPECTRUM,
    "controller.integral": _SPECTRUM,
    "controller.double": _SPECTRUM,
    "protocol.trim": ("f",),
    "protocol.adopt": ("f",),
    "protocol.amplify": ("f",),
    "protocol.deliver": ("f",),
    "protocol.vouchers": ("f",),
    "protocol.m": ("f",),
    "protocol.rounds": ("f",),
    "protocol.phases": ("f",),
    "protocol.echo": ("n", "f"),
    "protocol.propose": ("n", "f"),
    "protocol.decide": ("n", "f"),
    "protocol.support": ("n", "f"),
    "protocol.keep": ("n", "f"),
    "protocol.prepare": ("n", "f"),
    "protocol.commit": ("n", "f"),
    "protocol.change": ("n", "f"),
    "protocol.quorum": ("n", "f"),
    "protocol.read_quorum": ("n", "f", "protocol.write_quorum"),
    "protocol.write_quorum": ("n", "f", "protocol.read_quorum"),
    "protocol.phase1": ("n",),
    "protocol.phase2": ("n",),
    "approximate.rounds": ("n", "f", "protocol"),
    "ben-or.propose": ("n",),
    "ben-or.adopt": (),
    "ben-or.decide": ("f",),
    "raft.quorum": ("n",),
}
"""What determines a parameter that is None. A specific key, such as "raft.quorum", overrides "protocol.quorum"."""

_ALTERNATIVES = {"susceptibility": ("stubbornness",), "quorum": ("quorums", *_SEPARATE_QUORUMS)}
"""Parameters of the same part that replace a default if they are given."""


_NO_DECLARATION: Assumptions[Any] = Assumptions()


class _Parameter(NamedTuple):
    """A parameter, such as "rule.f", and the class of the scenario or part that has it."""

    name: str
    owner: type


class _Default(NamedTuple):
    """A parameter that the user did not set in one scenario."""

    parameter: _Parameter
    sources: tuple[str, ...]  # the quantities from which the run computes it
    fingerprint: str  # a text that changes when the parameter's value does


def describe_dependent_defaults(
    scenarios: Mapping[Hashable, Scenario],
    levels: pd.DataFrame,
    unknown: Mapping[Hashable, list[str]],
    declared: Assumptions[Any] = _NO_DECLARATION,
) -> list[str]:
    """Return the sentence that names the parameters that follow factors; empty if there are none.

    `levels` has a column for each varied factor, with the numbers of its levels. Its index has the keys of `scenarios`.
    A user's class, such as their own rule, cannot be rebuilt from a folder, so the scenario has the default in its
    place. `unknown` lists these fields for each point, and the sentence leaves them out.
    """
    # collect the fingerprint of each unset parameter at each point
    fingerprints: dict[_Parameter, dict[Hashable, str]] = {}
    derived_from_f = set()
    for point, scenario in scenarios.items():
        for parameter, sources, fingerprint in _list_defaults(declared, scenario):
            if parameter.name.partition(".")[0] not in unknown[point]:
                fingerprints.setdefault(parameter, {})[point] = fingerprint
            if parameter.name != "f" and "f" in sources:
                derived_from_f.add(parameter)

    # for each parameter whose fingerprint varies, find the factors that change it
    deciding = {
        parameter: _find_deciding_factors(pd.Series(by_point), levels)
        for parameter, by_point in fingerprints.items()
        if len(set(by_point.values())) > 1
    }
    return _describe_followers(deciding, derived_from_f)


def _describe_followers(
    deciding: Mapping[_Parameter, list[str]], derived_from_f: set[_Parameter]
) -> list[str]:
    """Return the sentence about the parameters, each of which follows its `deciding` factors."""
    factors_of_f = next((factors for parameter, factors in deciding.items() if parameter.name == "f"), ["f"])

    # parameters that follow the same factors share a clause
    followers: dict[str, dict[str, None]] = {}
    for parameter, factors in deciding.items():
        if parameter in derived_from_f and factors == factors_of_f:
            continue  # `f` stands for the thresholds that a protocol computes from it
        is_obvious = parameter.name == "traitors" and factors == [SHARE]
        if parameter.name not in factors and not is_obvious:
            factor_names = _join_names(factors) if factors else "the factors"
            followers.setdefault(factor_names, {})[parameter.name] = None

    clauses = []
    for factor_names, names in followers.items():
        verb = "follows" if len(names) == 1 else "follow"
        clauses.append(f"{_join_names([*names])} {verb} {factor_names}")
    return [f"In these runs, {'; '.join(clauses)}."] if clauses else []


def _list_defaults(declared: Assumptions[Any], scenario: Scenario) -> Iterator[_Default]:
    """Yield each parameter that the user did not set, in the scenario and in its parts."""
    for path, part in [("", scenario), *walk_named_parts(scenario)]:
        for field in type(part).model_fields:
            name = f"{path}.{field}" if path else field
            if name in ("max_steps", "max_events"):  # runs that reach a limit are reported as cut
                continue

            parameter = _Parameter(name, type(part))
            sources = _find_sources(declared, scenario, part, name)
            if sources:
                values = [_read_source(declared, scenario, source) for source in sources]
                yield _Default(parameter, sources, fingerprint=str(values))
            elif vars(part).get(field) is None or field not in part.model_fields_set:
                yield _Default(parameter, sources, fingerprint=str(getattr(part, field)))


def _find_sources(
    declared: Assumptions[Any], scenario: Scenario, part: Parameters, name: str
) -> tuple[str, ...]:
    """Return the quantities from which a run will compute a parameter; empty if it already has a value."""
    field = name.rpartition(".")[2]
    given = vars(part)
    if name == "f" and declared.count_tolerated_faults(scenario) is not None:
        # the model can already say which number it will choose, so `_read_source` asks it directly
        return () if isinstance(given["f"], int) else ("f",)

    has_value = any(given.get(other) is not None for other in (field, *_ALTERNATIVES.get(field, ())))
    return () if has_value else _look_up_sources(declared, scenario, part, name)


def _look_up_sources(
    declared: Assumptions[Any], scenario: Scenario, part: Parameters, name: str
) -> tuple[str, ...]:
    """Return the sources of an unset parameter from the model's declaration, or else from `_SOURCES`."""
    field = name.rpartition(".")[2]
    given = vars(part)
    built_in_classes = [base for base in type(part).__mro__ if is_of_accord(base)]
    is_built_in = any(field in getattr(base, "model_fields", ()) for base in built_in_classes)
    if name in declared.default_sources and (is_built_in or part is scenario):
        return declared.default_sources[name]
    if not is_built_in:
        return ()  # a parameter of the user's own part can have the same name and another meaning
    if field in _SEPARATE_QUORUMS and all(given.get(size) is None for size in _SEPARATE_QUORUMS):
        return ()  # `quorum` serves both reads and writes
    return _SOURCES.get(f"{get_public_name(type(part))}.{field}", _SOURCES.get(name, ()))


def _read_source(declared: Assumptions[Any], scenario: Scenario, source: str) -> object:
    """Return the value of a quantity that `_SOURCES` names, or a text that changes with it."""
    if source == "n":  # in a market, the valuation can determine the number of parties
        return scenario.count_parties() or str(getattr(scenario, "valuation", None))
    if source == "f" and (faults := declared.count_tolerated_faults(scenario)) is not None:
        return faults
    if source == "has_network":
        return getattr(scenario, "network", None) is not None

    part, _, field = source.rpartition(".")
    owner = getattr(scenario, part) if part else scenario
    return str(getattr(owner, field, None))


def _find_deciding_factors(fingerprints: "pd.Series[str]", levels: pd.DataFrame) -> list[str]:
    """Return the factors that change a fingerprint while all other factors stay the same."""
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
    groups = fingerprints.factorize()[0].tolist()
    return [factor for factor in levels.columns if levels[factor].factorize()[0].tolist() == groups]


def _join_names(names: list[str]) -> str:
    *first, last = map(code, names)
    return f"{', '.join(first)} and {last}" if first else last
