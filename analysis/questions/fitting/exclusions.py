"""Rows of an export that are not observations, and the columns that mark them."""

from collections.abc import Callable, Collection
from dataclasses import replace
from itertools import compress

from ....models.spreadsheets.decimals import is_missing, number_in
from .acceptance import has_answers, read_acceptances, read_truth
from .exports import GROUP, PERIOD, WIDE, Export, Sources, report_omission

__all__ = ["KINDS", "clear_rejected_offers", "marker", "observations"]

KINDS = {
    "demo": "demo sessions",
    "absent": "participants who never came",
    "open": "contracts without both parties",
    "rejected": "offers that were not accepted",
}


def marker(table: Export, name: str, ignore: Collection[str]) -> str | None:
    """Return the column with this name, unless it is ignored or empty. `accepted` must have answers."""
    column = table.find(name)
    if column is None or name in ignore or all(map(is_missing, table.entries(column))):
        return None
    if name == "accepted" and not has_answers(table.entries(column)):
        return None
    return column


def observations(
    table: Export,
    chosen: Sources,
    keep: Collection[str],
    ignore: Collection[str],
    *,
    has_prices: bool,
    is_negotiation: bool,
) -> Export:
    """Return the table without the rows that are not observations. With `has_prices`, its rows are a market's deals.

    A negotiation needs all its parties, so with `is_negotiation`, the whole group of an absent participant is left out.
    """

    def is_nobody(entry: str) -> bool:  # z-Tree numbers its subjects from 1, and accord its nodes from 0
        number = number_in(entry)
        return not entry or (number is not None and number < (1 if table.ztree else 0))

    rules: dict[str, tuple[list[str], Callable[[str], bool]]] = {
        "demo": (["session.is_demo"], lambda entry: bool(read_truth(entry))),
        "absent": (["participant.visited"], lambda entry: read_truth(entry) is False),
    }
    if table.ztree != "subjects" and (has_prices or table.ztree):
        rules["open"] = (["buyer", "seller"], is_nobody)
    for kind, (names, applies) in rules.items():
        columns = [chosen[name][0] if name in chosen else marker(table, name, ignore) or "" for name in names]
        if not all(columns) or kind in keep:
            continue
        rows = {row for row, entries in enumerate(table.keys(*columns)) if any(map(applies, entries))}
        what = KINDS[kind]
        if kind == "absent" and is_negotiation and (groups := _groups(table, chosen)):
            incomplete = {groups[row] for row in rows}
            rows, what = (
                {row for row, group in enumerate(groups) if group in incomplete},
                f"groups with {what}",
            )
        is_all = 0 < len(rows) == len(table.rows)
        if is_all and kind == "demo":  # some laboratories run their sessions as demos
            table = table.with_note("all sessions are demos, and count as data")
        elif is_all and kind == "open" and table.ztree != "contracts":
            # the columns mark the roles of persons
            table = table.with_note("no row has both a buyer and a seller, so all rows count")
        else:
            table = table.without(rows, f"{what} (keep={kind} keeps them)", "keep")
            table = replace(table, tested=(*table.tested, *columns))

    answers = chosen["accepted"][0] if "accepted" in chosen else marker(table, "accepted", ignore)
    if has_prices and answers and "rejected" not in keep:
        rows = {row for row, is_deal in enumerate(read_acceptances(table, answers)) if not is_deal}
        table = table.without(rows, f"{KINDS['rejected']} (keep=rejected keeps them)", "keep")
        table = replace(table, tested=(*table.tested, answers))
    return table


def clear_rejected_offers(table: Export, chosen: Sources, column: str) -> Export:
    """Return a table of negotiations without the prices and issues of those that `column` marks as not accepted."""
    sources = chosen or {name: [name] for name in table.columns}
    terms = {source[0] for name, source in sources.items() if name == "price" or name.startswith("issue_")}
    if not terms:
        return table

    answers = read_acceptances(table, column)
    if groups := _groups(table, chosen):  # often only the person who responds has an entry
        files = [table.origins[line][0] if table.origins else "" for line in table.lines]
        talks = [*zip(files, table.keys(table.find("session") or "", "treatment"), groups, strict=True)]
        agreed = {*compress(talks, answers)}
        for row, entry in enumerate(table.entries(column)):
            if is_missing(entry):
                answers[row] = talks[row] in agreed

    rows = [
        [
            "" if name in terms and not is_deal else entry
            for name, entry in zip(table.columns, row, strict=True)
        ]
        for row, is_deal in zip(table.rows, answers, strict=True)
    ]
    if rows != table.rows:
        note = f"{', '.join(sorted(terms))} left out for {KINDS['rejected']} (keep=rejected keeps them)"
        table = table.with_note(report_omission(note, "keep"))
    return replace(table, rows=rows, tested=(*table.tested, column))


def _groups(table: Export, chosen: Sources) -> list[tuple[str, ...]]:
    """Return the session, the round and the group of each row of oTree; nothing if the table has no groups."""
    rounds = [column.split(".")[:2] for source in chosen.values() for column in source]
    groups = chosen.get("group") or [
        name
        for name in filter(GROUP.fullmatch, table.columns)
        if not WIDE.fullmatch(name) or name.split(".")[:2] in rounds
    ]
    return table.keys("session.code", *filter(PERIOD.fullmatch, table.columns), *groups) if groups else []
