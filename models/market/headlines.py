"""The results of a market that summaries and plots show by default."""

from typing import TYPE_CHECKING

from .institutions import WithReserve, institutions

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["choose_headlines"]


def choose_headlines(declared: tuple[str, ...], runs: "pd.DataFrame") -> tuple[str, ...]:
    """Return the declared headlines, unless they would hide what happened in these runs.

    Efficiency hides theft, because a stolen unit counts like a bought one. In a one-sided auction, the price ignores
    unsold units, and the mean gain of all traders hides the losses of buyers.
    """
    recorded = [name for name in ("stolen", "banned_honest") if name in runs.columns]
    harms = [name for name in recorded if runs[name].any()]
    names = ["honest_gain", *harms, "traitor_gain"] if harms else [*declared]
    if _has_one_sided_auction(runs):
        names += [name for name in ("revenue", "buyer_surplus") if name in runs.columns]
    return tuple(dict.fromkeys(names))


def _has_one_sided_auction(runs: "pd.DataFrame") -> bool:
    """Return whether some run has an auction of the catalogue. A user's class is not imported for this."""
    if "institution" not in runs.columns:
        return False
    names = {str(level).partition("(")[0] for level in runs["institution"].unique()}
    return any(issubclass(institutions[name], WithReserve) for name in names & set(institutions))
