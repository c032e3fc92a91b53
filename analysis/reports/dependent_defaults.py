"""Dependent defaults: parameters that change with a factor of a sweep, although the user did not vary them.

By default, `trimmed-mean` drops as many opinions as there are traitors. A sweep over `traitors` therefore also changes
the defence. Most such parameters stay None until the run begins, so a table lists the quantities that determine them.
Defaults that a scenario fills in itself need no entry, because their values can be compared.
"""

from collections.abc import Hashable, Iterator, Mapping

import pandas as pd

from ...core.by_party import walk_named_parts
from ...core.parameters import Parameters, get_public_name, is_of_accord
from ...models.messages.scenario import MessageScenario
from ...models.scenario import Scenario
from ...models.settlement.scenario import SettlementScenario
from ...models.shares import SHARE
from .plain_text import code

__all__ = ["describe_dependent_defaults"]

_SPECTRUM = ("network", "weights")
_SEPARATE_QUORUMS = ("read_quorum", "write_quorum")
_SOURCES: dict[str, tuple[str, ...]] = {
    "witnesses": ("n",),
    "countries": ("size",),
    "sellers": ("trader",),
    "faulty_servers": ("traitors", "servers", "n"),
    "feedback": (*_SPECTRUM, "case"),
    "share": ("n",),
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
"""What determines a parameter that is None. An entry for one protocol replaces the entry for all protocols."""

_ALTERNATIVES = {"susceptibility": ("stubbornness",), "quorum": ("quorums", *_SEPARATE_QUORUMS)}
"""Parameters of the same part that replace a default if they are given."""


def describe_dependent_defaults(
    scenarios: Mapping[Hashable, Scenario], levels: pd.DataFrame, unknown: Mapping[Hashable, list[str]]
) -> list[str]:
    """Return the sentence that names the parameters that follow factors; empty if there are none.

    `levels` has a column for each varied factor, with the numbers of its levels. Its index has the keys of `scenarios`.
    `unknown` has the fields of each scenario in which a default stands for a user's class.
    """
    states: dict[tuple[str, type], dict[Hashable, str]] = {}
    derived_from_f = set()
    for point, scenario in scenarios.items():
        for name, owner, state in _list_defaults(scenario):
            if name.partition(".")[0] not in unknown[point]:
                states.setdefault((name, type(owner)), {})[point] = state
            if name != "f" and "f" in _find_sources(scenario, owner, name):
                derived_from_f.add((name, type(owner)))

    deciding = {
        parameter: _find_deciding_factors(pd.Series(by_point), levels)
        for parameter, by_point in states.items()
        if len(set(by_point.values())) > 1
    }
    factors_of_f = next((factors for (name, _), factors in deciding.items() if name == "f"), ["f"])

    followers: dict[str, dict[str, None]] = {}
    for (name, owner_class), factors in deciding.items():
        if (name, owner_class) in derived_from_f and factors == factors_of_f:
            continue  # `f` stands for the thresholds that a protocol computes from it
        if name not in factors and (name, factors) != ("traitors", [SHARE]):
            leaders = _join_names(factors) if factors else "the factors"
            followers.setdefault(leaders, {})[name] = None

    clauses = []
    for leaders, names in followers.items():
        verb = "follows" if len(names) == 1 else "follow"
        clauses.append(f"{_join_names([*names])} {verb} {leaders}")
    return [f"In these runs, {'; '.join(clauses)}."] if clauses else []


def _list_defaults(scenario: Scenario) -> Iterator[tuple[str, Parameters, str]]:
    """Yield each parameter that the user left open, its owner, and a text that changes when its value does."""
    for path, part in [("", scenario), *walk_named_parts(scenario)]:
        for field in type(part).model_fields:
            name = f"{path}.{field}" if path else field
            if name in ("max_steps", "max_events"):  # runs that reach a limit are reported as cut
                continue
            sources = _find_sources(scenario, part, name)
            if sources:
                yield name, part, str([_read_source(scenario, source) for source in sources])
            elif vars(part).get(field) is None or field not in part.model_fields_set:
                yield name, part, str(getattr(part, field))


def _find_sources(scenario: Scenario, part: Parameters, name: str) -> tuple[str, ...]:
    """Return the quantities from which a run will compute a parameter; empty if it already has a value."""
    field = name.rpartition(".")[2]
    given = vars(part)
    if name == "f" and isinstance(scenario, MessageScenario):
        return () if isinstance(scenario.f, int) else ("f",)
    if any(given.get(other) is not None for other in (field, *_ALTERNATIVES.get(field, ()))):
        return ()
    if not any(
        is_of_accord(base) and field in getattr(base, "model_fields", ()) for base in type(part).__mro__
    ):
        return ()
    if field in _SEPARATE_QUORUMS and all(given.get(size) is None for size in _SEPARATE_QUORUMS):
        return ()  # `quorum` serves both reads and writes
    if name == "rule.f" and isinstance(scenario, SettlementScenario):
        return ("n",)
    return _SOURCES.get(f"{get_public_name(type(part))}.{field}", _SOURCES.get(name, ()))


def _read_source(scenario: Scenario, source: str) -> object:
    if source == "n":
        return scenario.count_parties() or str(getattr(scenario, "valuation", None))
    if source == "f" and isinstance(scenario, MessageScenario):
        return scenario.tolerated(scenario.count_parties())
    if source == "has_network":
        return getattr(scenario, "network", None) is not None

    part, _, field = source.rpartition(".")
    owner = getattr(scenario, part) if part else scenario
    return str(getattr(owner, field, None))


def _find_deciding_factors(states: "pd.Series[str]", levels: pd.DataFrame) -> list[str]:
    """Return the factors that change a state while all other factors stay the same."""
    levels = levels.loc[states.index]
    if len(levels.columns) == 1:
        return [*levels.columns]

    deciding = []
    for factor in levels.columns:
        others = [levels[other] for other in levels.columns if other != factor]
        if states.groupby(others).nunique().max() > 1:
            deciding.append(factor)
    if deciding:
        return deciding

    # the points of a sample differ in all factors, but the levels of one factor may match the states
    groups = states.factorize()[0].tolist()
    return [factor for factor in levels.columns if levels[factor].factorize()[0].tolist() == groups]


def _join_names(names: list[str]) -> str:
    *first, last = map(code, names)
    return f"{', '.join(first)} and {last}" if first else last
