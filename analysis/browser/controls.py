"""Controls: the inputs on a model's page, derived from the fields of its Scenario.

Some fields contain a part, which is an object with its own parameters, such as the network. A control sets a field of
the scenario or a parameter of a part (`network.n`). The definition of this field or parameter gives the
bounds, the choices and the help text. It also validates the input.
"""

import dataclasses
import re
from collections.abc import Iterator, Mapping
from itertools import islice
from types import NoneType
from typing import Any, Literal, get_args, get_origin

from pydantic.fields import FieldInfo

from ...agents.conducts import Conduct
from ...core.by_party import PerParty
from ...core.errors import InputError, UnknownNameError, place_error_in_field
from ...core.fields import BOUNDS, bounds, form, list_entry_names
from ...core.parameters import Parameters, get_name_for_errors, get_public_name
from ...core.text_form import text_to_value, written
from ...models.catalogue.price_ledger import PriceLedger
from ...models.dissemination.lies import check_lie_parameters
from ...models.market.scenario import MarketScenario
from ...models.scenario import Scenario
from ...models.shares import RIVALS
from .traitor_settings import choose_acting_conduct, drop_named_nodes

__all__ = ["Control", "changed", "controls", "find_implied_edits", "with_needs"]

_MAX_SLIDER_RANGE = 200  # longest range of a slider; on longer ones, a value would be hard to reach
_MAX_TRIES = 50  # largest number of scenarios that a change tries
_KIND_BY_ANNOTATION = {
    bool: "switch",
    int: "whole",
    float: "number",
    int | float: "number",
    float | None: "number",
}


@dataclasses.dataclass(frozen=True)
class Control:
    """An input for one parameter.

    Parameters
    ----------
    path
        The name of the field. Parameters of a part have a dotted name ("network.n").
    kind
        "part" (an entry of a catalogue), "choice" (one of a few words), "switch" (true or false), "whole" (a whole
        number), "number" or "text".
    value
        The current value as text. If the parameters of a part have their own controls, this is only the name of the
        part. Joined parts ("exponential(mean=2) + loss(p=0.1)") and parts inside a part have a single control.
    help
        The meaning of the parameter, with its unit and bounds.
    choices
        The possible values of a part or a choice.
    ends
        The smallest and the largest value of a number, if it has both and the range is short enough for a slider.
    about
        What the chosen part does, in one sentence.
    label, words
        The title of the setting, and the words for each of its choices. `menus.name_controls` adds them.
    """

    path: str
    kind: str
    value: str
    help: str
    choices: tuple[str, ...] = ()
    ends: tuple[float, float] | None = None
    about: str = ""
    label: str = ""
    words: Mapping[str, str] = dataclasses.field(default_factory=dict)

    @property
    def owner(self) -> str:
        """The field that contains the part with this parameter. It is empty for a field of the scenario itself."""
        return self.path.rpartition(".")[0]


def controls(scenario: Scenario) -> list[Control]:
    """Return the controls in the order of the scenario. Parameters follow their part, and `max_steps` is last.

    >>> from accord.models import Averaging
    >>> [control.path for control in controls(Averaging.Scenario(network="ring"))][:3]
    ['network', 'network.n', 'rule']
    """
    refused = {f"conduct.{name}" for name in _list_refused_parameters(scenario)}
    offered = (control for control in _build_controls(scenario, "") if control.path not in refused)
    # The fields that all scenarios have move to the end. The sort is stable.
    return sorted(offered, key=lambda control: control.path in Scenario.model_fields)


def _list_refused_parameters(scenario: Scenario) -> list[str]:
    """Return the parameters of the conduct that only other models accept."""
    conduct = getattr(scenario, "conduct", None)
    if isinstance(scenario, MarketScenario) or not isinstance(conduct, Conduct):
        return []
    refused = [*conduct.in_markets_only]
    if isinstance(scenario, PriceLedger.Scenario):
        for name in type(conduct).model_fields:
            try:
                # The check refuses a parameter that differs from its default, so any other value serves as a test.
                check_lie_parameters(conduct.model_copy(update={name: "another value"}))
            except InputError:
                refused.append(name)
    return refused


def changed(scenario: Scenario, edits: Mapping[str, str]) -> Scenario:
    """Return the scenario after the user has typed new values into some controls.

    An invalid value raises InputError. The message has one line with the field, the value and the reason.
    """
    return _apply_edits(scenario, {**find_implied_edits(scenario, edits), **edits})


def find_implied_edits(scenario: Scenario, edits: Mapping[str, str]) -> dict[str, str]:
    """Return the settings that follow from edits: named nodes are dropped, and new traitors get a conduct that acts."""
    implied = drop_named_nodes(scenario, edits)
    changes_traitors = not RIVALS.keys().isdisjoint(edits)  # the keys are "traitors" and "traitor_share"
    if changes_traitors:
        implied |= choose_acting_conduct(_apply_edits(scenario, {**implied, **edits}))
    return implied


def _apply_edits(scenario: Scenario, edits: Mapping[str, str]) -> Scenario:
    """Return a new scenario with the typed texts, which are given by the paths of their controls."""
    fields = type(scenario).model_fields
    unknown = next((path for path in edits if path.partition(".")[0] not in fields), None)
    if unknown is not None:
        raise UnknownNameError.of_parameter(get_name_for_errors(type(scenario)), unknown, fields)

    # The arguments begin as those that create the present scenario.
    arguments = scenario.as_given_for(edits) | scenario._collect_held_defaults(edits)
    for path, text in edits.items():
        field, _, parameter = path.partition(".")
        value = arguments.get(field, getattr(scenario, field))
        keeps_part = field not in edits
        if parameter and keeps_part and isinstance(value, Parameters):
            try:
                arguments[field] = value.but(**{parameter: text_to_value(text)})
            except InputError as error:
                raise place_error_in_field(error, field) from None
        elif path in fields and _is_choice(fields[path], text):
            arguments[path] = text  # the word "none" can be a choice, and then does not mean None
        else:
            arguments[path] = text_to_value(text)
    return type(scenario)(**arguments)


def _is_choice(info: FieldInfo, text: str) -> bool:
    """Return whether a field accepts only a few words, and the text is one of them."""
    kind, choices = _choose_control_kind(info)
    return kind == "choice" and text in choices


def with_needs(scenario: Scenario, edits: Mapping[str, str]) -> tuple[Scenario, dict[str, str]]:
    """Return the `changed` scenario, and the fewest other settings that the edits need. The edits themselves stay."""
    # Each try is a dict of further settings. If it fails, each fix for its error gives a new try.
    tries: list[dict[str, str]] = [{}]
    errors = []
    for needed in islice(tries, _MAX_TRIES):  # the list grows, so that this is a breadth-first search
        try:
            other_settings = needed | find_implied_edits(scenario, {**needed, **edits})
            return _apply_edits(scenario, {**other_settings, **edits}), other_settings
        except InputError as error:
            errors.append(error)

        for path, text in _suggest_fixes(scenario, errors[-1], edits, needed):
            next_try = {**needed, path: text}
            if next_try not in tries:
                tries.append(next_try)
    raise errors[0]  # the error of the edits themselves, without further settings


def _do_paths_overlap(first: str, second: str) -> bool:
    """Return whether two paths are equal, or one is a component of the other, as "network" is of "network.n"."""
    return first == second or second in first.split(".") or first in second.split(".")


def _suggest_fixes(
    scenario: Scenario, refusal: InputError, edits: Mapping[str, str], needed: Mapping[str, str]
) -> Iterator[tuple[str, str]]:
    """Yield settings that may avoid an error, each as a path and a text. None of them undoes an edit.

    These are the changes that the error advises. If it advises no other settings than those that are already
    `needed`, the defaults of parts follow.
    """

    def is_possible(path: str) -> bool:
        field, _, _ = path.partition(".")
        overlaps_edit = any(_do_paths_overlap(path, edited_path) for edited_path in edits)
        return field in type(scenario).model_fields and not overlaps_edit

    for error in refusal.list_errors():
        advised = [(path, text) for path, text in error.changes if is_possible(path)]
        yield from advised
        if all(path in needed for path, _ in advised):
            yield from ((path, text) for path, text in _list_resets(scenario, error) if is_possible(path))


def _list_resets(scenario: Scenario, error: InputError) -> Iterator[tuple[str, str]]:
    """Yield the refused part with its default. If the error names no setting, any part can be the cause."""
    refused_field, _, _ = error.setting.partition(".")
    for field in type(scenario).model_fields:
        value = getattr(scenario, field)
        if refused_field in ("", field) and isinstance(value, Parameters):
            default = str(scenario.default_of(field))
            if default != str(value):  # typing the present value would only hide the error
                yield field, default


def _build_controls(owner: Parameters, prefix: str) -> Iterator[Control]:
    """Yield the controls of a scenario, or of a part whose paths begin with a prefix such as "network."."""
    for field, info in type(owner).model_fields.items():
        value = vars(owner)[field]
        kind, choices = _choose_control_kind(info)
        if isinstance(owner, Scenario):
            choices = owner.choices(field) or choices
            is_optional_flag = info.annotation == (bool | None)
            if is_optional_flag and value is not None:
                kind = "switch"
        if isinstance(value, PerParty):  # a list of choices or a field for numbers cannot show it
            kind, choices = "text", ()

        # The parameters of a part get their own controls, unless it is joined with + or lies inside another part.
        is_single_part = kind == "part" and isinstance(value, Parameters) and value.joined == (value,)
        has_own_controls = is_single_part and not prefix
        if has_own_controls:
            text = get_public_name(type(value))
            first_paragraph, _, _ = (type(value).__doc__ or "").partition("\n\n")
            about = " ".join(first_paragraph.split())
        else:
            text = written(value)
            about = ""
        ends = None if kind == "text" else _find_slider_ends(owner, field, info)
        yield Control(prefix + field, kind, text, _write_help(info), choices, ends, about.rstrip("."))
        if has_own_controls:
            yield from _build_controls(value, f"{field}.")


def _find_slider_ends(owner: Parameters, field: str, info: FieldInfo) -> tuple[float, float] | None:
    """Return the ends of a slider for a number, or None if it has no slider."""
    # pydantic calls the lower bounds "ge" and "gt", and the upper bounds "le" and "lt".
    limits: dict[str, Any] = {}
    for constraint in info.metadata:
        limits |= {name: getattr(constraint, name) for name in BOUNDS if hasattr(constraint, name)}
    least = limits.get("ge", limits.get("gt"))
    most = limits.get("le", limits.get("lt"))

    size = getattr(getattr(owner, "network", None), "size", None)
    if field == "traitors" and size:
        nodes, _ = size
        most = nodes - 2  # at least two nodes stay honest
    if least is None or most is None or not 0 < most - least <= _MAX_SLIDER_RANGE:
        return None
    return float(least), float(most)


def _choose_control_kind(info: FieldInfo) -> tuple[str, tuple[str, ...]]:
    """Return the kind of control for a field, and its choices."""
    if list_entry_names(info):
        return "part", list_entry_names(info)
    annotation: Any = info.annotation
    # A choice is a Literal, or a union of Literals and perhaps None. `form` joins its words with " | ".
    if get_origin(annotation) is Literal:
        members = [annotation]
    else:
        members = [member for member in get_args(annotation) if member is not NoneType]
    if members and all(get_origin(member) is Literal for member in members):
        return "choice", tuple(form(annotation).split(" | "))
    return _KIND_BY_ANNOTATION.get(annotation, "text"), ()


def _write_help(info: FieldInfo) -> str:
    """Return the meaning of a field and its bounds. A field without a description has only its bounds."""
    if not info.description:
        return ", ".join(bounds(info))
    limits = bounds(info)
    if NoneType in get_args(info.annotation):
        limits = [*limits, "or none"]
    meaning = re.sub("; [Nn]one:", "; if not set:", info.description.rstrip("."))
    return f"{meaning} ({', '.join(limits)})" if limits else meaning
