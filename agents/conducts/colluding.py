"""Keep two camps of honest parties apart, with coordinated lies inside the honest range.

**Lie.** The traitors see all opinions before they speak. In every step, all traitors quote the largest honest opinion
to the listeners whose opinions are in the upper half of the honest range. To all other listeners they quote the
smallest honest opinion. In a message protocol, each traitor runs two honest copies of itself, as in `equivocating`.
Each copy sends only to its own audience. All traitors use the same two audiences: the honest parties with the lower
ids, and those with the higher ids. Each audience has half of the servers and half of the clients. Copies with the same
audience also send messages to each other, which traitors with another conduct cannot read.
The copies differ only in their inputs. A party that only repeats what it was
told therefore never lies, such as the server of a disk, or a party other than the sender of a broadcast. The conduct
`corrupting` changes the messages of such a party.
**In a market.** The opinions are limit prices, as for `plausible`. An order in a call auction has no listener, so the
traitor's own limit price decides which end of the honest range it quotes.
**In a negotiation.** The traitors neither cooperate nor see the honest parties' demands. Each asks for its reservation
value, or for its best outcome if the latest offer is nearer to this outcome in utility. A cartel is `ring`.
**Effect.** No quote is an outlier, so no rule can detect a lie by its size. The traitors confirm each other's lies. The
honest parties do not agree if the traitors have more influence than the links between the two camps.
**Names.** Coordinated attack, rushing adversary with full information, camp splitting.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413 (the adversary of the necessity proofs).
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ..messages.faulty_machine import Puppet, Role
from ..messages.twins import Twins
from . import Conduct, QuotePattern, View

__all__ = ["Colluding"]


class Colluding(Conduct):
    """Quote the largest honest opinion to the upper camp, and the smallest to the lower camp."""

    takes_arrays: ClassVar[bool] = True
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.MEMORYLESS

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the end of the honest range that is nearer to the listener's opinion."""
        middle = view.honest_low + (view.honest_high - view.honest_low) / 2
        return np.where(view.listener > middle, view.honest_high, view.honest_low)

    def puppet(self, role: Role) -> Puppet:
        """Return a machine with two honest copies that cooperate with the copies of the other traitors."""
        low, high = role.camps(role.victims)
        audiences = frozenset(low), frozenset(high)
        return Twins(role, audiences, (min(role.values), max(role.values)), together=True)
