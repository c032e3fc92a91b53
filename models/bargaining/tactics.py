"""Own tactics: the tactics of single parties, by the names of the parties.

Parties have the names of their nodes. If each link has its own session, the names of the domain's parties are roles,
such as buyer and seller, which many nodes have. A role can have a tactic, too. The tactic of a node comes first.
"""

from collections.abc import Sequence
from typing import Annotated, ClassVar

from ...agents.bargaining.tactics import Tactic, tactics
from ...core.by_party import ByParty

__all__ = ["OwnTactics"]


class OwnTactics(ByParty):
    """The tactics of single parties. The names of the parties are the names of the parameters.

    >>> own = OwnTactics(ann="micro", bob="time-dependent(beta=1)")
    >>> str(own), own.ann
    ('{ann: micro, bob: time-dependent(beta=1.0)}', <micro>)
    """

    _parameter: ClassVar[str] = "tactics"
    _pairs: ClassVar[str] = "parties and their tactics"
    _example: ClassVar[str] = "micro"
    __pydantic_extra__: dict[str, Annotated[Tactic, *tactics.choice]]

    def of(self, names: Sequence[str], otherwise: Tactic) -> Tactic:
        """Return the tactic of a party. Its names are tried in order."""
        own: dict[str, Tactic] = self.by_name
        return next((own[name] for name in names if name in own), otherwise)


choice = OwnTactics.annotations()
"""Annotations of a field with the tactics of single parties."""
