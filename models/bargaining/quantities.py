"""The quantities of negotiations and legislatures: whether they ended with a deal."""

from ...core.columns import Quantity

__all__ = ["QUANTITIES"]

QUANTITIES = {
    "settled": Quantity(
        "Deal kept in every session",
        ("deals", "tables"),
        lambda runs: runs["deals"] == runs["tables"],
        is_awaited=True,
        meaning="whether every session ended with a deal that no party broke",
        worse="lower",
        kind_of_runs="with a deal in every session",
    ),
    "deal_share": Quantity(
        "Deals kept per session",
        ("deals", "tables"),
        lambda runs: runs["deals"] / runs["tables"],
        is_share=False,
        is_awaited=True,
        meaning="share of the sessions that ended with a deal that no party broke",
        total="tables",
        worse="lower",
    ),
    "passed": Quantity(
        "A proposal passed",
        ("proposals", "ended"),
        lambda runs: runs["ended"] == "agreed",
        is_awaited=True,
        meaning="whether a proposal passed",
        worse="lower",
    ),
}
