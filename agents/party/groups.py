"""Groups of parties. Messages name a party by its node, so the operator `in` accepts both an agent and its node."""

from numbers import Integral

from .acting import Acting

__all__ = ["NodeSet", "PartyList"]


class PartyList[PartyT: Acting](list[PartyT]):
    """A list of agents, in which `in` also finds their nodes."""

    __slots__ = ()

    def __contains__(self, party: object) -> bool:
        if isinstance(party, Integral):
            return int(party) in [member.node for member in self]
        return super().__contains__(party)


class NodeSet(frozenset[int]):
    """A set of nodes, in which `in` also finds their agents."""

    __slots__ = ()

    def __contains__(self, party: object) -> bool:
        return super().__contains__(party.node if isinstance(party, Acting) else party)
