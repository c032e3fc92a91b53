"""Preferences: the utility of each outcome of a negotiation to a party. Each file has one kind of utility function.

A utility function is an object with parameters. If you call it with a discrete space, it returns the utilities of all
outcomes. The `Profile` of a party contains these utilities, the utility of no deal and the discount factor.
"""

from ....core.catalogue import Catalogue
from ._base import Utility

__all__ = ["Utility", "preferences"]


preferences: Catalogue[type[Utility]] = Catalogue(__name__, "utility function")
