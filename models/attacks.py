"""Standard attacks: the conducts for which ``conduct="byzantine"`` stands, and what it means to withstand them.

No single conduct breaks every protocol that can be broken, so a claim of tolerance needs several. A scenario lists them
in `standard_attacks`, and says in `tolerance_criterion` how `Result.tolerance` judges a run.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from ..core.catalogue import find_catalogue

__all__ = [
    "BYZANTINE",
    "ToleranceCriterion",
    "explain_misplaced_byzantine",
    "is_byzantine",
    "list_models_with_attacks",
]

BYZANTINE = "byzantine"
"""The level of `conduct` that a sweep replaces by the standard attacks."""


@dataclass(frozen=True, kw_only=True)
class ToleranceCriterion:
    """When a run has withstood its traitors. By default, all properties of the model must hold.

    Parameters
    ----------
    success
        A quantity, such as "succeeded", that decides in place of the properties.
    optional
        The properties that only some protocols promise. They fail a run if they are violated, but not if they are
        inconclusive.
    safety
        The properties whose violation makes a run unsafe; by default, all safety properties.
    pooled
        The parameters that an adversary could choose, apart from the conduct. All their levels must pass.
    """

    success: str = ""
    optional: tuple[str, ...] = ()
    safety: tuple[str, ...] = ()
    pooled: tuple[str, ...] = ("placement",)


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
            f'conduct="{BYZANTINE}" stands for several attacks, so it needs a sweep over a grid or sample, and '
            f"cannot be a named level or a control; use such a sweep, or choose among {', '.join(attacks)}"
        )
    return (
        f'conduct="{BYZANTINE}" stands for the standard attacks in a sweep of {", ".join(list_models_with_attacks())}, '
        f"but this model has none; choose among {', '.join(conducts)}"
    )
