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
        met = terms.meet(self.units, step, wave, clock)
        step.moved[wave] = met.moved[0]
        if terms.rule.priced:
            step.price[wave] = met.price

        delivered = met.moved
        if terms.any_lie:
            met_honest, spoke, defaulted = self.flags
            for side, (nodes, others) in enumerate((met.ends, met.ends[::-1])):
                seen = terms.lies[nodes] & ~terms.lies[others]
                met_honest[nodes[seen]] = True
                spoke[nodes[seen & ~np.isnan(met.price)]] = True
                defaulted[nodes[seen & met.breaks[side]]] = True
            broken = met.breaks.any(axis=0)
            step.broken[wave] = broken
            delivered = np.where(broken, 0, met.moved)

        first, second = met.ends
        for good, row in enumerate(self.units):
            row[first] = met.held[0][good] - delivered[good]
            row[second] = met.held[1][good] + delivered[good]
