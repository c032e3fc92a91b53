"""Tell each neighbour something different.

**Lie.** The traitor quotes a different value to each listener, and repeats these values in every step. The values
increase with the listeners' ids, and are evenly spaced over the range of the initial honest opinions (the hull). With
`reach`, this range is extended at both ends by `reach` times its width. If there is only one listener, the traitor
quotes the lower end. In a message protocol, the traitor runs two honest copies of itself. One copy has the smallest
possible input, and sends only to the half of the parties with the lower ids. The other copy has the largest possible
input, and sends only to the other half. The copies do not hear each other. If there are servers and clients, each copy
sends to half of the servers and half of the clients, and receives requests only from these clients. The two copies of a
leader therefore receive different requests, and propose them to different audiences. The copies differ only in their
inputs. A party that only repeats what it was told therefore never lies, such as the server of a disk, or a party other
than the sender of a broadcast. The conduct `corrupting` changes the messages of such a party.
The copies persist nothing, so in ``equivocating + crash``, ``loses=memory`` erases all their data.
In a `Society` with several classes, the listeners are interleaved, so that each class hears low and high values.
**In a market or a negotiation.** The range is the whole price range, or the utilities from the traitor's reservation
value to its best outcome. A negotiator with a single partner therefore concedes everything at once. No quote can leave
this range, so `reach` only moves the inner quotes towards its ends. It has no effect on a sealed order, or with up to
three listeners.
**Limits.** If all honest values are equal, their range is taken to have the width 1, also in a `Society`, so quotes
can lie outside the true range.
Each initial listener keeps its lie if links switch or fail. But the lie for a new listener of an `adaptive` network
follows the present links, and the lies in a `Society` follow the list of neighbours, which `rewire` changes. In
`price-ledger` and `spread`, a traitor with an odd number of listeners omits the highest price.
**Effect.** The honest parties do not agree. With linear averaging, their opinions converge to different values. In a
protocol with thresholds that are too low, they decide different values. The lie needs point-to-point links, and is
impossible on a broadcast medium.
**Names.** Two-faced, twins, split brain, Byzantine (in contrast to a "malicious" party, which quotes one value to all),
equivocation.

References
----------
.. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming
       Languages and Systems 4 (1982) 382-401, doi:10.1145/357172.357176.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat

from ..messages.faulty_machine import Puppet, Role
from ..messages.twins import Twins
from . import Conduct, QuotePattern, View

__all__ = ["Equivocating"]


class Equivocating(Conduct):
    """Tell each neighbour something different."""

    takes_arrays: ClassVar[bool] = True
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.FIXED

    reach: NonNegativeFloat = Field(
        0.0,
        title="Reach beyond the honest range (range widths)",
        description="greatest distance of a quote from the range of honest values, as a multiple of the range's width",
    )

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return values that are evenly spaced over the hull, in the order of the listeners' ids."""
        return view.low + view.width * (view.turn * (1 + 2 * self.reach) - self.reach)

    def puppet(self, role: Role) -> Puppet:
        """Return a machine with two honest copies that send to different parties."""
        low, high = role.camps(role.seat.others)
        return Twins(role, (frozenset(low), frozenset(high)), (min(role.values), max(role.values)))
