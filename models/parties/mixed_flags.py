"""Columns of true and false that also have other answers. They stay text, in which false counts as true."""

from ...core.cautions import Caution
from ...core.errors import quote_value
from ..networks.roster import Roster
from ..spreadsheets.flags import list_other_answers
from .gaps import listed

__all__ = ["describe_mixed_flags"]


def describe_mixed_flags(roster: Roster) -> list[Caution]:
    """Return one caution for all such columns of a table that the user's code can read; none if it has none."""
    findings = []
    for column in roster.columns:
        others = [quote_value(answer) for answer in list_other_answers(roster.values(column))]
        if others:
            findings.append(f"the column {quote_value(column)} has {listed(others, 5)}")
    if not findings:
        return []
    return [
        Caution.decisive(
            "parties",
            f"{roster.name}: beside true and false, {', and '.join(findings)}",
            consequence="`data` has plain text, and `if` takes false for true",
            fix="leave the other cells empty, or compare the entries with a string",
            plain="a column of the data mixes true and false with other entries, so the agents may have read false as "
            "true",
        )
    ]
