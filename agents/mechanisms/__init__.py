"""Mechanisms: the ways in which servers learn the price of a deal from their neighbours. Each file defines one.

A few servers, the witnesses, receive the price from the negotiators. All other servers hear only their neighbours, any
of which may be a traitor. A mechanism defines what a witness announces, and when another server believes what it hears.
The model `price-ledger` runs the mechanisms. Its fast path has a compiled form of each built-in one except
`signed-median`, so try a changed rule in a subclass or a new file.
"""

from ...core.catalogue import Catalogue
from ._base import Entry, Mechanism

__all__ = ["Entry", "Mechanism", "mechanisms"]

mechanisms: Catalogue[type[Mechanism]] = Catalogue(__name__, "mechanism")
