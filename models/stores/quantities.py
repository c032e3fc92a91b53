"""The quantities of the replicated stores: what their clients were served, and whether it was true."""

lazy from pandas import DataFrame

from ...core.columns import Quantity, combine_properties
from ...core.frame_types import FloatSeries

__all__ = ["QUANTITIES"]


def _compute_served_share(runs: DataFrame) -> FloatSeries:
    """Return the share of commands that were answered, or 0 if the run violated a safety property."""
    properties = [name for name in runs.columns if f"{name}_step" in runs.columns]
    safety = [name for name in properties if name != "termination"]
    is_unsafe = runs[safety].isin(["violated"]).any(axis=1)
    share = (runs["answered"] / runs["asked"]).where(runs["asked"] > 0, 1.0)
    return share.mask(is_unsafe, 0.0)


QUANTITIES = {
    "served_share": Quantity(
        "Commands served within the limit",
        ("asked", "answered", "covered"),
        _compute_served_share,
        is_share=False,
        meaning="share of the commands that were answered before the run ended; 0 if a safety property was "
        "violated",
        total="asked",
        mean_title="Share of commands served",
        yields_to_reporter=True,
        worse="lower",
        is_within_limit=True,
        note="No command counts as served in a run that violates safety.",
    ),
    "consistent": combine_properties(
        "Correct ledger and answers", "agreement", "validity", "integrity", "linearizability", "durability"
    )._replace(
        note="“Correct” means that no safety property was violated.",
        kind_of_runs="with a correct ledger and answers",
    ),
    "all_answered": Quantity(
        "All commands answered",
        ("asked", "answered"),
        lambda runs: runs["answered"] == runs["asked"],
        is_awaited=True,
        meaning="whether every command of the honest clients was answered; false if commands stay open after the "
        "quorum is lost, and missing if a limit ends any other run with open commands",
        worse="lower",
        kind_of_runs="in which all commands were answered",
    ),
    "any_wrong": Quantity(
        "Any wrong read",
        ("wrong_reads", "answered_reads"),
        lambda runs: runs["wrong_reads"] > 0,
        tested=lambda runs: runs["answered_reads"] > 0,
        meaning="whether some read returned a wrong value",
        worse="higher",
    ),
    "deceived": Quantity(
        "Accepted a false block",
        ("accepted_false", "claims"),
        lambda runs: runs["accepted_false"] > 0,
        tested=lambda runs: runs["claims"] > 0,
        meaning="whether a client accepted a false block",
        worse="higher",
    ),
}
