"""Continuation values of members that differ in weight, recognition probability or discount factor."""

from functools import cached_property
from math import ceil, gcd

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError
from ...networks.network import Network
from ...networks.routes import is_complete
from .coalitions import MOST_LISTED, MOST_VOTES
from .equilibrium import Equilibrium, Game, solve

__all__ = ["MOST_MEMBERS", "MOST_VOTES", "WeightedContinuation"]

MOST_MEMBERS = 200
"""The size of the largest legislature that the solver accepts."""
_MOST_EXACT = 10**15  # floats count so many votes exactly


class WeightedContinuation:
    """The stationary equilibrium of a game, with the methods of `Continuation` that a run needs.

    Raises
    ------
    InputError
        If the network is not complete, or if the legislature is too large for the solver.
    """

    def __init__(self, network: Network, game: Game) -> None:
        if not is_complete(network):
            raise InputError(
                f"network={network.name}: if members differ, the equilibrium is known only for complete networks",
                "remove the network, or use a complete one",
            )
        total = sum(game.weights)
        has_many = network.n > MOST_LISTED and total // gcd(*game.weights) > MOST_VOTES
        if network.n > MOST_MEMBERS or has_many or total > _MOST_EXACT:
            fix = (
                "use fewer members"
                if network.n > MOST_MEMBERS
                else f"divide all votes by {ceil(total / (MOST_VOTES - network.n))} and round them"
            )
            raise InputError(
                f"{network.n} members have {total} votes, but the solver handles at most {MOST_MEMBERS} members and "
                f"{MOST_VOTES} votes, or {MOST_LISTED} members and {_MOST_EXACT:.0e} votes",
                fix,
            )
        self.network, self.game, self.quota = network, game, game.quota
        self.weights = np.array(game.weights, dtype=np.int64)

    @cached_property
    def equilibrium(self) -> Equilibrium:
        """The verified equilibrium. It is computed at its first use, so that scenarios are checked quickly."""
        return solve(self.game)

    @property
    def expected(self) -> NDArray[np.float64]:
        """The share that each member expects before the first round, (n,)."""
        return self.equilibrium.values

    def after(self, number: int) -> NDArray[np.float64]:
        """Return the continuation values, (n,), which are the same after every round."""
        return self.equilibrium.prices

    def drawn_proposer(self, number: int, rng: np.random.Generator) -> int:
        """Draw the proposer of a round."""
        return int(rng.choice(self.network.n, p=self.game.probabilities))

    def drawn_partners(self, number: int, proposer: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Draw the members whose votes the proposer of a round buys."""
        return self.equilibrium.drawn_partners(proposer, rng)
