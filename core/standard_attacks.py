"""The shorthands "byzantine" and "weak-spots", which stand for several levels, and the advice if one is misplaced.

No single conduct or placement breaks every protocol that can be broken, so a claim of tolerance needs several. A
scenario lists them in `standard_attacks` and `standard_placements`.
"""

import re
from collections.abc import Sequence

from .catalogue import find_catalogue

__all__ = [
    "BYZANTINE",
    "LATER_ATTACKS",
    "SHORTHANDS",
    "WEAK_SPOTS",
    "explain_misplaced_byzantine",
    "explain_misplaced_shorthand",
    "is_byzantine",
    "is_shorthand",
    "list_models_with_attacks",
]

BYZANTINE = "byzantine"
WEAK_SPOTS = "weak-spots"
SHORTHANDS = {"conduct": BYZANTINE, "placement": WEAK_SPOTS}
"""For each factor, the level that a sweep replaces by the model's standard levels."""
LATER_ATTACKS = frozenset({"drift"})
"""The standard attacks that a stored sweep with "byzantine" can lack. The others count as this word without them."""


def is_shorthand(factor: str, level: object) -> bool:
    """Return whether a level is the shorthand of a factor, with or without capitals."""
    return isinstance(level, str) and level.strip().lower() == SHORTHANDS.get(factor)


def is_byzantine(level: object) -> bool:
    """Return whether a level is the word "byzantine"."""
    return is_shorthand("conduct", level)


def list_models_with_attacks() -> list[str]:
    """Return the names of the built-in models that have standard attacks."""
    return [name for name, model in find_catalogue("model").items() if model.Scenario.standard_attacks]


def explain_misplaced_shorthand(factor: str, levels: Sequence[str], given: object = None) -> str:
    """Return what to write where one level is needed, given the levels for which the factor's shorthand stands.

    If the shorthand is only a part of the `given` text, the advice keeps the rest of this text.
    """
    word = SHORTHANDS[factor]
    if isinstance(given, str) and word in given.lower() and not is_shorthand(factor, given):
        spelt_out = [re.sub(word, level, given, flags=re.IGNORECASE) for level in levels]
        return (
            f"{word} stands for several {factor}s, but one is needed here; choose among these, or give all of them "
            f"to accord.sweep: {factor}={spelt_out}"
        )
    return (
        f"{word} stands for several {factor}s, but one is needed here; use accord.sweep with a plain "
        f'{factor}="{word}" (not named, joined, paired or as a control), or choose among {", ".join(levels)}'
    )


def explain_misplaced_byzantine(attacks: Sequence[str], conducts: Sequence[str], given: object = None) -> str:
    """Return what to write where one conduct is needed, given a model's standard attacks and all its conducts."""
    if attacks:
        return explain_misplaced_shorthand("conduct", attacks, given)
    return (
        f'conduct="{BYZANTINE}" stands for the standard attacks in a sweep of {", ".join(list_models_with_attacks())}, '
        f"but this model has none; choose among {', '.join(conducts)}"
    )
