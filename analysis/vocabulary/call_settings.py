"""Words for the settings of a society's calls of `spread` and `bargain`."""

from typing import Any

from ...agents.mechanisms import mechanisms
from ...experiments.frames.call_settings import CallSetting, read_call_settings
from ...experiments.result import Result
from ...models.mesa_model.call_settings import (
    DEADLINE,
    ESCROW,
    HEAD_START,
    LIES_USE_CHANNEL,
    MAX_VALUES,
    MECHANISM,
    PRICES,
    RANGE,
    ROUND_LIMIT,
    STEPS,
)
from ..labels import join_names, number, plural
from .clauses import write_part_clause
from .parts import read_parts_of_text
from .plain_values import write_plain_value
from .title import Title

__all__ = ["select_stated_settings", "write_call_clauses", "write_call_value"]

# in the order in which they are stated
_NOUNS = {
    MECHANISM: "the mechanism",
    HEAD_START.name: "the liars' head start",
    LIES_USE_CHANNEL.name: "the channel's effect on lies",
    RANGE: "the public price range",
    ROUND_LIMIT: "the limit of rounds in which a price spreads",
    PRICES.name: "the range of offers",
    STEPS.name: "the grid of offers",
    DEADLINE.name: "the deadline of a bargain",
    ESCROW.name: "the use of escrow",
}
_BARGAIN_DEFAULTS = {default.name: default.value for default in (PRICES, STEPS, DEADLINE, ESCROW)}
_CLAUSES_OF_CONSTANTS = {
    (HEAD_START.name, True): "liars speak one round before the witnesses",
    (HEAD_START.name, False): "liars have no head start",
    (LIES_USE_CHANNEL.name, True): "the channel also affects lies",
    (LIES_USE_CHANNEL.name, False): "lies bypass the channel",
    (PRICES.name, None): "offers lie between the seller's cost and the buyer's value",
    (ESCROW.name, True): "deals use escrow",
    (ESCROW.name, False): "there is no escrow",
}


def select_stated_settings(*results: Result) -> dict[str, CallSetting]:
    """Return the settings that readers need, which are all but those that the sweep varies under their own names."""
    settings = read_call_settings(*results)
    stated = {}
    for name in filter(settings.__contains__, _NOUNS):
        setting = settings[name]
        is_swept = len(setting.values) > 1 and any(_is_factor(result, name, setting) for result in results)
        if not is_swept:
            stated[name] = setting
    return stated


def _is_factor(result: Result, name: str, setting: CallSetting) -> bool:
    """Return whether a setting merely passes on a factor with its name."""
    argument = name.partition(".")[2]
    # the factor `max_steps` limits the steps of the model
    if setting.is_default or argument not in result.factors or name == ROUND_LIMIT:
        return False
    if name == MECHANISM or len(setting.values) > MAX_VALUES:  # the levels cannot be compared
        return True
    levels = set(result.runs[argument].astype(str))
    return levels.issuperset(map(write_call_value, setting.values))


def write_call_value(value: Any) -> str:
    """Return a value as a user would type it.

    >>> write_call_value((0.0, 2.5)), write_call_value(1000)
    ('(0, 2.5)', '1000')
    """
    return f"({value[0]:.12g}, {value[1]:.12g})" if isinstance(value, tuple) else str(value)


def write_call_clauses(result: Result) -> list[str]:
    """Return the clauses of a caption. A setting that passes on a factor already has one.

    The defaults of `bargain` are left to the methods of a report.
    """
    return [
        _write_clause(name, setting.values)
        for name, setting in select_stated_settings(result).items()
        if not _is_factor(result, name, setting) and not _is_default_of_bargain(name, setting)
    ]


def _is_default_of_bargain(name: str, setting: CallSetting) -> bool:
    """Return whether the calls have omitted an argument of `bargain`, and `robustness` has not replaced it."""
    return setting.is_default and name in _BARGAIN_DEFAULTS and setting.values == [_BARGAIN_DEFAULTS[name]]


def _write_clause(name: str, values: list[Any]) -> str:
    if len(values) == 1:
        return _CLAUSES_OF_CONSTANTS.get((name, values[0])) or _write_clause_with_value(name, values[0])
    if name in (MECHANISM, DEADLINE.name) and len(values) <= MAX_VALUES:
        return f"{_NOUNS[name]} is {join_names([*map(write_plain_value, values)], 'or')}"
    return f"{_NOUNS[name]} varies"


def _write_mechanism_clause(text: str) -> str:
    """Return the same words as for `price-ledger`, such as "a price needs a quorum of 2 votes"."""
    parts = read_parts_of_text(text, list(mechanisms))
    if len(parts) != 1:
        return f"the mechanism is {write_plain_value(text)}"
    return write_part_clause("mechanism", Title("Mechanism"), parts[0], step="round").text


def _write_clause_with_value(name: str, value: Any) -> str:
    if name == MECHANISM:
        return _write_mechanism_clause(value)
    if name == ROUND_LIMIT:
        return f"a price spreads for at most {plural(value, 'round')}"
    if name == STEPS.name:
        return f"the range of offers has {plural(value, 'step')}"
    if name == DEADLINE.name:
        return f"a bargain ends after at most {plural(value, 'offer')}"
    if isinstance(value, tuple):
        return f"{_NOUNS[name]} is {number(value[0])} to {number(value[1])}"
    return f"{_NOUNS[name]} is {value}"
