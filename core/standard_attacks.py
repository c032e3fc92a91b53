"""The word "byzantine", which stands for a model's standard attacks, and the advice if it is in the wrong place.

No single conduct breaks every protocol that can be broken, so a claim of tolerance needs several. A scenario lists them
in `standard_attacks`.
"""

from collections.abc import Sequence

from .catalogue import find_catalogue

__all__ = [
    "BYZANTINE",
    "explain_misplaced_byzantine",
    "is_byzantine",
    "list_models_with_attacks",
]

BYZANTINE = "byzantine"
"""The level of `conduct` that a sweep replaces by the standard attacks."""


def is_byzantine(level: object) -> bool:
    """Return whether a level is the word "byzantine", with or without capitals."""
    return isinstance(level, str) and level.strip().lower() == BYZANTINE


def list_models_with_attacks() -> list[str]:
    """Return the names of the built-in models that have standard attacks."""
    return [name for name, model in find_catalogue("model").items() if model.Scenario.standard_attacks]


def explain_misplaced_byzantine(attacks: Sequence[str], conducts: Sequence[str]) -> str:
    """Return what to write where one conduct is needed, given a model's standard attacks and all its conducts."""
    if attacks:
        return (
            f"{BYZANTINE} stands for several attacks, but one conduct is needed here; use accord.sweep with a plain "
            f'conduct="{BYZANTINE}" (not named, joined, paired or as a control), or choose among {", ".join(attacks)}'
        )
    return (
        f'conduct="{BYZANTINE}" stands for the standard attacks in a sweep of {", ".join(list_models_with_attacks())}, '
        f"but this model has none; choose among {', '.join(conducts)}"
    )
