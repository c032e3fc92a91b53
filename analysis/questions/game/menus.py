"""Menus: the strategies among which the parties of each role choose."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from ....agents.bargaining.tactics import Tactic, tactics
from ....agents.conducts import Conduct, conducts
from ....agents.market.traders import Trader, traders
from ....core.errors import ErrorKind, InputError, UnknownNameError, quote_value
from ....core.parameters import get_public_name
from ....experiments.designs.own_levels import import_classes_and_rename_levels
from ....models.scenario import Scenario

__all__ = ["HONEST", "Choice", "Menu", "read_menu"]


class _Kind(NamedTuple):
    """A kind of strategy: the model's parameter that gives it to single parties, its catalogue and its base class."""

    parameter: str
    catalogue: Any
    base: type


_KINDS: Mapping[str, _Kind] = {
    "conduct": _Kind("conduct", conducts, Conduct),
    "tactic": _Kind("tactics", tactics, Tactic),
    "trader": _Kind("traders", traders, Trader),
}


@dataclass(frozen=True)
class Choice:
    """A strategy on a menu.

    `parts` has the conduct, tactic or trader of its players, by the model's parameter, and `text` is their text form.
    `name` is the user's own text, which can also state defaults.
    """

    text: str
    name: str = field(compare=False)
    parts: Mapping[str, Any] = field(compare=False)

    @classmethod
    def of(cls, **parts: Any) -> Choice:
        """Return the strategy with these parts. An honest conduct changes nothing."""
        if "conduct" in parts and not parts["conduct"].lies:
            del parts["conduct"]
        names = [_name_part(name, part) for name, part in parts.items()]
        text = " with ".join(names) or "honest"
        return cls(text, text, parts)


def _name_part(parameter: str, part: Any) -> str:
    """Return the text of a conduct, a tactic or a trader.

    If a tactic or a trader has the same name as a conduct, its text begins with "tactic" or "trader".
    """
    if parameter != "conduct" and get_public_name(type(part)) in conducts:
        kind = parameter.removesuffix("s")  # the parameter is "tactics" or "traders"
        return f"{kind} {part}"
    return str(part)


HONEST = Choice.of()
Menu = dict[str, list[Choice]]
"""The strategies of each role."""


def read_menu(given: Any, scenario: type[Scenario]) -> Menu:
    """Return the menu that a user has written for a class of scenarios. A plain list has the key "*"."""
    strategies_by_role = given if isinstance(given, Mapping) else {"*": given}
    menu = {}
    for role, strategies in strategies_by_role.items():
        if isinstance(strategies, str) or not isinstance(strategies, Sequence) or not strategies:
            raise InputError(
                f"menu={quote_value(given)} must have a list of strategies for each role, such as "
                "{'buyer': ['honest', 'bluff']}"
            )
        entries = import_classes_and_rename_levels(list(strategies))  # an entry can name a class of the user
        choices = [_read_choice(entry, scenario) for entry in entries]
        for choice in choices:
            if choices.count(choice) > 1:
                raise InputError(
                    f"the menu has two strategies with the name {choice.text}", "remove or rename one"
                )
        menu[str(role)] = choices
    if all(len(choices) < 2 for choices in menu.values()):
        raise InputError(
            "the menu leaves nothing to choose", "give one role at least two different strategies"
        )
    return menu


def _read_choice(strategy: Any, scenario: type[Scenario]) -> Choice:
    """Return the choice for one entry of a menu, which can state its kinds, as in {"conduct": "bluff"}."""
    kinds = {name: kind for name, kind in _KINDS.items() if kind.parameter in scenario.model_fields}
    # A mapping with the key "name" describes one part and its parameters. In any other mapping, the keys are kinds.
    if isinstance(strategy, Mapping) and "name" not in strategy:
        unknown = [name for name in strategy if name not in kinds]
        if unknown:
            raise UnknownNameError("part of a strategy", unknown[0], kinds)
        parts = {kinds[name].parameter: kinds[name].catalogue.choose(part) for name, part in strategy.items()}
        return Choice.of(**parts)

    # The entry does not state its kind, so exactly one catalogue must accept it.
    readings = {}  # the part that each kind makes of the entry, by the name of the kind
    errors = []
    for name, kind in kinds.items():
        try:
            part = kind.catalogue.choose(strategy)
            if isinstance(part, kind.base):
                readings[name] = part
        except InputError as error:
            errors.append(error)
    if len(readings) > 1:
        options = " or ".join(f"{{{name!r}: {quote_value(strategy)}}}" for name in readings)
        raise InputError(
            f"the strategy {quote_value(strategy)} is both a {' and a '.join(readings)}", f"write {options}"
        )
    if readings:
        name, part = readings.popitem()
        choice = Choice.of(**{kinds[name].parameter: part})
        return replace(choice, name=strategy.strip()) if isinstance(strategy, str) else choice

    # If a catalogue knows the strategy but refuses its parameters, that error helps more than a list of names.
    for refusal in errors:
        if not isinstance(refusal, UnknownNameError) or refusal.kind == ErrorKind.UNKNOWN_PARAMETER:
            raise refusal
    valid_names = [entry for name in kinds for entry in scenario.choices(name)]
    raise UnknownNameError("strategy", str(strategy).partition("(")[0], valid_names)
