"""Each party has the tactic that an attribute of its node names."""

from typing import Any

from ....core.by_party import FromAttribute, PerParty, declare_attribute_field
from ....core.errors import InputError
from ..view import View
from . import Tactic, tactics

__all__ = ["Attribute"]


class Attribute(FromAttribute, PerParty, Tactic):
    """The tactics that an attribute of the nodes names."""

    attribute: str = declare_attribute_field("tactic", "tactics")

    def value(self, entry: Any) -> Tactic:
        """Return the tactic of a party."""
        if entry is None or str(entry).startswith("attribute"):
            raise InputError("the entry has no tactic", "give each party one, such as time-dependent")
        name, bracket, rest = str(entry).partition("(")
        has_texts = name.strip().lower() in ("language-model", "negmas")  # capitals count in their parameters
        tactic: Tactic = tactics.choose(name.lower() + bracket + (rest if has_texts else rest.lower()))
        return tactic

    def bid(self, view: View) -> int:
        """Raise an InputError, because only the tactics of the single parties can bid."""
        raise InputError(
            f"tactic={self} needs a network with this attribute", "use it in the model Negotiation"
        )
