"""The variants of a society that replace a default of `spread` or `bargain`, wherever its calls omit the argument."""

from collections.abc import Iterator, Sequence

from ...experiments.frames.call_settings import read_call_settings
from ...experiments.result import Result
from ...models.mesa_model.call_settings import (
    DEADLINE,
    ESCROW,
    HEAD_START,
    LIES_USE_CHANNEL,
    PRICES,
    STEPS,
    WIDER_ZONE,
)
from .changes import Variant
from .original import Setting

__all__ = ["build_call_variants", "describe_call_variant", "format_call", "list_call_alternatives"]

_ALTERNATIVES = (
    (HEAD_START.name, False),
    (LIES_USE_CHANNEL.name, False),
    (PRICES.name, WIDER_ZONE),
    (STEPS.name, 1000),
    (DEADLINE.name, 101),  # the other agent makes the last offer
    (DEADLINE.name, 1000),
    (ESCROW.name, False),
)


def list_call_alternatives(result: Result) -> list[tuple[str, object]]:
    """Return the name and another value of each setting that some run has left at its default where it could matter."""
    omitted = {name for name, setting in read_call_settings(result).items() if setting.is_default}
    return [(name, value) for name, value in _ALTERNATIVES if name in omitted]


def build_call_variants(result: Result, settings: Sequence[Setting]) -> Iterator[Variant]:
    """Yield a variant for each alternative. It repeats all settings, as further replicates can make further calls."""
    levels = {position: setting.levels for position, setting in enumerate(settings)}
    for name, value in list_call_alternatives(result):
        # the label also stands in place of a parameter, since no parameter of the model changes
        label = format_call(name, value)
        yield Variant(label, label, levels, is_declared=True, call_defaults={name: value})


def format_call(name: str, value: object) -> str:
    """Return a setting as a call.

    >>> format_call("bargain.deadline", 101)
    'bargain(deadline=101)'
    """
    call, _, argument = name.partition(".")
    return f"{call}({argument}={value})"


def describe_call_variant(variant: Variant) -> list[str]:
    """Return a remark if the label of a variant does not explain itself."""
    if variant.call_defaults.get(PRICES.name) == WIDER_ZONE:
        return ["offers can leave the zone from the cost to the value by its width on each side"]
    return []
