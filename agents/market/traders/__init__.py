"""Traders: rules by which a party chooses the price that it quotes in a market. Each file has one rule.

A trader computes a price from the value or cost of the party's next unit and from random numbers. A trader that learns
also uses the quotes and deals that it hears. All parties of a market that use the same rule share one `Mind`, which
stores the knowledge of each party. A tick is the smallest difference between two prices. Prices are whole numbers of
ticks, stored as floats. NaN means that a party names no price.
"""

from ....core.catalogue import Catalogue
from ._base import (
    ROUNDING,
    Asked,
    Form,
    Formula,
    Mind,
    OwnDeal,
    Report,
    Seats,
    Shout,
    Trader,
    Unlearning,
    compiled_hear,
    compiled_quote,
    in_ticks,
    whole,
)

__all__ = [
    "ROUNDING",
    "Asked",
    "Form",
    "Formula",
    "Mind",
    "OwnDeal",
    "Report",
    "Seats",
    "Shout",
    "Trader",
    "Unlearning",
    "compiled_hear",
    "compiled_quote",
    "in_ticks",
    "traders",
    "whole",
]


traders: Catalogue[type[Trader]] = Catalogue(__name__, "trader", unlisted=("attribute",))
