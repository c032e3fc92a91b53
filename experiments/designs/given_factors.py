"""Given factors: prepare the factors and the control of a call, so that their levels keep the user's names."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, get_args

from ...core.dotted_parameters import get_default_or_none, holds_user_settings
from ...core.parameter_names import add_suffixes
from ...core.settings_objects import find_entry, is_named_tuple
from ...models.agreement import AgreementModel
from ...models.mesa_model import add_open_parameters
from ...models.networks.topologies import Topology
from ..user_code.loading import load_model
from .design import Design, paired
from .factors import build_part
from .labelled_levels import Level, adopt_label, join_levels, list_levels, parse_levels
from .level_forms import levels_to_labels
from .levels import expand_levels
from .named_levels import NamedLevels, named, select_factors_with_named_levels

__all__ = [
    "label_finished_design",
    "list_given_names",
    "parse_control",
    "prepare_factors",
    "prepare_search",
    "resolve_control_level_names",
]


def prepare_factors(model: object, factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return factors whose levels can be read twice, and in which a dict of networks has become named levels.

    A factor such as `steps` gets its suffix, and a named tuple with the settings of a model becomes a single level.
    """
    model_class = add_open_parameters(load_model(model), factors)
    factors = add_suffixes(factors, model_class.Scenario.model_fields)
    prepared = {
        factor: expand_levels(given, factor, distinct=False) if isinstance(given, Iterator) else given
        for factor, given in factors.items()
    }
    for factor, given in factors.items():
        if is_named_tuple(given) and _takes_whole_tuple(model_class, factor, factors):
            prepared[factor] = [given]

    networks = prepared.get("network")
    if not isinstance(networks, Mapping) or not networks or isinstance(networks.get("name"), str | type):
        return prepared

    field = model_class.Scenario.model_fields.get("network")
    if field is not None and any(
        isinstance(build_part(field, level), Topology) for level in networks.values()
    ):
        prepared["network"] = named(networks)
    return prepared


def _takes_whole_tuple(model: type[AgreementModel], factor: str, factors: Mapping[str, Any]) -> bool:
    """Return whether a dotted factor, an annotation or a default shows that a tuple is not a list of levels."""
    name, _, path = str(factor).partition(".")
    field = model.Scenario.model_fields.get(name)
    if field is None or not holds_user_settings(model.Scenario, name, factors[factor]):
        return False
    if path:
        return is_named_tuple(find_entry(factors.get(name, get_default_or_none(field)), path))
    if any(str(other).startswith(f"{factor}.") for other in factors):
        return True
    accepted = (field.annotation, *get_args(field.annotation), type(get_default_or_none(field)))
    return type(factors[factor]) in accepted


def resolve_control_level_names(control: Mapping[str, Any], factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return a control with levels in the place of their names."""
    control = add_suffixes(control, {str(factor).partition(".")[0] for factor in factors})
    resolved = dict(control)
    for factor, level in control.items():
        given = factors.get(factor)
        if isinstance(given, NamedLevels) and isinstance(level, str) and level in given.names:
            resolved[factor] = [given[given.names.index(level)]]
    return resolved


def prepare_search(model: object, factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return factors whose named levels are objects, so that a search gives them their standard texts."""
    prepared = prepare_factors(model, factors)
    for factor, given in select_factors_with_named_levels(prepared).items():
        parts = _read_parts(load_model(model), factor, given)
        prepared[factor] = named(dict(zip(given.names, parts, strict=True)))
    return prepared


def list_given_names(factors: Mapping[str, Any]) -> dict[str, dict[Any, str]]:
    """Return the names by factor and level, for factors from `prepare_search`."""
    return {
        factor: dict(zip(levels_to_labels(given), given.names, strict=True))
        for factor, given in select_factors_with_named_levels(factors).items()
    }


def _read_parts(model: type[AgreementModel], factor: str, given: Iterable[Any]) -> list[Any]:
    """Return the levels of a factor, with objects such as networks in the place of their descriptions."""
    field = model.Scenario.model_fields.get(factor)
    imported = paired({factor: [*given]}).levels[factor]
    return [level if field is None else build_part(field, level) for level in imported]


def parse_control(control: Mapping[str, Any], factors: Mapping[str, tuple[Any, ...]]) -> dict[str, Any]:
    """Return a control whose levels have the labels that they have among the parsed factors."""
    parsed = {}
    for factor, given in control.items():
        levels = list_levels(parse_levels(given, f"control {factor}"))
        parsed[factor] = join_levels(adopt_label(level, factors.get(factor, ())) for level in levels)
    return parsed


def label_finished_design(design: Design) -> Design:
    """Return a design that the caller has built, with labels in its own order and with the names in `design.named`."""
    levels = {factor: tuple(values) for factor, values in design.levels.items()}
    for factor in design.named.keys() & levels.keys():
        listed = paired({factor: design.named[factor]}).levels[factor]
        distinct = {id(value): value for value in levels[factor]}  # a sample repeats its objects often
        labelled = {key: adopt_label(Level(value), listed) for key, value in distinct.items()}
        levels[factor] = join_levels(labelled[id(value)] for value in levels[factor])
    return replace(design, levels=levels)
