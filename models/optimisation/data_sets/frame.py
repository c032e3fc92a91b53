"""Samples from a data frame of pandas, with the same columns as a file."""

from ...parties import table_parts
from ...spreadsheets import Where
from ._table import PARTY, Party, Standardise, Tabulated, Target

__all__ = ["Frame"]


class Frame(table_parts.FromFrame, Tabulated):
    """The samples of a data frame."""

    frame: table_parts.Frame
    target: Target = "target"
    party: Party = PARTY
    standardise: Standardise = False
    where: Where = None
