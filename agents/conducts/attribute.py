"""Each traitor has the conduct that an attribute of its node names.

Parties with an empty entry or the entry ``honest`` are honest. All others are traitors.
"""

from ...core.by_party import FromAttribute, declare_attribute_field
from ._several import Several

__all__ = ["Attribute"]


class Attribute(FromAttribute, Several):
    """The conducts that an attribute of the nodes names."""

    attribute: str = declare_attribute_field("conduct", "conducts")
