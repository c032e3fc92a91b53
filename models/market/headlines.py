"""The results of a market that summaries and plots show by default."""

lazy import pandas as pd

from ..records import has_traitors, list_entry_names
from .institutions import WithReserve, institutions

__all__ = ["choose_headlines", "choose_lead"]


def choose_headlines(declared: tuple[str, ...], runs: pd.DataFrame) -> tuple[str, ...]:
    """Return the declared headlines, unless they would hide what happened in these runs.

    Efficiency hides theft, because a stolen unit counts like a bought one. In a one-sided auction, the price ignores
    unsold units, and the mean gain of all traders hides the losses of buyers.
    """
    harms = _list_harms(runs)
    names = ["honest_gain", *harms, "traitor_gain", "efficiency"] if harms else [*declared]
    if any(map(_is_one_sided_auction, list_entry_names(runs, "institution"))):
        names += [name for name in ("revenue", "buyer_surplus") if name in runs.columns]
    if has_traitors(runs):
        names.append("traitor_gain")
    return tuple(dict.fromkeys(names))


def choose_lead(runs: pd.DataFrame) -> str | None:
    """Return `revenue` if all runs are one-sided auctions without theft, since these are usually efficient."""
    names = list_entry_names(runs, "institution")
    has_only_auctions = bool(names) and all(map(_is_one_sided_auction, names))
    return "revenue" if has_only_auctions and not _list_harms(runs) else None


def _list_harms(runs: pd.DataFrame) -> list[str]:
    return [name for name in ("stolen", "banned_honest") if name in runs.columns and runs[name].any()]


def _is_one_sided_auction(name: str) -> bool:
    """Return whether an institution is an auction of the catalogue. A user's class is not imported for this."""
    return name in set(institutions) and issubclass(institutions[name], WithReserve)
