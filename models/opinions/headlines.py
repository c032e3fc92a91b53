"""The headline results of opinion models, which depend on the traitors and the rules of a sweep."""

from typing import Any

__all__ = ["HEADLINES", "choose_headlines"]

HEADLINES = ("tolerated", "steps", "final_error")

# These rules select one of the opinions, so a large distance from the mean is no failure.
_SELECTING_RULES = {"max", "min", "majority", "voter", "q-voter", "sznajd", "galam"}


def choose_headlines(declared: tuple[str, ...], runs: Any) -> tuple[str, ...]:
    """Return the headlines with `final_error` first if it measures the harm of traitors, and otherwise without it.

    A subclass that declares other headlines keeps them.
    """
    if declared != HEADLINES:
        return declared
    if _has_traitors(runs) and not _has_only_selecting_rules(runs):
        return ("final_error", "tolerated", "steps")
    return ("tolerated", "steps")


def _has_traitors(runs: Any) -> bool:
    return "traitor_nodes" in runs.columns and any(runs["traitor_nodes"].dropna())


def _has_only_selecting_rules(runs: Any) -> bool:
    if "rule" not in runs.columns:
        return False
    names = {str(rule).partition("(")[0] for rule in runs["rule"].unique()}
    return names <= _SELECTING_RULES
