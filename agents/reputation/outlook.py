"""What a traitor knows of a market before a period, and what it plans for this period."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from math import ceil
from typing import NamedTuple

import numpy as np

from .tally import Tally

__all__ = ["Outlook", "Plan"]


class Plan(NamedTuple):
    """What a traitor does in a period.

    Parameters
    ----------
    partners
        The nodes with which it would deal; None if it follows the reputation system. A choice needs a network.
    lures
        Whether it quotes the price that is best for the other side.
    away
        A number of periods after which it returns under a new name, or None if it keeps its name.
    """

    partners: Collection[int] | None = None
    lures: bool = False
    away: int | None = None


@dataclass(slots=True, kw_only=True)
class Outlook:
    """The knowledge of one traitor in one period. The name of an honest trader is its node.

    With ``gang=false``, the other traitors count as honest in `willing`, `dealt` and `honest_partners`.

    Parameters
    ----------
    period, periods
        The current period, from 1, and the number of periods.
    node, name
        The traitor's node, and the name under which the others know it.
    traitors
        The nodes of all traitors, ascending.
    willing
        The honest traders that would deal with it; None without a network, where traders cannot choose partners.
    has_broken
        Whether it has broken a deal under this name.
    dealt
        The honest traders with which it has dealt in this period.
    tallies
        The standing accusations, by listener. The public record has the key None.
    honest_partners
        For each node, its honest neighbours on the other side of the market.
    rng
        The random numbers of the traitors.
    deposit, forfeit
        The money that each trader pledges, and when it is lost: "ban", "accusation" or "accuser", who then gets it.
    fines
        The deposits that the traitor has lost so far, minus those that it has received.
    stake
        A function of a partner's node. It returns the money that this partner's accusation would now cost the traitor.
    names
        The current name of each node, by which the tallies know it; empty if all names equal the nodes.
    """

    period: int
    periods: int
    node: int
    name: int
    traitors: Sequence[int]
    willing: Sequence[int] | None
    has_broken: bool
    dealt: list[int]
    tallies: Mapping[int | None, Tally]
    honest_partners: Sequence[Sequence[int]]
    rng: np.random.Generator
    deposit: float = 0.0
    forfeit: str = "ban"
    fines: float = 0.0
    stake: Callable[[int], float] = lambda partner: 0.0
    names: Sequence[int] = ()

    @property
    def tally(self) -> Tally | None:
        """The accusations that the traitor itself reads or hears; None if the rule counts none."""
        return self.tallies.get(None) or self.tallies.get(self.node)

    def members(self, share: float) -> int:
        """Return a share of the traitors as a number, rounded up."""
        exact = share * len(self.traitors)
        if 0 < exact < 1:
            return 1
        return ceil(round(exact, 9))

    def get_name(self, node: int) -> int:
        """Return the name by which the tallies know a node."""
        return self.names[node] if self.names else node
