"""Typed levels: what a manifest stores beside the labels, so that it can give back the levels that the user typed.

A label omits parameters that equal their defaults, and JSON turns a tuple into a list and an enum into its value. Such
a level also gets a *typed form*, which is one of these JSON values:

==================================  ====================================================================================
a string                            the text form of a part with all given parameters, such as "ring(n=20)"
a list, or ``{"tuple": [...]}``     the forms of the items
``{"dict": [...]}``                 the forms of the keys and values, in pairs
``{"class": NAME, "plain": FORM}``  a value of the user's class, which is restored as the plain value without this class
==================================  ====================================================================================

The last form also has the `recipe` for an enum or a named tuple. The member of an enum can lack a plain value.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from enum import Enum
from typing import Any

from ...core.by_party import walk_named_parts
from ...core.errors import InputError, shorten_text
from ...core.parameters import Parameters, has_own_code, is_of_accord, list_changed_parameters
from ...core.typed_text import format_as_typed, keeps_given_type
from ...models.agreement import AgreementModel
from ...models.networks.topologies import Topology, find_innermost_topology
from .levels import PLAIN, level_to_label, level_to_manifest, levels_to_cells

__all__ = [
    "describe_shared_labels",
    "describe_typed_levels",
    "has_lost_types",
    "has_recipe",
    "is_label_ambiguous",
    "name_value_class",
    "read_typed_form",
]

_BUILT_IN = (bool, int, float, str, list, tuple)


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


def describe_shared_labels(model: type[AgreementModel], levels: Mapping[str, Sequence[Any]]) -> list[str]:
    """Return a sentence for each factor with two levels that give other runs, but that tables cannot tell apart."""
    entries = describe_typed_levels(model, levels)
    sentences = []
    for factor in entries["ambiguous"]:
        first_forms: dict[Any, Any] = {}
        cells = levels_to_cells(levels[factor])
        for cell, form in zip(cells, entries["typed"][factor], strict=True):
            if first_forms.setdefault(cell, form) != form:
                sentences.append(
                    f"{factor} has two forms of the level {shorten_text(cell)}, which can give other runs, but tables "
                    "and measures treat them as one level; write it in one way, or make two sweeps"
                )
                break
    return sentences


def is_label_ambiguous(model: type[AgreementModel], factors: Mapping[str, Any], level: Any) -> bool:
    """Return whether the label of a level with a typed form can give another scenario than the level itself."""
    if not isinstance(level, Parameters) or _list_unconverted_values(level):
        return True
    if not isinstance(level, Topology):
        return False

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


def read_typed_form(form: Any, find_class: Callable[[str], Any], report_loss: Callable[[str], None]) -> Any:
    """Return the level for a typed form.

    `find_class` returns the user's class with a name, or raises InputError. The plain value is then used if there is
    one, and `report_loss` gets the reason.
    """

    def read_items(forms: Sequence[Any]) -> list[Any]:
        return [read_typed_form(item, find_class, report_loss) for item in forms]

    if isinstance(form, list):
        return read_items(form)
    if not isinstance(form, Mapping):
        return form
    if "tuple" in form:
        return tuple(read_items(form["tuple"]))
    if "dict" in form:
        return dict(read_items(form["dict"]))

    plain = read_typed_form(form.get("plain"), find_class, report_loss)
    try:
        return _follow_recipe(form, plain, find_class)
    except InputError as error:
        if "plain" not in form:
            raise
        report_loss(f"the runs get {plain!r} in place of your {form['class'].rpartition('.')[2]}: {error}")
        return plain


def has_recipe(value: Any) -> bool:
    """Return whether a value is the member of an enum or a named tuple, which its class can create again."""
    return isinstance(value, Enum) or (isinstance(value, tuple) and hasattr(value, "_make"))


def name_value_class(kind: type) -> str:
    """Return the name of a class in typed forms."""
    return f"{kind.__module__}.{kind.__qualname__}"


def _follow_recipe(form: Mapping[str, Any], plain: Any, find_class: Callable[[str], Any]) -> Any:
    if "recipe" not in form:
        raise InputError("a folder cannot store it; repeat your call of sweep, which continues the folder")

    kind = find_class(form["class"])
    # a folder of unknown origin can name any function, which must not be called
    with suppress(AttributeError, KeyError, TypeError, ValueError):
        if issubclass(kind, Enum):
            return kind[form["member"]] if form["recipe"] == "member" else kind(form["value"])
        if issubclass(kind, tuple):
            return kind._make(plain)
    raise InputError(f"{form['class']} no longer has this value; undo this change")


def _describe_level(level: Any, dotted: Sequence[str], reaches_user: bool) -> Any:
    """Return the typed form of a level; None if it needs none. Dotted factors set the parameters in `dotted`."""
    if not isinstance(level, Parameters):
        # accord's own parameters convert what they get
        return _describe_value(level) if reaches_user and has_lost_types(level) else None

    text = format_as_typed(level, without=dotted)
    for value in _list_unconverted_values(level):
        if repr(value) not in text:
            return {"class": name_value_class(type(value)), "plain": text}
    return None if text == str(level) else text


def _list_unconverted_values(level: Parameters) -> list[Any]:
    """Return the parameters of the user's parts whose types a label loses."""
    if not has_own_code(level):
        return []
    values = []
    for part in (level, *(inner for _, inner in walk_named_parts(level))):
        stated = list_changed_parameters(part)
        names = [name for name in type(part).model_fields if name in stated and keeps_given_type(part, name)]
        values += [vars(part)[name] for name in names]
    return [*filter(has_lost_types, values)]


def has_lost_types(value: Any) -> bool:
    """Return whether JSON would give back a value, or one of its items, with another type."""
    if type(value) is list:
        return any(map(has_lost_types, value))
    if type(value) is dict:
        return any(map(has_lost_types, (*value, *value.values())))
    return type(value) is tuple or has_recipe(value) or _is_derived_from_built_in(value)


def _is_derived_from_built_in(value: Any) -> bool:
    is_of_numpy = type(value).__module__ == "numpy"  # these numbers work like Python's
    return isinstance(value, _BUILT_IN) and type(value) not in _BUILT_IN and not is_of_numpy


def _describe_value(value: Any) -> Any:
    if type(value) is list:
        return [*map(_describe_value, value)]
    if type(value) is tuple:
        return {"tuple": [*map(_describe_value, value)]}
    if type(value) is dict:
        return {"dict": [[*map(_describe_value, pair)] for pair in value.items()]}
    if not (has_recipe(value) or _is_derived_from_built_in(value)):
        return level_to_label(value)

    form: dict[str, Any] = {"class": name_value_class(type(value))}
    if isinstance(value, tuple):
        form["plain"] = _describe_value(tuple(value))
    elif isinstance(value, _BUILT_IN):
        form["plain"] = level_to_manifest(value)

    if isinstance(value, Enum) and value.name in type(value).__members__:
        form |= {"recipe": "member", "member": value.name}
    elif isinstance(value, Enum):  # a combination of flags
        form |= {"recipe": "value", "value": level_to_label(value.value)}
    elif has_recipe(value):
        form["recipe"] = "fields"
    return form
