"""The headline results of opinion models, which depend on the traitors and the rules of a sweep."""

from typing import Any

from ..records import has_traitors, list_entry_names

__all__ = ["HEADLINES", "choose_headlines", "choose_lead"]

HEADLINES = ("tolerated", "steps", "final_error")

# These rules select one of the opinions, so a large distance from the mean is no failure.
_SELECTING_RULES = {"max", "min", "majority", "voter", "q-voter", "sznajd", "galam"}


def choose_headlines(declared: tuple[str, ...], runs: Any) -> tuple[str, ...]:
    """Return the headlines with `final_error` first if it measures the harm of traitors, and otherwise without it.

    A subclass that declares other headlines keeps them.
    """
    if declared != HEADLINES:
        return declared
    if has_traitors(runs) and not _has_only_selecting_rules(runs):
        return ("final_error", "tolerated", "steps")
    return ("tolerated", "steps")


def choose_lead(runs: Any) -> str | None:
    """Return `steps` if there are no traitors, and all runs agreed, even if some opinions overshot on the way."""
    have_all_agreed = runs["agreement"].eq("held").all()
    return "steps" if have_all_agreed and not has_traitors(runs) else None


def _has_only_selecting_rules(runs: Any) -> bool:
    names = list_entry_names(runs, "rule")
    return bool(names) and names <= _SELECTING_RULES
