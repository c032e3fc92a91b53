"""The quantities of treaties."""

from ...core.columns import Quantity

__all__ = ["QUANTITIES"]

QUANTITIES = {
    "one_deal": Quantity(
        "One ratified deal",
        ("deals", "approvals"),
        lambda runs: runs["deals"] == 1,
        is_awaited=True,
        meaning="whether exactly one deal was ratified",
        worse="lower",
    ),
}
