"""Masking quorums: registers on servers that may lie about anything, without signatures.

**Rule.** Any two quorums share at least 2f + 1 servers, so at least f + 1 of the common servers are honest. Each
written value has a stamp, as in `abd`. To read, a client asks a quorum for its values and stamps. It ignores values
that fewer than f + 1 servers report with the same stamp. Of the other values, it returns the one with the greatest
stamp. If no value is left, it returns no value. To write, a client asks a quorum for its stamps, and finds the greatest
stamp that f + 1 servers reach or exceed. It chooses a greater stamp, and stores its value at a quorum. One of the f + 1
servers is honest, so liars alone cannot increase stamps. The new stamp is also greater than the stamp of the last
write.
**Guarantee.** The protocol needs n > 4f servers, of which up to f may be Byzantine. Any number of clients may crash,
and the network may be arbitrarily slow. Registers are then safe, and every command is answered. If a read overlaps no
write, at least f + 1 honest servers of its quorum report the last written value. During a write, honest servers may
report different values. It is then possible that no value has f + 1 reports. It is also possible that f liars confirm
the old value of an honest server that has missed a write. A read that overlaps a write may therefore return an old
value or no value. If a client crashes during a write, this write never ends, so all later reads overlap it. With
`repair`, reads update servers that have missed a write, but the guarantee is not stronger.
**Cost.** A write takes 4 message delays and 4n messages, and a read takes 2 delays and 2n messages. With `repair`, a
read costs as much as a write.
**Names.** Byzantine quorum system for generic data, b-masking.

References
----------
.. [1] D. Malkhi, M. Reiter, "Byzantine quorum systems", Distributed Computing 11 (1998) 203-213,
       doi:10.1007/s004460050050.
.. [2] L. Lamport, "On interprocess communication. Part II: algorithms", Distributed Computing 1 (1986) 86-101,
       doi:10.1007/BF01786228 (safe registers).

Examples
--------
>>> Masking().least(1), Masking().system(5, 1), Masking().believed(1)
(5, Threshold(n=5, size=4), 2)
"""

from collections.abc import Mapping
from typing import ClassVar

from pydantic import Field

from ....core.fields import declare_optional_count
from ...messages.base import Faults, exactly
from ..registers.base import Consistency, QuorumProtocol
from ..registers.quorums import Purpose

__all__ = ["Masking"]


class Masking(QuorumProtocol):
    """Registers on servers that may lie, without signatures."""

    faults: ClassVar[Faults] = Faults.BYZANTINE
    purpose: ClassVar[Purpose] = Purpose.MASKING

    repair: bool = Field(False, description="whether a read stores its result at a quorum before it returns")
    vouchers: int | None = declare_optional_count(
        "number of servers that must confirm a value or a stamp before a client accepts it; None: f + 1"
    )

    @property
    def promise(self) -> Consistency:
        """The guarantee for reads: safe registers."""
        return Consistency.SAFE

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {**super().proven(n, f), "vouchers": exactly(f + 1)}

    def believed(self, f: int) -> int:
        """Return `vouchers`, or f + 1 by default."""
        return self.vouchers or f + 1
