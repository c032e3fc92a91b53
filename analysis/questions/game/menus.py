"""Menus: the strategies among which the parties of each role choose."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ....agents.bargaining.tactics import Tactic, tactics
from ....agents.conducts import Conduct, conducts
from ....agents.market.traders import Trader, traders
from ....core.errors import InputError, UnknownNameError, quote_value
from ....core.parameters import get_public_name
from ....experiments.user_code.own_parts import import_classes_and_rename_levels
from ....models.scenario import Scenario

__all__ = ["HONEST", "Choice", "Menu", "read_menu"]

_KINDS: Mapping[str, tuple[str, Any, type]] = {
    "conduct": ("conduct", conducts, Conduct),
    "tactic": ("tactics", tactics, Tactic),
    "trader": ("traders", traders, Trader),
}
"""For each kind of strategy: the parameter that gives it to single parties, its catalogue and its base class."""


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
    def of(cls, **parts: Any) -> "Choice":
        """Return the strategy with these parts. An honest conduct changes nothing."""
        if "conduct" in parts and not parts["conduct"].lies:
            del parts["conduct"]
        names = [_name_part(name, part) for name, part in parts.items()]
        text = " with ".join(names) or "honest"
        return cls(text, text, parts)


def _name_part(parameter: str, part: Any) -> str:
    """Return the text of a part. A tactic or a trader with the name of a conduct also gets the word for its kind."""
    if parameter != "conduct" and get_public_name(type(part)) in conducts:
        return f"{parameter.rstrip('s')} {part}"
    return str(part)


HONEST = Choice.of()
Menu = dict[str, list[Choice]]
"""The strategies of each role."""


def read_menu(given: Any, scenario: type[Scenario]) -> Menu:
    """Return the menu that a user has written for a class of scenarios. A plain list has the key "*"."""
    lists = given if isinstance(given, Mapping) else {"*": given}
    menu = {}
    for role, listed in lists.items():
        if isinstance(listed, str) or not isinstance(listed, Sequence) or not listed:
            raise InputError(
                f"menu={quote_value(given)} must have a list of strategies for each role, such as "
                "{'buyer': ['honest', 'bluff']}"
            )
        choices = [_choice(strategy, scenario) for strategy in import_classes_and_rename_levels([*listed])]
        for choice in choices:
            if choices.count(choice) > 1:
                raise InputError(
                    f"the menu has two strategies with the name {choice.text}; remove or rename one"
                )
        menu[str(role)] = choices
    if all(len(choices) < 2 for choices in menu.values()):
        raise InputError("the menu leaves nothing to choose; give one role at least two different strategies")
    return menu


def _choice(strategy: Any, scenario: type[Scenario]) -> Choice:
    kinds = {kind: entry for kind, entry in _KINDS.items() if entry[0] in scenario.model_fields}
    if isinstance(strategy, Mapping) and "name" not in strategy:
        unknown = [kind for kind in strategy if kind not in kinds]
        if unknown:
            raise UnknownNameError("part of a strategy", unknown[0], kinds)
        return Choice.of(**{kinds[kind][0]: kinds[kind][1].choose(part) for kind, part in strategy.items()})

    readings = {}
    errors = []
    for kind, (_, catalogue, base) in kinds.items():
        try:
            part = catalogue.choose(strategy)
            if isinstance(part, base):
                readings[kind] = part
        except InputError as error:
            errors.append(error)
    if len(readings) > 1:
        options = " or ".join(f"{{{kind!r}: {quote_value(strategy)}}}" for kind in readings)
        raise InputError(
            f"the strategy {quote_value(strategy)} is both a {' and a '.join(readings)}; write {options}"
        )
    if readings:
        kind, part = readings.popitem()
        choice = Choice.of(**{kinds[kind][0]: part})
        return replace(choice, name=strategy.strip()) if isinstance(strategy, str) else choice

    for problem in errors:
        if not isinstance(problem, UnknownNameError) or "parameter" in str(problem).partition(";")[0]:
            raise problem
    names = [name for kind in kinds for name in scenario.choices(kind)]
    raise UnknownNameError("strategy", str(strategy).partition("(")[0], names)
