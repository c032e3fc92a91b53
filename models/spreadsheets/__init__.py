"""Spreadsheets: the one reader of users' tables, for links, people, valuations, points, observed data and samples.

`Sheet` splits a file into rows, and `tidying.py` leaves out titles and totals. `Spreadsheet` gives its columns names.
`decimals.py` reads the numbers. Each kind of table decides only what its columns mean.
`docs/tables.md` has the rules for users.
"""

from .choice import Where
from .sources import SUFFIXES, SheetName, checked_table
from .spreadsheet import Spreadsheet

__all__ = ["SUFFIXES", "SheetName", "Spreadsheet", "Where", "checked_table"]
