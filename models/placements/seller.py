"""Place the traitors on random sellers.

**Rule.** The traitors are drawn from the sellers of a market, or of a negotiation in the domain `trade`.
A further traitor does not move the others. There cannot be more traitors than sellers.
**Names.** Lying sellers, supply side.
"""

from typing import ClassVar

from ._role import RolePlacement

__all__ = ["Seller"]


class Seller(RolePlacement):
    """Random sellers, in a model whose parties have this role."""

    role: ClassVar[str] = "seller"
