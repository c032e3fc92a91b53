"""Exchange rules: what two parties do when they meet. Each file has one rule.

A rule computes the exchanges of many pairs at once. Its arrays have one column for each pair, and no party is in two
pairs. Holdings are counted in whole units, which are coins or small equal parts of a good. For this reason, rounding
never creates or destroys goods. Rules do not know which parties are traitors. They use the preferences that a traitor
claims, and the price that it demands.
"""

from ....core.catalogue import Catalogue
from ._base import ExchangeRule, TradingPairs

__all__ = ["ExchangeRule", "TradingPairs", "exchanges"]


exchanges: Catalogue[type[ExchangeRule]] = Catalogue(__name__, "exchange")
