"""The note "Not varied": the parameters that can affect the runs, but were neither typed nor tested."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields, is_dataclass
from typing import Any, Literal, NamedTuple, get_args, get_origin

from pydantic import BaseModel

from ...agents.conducts._several import Several
from ...agents.party.parts import Agents
from ...core.errors import InputError, shorten_text
from ...core.parameters import Parameters, get_public_name
from ...core.settings_objects import is_settings_object, read_entries
from ...experiments.designs.levels import level_to_label
from ...experiments.user_code.stored_files import without_folders
from ...models.shares import RIVALS, SHARE
from .changes import Variant, change_levels, has_effect
from .original import Original, Setting

__all__ = ["list_unvaried_defaults"]

_SEEDS = ("seed", "rng", "model_seed", "random_seed", "random_state")
_LIMITS = ("max_steps", "max_events", "allow_below_bound", "allow_unstable")
_OTHER_SPELLINGS = (SHARE, "parties", "traders", "tactics")  # if unused, other parameters say the same
_MAX_DEPTH = 8  # a user's object can contain itself
_MAX_VALUES = 3


class _Field(NamedTuple):
    """A parameter of a scenario or of one of its parts. For the `path` "rule.f", the `owner` is the rule."""

    path: str
    owner: Any
    value: Any

    @property
    def name(self) -> str:
        """The name of the field in its owner."""
        return self.path.rpartition(".")[2]

    @property
    def key(self) -> tuple[str, type]:
        """What identifies the field across settings. Two kinds of rules can each have their own "rule.f"."""
        return self.path, type(self.owner)


def list_unvaried_defaults(original: Original, variants: Sequence[Variant]) -> list[str]:
    """Return texts such as "conduct.share=0.3". A default that differs between settings has several values."""
    found = [(setting, field) for setting in original.settings for field in _walk_fields(setting.scenario)]
    # the levels "quorum" and "quorum(size=3)" vary the size, although only one of them names it
    typed = {field.key for setting, field in found if _is_typed(setting, field)}
    tested = {path for variant in variants for path in _list_tested_paths(original, variant)}

    texts_by_path: dict[str, list[str]] = {}
    for setting, field in found:
        if field.key in typed or field.path in tested or _is_technical(field):
            continue
        text = _format_default(original, setting, field)
        if text not in texts_by_path.get(field.path, ()) and _can_affect_runs(original, setting, field):
            texts_by_path.setdefault(field.path, []).append(text)
    return [f"{path}={_join_values(texts)}" for path, texts in sorted(texts_by_path.items())]


def _list_tested_paths(original: Original, variant: Variant) -> Iterator[str]:
    """Yield the parameter of a variant, and its changed fields. ``initial="bits(p=1)"`` also tests `initial.p`."""
    yield variant.parameter
    for position, levels in variant.levels.items():
        former = {field.key: field.value for field in _walk_fields(original.settings[position].scenario)}
        for field in _walk_fields(original.build_scenario(levels)):
            is_comparable = field.path.startswith(f"{variant.parameter}.") and field.key in former
            if is_comparable and level_to_label(field.value) != level_to_label(former[field.key]):
                yield field.path


def _walk_fields(owner: Any, prefix: str = "") -> Iterator[_Field]:
    """Yield the fields at all depths. A user's settings object is represented by its entries alone."""
    for name, value in read_entries(owner).items():
        path = f"{prefix}{name}"
        if not is_settings_object(value):
            yield _Field(path, owner, value)
        elif path.count(".") < _MAX_DEPTH:
            yield from _walk_fields(value, f"{path}.")

        if _is_named_part(value):
            for part in value.joined:
                yield from _walk_fields(part, f"{path}.")


def _is_named_part(value: object) -> bool:
    """Return whether a value is written as a name with parameters, unlike a graph or a mix of strategies."""
    parts = value.joined if isinstance(value, Parameters) else ()
    return bool(parts) and all(type(part).__str__ is Parameters.__str__ for part in parts)


def _is_technical(field: _Field) -> bool:
    if isinstance(field.owner, Parameters) and "sha256" in vars(field.owner):
        return True  # the field says how a file is read
    if isinstance(field.owner, Agents) and field.name == "only":
        return True  # the field divides the nodes among several classes
    if field.path in _OTHER_SPELLINGS:
        return str(field.value) in ("None", "{}")
    return field.name in (*_SEEDS, *_LIMITS)


def _is_typed(setting: Setting, field: _Field) -> bool:
    levels = setting.levels
    if field.path in levels or RIVALS.get(field.path) in levels:
        return True
    if isinstance(levels.get("conduct"), Several) and field.path.partition(".")[0] in (
        "traitors",
        "placement",
    ):
        return True  # a conduct for each party also chooses the traitors
    if "network.n" in levels and field.name in getattr(field.owner, "size_parameters", ()):
        return True
    if not any(field.path.startswith(f"{factor}.") for factor in levels):
        return False

    if isinstance(field.owner, Parameters):
        return field.name in field.owner.model_fields_set or setting.is_in_label(field.path)
    defaults = _read_class_defaults(field.owner)
    return field.name not in defaults or level_to_label(defaults[field.name]) != level_to_label(field.value)


def _read_class_defaults(settings: Any) -> Mapping[str, Any]:
    """Return the defaults of a pydantic model, a dataclass or a named tuple. A dict has none."""
    if isinstance(settings, BaseModel):
        return {name: info.default for name, info in type(settings).model_fields.items()}
    if is_dataclass(settings):
        return {field.name: field.default for field in fields(settings)}
    return getattr(type(settings), "_field_defaults", {})


def _can_affect_runs(original: Original, setting: Setting, field: _Field) -> bool:
    """Return False if the model declares that a field is unused, or would warn that another value has no effect."""
    scenario = setting.scenario
    if not original.model.reported_assumptions.can_affect_runs(field.path.partition(".")[0], scenario, ()):
        return False
    if field.name not in (*scenario.sometimes_idle, *scenario.idle_in_baselines):
        return True

    try:
        levels = change_levels(original, setting, field.path, _choose_other_value(field))
    except InputError:
        return True
    return has_effect(original, field.name, levels)


def _choose_other_value(field: _Field) -> object:
    """Return another truth value, number or option. Any other kind of value stays as it is."""
    if isinstance(field.value, bool):
        return not field.value
    if isinstance(field.value, int):
        return field.value + 1
    if isinstance(field.value, float):
        return field.value / 2

    info = getattr(type(field.owner), "model_fields", {}).get(field.name)
    options = get_args(info.annotation) if info and get_origin(info.annotation) is Literal else ()
    return next((option for option in options if option != field.value), field.value)


def _format_default(original: Original, setting: Setting, field: _Field) -> str:
    value = field.value
    if field.owner is setting.scenario:
        value = original.model.reported_assumptions.read_value(field.path, setting.scenario)

    if _is_named_part(value):  # its parameters are listed separately
        return " + ".join(get_public_name(type(part)) for part in value.joined)
    if isinstance(value, float):
        return f"{value:.12g}"
    return shorten_text(without_folders(str(level_to_label(value))))


def _join_values(texts: list[str]) -> str:
    shown = " or ".join(texts[:_MAX_VALUES])
    return f"{shown} or others" if len(texts) > _MAX_VALUES else shown
