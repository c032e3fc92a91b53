"""Groups of parties cannot talk to each other for some time.

**Fault.** From time `at` to time `until`, two parties can talk only if they share a group. A party may be in several
groups, and all parties without a group form one more group. By default, messages between parties without a common group
are lost. If `holds` is set, these messages arrive when the partition ends, or later. With ``blocks=out``, the fault
concerns only messages from parties in `groups`, so these parties still receive messages from parties without a group.
With ``blocks=in``, the fault concerns only messages to parties in `groups`, so these parties can still send to parties
without a group. With `every`, the partition repeats periodically. You can combine successive partitions:
``partition(groups=[[0]], at=5, until=9) + partition(groups=[[1, 2]], at=20, until=30)``.
Clients count as parties, and their ids follow those of the servers. If `groups` contains all servers but no client, the
clients therefore reach no server.
The default `groups` separate party 0 from all others. This party is a hub in many networks, but has a random place in
``shuffled(of=...)``.
**Promise.** After the partition ends, the promise of the previous channels holds. If the partition repeats and `holds`
is set, messages are late by at most the duration of one partition. If a `stabilisation` follows this channel, it
recovers the lost messages and delivers them late, as in ``partition(groups=[[0]]) + stabilisation(at=30, bound=1)``.
**Names.** Network split, netsplit, split brain; one-way partition, asymmetric partition, gray failure; overlapping
groups make partial and non-transitive partitions.

References
----------
.. [1] S. B. Davidson, H. Garcia-Molina, D. Skeen, "Consistency in a partitioned network: a survey", ACM Computing
       Surveys 17 (1985) 341-370, doi:10.1145/5505.5508.
.. [2] M. Alfatafta, B. Alkhatib, A. Alquraan, S. Al-Kiswany, "Toward a generic fault tolerance technique for partial
       network partitioning", OSDI 2020, 351-368.
"""

from functools import cached_property
from itertools import combinations
from typing import ClassVar, Literal

from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.nodes import Node, WithNodes
from ..borders import Border

__all__ = ["Partition"]

_Group = tuple[Node, ...]
_REST = frozenset({-1})  # the additional group of all parties that `groups` does not contain


class Partition(Border, WithNodes):
    """Separate groups of parties from each other for some time."""

    node_field: ClassVar[str] = "groups"

    groups: tuple[_Group, ...] = Field(
        ((0,),),
        title="Groups of the partition",
        description="groups of node ids or names; only parties that share a group can talk",
    )
    blocks: Literal["both", "out", "in"] = Field(
        "both",
        title="Blocked direction",
        description="which messages are stopped if sender and recipient have no common group: those from parties in "
        "`groups` (out), those to parties in `groups` (in), or all (both)",
    )

    @model_validator(mode="after")
    def _parts(self) -> Partition:
        if not self.groups or not all(self.groups):
            raise InputError(
                f"groups={_format_groups(self.groups)} separate no parties",
                "name at least one party in each group",
            )
        return self

    def check(self, n: int) -> None:
        """Raise InputError if a group names a party that does not exist, or if the groups separate no parties."""
        for node in self._groups:
            if node >= n:
                raise InputError(
                    f"groups={_format_groups(self.groups)}: there is no party {node} among {n} parties",
                    f"use ids from 0 to {n - 1}, or names in quotes",
                    owners=["partition"],
                )
        places = {*self._groups.values(), *([_REST] if len(self._groups) < n else [])}
        if not any(one.isdisjoint(other) for one, other in combinations(places, 2)):
            raise InputError(
                f"groups={_format_groups(self.groups)} separate none of the {n} parties",
                "leave at least one party out of a group",
                owners=["partition"],
            )

    @cached_property
    def _groups(self) -> dict[int, frozenset[int]]:
        """The indices of the groups that contain a node, by node. Nodes without a group are missing."""
        groups = [self.find_ids(group) for group in self.groups]
        named = dict.fromkeys(node for group in groups for node in group)
        return {
            node: frozenset(place for place, group in enumerate(groups) if node in group) for node in named
        }

    def crosses(self, sender: int, recipient: int) -> bool:
        """Return whether a message has to cross a border that stops it."""
        ours, theirs = self._groups.get(sender, _REST), self._groups.get(recipient, _REST)
        if not ours.isdisjoint(theirs):
            return False
        return self.blocks == "both" or (ours if self.blocks == "out" else theirs) is not _REST


def _format_groups(groups: tuple[_Group, ...]) -> str:
    return str([list(group) for group in groups])
