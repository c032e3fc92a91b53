"""Domains: the issues of a negotiation and the parties' preferences. Each file defines one domain.

A domain is an object with parameters, and its method `build` returns a `Bargain`. In place of a domain, users can give
the path of their own file, a `Bargain`, or an array of utilities.
"""

from ....core.catalogue import Catalogue, FileCatalogue
from ..files import SUFFIXES
from ._base import Discount, Domain, GridDomain, Reservation, one_each

__all__ = ["Discount", "Domain", "GridDomain", "Reservation", "domains", "one_each"]


domains: Catalogue[type[Domain]] = FileCatalogue(__name__, "domain", SUFFIXES, "bargain")
