"""The stationary equilibrium of Baron and Ferejohn, if members differ in weight, recognition and patience.

A member's value v is the share that it expects at the start of a round. Its vote costs d v, where d is its discount
factor. A proposer buys a cheapest set of votes that reaches the quota, and may have to choose among such sets at
random. If all discount factors are below 1, all stationary equilibria have the same values [1]_ [2]_. The probabilities
of the coalitions need not be unique.

The solver begins with a few coalitions for each proposer, and finds the equilibrium in which proposers choose only
among these. If a proposer then has a cheaper coalition, the solver adds it and repeats. At the end, it checks the
conditions of an equilibrium for every member, against all coalitions.

References
----------
.. [1] H. Eraslan, "Uniqueness of stationary equilibrium payoffs in the Baron-Ferejohn model", Journal of Economic
       Theory 103 (2002) 11-30.
.. [2] H. Eraslan, A. McLennan, "Uniqueness of stationary equilibrium payoffs in coalitional bargaining", Journal of
       Economic Theory 148 (2013) 2195-2222.
"""

from dataclasses import dataclass
from functools import cached_property, lru_cache

import numpy as np
from numpy.typing import NDArray

from .coalitions import cheapest_partners, without_surplus
from .interior_point import Kinds, restricted_equilibrium

__all__ = ["TOLERANCE", "Equilibrium", "Game", "solve"]

Floats = NDArray[np.float64]

TOLERANCE = 1e-9
"""The greatest error, in dollars, with which a solution may satisfy the conditions of an equilibrium."""
_FINEST = 1e-13
_ROUNDS = 500


@dataclass(frozen=True)
class Game:
    """The quota, and the weight, the recognition probability and the discount factor of each member."""

    quota: int
    weights: tuple[int, ...]
    probabilities: tuple[float, ...]
    discounts: tuple[float, ...]

    @cached_property
    def kinds(self) -> NDArray[np.intp]:
        """The number of each member's kind, (n,). Members of one kind are equal in all three respects."""
        members = np.column_stack((self.weights, self.probabilities, self.discounts))
        return np.unique(members, axis=0, return_inverse=True)[1].ravel()


@dataclass(frozen=True)
class Equilibrium:
    """The values of the members, and the coalitions that they propose.

    Parameters
    ----------
    game
        The rules.
    values
        The share that each member expects at the start of a round, (n,).
    owners, partners, chances
        For each coalition: the kind of its proposer, its number of partners of each kind, and the probability that a
        proposer of this kind chooses it. Members of one kind are partners with equal probabilities.
    """

    game: Game
    values: Floats
    owners: NDArray[np.intp]
    partners: NDArray[np.int64]
    chances: Floats

    @property
    def prices(self) -> Floats:
        """The price of each member's vote, (n,), which is its continuation value."""
        prices: Floats = self.values * np.array(self.game.discounts)
        return prices

    @cached_property
    def kept(self) -> Floats:
        """The share that each member keeps as the proposer, (n,), if it buys the cheapest votes."""
        game = self.game
        cheapest = cheapest_partners(np.array(game.weights), game.quota, self.prices, range(len(self.values)))
        return 1 - cheapest @ self.prices

    @cached_property
    def error(self) -> float:
        """The greatest error in the conditions of an equilibrium, in dollars; infinite if a coalition is invalid.

        Each value must equal the share that results from the proposals. No proposer may gain by choosing any other
        coalition, or by waiting.
        """
        game, prices, kinds = self.game, self.prices, self.game.kinds
        shares, regrets = np.zeros(len(kinds)), []
        for proposer, probability in enumerate(game.probabilities):
            own, others = self.owners == kinds[proposer], np.arange(len(kinds)) != proposer
            available = np.bincount(kinds[others], minlength=kinds.max() + 1)
            included = others * (self.partners[own] / np.maximum(available, 1))[:, kinds]
            votes = np.rint(included @ np.array(game.weights)) + game.weights[proposer]
            chances = self.chances[own]
            is_lottery = (chances >= 0).all() and abs(chances.sum() - 1) < TOLERANCE
            if not is_lottery or (votes < game.quota).any() or (self.partners[own] > available).any():
                return np.inf
            proposed = (chances @ included) * prices
            proposed[proposer] = 1 - proposed.sum()
            shares += probability * proposed
            regrets.append(max(self.kept[proposer], prices[proposer]) - proposed[proposer])
        return float(np.max([*abs(shares - self.values), *regrets]))

    def drawn_partners(self, proposer: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Draw the members whose votes a proposer buys."""
        kinds = self.game.kinds
        own = np.flatnonzero(self.owners == kinds[proposer])
        wanted = self.partners[rng.choice(own, p=self.chances[own])]
        order = rng.permutation(np.delete(np.arange(len(kinds)), proposer))
        return np.sort(np.concatenate([order[kinds[order] == kind][:k] for kind, k in enumerate(wanted)]))


@lru_cache(maxsize=256)  # all replicates of a point have the same game
def solve(game: Game) -> Equilibrium:
    """Return the stationary equilibrium of a game.

    If members with a veto have the discount factor 1, the values are not unique. The result is then the limit as their
    discount factors approach 1 together: they divide the dollar in proportion to their recognition probabilities.

    Raises
    ------
    ArithmeticError
        If the solver finds no solution whose `Equilibrium.error` is at most `TOLERANCE`.

    Examples
    --------
    >>> solve(Game(3, (2, 1, 1, 1), (0.25,) * 4, (1.0,) * 4)).values.round(6).tolist()
    [0.4, 0.2, 0.2, 0.2]
    """
    weights, probabilities = np.array(game.weights), np.array(game.probabilities)
    has_veto = weights.sum() - weights < game.quota
    unyielding = probabilities * (has_veto & (np.array(game.discounts) == 1))
    if unyielding.any():
        values = unyielding / unyielding.sum()
        cheapest = _cheapest(game, values)
        found = Equilibrium(game, values, cheapest[:, 0], cheapest[:, 1:], np.ones(len(cheapest)))
    else:
        found = _search_coalitions(game)
    if not found.error <= TOLERANCE:
        raise ArithmeticError(
            f"the solver found no equilibrium for quota={game.quota}: its best solution has the error "
            f"{found.error:.1g}; use fewer different members, or discount factors that are further from 1"
        )
    found.values.flags.writeable = False
    return found


def _search_coalitions(game: Game) -> Equilibrium:
    """Add cheaper coalitions until there are none. A coalition is a row with its owner and its numbers of partners."""
    _, first, sizes = np.unique(game.kinds, return_index=True, return_counts=True)
    probabilities = np.array(game.probabilities)[first]
    # a member that never proposes expects nothing, so its vote is free
    kinds = Kinds(sizes.astype(float), probabilities, np.array(game.discounts)[first] * (probabilities > 0))
    known = np.vstack((_cheapest(game, np.array(game.probabilities)), *_without_each(game)))
    precision = 1e-3
    for _ in range(_ROUNDS):
        known = np.unique(known, axis=0)
        owners, partners = known[:, 0], known[:, 1:]
        values, chances = restricted_equilibrium(kinds, owners, partners.astype(float), precision)
        prices = kinds.discounts * values
        cheapest = _cheapest(game, prices[game.kinds])
        lowest = np.minimum.reduceat(partners @ prices, np.searchsorted(owners, np.arange(len(first))))
        savings = lowest - cheapest[:, 1:] @ prices
        if savings.max() <= 10 * _FINEST and precision == _FINEST:
            break
        # rough solutions are enough while the new coalitions save much
        precision = max(min(precision, savings.max() / 100), _FINEST)
        known = np.vstack((known, cheapest[savings > 0]))
    used = chances > _FINEST
    owners, partners, chances = owners[used], partners[used], chances[used]
    return Equilibrium(
        game, values[game.kinds], owners, partners, chances / np.bincount(owners, chances)[owners]
    )


def _cheapest(game: Game, prices: Floats) -> NDArray[np.int64]:
    """Return a cheapest coalition for each kind of proposer."""
    first = np.unique(game.kinds, return_index=True)[1]
    found = cheapest_partners(np.array(game.weights), game.quota, prices, first)
    return np.array([_row(game, *pair) for pair in zip(first, found, strict=True)])


def _without_each(game: Game) -> list[NDArray[np.int64]]:
    """Return coalitions that leave out each kind of member, if possible.

    Otherwise, the first coalitions could give a veto to a member that has none. With the discount factor 1, the
    equations for these coalitions would be singular.
    """
    weights, rows = np.array(game.weights), []
    likeliest = np.argsort(game.probabilities)[::-1][:2]
    for member in np.unique(game.kinds, return_index=True)[1]:
        if weights.sum() - weights[member] >= game.quota:
            proposer = likeliest[likeliest != member][0]
            others = ~np.isin(np.arange(len(weights)), (member, proposer))
            partners = without_surplus(weights, game.quota - weights[proposer], others)
            rows.append(_row(game, proposer, partners))
    return rows


def _row(game: Game, proposer: int, partners: NDArray[np.bool_]) -> NDArray[np.int64]:
    counts = np.bincount(game.kinds[partners], minlength=game.kinds.max() + 1)
    return np.concatenate(([game.kinds[proposer]], counts))
