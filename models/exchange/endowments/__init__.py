"""Endowments: the initial holdings of the parties."""

from ....core.catalogue import Catalogue
from ._base import Amount, Endowment

__all__ = ["Amount", "Endowment", "endowments"]


endowments: Catalogue[type[Endowment]] = Catalogue(__name__, "endowment")
