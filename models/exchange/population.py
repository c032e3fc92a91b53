"""A population: the holdings of the parties of one or several runs, and the exchanges among them."""

from collections.abc import Sequence

import numpy as np

from ...agents.exchange.exchanges._base import Units
from .encounters import Encounters, Outcome, Terms
from .pairs import Nodes

__all__ = ["Population"]


class Population:
    """Parties that meet and exchange.

    Encounters change the holdings in `units`, (goods, n). `flags` has the shape (3, n). It says for each traitor
    whether it met an honest party, whether it quoted a price to one, and whether it broke a deal with one.
    """

    def __init__(self, units: Units, terms: Terms) -> None:
        self.units = units
        self.terms = terms
        self.flags = np.zeros((3, units.shape[1]), dtype=bool)

    @classmethod
    def joined(cls, populations: Sequence[Population]) -> Population:
        """Return the parties of several runs of a scenario as one population, in the order of the runs.

        Traitors must not quote prices, because quotes depend on the network of a run.
        """
        units = np.concatenate([population.units for population in populations], axis=1)
        return cls(units, Terms.joined([population.terms for population in populations]))

    def play(self, step: Encounters, wave: Nodes, clock: int) -> None:
        """Play some encounters that have no party in common."""
        # `step` has all encounters of a step, and gets their results. `wave` has the indices of those to play now.
        terms = self.terms
        outcome = terms.meet(self.units, step, wave, clock)
        step.moved[wave] = outcome.moved[0]  # only the first good is recorded
        if terms.rule.priced:  # the parties barter goods; an exchange of money has no price
            step.price[wave] = outcome.price

        delivered = outcome.moved
        if terms.any_lie:
            self._update_flags(outcome)
            broken = outcome.breaks.any(axis=0)
            step.broken[wave] = broken
            delivered = np.where(broken, 0, outcome.moved)

        first, second = outcome.ends
        first_held, second_held = outcome.held
        for good, amounts in enumerate(self.units):
            amounts[first] = first_held[good] - delivered[good]
            amounts[second] = second_held[good] + delivered[good]

    def _update_flags(self, outcome: Outcome) -> None:
        """Note which traitors have met an honest party in these encounters, and what they did to it."""
        met_honest, spoke, defaulted = self.flags  # views of its rows
        is_traitor = self.terms.lies
        first, second = outcome.ends
        # Look at each encounter from the side of its first party, and then from that of its second party.
        for side, (nodes, partners) in enumerate([(first, second), (second, first)]):
            traitor_meets_honest = is_traitor[nodes] & ~is_traitor[partners]
            met_honest[nodes[traitor_meets_honest]] = True
            has_quoted = ~np.isnan(outcome.price)  # the price is NaN if a party stayed silent
            spoke[nodes[traitor_meets_honest & has_quoted]] = True
            defaulted[nodes[traitor_meets_honest & outcome.breaks[side]]] = True
