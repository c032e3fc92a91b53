"""The sources of a default: the quantities from which a run computes a parameter that the user left at None.

For example, the rule `trimmed-mean` drops `rule.f` opinions, by default as many as there are traitors. The source of
"rule.f" is therefore "traitors". Reports cannot see the computed value, but they can see whether its sources change.

This file lists the sources for the parameters of built-in rules, protocols and other parts of a model. A model declares
those of its own parameters in its `Assumptions`. A source is either another parameter or one of these quantities:

- "n": the number of parties
- `FAULTS`: the number of faults that a protocol must tolerate
"""

from collections.abc import Collection
from typing import Any

from ...core.parameters import Parameters, get_public_name, is_of_accord
from ...models.declarations import Assumptions
from ...models.scenario import Scenario

__all__ = ["FAULTS", "find_sources", "read_source"]

FAULTS = "tolerated_faults"
_SPECTRUM = ("network", "weights")  # these determine the eigenvalues of the weight matrix

# The usual sources, by the path of the parameter in the scenario.
_SOURCES: dict[str, tuple[str, ...]] = {
    "rule.f": ("traitors",),
    "rule.meetings": ("n",),
    "rule.susceptibility": _SPECTRUM,
    "algorithm.step": (*_SPECTRUM, "data", "loss", "ridge"),
    "controller.proportional": _SPECTRUM,
    "controller.integral": _SPECTRUM,
    "controller.double": _SPECTRUM,
    "protocol.trim": (FAULTS,),
    "protocol.adopt": (FAULTS,),
    "protocol.amplify": (FAULTS,),
    "protocol.deliver": (FAULTS,),
    "protocol.vouchers": (FAULTS,),
    "protocol.m": (FAULTS,),
    "protocol.rounds": (FAULTS,),
    "protocol.phases": (FAULTS,),
    "protocol.echo": ("n", FAULTS),
    "protocol.propose": ("n", FAULTS),
    "protocol.decide": ("n", FAULTS),
    "protocol.support": ("n", FAULTS),
    "protocol.keep": ("n", FAULTS),
    "protocol.prepare": ("n", FAULTS),
    "protocol.commit": ("n", FAULTS),
    "protocol.change": ("n", FAULTS),
    "protocol.quorum": ("n", FAULTS),
    "protocol.read_quorum": ("n", FAULTS, "protocol.write_quorum"),
    "protocol.write_quorum": ("n", FAULTS, "protocol.read_quorum"),
    "protocol.phase1": ("n",),
    "protocol.phase2": ("n",),
}

# The protocols that differ from this table, by their name and that of the parameter.
_SOURCES_IN_PROTOCOL: dict[tuple[str, str], tuple[str, ...]] = {
    ("approximate", "rounds"): ("n", FAULTS, "protocol"),
    ("ben-or", "propose"): ("n",),
    ("ben-or", "adopt"): (),  # the default is a constant
    ("ben-or", "decide"): (FAULTS,),
    ("raft", "quorum"): ("n",),
}


def find_sources(
    declared: Assumptions[Any], scenario: Scenario, part: Parameters, name: str
) -> tuple[str, ...]:
    """Return the quantities from which a run will compute a parameter.

    There are none if the parameter has a value, if the run does not use it, or if it belongs to the user's own part.

    `scenario` holds all parameters of a run. `name` is a path in it, such as "rule.f", and `part` is the object that
    has the parameter, here the rule. For a name without a dot, `part` is the scenario itself.
    """
    field = name.rpartition(".")[2]
    given = {key: value for key, value in vars(part).items() if value is not None}

    # a model that runs a protocol computes `f`, the number of faults to tolerate, unless the user gives a number
    if name == "f" and declared.count_tolerated_faults(scenario) is not None:
        return () if isinstance(given.get("f"), int) else (FAULTS,)

    if field in given or _is_unused(field, given):
        return ()
    if part is scenario:  # a parameter of the model itself, such as `witnesses` in `price-ledger`
        return declared.default_sources.get(name, ())
    if not _is_built_in_field(part, field):  # a user's own `rule.f` can have any default
        return ()

    # a model can overrule this file's tables: in `settlement`, "rule.f" depends on "n" instead of "traitors"
    if name in declared.default_sources:
        return declared.default_sources[name]
    usual_sources = _SOURCES.get(name, ())
    return _SOURCES_IN_PROTOCOL.get((get_public_name(type(part)), field), usual_sources)


def _is_unused(field: str, given: Collection[str]) -> bool:
    """Return whether another parameter takes the place of an unset one. `given` has the parameters with a value."""
    has_separate_quorums = "read_quorum" in given or "write_quorum" in given
    if field == "quorum":
        return has_separate_quorums or "quorums" in given
    if field in ("read_quorum", "write_quorum"):
        return not has_separate_quorums  # `quorum` then serves both reads and writes
    if field == "susceptibility":
        return "stubbornness" in given
    return False


def _is_built_in_field(part: Parameters, field: str) -> bool:
    """Return whether one of accord's classes defines a field, as opposed to a user's subclass."""
    built_in_classes = [base for base in type(part).__mro__ if is_of_accord(base)]
    return any(field in getattr(base, "model_fields", ()) for base in built_in_classes)


def read_source(declared: Assumptions[Any], scenario: Scenario, source: str) -> object:
    """Return the value of a quantity that `_SOURCES` names, or a text that changes with it."""
    if source == "n":
        # The count is 0 if no parameter states it. In a market, it can then follow from the valuation.
        return scenario.count_parties() or str(getattr(scenario, "valuation", None))
    if source == FAULTS:
        computed_by_model = declared.count_tolerated_faults(scenario)
        return getattr(scenario, "f", None) if computed_by_model is None else computed_by_model

    part_name, _, field = source.rpartition(".")
    part = getattr(scenario, part_name) if part_name else scenario
    return str(getattr(part, field, None))
