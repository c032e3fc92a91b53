"""The column `accepted` of observed data: which of its codes mean yes."""

from collections.abc import Iterable
from dataclasses import replace

from ....core.errors import InputError, SettingWarning, quote_value, shorten_text
from ....core.user_line import warn_at_user_line
from ....models.spreadsheets.decimals import is_missing, number_in
from .exports import Export

__all__ = ["Codes", "has_answers", "read_acceptances", "read_truth", "translate_codes"]

Codes = str | float | Iterable[str | float] | None
"""The code that means yes, or several of them."""

_YES = (1, "true", "yes", "y", "accept", "accepted")
_NO = (0, -1, "false", "no", "n", "reject", "rejected")
_SIDES = {"bid", "ask", "offer", "buy", "sell", "buyer", "seller"}
_MOST_ANSWERS = 3  # yes, no and undecided


def read_truth(entry: str) -> bool | None:
    """Return whether an entry means yes or no; None if this is not clear."""
    code = _read_code(entry)
    return code in _YES if code in (*_YES, *_NO) else None


def has_answers(entries: list[str]) -> bool:
    """Return whether a column could say if offers were accepted, rather than when, or from which side."""
    codes = {_read_code(entry) for entry in entries if not is_missing(entry)}
    if any(not isinstance(code, str) or read_truth(code) is not None for code in codes):
        return True
    return 1 < len(codes) <= _MOST_ANSWERS and not codes <= _SIDES


def read_acceptances(table: Export, column: str) -> list[bool]:
    """Return whether the offer in each row was accepted. An empty entry means no, and unclear codes are refused."""
    entries = table.entries(column)
    advice = f"say which of the codes {_list_codes(entries)} means yes with --accepted CODE (in Python, accepted=CODE)"
    if yes := _guess_yes_codes(entries):
        message = (
            f"{table.file.name}: every positive number in {column} counts as yes; if this is wrong, {advice}"
        )
        warn_at_user_line(message, SettingWarning)
        return [_read_code(entry) in yes for entry in entries]

    for row, entry in enumerate(entries):
        if read_truth(entry) is None and not is_missing(entry):
            raise table.fault(
                row, f"{column} is {quote_value(entry)}; write 1, true or yes, or 0, false or no, or {advice}"
            )
    return [bool(read_truth(entry)) for entry in entries]


def translate_codes(table: Export, column: str | None, accepted: Codes) -> Export:
    """Return the table with 1 for the `accepted` codes in a column, and with 0 for its other codes."""
    if column is None:
        raise InputError(
            f"{table.file}: accepted={quote_value(accepted)} needs a column accepted",
            "name yours with --columns accepted=COLUMN (in Python, columns=[...])",
        )
    given = accepted if isinstance(accepted, Iterable) and not isinstance(accepted, str) else [accepted]
    names = [str(code).strip() for code in given]
    yes = {*map(_read_code, names)}
    entries = table.entries(column)
    if yes.isdisjoint(map(_read_code, entries)):
        raise InputError(
            f"{table.file}: accepted={quote_value(accepted)} does not occur in the column {column}",
            f"give one of its codes: {_list_codes(entries)}",
        )

    place = table.columns.index(column)
    rows = [[*row] for row in table.rows]
    for row in rows:
        if _read_code(row[place]) in yes:
            row[place] = "1"
        else:
            row[place] = "" if is_missing(row[place]) else "0"
    note = f"in {column}, only {' or '.join(names)} means yes"
    return replace(table, rows=rows).with_note(note)


def _guess_yes_codes(entries: list[str]) -> set[float]:
    """Return the positive numbers of a column with unusual codes, if their signs probably tell yes from no."""
    codes = {0 if is_missing(entry) else _read_code(entry) for entry in entries}
    numbers = {code for code in codes if not isinstance(code, str)}
    positive = {number for number in numbers if number > 0}
    if numbers != codes or positive == codes or codes <= {*_YES, *_NO}:
        return set()

    # a few positive numbers are different answers, whereas many are times, quantities or ids
    return set() if 1 < len(positive) <= _MOST_ANSWERS else positive


def _read_code(entry: str) -> str | float:
    """Return a code in a form that depends neither on its letter case nor on its decimal places."""
    number = number_in(entry.replace(",", "."))
    return entry.casefold() if number is None else number


def _list_codes(entries: list[str]) -> str:
    return shorten_text(", ".join(sorted({entry for entry in entries if not is_missing(entry)})))
