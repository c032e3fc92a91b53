"""Each traitor has the conduct that an attribute of its node names.

Parties with an empty entry or the entry ``honest`` are honest. All others are traitors.
"""

from pydantic import Field

from ...core.by_party import FromAttribute
from ._several import Several

__all__ = ["Attribute"]


class Attribute(FromAttribute, Several):
    """The conducts that an attribute of the nodes names."""

    attribute: str = Field(
        "conduct",
        title="Node attribute with the conducts",
        description="name of the node attribute with the conducts",
    )
