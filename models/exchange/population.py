"""A population: the holdings of the parties of one or several runs, and the exchanges among them."""

from collections.abc import Sequence

import numpy as np

from ...agents.exchange.exchanges._base import Units
from .encounters import Encounters, Terms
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
    def joined(cls, populations: Sequence["Population"]) -> "Population":
        """Return the parties of several runs of a scenario as one population, in the order of the runs.

        Traitors must not quote prices, because quotes depend on the network of a run.
        """
        units = np.concatenate([population.units for population in populations], axis=1)
        return cls(units, Terms.joined([population.terms for population in populations]))

    def play(self, step: Encounters, wave: Nodes, clock: int) -> None:
        """Play some encounters that have no party in common."""
        terms = self.terms
        outcome = terms.meet(self.units, step, wave, clock)
        step.moved[wave] = outcome.moved[0]  # only the first good is recorded
        if terms.rule.priced:
            step.price[wave] = outcome.price

        delivered = outcome.moved
        if terms.any_lie:
            met_honest, spoke, defaulted = self.flags
            # Look at each encounter from the side of its first party, and then from that of its second party.
            for side, (nodes, partners) in enumerate((outcome.ends, outcome.ends[::-1])):
                traitor_meets_honest = terms.lies[nodes] & ~terms.lies[partners]
                met_honest[nodes[traitor_meets_honest]] = True
                spoke[nodes[traitor_meets_honest & ~np.isnan(outcome.price)]] = True
                defaulted[nodes[traitor_meets_honest & outcome.breaks[side]]] = True
            broken = outcome.breaks.any(axis=0)
            step.broken[wave] = broken
            delivered = np.where(broken, 0, outcome.moved)

        first, second = outcome.ends
        first_held, second_held = outcome.held
        for good, amounts in enumerate(self.units):
            amounts[first] = first_held[good] - delivered[good]
            amounts[second] = second_held[good] + delivered[good]
