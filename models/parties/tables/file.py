"""A table of parties in the user's own file, with one row for each party. `docs/people.md` explains the rules."""

from typing import ClassVar, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ...files import Encoding
from ...files.checksums import require_checksum
from ...networks.roster import Roster
from ...spreadsheets import SheetName, Where
from ..gaps import Missing
from ..table_parts import FromFile
from . import NAMES, Names, Table

__all__ = ["File"]


class File(FromFile, Table):
    """The table of parties in a file."""

    path: str = Field(title="Table file", description="path of the file")
    names: Names = None
    sha256: str | None = Field(
        None,
        title="File checksum",
        description="SHA-256 checksum that the file must have; none: the content is not checked",
    )
    sheet: SheetName = None
    missing: Missing = None
    where: Where = None
    encoding: Encoding = None

    most_bytes: ClassVar[int] = 256 * 2**20
    instead: ClassVar[str] = "a table without the columns that the model does not need"

    @model_validator(mode="after")
    def _is_there(self) -> Self:
        _ = self.file  # this checks the path
        require_checksum(self.path, self.sha256)
        return self

    def build(self, rng: np.random.Generator | None = None) -> Roster:
        with self.reading("parties"):
            table = self.spreadsheet((*NAMES, *filter(None, [self.names])), respell=False)
            if not table.rows:
                raise InputError(
                    f"{self.path} has no parties", "add one row for each party below the names of the columns"
                )
        return Roster.of_table(self.title, table)
