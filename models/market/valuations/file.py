"""Values and costs from the user's own file.

**Valuation.** The file is a table in a text or a workbook. Its header names the columns trader, side and value, in any
order. Each further line describes one unit: the trader's name, the word "buyer" or "seller", and the value to the buyer
or the cost to the seller. A trader with several units has several lines, all on the same side. Buyers come first in the
market; apart from that, traders keep the order of the file. If the nodes of the network have names, they must be the
names of the traders. Each trader then gets the node with its name.
A column `quantity` has the number of such units. A column `cost` can have the costs of the sellers.

**Prices.** Prices are from `low` to `high`, by default from 0 to twice the greatest amount so far, in steps of the
market's `tick`. Results depend on this range and this step. If the amounts fill less than a fifth of the default
range, a market asks for `low` and `high`, unless all its traders are truthful.
**Shocks.** A further column `period` has the period from which a line applies. The lines of a period replace all
earlier lines, and apply until the next period in the file. The first period is 1, and each period has all traders.
**Format.** `docs/tables.md` has the rules for all tables. A note names further columns. In Python, a data frame with
the same columns can take the place of the file.
**Limits.** The file can have at most 16 MiB, also after it is unpacked.
**Names.** Induced values, order data.

Examples
--------
>>> File("my market.csv")
Traceback (most recent call last):
...
accord.core.errors.InputError: file: my market.csv: there is no such file; check the path, ...
"""

from typing import ClassVar

from pydantic import Field

from ...files import Encoding
from ...parties.table_parts import FromFile
from ...spreadsheets import SheetName, Where
from ._table import High, Low, Tabulated

__all__ = ["File"]


class File(FromFile, Tabulated):
    """Values and costs from the user's own file."""

    path: str = Field(
        title="Valuation file",
        description="path of the table: a text file, which may be compressed, or a workbook",
    )
    low: Low = None
    high: High = None
    sheet: SheetName = None
    where: Where = None
    encoding: Encoding = None

    most_bytes: ClassVar[int] = 16 * 2**20
