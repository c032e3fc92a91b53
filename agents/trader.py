"""Traders: the buyers and sellers of a market.

The strategies by which they name prices are in `market/traders/`.
"""

from typing import Any

from .negotiator import Negotiator
from .party.acting import Shown
from .party.model_types import DealerModel

__all__ = ["Buyer", "Dealer", "Seller"]


class Dealer(Negotiator):
    """A party of a market: a `Buyer` or a `Seller`.

    Its opinion is the price of its latest deal that both sides honoured, or NaN before its first deal. A derived class
    with the method ``name_price(turn)`` is a trader of the model `Market`, here for both sides.
    """

    model: DealerModel

    @Shown
    def deals(self) -> list[Any]:
        """The deals that it signed."""
        if self._is_plain and not hasattr(self.model, "deals"):
            raise AttributeError("a plain Mesa model has no list of deals; call accord.deals(model)")
        return [deal for deal in self.model.deals if self.node in deal.parties]


class Buyer(Dealer):
    """An agent that bids for units of a good in a market, and gains their value minus the price.

    Write a subclass, give it to `Market` as `trader`, and choose the other side with `sellers`. It needs only
    the first of these methods:

    - ``name_price(turn)`` returns a bid, or None for no quote.
    - ``deals_with(partner)`` returns whether to trade with this node in this period.
    - ``remember_deal(deal)`` learns from ``deal.partner``, ``deal.price``, ``deal.gain`` and ``deal.cheated``.

    The argument `turn` describes the market:

    - ``turn.value`` is the value of the next unit to the buyer;
    - ``turn.low`` and ``turn.high`` are the ends of the price range;
    - ``turn.best`` is the best standing ask, or None;
    - ``turn.prices`` are the prices of the deals that the agent has heard of.

    To give the class parameters that a sweep can vary, add keywords to ``__init__(self, model)``, and call
    ``super().__init__(model)`` first.

    Attributes
    ----------
    node : int
        The agent's place in the network, from 0.
    random : random.Random
        Its own generator, which depends on the seed of the run.

    Examples
    --------
    Buyers who bid 30 % below their values miss some profitable trades:

    >>> import accord
    >>> class Thrifty(accord.Buyer):
    ...     def name_price(self, turn):
    ...         return 0.7 * turn.value
    >>> market = accord.models.Market(trader=Thrifty, sellers="truthful", rng=1).run()
    >>> round(market.outcome()["efficiency"], 2)
    0.96
    """


class Seller(Dealer):
    """An agent that offers units of a good in a market, and gains the price minus their cost.

    Write a subclass, give it to `Market` as `sellers`, and choose the buyers with `trader`. It needs only
    the first of these methods:

    - ``name_price(turn)`` returns an ask, or None for no quote.
    - ``deals_with(partner)`` returns whether to trade with this node in this period.
    - ``remember_deal(deal)`` learns from ``deal.partner``, ``deal.price``, ``deal.gain`` and ``deal.cheated``.

    The argument `turn` describes the market:

    - ``turn.value`` is the seller's cost of the next unit;
    - ``turn.low`` and ``turn.high`` are the ends of the price range;
    - ``turn.best`` is the best standing bid, or None;
    - ``turn.prices`` are the prices of the deals that the agent has heard of.

    To give the class parameters that a sweep can vary, add keywords to ``__init__(self, model)``, and call
    ``super().__init__(model)`` first.

    Attributes
    ----------
    node : int
        The agent's place in the network, from 0.
    random : random.Random
        Its own generator, which depends on the seed of the run.

    Examples
    --------
    Sellers who ask 50 % more than their costs miss some profitable trades:

    >>> import accord
    >>> class Greedy(accord.Seller):
    ...     def name_price(self, turn):
    ...         return 1.5 * turn.value
    >>> market = accord.models.Market(trader="truthful", sellers=Greedy, rng=1).run()
    >>> round(market.outcome()["efficiency"], 2)
    0.94
    """
