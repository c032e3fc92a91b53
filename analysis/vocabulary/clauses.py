"""One fixed setting as a clause of a sentence, such as "messages are lost with probability 0.05".

Only accord's own titles and parts have wordings that fit a sentence. Any other setting becomes an equation, such as
"names = 1", which is correct whatever the name means.
"""

import re
from collections.abc import Collection, Mapping
from numbers import Real
from string import Formatter
from typing import Any, NamedTuple

from ...core.parameters import Parameters
from ..labels import join_names
from .clause_templates import (
    DECISIVE_CLAUSES,
    TEMPLATES_OF_PARAMETERS,
    TEMPLATES_OF_PARTS,
    TEMPLATES_OF_VALUES,
)
from .factors import read_parameter_title
from .levels import name_none
from .parts import Part, read_parts, read_parts_of_text
from .plain_values import add_article, read_attribute_name, write_plain_value
from .text_forms import name_own_part, name_parameter, write_text_form
from .title import Title, lower_first_word

__all__ = [
    "Clause",
    "add_unit",
    "list_placed_parameters",
    "name_part",
    "write_decisive_clause",
    "write_part_clause",
    "write_value_clause",
]

_OPTIONAL_PASSAGE = re.compile(r"\[(\??)([^][|<>]*(?:<[^<>]*>[^][|<>]*)*)\|?([^][]*)\]")
_BY_NUMBER = re.compile(r"<([^<>|]*)\|([^<>]*)>")
_MAX_LISTED_NODES = 20


class Clause(NamedTuple):
    """The words for a setting. An equation, such as "n = 5", cannot stand alone in a sentence."""

    text: str
    is_equation: bool = False


class _Words(NamedTuple):
    """A value in a template, which `clause_templates` describes."""

    value: Any
    text: str
    step: str = "step"

    def __format__(self, form: str) -> str:
        if form == "a":
            return add_article(self.text)
        if form == "nodes":
            return _name_nodes(self.value)
        if form == "groups":
            return _name_groups(self.value)
        if form == "own":
            attribute = read_attribute_name(self.value)
            return f"the amount in its attribute “{attribute}”" if attribute else self.text
        noun = self.step if form == "step" else form
        return f"{self.text} {noun}{'' if self.value == 1 else 's'}" if noun else self.text


def write_part_clause(
    field: str, title: Title, part: Part, *, step: str, is_singular: bool = False
) -> Clause:
    """Return the clause for a part. `step` is the unit of time, and `is_singular` says that one party has the part.

    >>> crash = Part("crash", True, {"at": 1.0, "reach": 0.5}, ["at", "reach"])
    >>> write_part_clause("conduct", Title("Conduct"), crash, step="round").text
    'crash after 1 round (reach = 0.5)'
    >>> write_part_clause("institution", Title("Institution"), Part("english", True, {}, []), step="").text
    'trade takes place in an English auction'
    >>> write_part_clause("engine", Title("Engine"), Part("mine", False, {"k": 2}, ["k"]), step="")
    Clause(text='engine = “mine” (k = 2)', is_equation=True)
    """
    template = _find_part_template(field, part)
    is_equation = not template
    template = _choose_passages(template or "{name}", part)
    template = _BY_NUMBER.sub(r"\2" if is_singular else r"\1", template)

    words = _list_words(part, step)
    if field == "network" and "of" in part.values:
        words["of"] = _Words(None, _name_inner_network(part.values["of"], title, step))
    text = template.format_map(words) + _write_other_parameters(part, _list_fields(template))
    return Clause(f"{title.phrase} = {text}" if is_equation else text, is_equation)


def list_placed_parameters(field: str, part: Part) -> set[str]:
    """Return the parameters of a part that its clause has even if they are not stated."""
    return _list_fields(_choose_passages(_find_part_template(field, part), part))


def write_decisive_clause(part: Part, shown: Collection[str]) -> str:
    """Return a clause with the decisive parameter of a compared part; empty if it is unknown or `shown` anyway."""
    template = DECISIVE_CLAUSES.get(part.name, "") if part.is_built_in else ""
    fields = _list_fields(template)
    known = {parameter for parameter, value in part.values.items() if value is not None}
    if not template or not fields <= known:
        return ""
    others = _write_other_parameters(part, {*fields, *shown})
    is_news = bool(others) or fields.isdisjoint(shown)
    return template.format_map(_list_words(part, "step")) + others if is_news else ""


def write_value_clause(name: str, title: Title | None, value: Any) -> Clause:
    """Return the clause for a setting that is no part. It has a `title` only if accord has declared one.

    >>> write_value_clause("keys", Title("Number of keys"), 5).text
    'there are 5 keys'
    >>> write_value_clause("deadline", Title("Deadline", "rounds"), 20).text
    'the deadline is 20 rounds'
    >>> write_value_clause("names", None, 1)
    Clause(text='names = 1', is_equation=True)
    """
    words = write_plain_value(value, name.rpartition(".")[2])
    if title is None:
        return Clause(f"{name_parameter(name).replace('.', ' ')} = {words}", is_equation=True)
    if template := _find_value_template(TEMPLATES_OF_VALUES.get(title.words, {}), value):
        return Clause(template.format(value=_Words(value, words)))
    if value is None:
        return _write_none_clause(title, name_none(name.rpartition(".")[2]))
    if isinstance(value, bool):
        return Clause(_write_option_clause(title, is_on=value))
    if not isinstance(value, Real):
        return Clause(f"{title.phrase} = {words}", is_equation=True)

    counted = title.words.removeprefix("Number of ")
    if counted != title.words and value != 1:
        return Clause(f"there are {words} {counted}")
    return Clause(f"the {title.phrase} is {add_unit(value, title.unit)}")


def name_part(name: str) -> str:
    """Return the words for a built-in part within a sentence. Only proper names keep their capitals."""
    return lower_first_word(write_text_form(name, [name]))


def _find_part_template(field: str, part: Part) -> str:
    templates = TEMPLATES_OF_PARTS.get(field, {})
    return (templates.get(part.name) if part.is_built_in else None) or templates.get("", "")


def _choose_passages(template: str, part: Part) -> str:
    """Resolve the square brackets of a template."""
    known = {"name", "step", *(parameter for parameter, value in part.values.items() if value is not None)}

    def choose_passage(passage: re.Match[str]) -> str:
        needs_setting, first, second = passage.groups()
        fields = _list_fields(first)
        is_wanted = not needs_setting or not fields.isdisjoint(part.stated)
        return first if is_wanted and fields <= known else second

    return _OPTIONAL_PASSAGE.sub(choose_passage, template)


def _list_fields(template: str) -> set[str]:
    return {field for _, field, _, _ in Formatter().parse(template) if field}


def _list_words(part: Part, step: str) -> dict[str, _Words]:
    words = {name: _Words(value, write_plain_value(value, name), step) for name, value in part.values.items()}
    name = name_part(part.name) if part.is_built_in else f"“{name_own_part(part.name)}”"
    return words | {"name": _Words(None, name), "step": _Words(None, step)}


def _name_inner_network(network: Parameters | str, title: Title, step: str) -> str:
    if isinstance(network, Parameters):
        parts = read_parts([network], "", ())
    else:
        parts = read_parts_of_text(network, [network.partition("(")[0]])
    if not parts:
        return write_plain_value(network)
    return write_part_clause("network", title, parts[0], step=step).text


def _write_other_parameters(part: Part, placed: Collection[str]) -> str:
    """Return the stated parameters that a template has not `placed`, as in " (timeout = 8 rounds)"."""
    equations = []
    for parameter in part.stated:
        if parameter in placed:
            continue
        value = part.values[parameter]
        title = read_parameter_title(part.kind, parameter)
        if title and part.is_built_in and (clause := _write_parameter_clause(title, value)):
            equations.append(clause)
            continue
        if value is None and part.is_built_in:
            words = name_none(parameter).lower()
        elif title and isinstance(value, Real) and not isinstance(value, bool):
            words = add_unit(value, title.unit)
        else:
            words = write_plain_value(value, parameter)
        equations.append(f"{title.phrase if title else name_parameter(parameter)} = {words}")
    return f" ({', '.join(equations)})" if equations else ""


def _write_parameter_clause(title: Title, value: Any) -> str:
    """Return the words for a parameter of a built-in part; empty if an equation suits it."""
    if template := _find_value_template(TEMPLATES_OF_PARAMETERS.get(title.words, {}), value):
        return template.format(value=_Words(value, write_plain_value(value)))
    return _write_option_clause(title, is_on=value) if isinstance(value, bool) else ""


def _write_option_clause(title: Title, *, is_on: bool) -> str:
    return f"the option “{title.words}” is {'on' if is_on else 'off'}"


def _find_value_template(templates: Mapping[object, str], value: Any) -> str:
    if isinstance(value, list | tuple):
        return templates.get(list, "")
    if not isinstance(value, str | Real | None):
        return ""
    return templates.get(value) or (templates.get("", "") if isinstance(value, Real) else "")


def _write_none_clause(title: Title, meaning: str) -> Clause:
    is_plural = title.words.endswith("s") and " " not in title.words
    if meaning == "None" and not is_plural:
        return Clause(f"there is no {title.phrase}")
    return Clause(f"{title.phrase} = {meaning.lower()}", is_equation=True)


def add_unit(value: Real | float, unit: str) -> str:
    """Return a text such as "1 round", "0.1 of the value" or "0.2 per period"."""
    words = write_plain_value(value)
    if unit.startswith("share of "):
        return f"{words} of the {unit.removeprefix('share of ')}"
    if unit in ("", "utility"):
        return words
    noun, per, rest = unit.partition(" per ")
    return f"{words} {noun.removesuffix('s') if value == 1 else noun}{per}{rest}"


def _name_groups(groups: Any) -> str:
    """Return words such as "one group has nodes 0 and 1, another has any other nodes"."""
    first, *others = [*map(_name_nodes, groups), "any other nodes"]
    return ", ".join([f"one group has {first}", *(f"another has {nodes}" for nodes in others)])


def _name_nodes(nodes: Any) -> str:
    if not isinstance(nodes, list | tuple) or not nodes:
        return f"the nodes {write_plain_value(nodes)}"
    if len(nodes) > _MAX_LISTED_NODES:
        return f"{len(nodes):,} given nodes"
    return f"{'node' if len(nodes) == 1 else 'nodes'} {join_names([*map(write_plain_value, nodes)])}"
