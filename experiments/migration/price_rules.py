"""Name the pricing rule of stored call auctions.

Up to version 0.14.0, `price_rule` could be None. This meant `competitive`, except on a network, where a row of
`FORMER_DEFAULTS` restores `pairs`.
"""

from typing import Any

from ..designs.level_forms import walk_content_parts

__all__ = ["name_price_rules"]


def name_price_rules(content: Any) -> None:
    """Change the stored content of the levels of `institution` in memory."""
    for part in walk_content_parts(content):
        if part.get("price_rule", "") is None:
            part["price_rule"] = "competitive"
