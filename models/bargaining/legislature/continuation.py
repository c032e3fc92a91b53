"""Continuation values: the expected shares of a legislature's members if a proposal fails.

The continuation value of a member is also the price of its vote, because the member votes for every proposal that gives
it at least this share. A proposer buys the votes that it needs from its neighbours, the cheapest votes first. Members
with the value 0 vote for every proposal, even if they are not neighbours of the proposer. If several votes have the
same price, each of them is equally likely to be bought.

With a deadline, all values are 0 after the last round. The values after earlier rounds follow by backward induction.
Without a deadline, the values are those of the stationary symmetric equilibrium. This equilibrium is known only for
complete networks [1]_ [2]_.

References
----------
.. [1] D. P. Baron, J. A. Ferejohn, "Bargaining in legislatures", American Political Science Review 83 (1989) 1181-1206,
       doi:10.2307/1961664.
.. [2] S. N. Ali, B. D. Bernheim, X. Fan, "Predictability and power in legislative bargaining", Review of Economic
       Studies 86 (2019) 500-525, doi:10.1093/restud/rdy007.
"""

from functools import cached_property
from typing import Literal, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError
from ...networks.network import Network
from ...networks.routes import is_complete

__all__ = ["Continuation", "Purchase", "Recognition", "purchase"]

_SAME = 1e-12  # values with a smaller difference count as equal


Recognition = Literal["random", "rotating", "fixed"]
"""Choice of the proposer: at random with equal probabilities, in turn from the first node, or always the first node."""


class Purchase(NamedTuple):
    """The votes that a proposer buys: all votes in `certain`, and `drawn` random votes from `alike`.

    All votes in `alike` have the same price.
    """

    certain: NDArray[np.intp]
    alike: NDArray[np.intp]
    drawn: int


class Continuation:
    """The continuation value of each member after each round, in dollars of that round.

    Parameters
    ----------
    network
        The network of the members. A proposer can buy votes only from its neighbours.
    quota
        Number of votes that a proposal needs, including the proposer's own vote.
    discount
        Present value of a dollar in the next round, including the risk of a break-off, in (0, 1].
    recognition
        Choice of the proposer.
    deadline
        Maximum number of rounds; None if there is no limit.

    Raises
    ------
    InputError
        If there is no deadline and the network is not complete.

    Examples
    --------
    >>> from accord.models.networks.topologies.complete import Complete
    >>> from accord.models.networks.topologies.path import Path
    >>> Continuation(Complete(5).build(), 3, 0.8, "random", None).after(0).round(2).tolist()
    [0.16, 0.16, 0.16, 0.16, 0.16]
    >>> Continuation(Path(3).build(), 2, 0.9, "random", deadline=2).after(0).round(2).tolist()
    [0.3, 0.3, 0.3]
    """

    def __init__(
        self, network: Network, quota: int, discount: float, recognition: Recognition, deadline: int | None
    ) -> None:
        if deadline is None and not is_complete(network):
            raise InputError(
                f"network={network.name}, deadline=None: without a deadline, the equilibrium is known only for "
                "complete networks",
                "use deadline=..., or a complete network",
            )
        self.network, self.quota, self.discount = network, quota, discount
        self.recognition, self.deadline = recognition, deadline
        self.weights = np.ones(network.n, dtype=np.int64)
        self._period = network.n if recognition == "rotating" else 1
        self._backwards = [] if deadline is None else self._from_the_end(deadline)

    @cached_property
    def expected(self) -> NDArray[np.float64]:
        """The share that each member expects before the first round, (n,)."""
        return self._stationary(0) if self.deadline is None else self._expected(0, self.after(0))

    def after(self, number: int) -> NDArray[np.float64]:
        """Return the continuation values, (n,), after a failed proposal in round `number`, counted from 0."""
        if self.deadline is None:
            return self.discount * self._stationary(number + 1)
        left = self.deadline - 1 - number
        # `_from_the_end` goes backwards and stops when the values repeat every `_period` rounds. All earlier rounds
        # therefore have the values that it computed last.
        if left >= len(self._backwards):
            left = len(self._backwards) - self._period + (left - len(self._backwards)) % self._period
        return self._backwards[left].copy()

    def proposers(self, number: int) -> range:
        """Return the nodes that may propose in a round, all with equal probabilities."""
        n = self.network.n
        if self.recognition == "random":
            return range(n)
        first = number % n if self.recognition == "rotating" else 0
        return range(first, first + 1)

    def purchase(self, proposer: int, prices: NDArray[np.float64]) -> Purchase | None:
        """Return the votes that a proposer buys at these prices; None if it prefers to wait or cannot buy enough."""
        costs = np.where(prices > 0, np.inf, 0.0)
        near = [*self.network.neighbours(proposer), proposer]
        costs[near] = prices[near]
        return purchase(costs, proposer, self.quota - 1)

    def drawn_proposer(self, number: int, rng: np.random.Generator) -> int:
        """Draw the proposer of a round."""
        return int(rng.choice(self.proposers(number)))

    def drawn_partners(self, number: int, proposer: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Draw the members whose votes the proposer of a round buys; none if it waits or cannot buy enough."""
        bought = self.purchase(proposer, self.after(number))
        if bought is None:
            return np.arange(0)
        drawn = rng.choice(bought.alike, bought.drawn, replace=False)
        return np.sort(np.concatenate((bought.certain, drawn)))

    def _stationary(self, number: int) -> NDArray[np.float64]:
        """Return each member's expected share at the start of a round, for a complete network without a deadline."""
        n = self.network.n
        weights: NDArray[np.float64] = np.ones(n)
        if self.recognition != "random":
            # number of rounds until each member proposes
            rounds = (np.arange(n) - self.proposers(number)[0]) % n
            # True if the votes that the proposer needs cost nothing
            free = self.quota < n or self.recognition == "fixed"
            weights = np.where(rounds == 0, 1.0, 0.0 if free else self.discount**rounds)
        values: NDArray[np.float64] = weights / weights.sum()
        return values

    def _from_the_end(self, deadline: int) -> list[NDArray[np.float64]]:
        """Return the continuation values after each round, from the last round backwards, until they repeat."""
        known = [np.zeros(self.network.n)]
        for number in range(deadline - 1, 0, -1):
            known.append(self.discount * self._expected(number, known[-1]))
            two = 2 * self._period
            if len(known) > two and np.allclose(
                known[-two : -self._period], known[-self._period :], rtol=0, atol=_SAME
            ):
                break
        return known

    def _expected(self, number: int, prices: NDArray[np.float64]) -> NDArray[np.float64]:
        """Return each member's expected share at the start of a round in which votes have these prices."""
        proposers = self.proposers(number)
        total = np.zeros(len(prices))
        for proposer in proposers:
            bought = self.purchase(proposer, prices)
            if bought is None:
                total += prices
                continue
            shares = np.zeros(len(prices))
            shares[bought.certain] = prices[bought.certain]
            if bought.drawn:
                shares[bought.alike] = prices[bought.alike] * bought.drawn / len(bought.alike)
            shares[proposer] = 1 - shares.sum()
            total += shares
        values: NDArray[np.float64] = total / len(proposers)
        return values


def purchase(costs: NDArray[np.float64], proposer: int, votes: int) -> Purchase | None:
    """Return the cheapest votes that a proposer can buy.

    Parameters
    ----------
    costs
        Price of each member's vote, (n,); infinite if the proposer cannot buy it. The proposer's own entry is its value
        of waiting.
    proposer
        Node of the proposer.
    votes
        Number of votes that the proposer needs in addition to its own.

    Returns
    -------
    Purchase or None
        None if too few votes are available, or if waiting is worth more than what remains of the dollar after the
        purchase.

    Examples
    --------
    >>> purchase(np.array([0.0, 0.1, 0.2, 0.2]), proposer=0, votes=2)
    Purchase(certain=array([1]), alike=array([2, 3]), drawn=1)
    """
    others = np.delete(np.arange(len(costs)), proposer)
    if not votes:
        return Purchase(others[:0], others[:0], 0)
    dearest = np.partition(costs[others], votes - 1)[votes - 1]
    if np.isinf(dearest):
        return None
    apart = costs[others] - dearest
    certain, alike = others[apart < -_SAME], others[abs(apart) <= _SAME]
    drawn = votes - len(certain)
    if 1 - costs[certain].sum() - drawn * dearest < costs[proposer] - _SAME:
        return None
    return Purchase(certain, alike, drawn)
