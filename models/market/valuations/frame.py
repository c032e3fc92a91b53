"""Values and costs from a data frame of pandas, with the same columns as a file."""

from ...parties import table_parts
from ...spreadsheets import Where
from ._table import High, Low, Tabulated

__all__ = ["Frame"]


class Frame(table_parts.FromFrame, Tabulated):
    """Values and costs from a data frame."""

    frame: table_parts.Frame
    low: Low = None
    high: High = None
    where: Where = None
