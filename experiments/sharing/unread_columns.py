"""Unread columns: the data in input tables that an archive would publish although no run needs them.

The checksums of the inputs identify the runs, so an archive cannot contain a shortened table. It is refused instead.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from logging import getLogger
from typing import Self

from ...core.errors import InputError, escape_control_characters
from ...models.spreadsheets.column_use import ColumnUse
from .bundle_content import BundleContent
from .stored_inputs import StoredInputs

__all__ = ["UnreadColumns"]

_LOG = getLogger(__name__)

_Table = tuple[str, str]  # the source and the section of a `TableUse`


@dataclass(frozen=True)
class UnreadColumns:
    """Texts that name tables with some of their columns, such as "survey.csv: email, phone"; empty if there are none.

    `unread` has the columns and the number of rows that no run reads, and `open_to_own_code` all columns that the
    user's code can read. `unnamed` has those of them whose names occur neither in this code nor in the settings.
    """

    unread: str
    open_to_own_code: str
    unnamed: str

    @classmethod
    def find_in(cls, contents: Iterable[BundleContent]) -> Self:
        """Examine the sweeps of one archive. A column or a row is read if any of them reads it."""
        titles: dict[str, str] = {}
        uses: dict[_Table, ColumnUse] = defaultdict(ColumnUse)
        open_columns: dict[_Table, tuple[str, ...]] = {}
        excluded_rows: dict[_Table, int] = {}
        needs: dict[_Table, ColumnUse] = defaultdict(ColumnUse)
        for content in contents:
            inputs = StoredInputs(content.result.folder)
            titles |= inputs.titles
            code = b"\n".join(content.code.values()).decode(errors="replace")
            for use in inputs.list_uses():
                table = use.source, use.section
                columns = use.columns
                if use.is_party_data and inputs.has_own_code:
                    named = _find_named(columns.unread, f"{code}\n{inputs.format_levels()}")
                    needs[table] = needs[table].add_read([*columns.read, *named]).add_unread(columns.unread)
                    columns = columns.add_read(columns.unread)
                    open_columns[table] = columns.read
                uses[table] = uses[table].add_read(columns.read).add_unread(columns.unread)
                excluded_rows[table] = excluded_rows.get(table, use.excluded_rows) & use.excluded_rows

        unread_columns = {
            table: (*use.unread, *_name_rows(excluded_rows[table])) for table, use in uses.items()
        }
        unnamed_columns = {table: need.unread for table, need in needs.items()}
        return cls(
            unread=_format_columns(unread_columns, titles),
            open_to_own_code=_format_columns(open_columns, titles),
            unnamed=_format_columns(unnamed_columns, titles),
        )

    def refuse(self) -> None:
        """Raise InputError if there are columns that the runs do not need, or may not need."""
        findings = []
        if self.unnamed:
            findings.append(f"data that your code may not need ({self.unnamed})")
        if self.unread:
            findings.append(f"data that no run reads ({self.unread})")
        if findings:
            raise InputError(
                f"the archive would publish {' and '.join(findings)}",
                "remove them from the input and "
                "repeat the runs in a new folder, or publish them with all_columns=True (--all-columns in the shell)",
            )

    def warn(self) -> None:
        """Name the columns that an archive has although the runs may not need them."""
        if self.unread:
            _LOG.warning("the archive publishes data that no run reads (%s)", self.unread)
        if self.open_to_own_code:
            _LOG.warning(
                "the archive publishes all columns that your code can read (%s); check them before you share it",
                self.open_to_own_code,
            )


def _find_named(columns: Iterable[str], text: str) -> list[str]:
    """Return the columns whose names are words of a text, in any capitals."""
    return [
        column for column in columns if re.search(rf"(?<!\w){re.escape(column)}(?!\w)", text, re.IGNORECASE)
    ]


def _name_rows(excluded_rows: int) -> list[str]:
    """Return a phrase with the number of rows that all conditions leave out; none if there is no such row."""
    count = excluded_rows.bit_count()
    noun = "row" if count == 1 else "rows"
    return [f"{count:,} {noun} left out by where"] if count else []


def _format_columns(columns_by_table: Mapping[_Table, tuple[str, ...]], titles: Mapping[str, str]) -> str:
    lines = []
    for (source, section), columns in columns_by_table.items():
        table = f"{titles[source]}, {section}" if section else titles[source]
        if columns:
            lines.append(f"{table}: {', '.join(columns)}")
    return escape_control_characters("; ".join(lines))
