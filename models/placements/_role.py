"""The base class of placements that choose among the parties with one role."""

from collections.abc import Sequence
from typing import ClassVar, Self

import numpy as np

from ...core.array_types import Indices
from ...core.errors import InputError
from ..networks.network import Network
from ._base import Placement

__all__ = ["RolePlacement", "draw_from_group"]


def draw_from_group(placement: Placement, nodes: Indices, traitors: int, rng: np.random.Generator) -> Indices:
    """Return the first nodes of a group in a random order. Raise InputError if the group is too small."""
    if traitors > len(nodes):
        raise InputError(
            f"traitors={traitors}, but placement={placement} has only {len(nodes)} of the parties",
            f"use traitors={len(nodes)}, or placement=random",
            setting="traitors",
            changes=[("traitors", len(nodes)), ("placement", "random")],
        )
    return rng.permutation(nodes)[:traitors]


class RolePlacement(Placement):
    """Random parties with one role. A further traitor does not move the others."""

    role: ClassVar[str]

    _roles: tuple[str, ...] = ()

    def with_roles(self, roles: Sequence[str]) -> Self:
        placement = self.model_copy()
        placement._roles = tuple(roles)
        return placement

    @property
    def group(self) -> str:
        return self.role

    @property
    def needs_roles(self) -> bool:
        return True

    def draw_nodes(self, roles: Sequence[str], traitors: int, rng: np.random.Generator) -> Indices:
        """Return the traitors' nodes, ascending, given the role of each node. Raise InputError if too few have it."""
        nodes = np.flatnonzero([role == self.role for role in roles])
        if not len(nodes):
            changes = [("domain", "trade"), ("network", "complete(n=2)")]
            raise InputError(self._describe_missing_role(), changes=changes)
        return np.sort(draw_from_group(self, nodes, traitors, rng))

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> Indices:
        """Return one random placement. Raise InputError before `with_roles`, because a network alone has no roles."""
        return self.draw_nodes(self._roles, traitors, rng)[None]

    def _describe_missing_role(self) -> str:
        return (
            f"placement={self}: no node of the network has the fixed role {self.role}; use placement=random, or a "
            "negotiation with domain=trade, which also needs roles if it has a capacity or more than two parties"
        )
