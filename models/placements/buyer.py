"""Place the traitors on random buyers.

**Rule.** The traitors are drawn from the buyers of a market, or of a negotiation in the domain `trade`.
A further traitor does not move the others. There cannot be more traitors than buyers.
**Names.** Lying buyers, demand side.
"""

from typing import ClassVar

from ._role import RolePlacement

__all__ = ["Buyer"]


class Buyer(RolePlacement):
    """Random buyers, in a model whose parties have this role."""

    role: ClassVar[str] = "buyer"
