"""Opponent models: estimates of a rival's preferences from its offers. Each file defines one model.

A tactic with a `trade_off` uses an opponent model to choose between outcomes that are almost equally good for the party
itself. It offers the one that the rival seems to like best.
"""

from ....core.catalogue import Catalogue
from ._base import OpponentModel

__all__ = ["OpponentModel", "opponents"]


opponents: Catalogue[type[OpponentModel]] = Catalogue(__name__, "opponent model")
