"""Ben-Or's randomised consensus for Byzantine faults: the rounds of `ben-or`, with higher thresholds.

**Rule.** The rule is that of `ben-or`, but with higher thresholds. `propose` and `decide` are the smallest integer
above (n + f)/2, and `adopt` is f + 1.
**Guarantee.** The network may be asynchronous, and up to f of n > 5f parties may be Byzantine. Two sets of more than
(n + f)/2 parties share an honest party, so honest parties never propose two values in one round. Among any f + 1
proposals, at least one comes from an honest party. If a party decides in a round, more than (n - f)/2 honest parties
proposed its value. Every other party hears n - f proposals, so it misses at most f of these honest proposals. It hears
more than (n - 3f)/2 > f of them, and therefore adopts the value. In the next round each party hears at least
n - 2f > (n + f)/2 honest reports and proposals, and decides. With probability 1 all parties eventually decide. They
decide in round 1 if all honest inputs are equal.
**Cost.** As in `ben-or`, each round takes two message delays and 2n(n - 1) messages. The parties also send the messages
of the round after their decision.
**Names.** Ben-Or's protocol B, asynchronous Byzantine agreement by local coins.

With thresholds other than the defaults ``propose=(n + f) // 2 + 1, adopt=f + 1, decide=(n + f) // 2 + 1`` parties may
decide different values, or never decide. If f proposals are enough to adopt a value, the traitors can choose the next
value of honest parties, which then flip no coin.

References
----------
.. [1] M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols", PODC 1983,
       27-30, doi:10.1145/800221.806707.

Examples
--------
>>> BenOrByzantine().thresholds(n=6, f=1)
(4, 2, 4)
"""

from typing import ClassVar

from ....core.fields import declare_optional_count
from . import Faults
from .ben_or import BenOr

__all__ = ["BenOrByzantine"]


class BenOrByzantine(BenOr):
    """Parties exchange reports and proposals, and flip coins.

    The thresholds are higher than in `BenOr`.
    """

    faults: ClassVar[Faults] = Faults.BYZANTINE

    propose: int | None = declare_optional_count(
        "number of reports of the same value that a party needs to propose this value; "
        "by default (n + f) // 2 + 1",
        title="Threshold for proposing (messages)",
    )
    adopt: int | None = declare_optional_count(
        "number of proposals of the same value that a party needs to adopt this value; by default f + 1",
        title="Threshold for adopting (messages)",
    )
    decide: int | None = declare_optional_count(
        "number of proposals of the same value that a party needs to decide this value; "
        "by default (n + f) // 2 + 1",
        title="Threshold for deciding (messages)",
    )

    def least(self, f: int) -> int:
        return 5 * f + 1

    def thresholds(self, n: int, f: int) -> tuple[int, int, int]:
        majority = (n + f) // 2 + 1
        return majority, f + 1, majority
