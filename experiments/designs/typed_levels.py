"""Typed levels: what a manifest stores beside the labels, so that it can give back the levels that the user typed.

A label omits parameters that equal their defaults, and JSON turns a tuple into a list and an enum into its value. Such
a level also gets a *typed form*. For a part, this is its text with all given parameters, such as "ring(n=20)".
`typed_values.py` has the forms of other values.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ...core.by_party import walk_named_parts
from ...core.cautions import Caution
from ...core.errors import shorten_text
from ...core.parameters import Parameters, has_own_code, is_of_accord, list_changed_parameters
from ...core.typed_text import format_as_typed, keeps_given_type
from ...models.agreement import AgreementModel
from ...models.networks.topologies import Topology, find_innermost_topology
from .level_forms import PLAIN, levels_to_cells
from .typed_values import describe_series, describe_value, has_lost_types, name_value_class

__all__ = ["describe_shared_labels", "describe_typed_levels", "is_label_ambiguous"]


def describe_typed_levels(model: type[AgreementModel], levels: Mapping[str, Sequence[Any]]) -> dict[str, Any]:
    """Return the entries `typed` and `ambiguous` for the plan in a manifest.

    For each factor, `typed` has the form of each level, or None if its label says everything. Factors without such
    forms are left out. `ambiguous` lists the factors whose labels alone can lead to other runs.
    """
    typed = {}
    ambiguous = []
    for factor, values in levels.items():
        if set(map(type, values)) <= {*PLAIN, str}:
            continue
        distinct = {id(level): level for level in values}  # paired levels can repeat an object often
        owners = levels.get(factor.partition(".")[0], ())
        reaches_user = not is_of_accord(model) or any(map(has_own_code, owners))
        dotted = [name.partition(".")[2] for name in levels if name.startswith(f"{factor}.")]

        forms = {key: _describe_level(level, dotted, reaches_user) for key, level in distinct.items()}
        described = [distinct[key] for key, form in forms.items() if form is not None]
        if described:
            typed[factor] = [forms[id(level)] for level in values]
        if any(is_label_ambiguous(model, levels, level) for level in described):
            ambiguous.append(factor)
    return {"typed": typed, "ambiguous": ambiguous}


def describe_shared_labels(model: type[AgreementModel], levels: Mapping[str, Sequence[Any]]) -> list[Caution]:
    """Return a caution for each factor with two levels that give other runs, but that tables cannot tell apart."""
    entries = describe_typed_levels(model, levels)
    cautions = []
    for factor in entries["ambiguous"]:
        first_forms: dict[Any, Any] = {}
        cells = levels_to_cells(levels[factor])
        for cell, form in zip(cells, entries["typed"][factor], strict=True):
            if first_forms.setdefault(cell, form) != form:
                cautions.append(
                    Caution.decisive(
                        factor,
                        f"{factor} has two levels with the label {shorten_text(cell)}",
                        consequence="tables and measures merge them, although they can give different runs",
                        fix="write the level in one way, or make two sweeps",
                        plain="two different levels of a factor have the same label, so the results merge them",
                    )
                )
                break
    return cautions


def is_label_ambiguous(model: type[AgreementModel], factors: Mapping[str, Any], level: Any) -> bool:
    """Return whether the label of a level with a typed form can give another scenario than the level itself."""
    if not isinstance(level, Parameters) or _list_unconverted_values(level):
        return True
    if not isinstance(level, Topology):
        stated_defaults = level.model_fields_set - list_changed_parameters(level)
        return not stated_defaults.isdisjoint(getattr(level, "adaptable_defaults", ()))

    source = find_innermost_topology(level)
    in_label = list_changed_parameters(source)
    if source.size is None or in_label.issuperset(source.size_parameters):
        return False
    adjustable = next(source.ways_to(int(source.size[0])), {}).keys()
    if adjustable.isdisjoint(source.model_fields_set - in_label):
        return False

    # a market adapts its traders to a typed size; other models accept only the size that they would choose themselves
    fitted = getattr(model.Scenario, "fitted", None)
    adapts_to_size = fitted is not None and fitted not in factors
    return adapts_to_size or not source.model_fields_set.issuperset(source.size_parameters)


def _describe_level(level: Any, dotted: Sequence[str], reaches_user: bool) -> Any:
    """Return the typed form of a level; None if it needs none. Dotted factors set the parameters in `dotted`."""
    if not isinstance(level, Parameters):
        if not reaches_user:
            # accord's own parameters convert what they get, but the label of a Series lacks its values
            return describe_series(level)
        return describe_value(level) if has_lost_types(level) or _resembles_part(level) else None

    text = format_as_typed(level, without=dotted)
    for value in _list_unconverted_values(level):
        if repr(value) not in text:
            return {"class": name_value_class(type(value)), "plain": text}
    return None if text == str(level) else text


def _resembles_part(value: Any) -> bool:
    """Return whether a value has a dict with the key `name`, whose label is a text such as "mill(size=5)"."""
    if type(value) is list:
        return any(map(_resembles_part, value))
    return type(value) is dict and "name" in value


def _list_unconverted_values(level: Parameters) -> list[Any]:
    """Return the parameters of the user's parts whose types a label loses."""
    if not has_own_code(level):
        return []
    values = []
    for part in (level, *(inner for _, inner in walk_named_parts(level))):
        stated = list_changed_parameters(part)
        names = [name for name in type(part).model_fields if name in stated]
        values += [vars(part)[name] for name in names if keeps_given_type(part, name)]
    return [*filter(has_lost_types, values)]
