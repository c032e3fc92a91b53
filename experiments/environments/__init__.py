"""Environments: models whose seats are open to learners, with the interface of PettingZoo or Gymnasium."""

from ._creation import environment
from ._episodes import checked_seats

__all__ = ["checked_seats", "environment"]
