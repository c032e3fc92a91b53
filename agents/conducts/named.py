"""Conducts by the names or roles of parties, as in ``{ann: bluff, seller: breach}``. All other parties are honest."""

from collections.abc import Sequence
from itertools import zip_longest
from typing import Annotated, Self

from ...core.by_party import ByParty
from . import Conduct, conducts
from ._several import Several

__all__ = ["Named"]


class Named(ByParty, Several):
    """The conducts of single parties and of roles. A name counts before a role."""

    __pydantic_extra__: dict[str, Annotated[Conduct, *conducts.choice]]
    model_config = ByParty.model_config
    _parameter = "conduct"
    _pairs = "parties and their conducts"
    _example = "bluff"

    @property
    def names_nodes(self) -> bool:
        """Whether some names are those of single nodes, and not of roles."""
        return not self.by_name.keys().isdisjoint(self._names)

    def copy_for_nodes(self, names: Sequence[str], roles: Sequence[str]) -> Self:
        ByParty.check(self, [*names, *dict.fromkeys(roles)])
        given = self.by_name
        return self.among(
            names, [given.get(name, given.get(role)) for name, role in zip_longest(names, roles)]
        )

    check = Several.check  # type: ignore[assignment, pydantic-field]  # both bases have this method
