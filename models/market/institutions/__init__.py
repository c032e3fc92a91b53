"""Institutions: the rules by which a market turns traders' prices into deals. Each file defines one institution.

An institution runs a trading period on a `Session`: it asks traders for prices and makes deals.
"""

from ....core.catalogue import Catalogue
from ._base import Auction, Institution, Lot, SealedBids, WithReserve

__all__ = ["Auction", "Institution", "Lot", "SealedBids", "WithReserve", "institutions"]


institutions: Catalogue[type[Institution]] = Catalogue(__name__, "institution")
