"""The sources of a default: the quantities from which a run computes a parameter that the user left at None.

For example, the rule `trimmed-mean` drops `rule.f` opinions, by default as many as there are traitors. The source of
"rule.f" is therefore "traitors". Reports cannot see the computed value, but they can see whether its sources change.

This file lists the sources for the parameters of built-in rules, protocols and other parts of a model. A model declares
those of its own parameters in its `Assumptions`. A source is either another parameter or one of these quantities:

- "n": the number of parties
- "f": the number of faults that a protocol must tolerate
- "has_network": whether the model was given a network
"""

from typing import Any

from ...core.parameters import Parameters, get_public_name, is_of_accord
from ...models.declarations import Assumptions
from ...models.scenario import Scenario

__all__ = ["find_sources", "read_source"]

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
"""If a rule is given `stubbornness`, it computes no default for `susceptibility`. The same holds for the quorums."""


def find_sources(
    declared: Assumptions[Any], scenario: Scenario, part: Parameters, name: str
) -> tuple[str, ...]:
    """Return the quantities from which a run will compute a parameter; empty if it already has a value.

    `scenario` holds all parameters of a run. `name` is a path in it, such as "rule.f", and `part` is the object that
    has the parameter, here the rule. For a name without a dot, `part` is the scenario itself.
    """
    field = name.rpartition(".")[2]
    given = vars(part)
    if name == "f" and declared.count_tolerated_faults(scenario) is not None:
        # `f` is its own source, because `read_source` can ask the model which number it will choose
        return () if isinstance(given["f"], int) else ("f",)

    has_value = any(given.get(other) is not None for other in (field, *_ALTERNATIVES.get(field, ())))
    return () if has_value else _look_up_sources(declared, scenario, part, name)


def _look_up_sources(
    declared: Assumptions[Any], scenario: Scenario, part: Parameters, name: str
) -> tuple[str, ...]:
    """Return the sources of an unset parameter from the model's declaration, or else from `_SOURCES`."""
    field = name.rpartition(".")[2]
    given = vars(part)
    is_built_in = _is_built_in_field(part, field)
    if name in declared.default_sources and (is_built_in or part is scenario):
        return declared.default_sources[name]
    if not is_built_in:
        return ()  # a parameter of the user's own part can have the same name and another meaning
    if field in _SEPARATE_QUORUMS and all(given.get(size) is None for size in _SEPARATE_QUORUMS):
        return ()  # `quorum` serves both reads and writes

    specific_name = f"{get_public_name(type(part))}.{field}"  # such as "raft.quorum" for "protocol.quorum"
    if specific_name in _SOURCES:
        return _SOURCES[specific_name]
    return _SOURCES.get(name, ())


def _is_built_in_field(part: Parameters, field: str) -> bool:
    """Return whether one of accord's classes defines a field, as opposed to a user's subclass."""
    built_in_classes = [base for base in type(part).__mro__ if is_of_accord(base)]
    return any(field in getattr(base, "model_fields", ()) for base in built_in_classes)


def read_source(declared: Assumptions[Any], scenario: Scenario, source: str) -> object:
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
