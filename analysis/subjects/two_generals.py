"""Predictions for two generals: the probabilities that both attack, and that one attacks alone."""

from math import nan

from ...models.declarations import Theory
from ..theory.coordinated_attack import Attack, handshake, random_key
from . import prediction

__all__ = ["attack"]

_RULES = {"handshake": handshake, "random-key": random_key}


@prediction(Theory.COORDINATION, otherwise=Attack(nan, nan))
def attack(strategy: str, rounds: int, loss: float, copies: int, cut: int) -> Attack:
    """Return the probability that both generals attack, and the probability that one of them attacks alone.

    >>> attack("handshake", 2, 0.5, 1, 0)
    Attack(both=0.25, alone=0.25)
    """
    return _RULES[strategy](int(rounds), loss ** int(copies), int(cut))
