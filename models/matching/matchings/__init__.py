"""Matchings: the institutions in which neighbours make deals. Each file defines one institution.

An institution is a set of bargaining rules. For example, it defines whether new parties replace those that leave after
a deal. Its method `begin` returns a `Play`, which runs in rounds. In each round, every party tells its neighbours how
much it could get without them, and some parties sign deals.
"""

from ....core.catalogue import Catalogue
from ._base import Institution, Play, Signed, Tell, Theory

__all__ = ["Institution", "Play", "Signed", "Tell", "Theory", "matchings"]


matchings: Catalogue[type[Institution]] = Catalogue(__name__, "matching")
