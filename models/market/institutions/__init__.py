"""Institutions: the rules by which a market turns traders' prices into deals. Each file defines one institution.

An institution runs a trading period on a `Session`: it asks traders for prices and makes deals.

The DataFrame `offers` records the prices that an institution passes to `session.tell`, `session.seal` or
`session.note`. With posted prices, a buyer's row gives its willingness to pay. In an English auction, an exit is a
bid at the clock price.
"""

from ....core.catalogue import Catalogue
from ._base import Auction, Institution, Lot, SealedBids, WithReserve

__all__ = ["Auction", "Institution", "Lot", "SealedBids", "WithReserve", "institutions"]


institutions: Catalogue[type[Institution]] = Catalogue(__name__, "institution")
