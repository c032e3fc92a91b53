"""A table of parties in a data frame of pandas. The names of the parties are in a column, or in the index."""

from collections.abc import Mapping
from typing import Annotated, Any, ClassVar

import numpy as np
from pydantic import BeforeValidator

from ....core.fields import index_names
from ...networks.roster import Roster
from ...spreadsheets import Where
from ..gaps import Missing
from ..table_parts import Frame, FromFrame
from . import Names, Table

__all__ = ["Given"]


def _with_index_first(given: Any) -> Any:
    """Return a data frame in which a column that repeats the index is the first. Recorded digests depend on this."""
    if not hasattr(given, "columns") or not hasattr(given, "iloc"):
        return given
    first = "index" if given.index.name is None and index_names(given) else given.index.name
    if first is None or first not in given.columns:
        return given
    order = sorted(range(given.shape[1]), key=lambda place: given.columns[place] != first)
    return given.iloc[:, order].reset_index(drop=True)


class Given(FromFrame, Table):
    """The table of parties in a data frame."""

    frame: Annotated[Frame, BeforeValidator(_with_index_first)]
    names: Names = None
    missing: Missing = None
    where: Where = None

    _advice_on_ids: ClassVar[Mapping[str, str]] = {"frame": "use .rename_axis('id')"}

    def build(self, rng: np.random.Generator | None = None) -> Roster:
        return self.frame if self.where is None else Roster.of_table(self.frame.name, self.spreadsheet(()))

    @property
    def notes(self) -> tuple[str, ...]:
        return self.build().notes

    def __str__(self) -> str:
        """Return a label that identifies the table."""
        return f"given(table#{self.frame.digest[:8]}{self._settings})"
