"""The clauses for one fixed setting, with those for the few fields whose parts need words of their own."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.parameters import Parameters
from ...models.bargaining.roles import GivenRoles, RoleAttribute
from ...models.market.strategies import Mix
from ...models.openings.bits import Bits
from ..labels import join_names, plural, share
from ..runs.frames import select_finished_runs
from ..runs.stored_fields import holds_objects
from .clauses import Clause, write_part_clause, write_value_clause
from .factors import (
    find_built_in_fields,
    find_built_in_title,
    is_parameter_of_own_part,
    list_catalogue_names,
    name_factor,
)
from .fixed_values import FixedSetting
from .own_parameters import OwnParameters
from .parts import Part, read_parts, read_parts_of_text
from .plain_values import read_calls, write_plain_value
from .results import name_time
from .title import Title

__all__ = ["find_parts", "join_deeds", "write_clauses", "write_part_clauses"]

_OF_SINGLE_PARTIES = {"tactics": "party", "traders": "trader"}
_SOURCES_OF_OWN_VALUES = ("initial", "trader", "witnesses", "domain")  # one for each kind of model
_TEMPLATE_KEYS = {"client_conduct": "conduct", "server_conduct": "conduct", "server_placement": "placement"}


def find_parts(runs: pd.DataFrame, setting: FixedSetting) -> list[Part]:
    """Return the parts of a setting; empty if it is a plain value, or a parameter of the user."""
    return [_add_own_parameters(part, setting.own_parameters) for part in _read_typed_parts(runs, setting)]


def _add_own_parameters(part: Part, own_parameters: OwnParameters) -> Part:
    values = {} if part.is_built_in else own_parameters.get(part.name, {})
    return part._replace(
        values={**values, **part.values}, stated=list(dict.fromkeys([*part.stated, *values]))
    )


def _read_typed_parts(runs: pd.DataFrame, setting: FixedSetting) -> list[Part]:
    names = list_catalogue_names(runs, setting.name)
    first = setting.values[0]
    has_catalogue = bool(find_built_in_fields(runs, setting.name)) and "." not in setting.name
    if not has_catalogue:
        return []
    typed = setting.typed if isinstance(setting.typed, str) else ""
    if isinstance(first, Parameters):
        texts = setting.assumption.values if setting.assumption else ()
        calls = [call for text in texts for call in read_calls(text)]
        decisive = [parameter for _, named in calls for parameter in named]
        parts = read_parts(setting.values, typed, [*setting.dotted, *decisive])
        is_entry = all(part.party or part.name in names or not part.is_built_in for part in parts)
        if parts or not typed:
            return parts if is_entry or setting.name == "parties" else []  # tables have no catalogue
    is_word = isinstance(first, str) and _is_literal(runs, setting.name)
    text = typed or first
    return read_parts_of_text(text, names) if isinstance(text, str) and not is_word else []


def write_clauses(runs: pd.DataFrame, setting: FixedSetting, users: str = "") -> list[Clause]:
    """Return a clause for a plain value, or one for each part. `users` chooses other templates than the field's."""
    first = setting.values[0]
    explanation = setting.assumption.explanation if setting.assumption else None
    if explanation and explanation.clause:
        return [Clause(explanation.clause)]
    is_constant = len(set(map(str, setting.values))) == 1
    if isinstance(first, Mix):
        return _write_mix_clauses(runs, [value for value in setting.values if isinstance(value, Mix)])
    if isinstance(first, GivenRoles) and is_constant:
        return [Clause(_write_roles(first))]
    if isinstance(first, RoleAttribute) and is_constant:
        attribute = write_plain_value(first.attribute)
        return [Clause(f"the parties' attribute {attribute} decides who is the first party of a session")]
    if isinstance(first, Bits) and is_constant and first.p in (0, 1):
        return [Clause(f"all initial values are {first.p:.0f}")]
    if parts := find_parts(runs, setting):
        return write_part_clauses(runs, setting.name, parts, users)
    if not is_constant and setting.typed == "":
        return []
    value = setting.typed if isinstance(first, Parameters) and setting.typed != "" else first
    if setting.name == "max_steps" and _have_length(runs, value):
        return [Clause(f"runs last {plural(value, name_time(runs).phrase)}")]
    title = find_built_in_title(runs, setting.name)
    if title is None and setting.name == "max_steps":  # every model has it
        title = Title("Step limit")
    if title is None and is_parameter_of_own_part(runs, setting.name):
        return [Clause(f"the {name_factor(runs, setting.name).phrase} is {write_plain_value(value)}")]
    return [write_value_clause(setting.name, title, value)]


def write_part_clauses(
    runs: pd.DataFrame, field: str, parts: Sequence[Part], users: str = "", *, is_singular: bool = False
) -> list[Clause]:
    """Return the clauses for the parts of a field. That of a single party begins with its name."""
    title, step = name_factor(runs, field), name_time(runs).phrase
    key = users or _TEMPLATE_KEYS.get(field, field)
    clauses = []
    for party in dict.fromkeys(part.party for part in parts):
        own = [part for part in parts if part.party == party]
        written = [
            write_part_clause(
                _choose_templates(runs, key, part),
                title,
                part,
                step=step,
                is_singular=is_singular or bool(party),
            )
            for part in own
        ]
        if not party:
            clauses += written
        elif any(clause.is_equation for clause in written):
            clauses += [Clause(f"{clause.text} for “{party}”", is_equation=True) for clause in written]
        else:
            subject = _name_party(party, _OF_SINGLE_PARTIES.get(field, "party"))
            clauses.append(Clause(f"{subject} {join_deeds([clause.text for clause in written])}"))
    for part in parts:
        if (field, part.name, part.is_built_in) == ("domain", "trade", True):
            clauses += _describe_drawn_values(part.values)
    return clauses


def join_deeds(deeds: Sequence[str]) -> str:
    """Return some things that one subject does. Commas separate them unless they are two short ones.

    >>> join_deeds(["are buyers", "bluff"]), join_deeds(["are buyers", "crash and restart"])
    ('are buyers and bluff', 'are buyers, and crash and restart')
    """
    *others, last = deeds
    words = [word for deed in deeds for word in deed.split()]
    is_plain = len(others) == 1 and {"and", "that", "whose"}.isdisjoint(words) and "," not in others[0]
    return join_names(deeds) if is_plain or not others else f"{', '.join(others)}, and {last}"


def _have_length(runs: pd.DataFrame, steps: object) -> bool:
    """Return whether all runs that did not fail made exactly this number of steps."""
    return "steps" in runs and select_finished_runs(runs)["steps"].unique().tolist() == [steps]


def _choose_templates(runs: pd.DataFrame, key: str, part: Part) -> str:
    """Return the key of the templates for a part, which can have another meaning in each model.

    Without witnesses, `spare-witnesses` spares the sender. Without a `value`, each stubborn traitor has its own.
    """
    if not part.is_built_in:
        return key
    if (key, part.name) == ("placement", "spare-witnesses") and not find_built_in_fields(runs, "witnesses"):
        return "sparing the sender"
    if (key, part.name) == ("conduct", "stubborn") and part.values.get("value", "") is None:
        for field in _SOURCES_OF_OWN_VALUES:
            if find_built_in_fields(runs, field):
                return f"stubborn in {field}"
    return key


def _is_literal(runs: pd.DataFrame, field: str) -> bool:
    """Return whether a text is the value of a field itself, and not the name of a part."""
    fields = find_built_in_fields(runs, field)
    return not any(map(holds_objects, fields)) and field not in (*_OF_SINGLE_PARTIES, "parties")


def _name_party(party: str, noun: str) -> str:
    if party == "*":
        return f"every other {noun}"
    return f"{noun} {party}" if party.isdecimal() else f"the {noun} “{party}”"


def _write_roles(roles: GivenRoles) -> str:
    parties_by_role: dict[str, list[str]] = {}
    for party, role in roles.parties:
        parties_by_role.setdefault(role, []).append(_name_party(party, "party"))
    return join_names(
        [
            f"{join_names(parties)} {'has' if len(parties) == 1 else 'have'} the role “{role}”"
            for role, parties in parties_by_role.items()
        ]
    )


def _write_mix_clauses(runs: pd.DataFrame, mixes: Collection[Mix]) -> list[Clause]:
    """Return a clause for each strategy whose share is the same in all mixes."""
    first, *others = (dict(zip(mix.strategies, mix.shares, strict=True)) for mix in mixes)
    clauses = []
    for strategy, size in first.items():
        if all(other.get(strategy) == size for other in others):
            (deed, *_) = write_part_clauses(runs, "traders", read_parts([strategy], "", ()), is_singular=True)
            clauses.append(Clause(f"a share of {share(size)} of the traders {deed.text}"))
    return clauses


def _describe_drawn_values(trade: Mapping[str, Any]) -> list[Clause]:
    drawn = [f"{name}s" for name in ("value", "cost") if trade.get(name, "") is None]
    if not drawn or not {"low", "high"} <= trade.keys():
        return []
    low, high = trade["low"] or 0, 100 if trade["high"] is None else trade["high"]
    return [
        Clause(
            f"{join_names(drawn)} are uniform between {write_plain_value(low)} and {write_plain_value(high)}"
        )
    ]
