"""Wording: the texts in which the user gave the levels of a sweep, and the names that they gave to them.

The frame of runs has one standard text for each level, such as "quorum" for "quorum(size=2)". The manifest pairs these
texts with the user's words. The words are only shown: they are never parsed, and do not identify the sweep.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from ...core.errors import InputError, quote_value
from ...models.agreement import AgreementModel
from ...models.networks.topologies import Topology
from ..user_code.loading import load_model
from .design import Design, paired
from .factors import build_part
from .labelled_levels import LabelledLevels, Level, adopt_label, join_levels, list_levels, parse_levels
from .levels import PLAIN, expand_levels, level_to_label, level_to_manifest, levels_to_labels
from .named_levels import NamedLevels, named, select_factors_with_named_levels

__all__ = [
    "build_wording",
    "label_finished_design",
    "list_given_names",
    "parse_control",
    "prepare_factors",
    "prepare_search",
    "resolve_control_level_names",
]


def prepare_factors(model: object, factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return factors whose levels can be read twice, and in which a dict of networks has become named levels."""
    prepared = {
        factor: expand_levels(given, factor, distinct=False) if isinstance(given, Iterator) else given
        for factor, given in factors.items()
    }
    networks = prepared.get("network")
    if not isinstance(networks, Mapping) or not networks or isinstance(networks.get("name"), str | type):
        return prepared

    field = load_model(model).Scenario.model_fields.get("network")
    if field is not None and any(
        isinstance(build_part(field, level), Topology) for level in networks.values()
    ):
        prepared["network"] = named(networks)
    return prepared


def resolve_control_level_names(control: Mapping[str, Any], factors: Mapping[str, Any]) -> dict[str, Any]:
    """Return a control with levels in the place of their names."""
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


def build_wording(design: Design) -> dict[str, Any]:
    """Return for each factor its `typed` texts and its `names`, as pairs of a standard text and the user's words."""
    wording = {}
    for factor, values in design.levels.items():
        has_names = isinstance(values, LabelledLevels) and any(level.name for level in values.levels)
        if has_names or not set(map(type, values)) <= PLAIN:
            wording[factor] = _pair_cells_with_words(factor, values)
    return wording


def _pair_cells_with_words(factor: str, values: tuple[Any, ...]) -> dict[str, list[list[str]]]:
    """Return the wording of one factor, in the user's order. Raise InputError if a level has two names."""
    cells = [str(level_to_label(stored)) for stored in levels_to_labels(values, level_to_manifest)]
    levels = list_levels(values)
    # "ring" no longer describes one level if another factor has made ring(n=5) and ring(n=7) of it
    refined = {level.rank for level in levels if level.added}

    typed: dict[str, str] = {}
    named_levels: dict[str, Level] = {}
    for level, cell in sorted(zip(levels, cells, strict=True), key=lambda pair: pair[0].rank):
        if level.name is not None:
            chosen = _choose_name(factor, named_levels.get(cell, level), level)
            if named_levels.get(cell, chosen).name != chosen.name:  # the cell takes the place of its new name
                del named_levels[cell], typed[cell]
            named_levels[cell] = chosen
            typed[cell] = f"{chosen.name} ({chosen.added})" if chosen.added else str(chosen.name)
        elif level.typed is not None and level.rank not in refined:
            typed.setdefault(cell, level.typed)
    return {"typed": [*map(list, typed.items())], "names": [[cell, typed[cell]] for cell in named_levels]}


def _choose_name(factor: str, first: Level, second: Level) -> Level:
    """Return the one of two equal levels to which other factors have added less."""
    if first.name != second.name and not (first.added or second.added):
        raise InputError(
            f"{factor}: {quote_value(first.name)} and {quote_value(second.name)} name the same level; "
            "give it one name"
        )
    return min(first, second, key=lambda level: len(level.added))
