"""A list gives the amounts of each party, in the order of the nodes.

**Names.** Fixed endowments.
"""

from collections.abc import Mapping
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.errors import InputError
from . import Amount, Endowment

__all__ = ["Given"]


class Given(Endowment):
    """Amounts from a list."""

    amounts: tuple[Amount, ...] | tuple[tuple[Amount, ...], ...] = Field(
        min_length=1,
        description="for each party, its amount of each good; for exchanges of money, one number for each party",
    )

    _advice_on_ids: ClassVar[Mapping[str, str]] = {
        "amounts": "make the Series a column of parties, and use endowment='attribute(name=COLUMN)'"
    }

    def build(self, n: int, goods: int, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return the amounts from the list."""
        rows = [row if isinstance(row, tuple) else (row,) for row in self.amounts]
        wrong = next((row for row in rows if len(row) != goods), None)
        if wrong is not None:
            raise InputError(
                f"the number of amounts for a party is {len(wrong)}, but the number of goods is {goods}",
                "give each party one amount for each good",
                owners=["endowment"],
            )
        if len(rows) != n:
            raise InputError(
                f"endowment has {len(rows)} entries, but the network has {n} nodes",
                "give one entry for each node",
            )
        return np.array(rows)
