"""The report of a search: the answer in words, the table and the figure."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd

from ...experiments.result import Result
from ...experiments.storage.outputs import draft_outputs
from ..labels import number, plural
from ..reports.call_settings import describe_call_settings
from ..reports.choices import describe_choices
from ..reports.circumstances import describe_networks
from ..reports.document import Report, write_document
from ..reports.escaping import format_code
from ..reports.first_screen import MAX_ROWS, FirstScreen
from ..reports.line_kinds import Heading
from ..reports.table_captions import TableCaption
from ..reports.tables import shorten_paths, write_csv
from ..statistics.summary_tables import name_row
from .report_parts import reproduction_lines, save_report_figure, table_lines
from .threshold_answer import Threshold
from .threshold_figure import draw_search

__all__ = ["answer", "first_screen", "write_report"]

_FEW = "there are too few runs"
_NONE = {
    "above": "the share stays above the target",
    "below": "the share stays below the target",
    "several crossings": "the share crosses the target more than once",
    "undecided": "too few runs decided it",
}


def answer(found: Threshold) -> list[str]:
    """Return one line for each threshold, such as "Karate: traitors = 1 (95 % interval: 1 to 2)"."""
    rows = found.table.to_dict("records")
    return [": ".join(filter(None, (name_row(found.table, row), _value(found, row)))) for row in rows]


def _value(found: Threshold, row: dict[Any, Any]) -> str:
    """Return a threshold with its interval, or the reason why there is none."""
    if row["trend"] in _NONE or not number(row["threshold"]):
        return f"no threshold is known, because {_NONE.get(row['trend'], _FEW)}"
    level, low, high = (number(row[f"threshold{end}"]) for end in ("", "_low", "_high"))
    interval = f"only {low}" if low == high else f"{low} to {high}"
    return f"{found.factor} = {level} ({100 * found.confidence:g} % interval: {interval})"


def first_screen(found: Threshold) -> FirstScreen:
    """Return the beginning of the report, without its figure."""
    (table,) = shorten_paths(found.table)
    levels, trends = table["threshold"].dropna(), table["trend"][table["threshold"].isna()]
    if len(table) == 1:
        text = f"At {answer(found)[0]}." if len(levels) else f"{answer(found)[0].capitalize()}."
    else:
        span = " to ".join(dict.fromkeys(map(number, (levels.min(), levels.max()))))
        text = f"At {found.factor} = {span}, in {len(levels)} of" if span else "No threshold is known in the"
        text += f" {len(table)} settings."
        reasons = trends.map(_NONE).fillna(_FEW).value_counts()
        text += "".join(f" In {count}, {reason}." for reason, count in reasons.items())
    return FirstScreen(
        f"At which level of {format_code(found.factor)} does the share of runs with {format_code(found.response)} "
        f"cross {100 * found.target:g} %?",
        [text],
        # the ends have their own columns, because they also bound a threshold that is unknown
        table=table.rename(columns={"threshold_low": "at_least", "threshold_high": "at_most"}),
        title=f"Thresholds with {100 * found.confidence:g} % intervals. Whole numbers lie just beyond the crossing.",
        cautions=[*filter(None, [*found.setting_cautions, found.caution])],
        notes=["The intervals assume a single crossing.", *found._notes],
        circumstances=_circumstances(found),
    )


def _circumstances(found: Threshold) -> list[str]:
    """Return the lines about networks and modelling choices, from the runs of all rounds of a search."""
    if found.folder is None:
        return []
    rounds = [
        Result.open(path).without_absolute_paths() for path in sorted(found.folder.glob("rounds/[0-9]*"))
    ]
    # only the first round has all settings, but it has only some levels of the searched factor
    networks = [] if found.factor.startswith("network") else describe_networks(rounds[0])
    choices = describe_choices(pd.concat([result.runs for result in rounds], ignore_index=True))
    return [*networks, *choices, *describe_call_settings(*rounds)]


def write_report(found: Threshold, folder: Path, by: str | None = None) -> Report:
    """Write ``report.md``, the tables and the figure of a search, and return the path of the report."""
    with draft_outputs(folder) as draft:
        report = _write_draft(found, draft, by)
    return report.point_to(folder)


def _write_draft(found: Threshold, folder: Path, by: str | None) -> Report:
    table, shares = shorten_paths(found.table, found.shares)
    found = replace(found, table=table, shares=shares)
    figure = save_report_figure(draw_search(found, by), "Threshold", folder, "threshold")
    caption = TableCaption(
        f"Threshold of `{found.factor}`: the level at which the share of runs with {found.response} crosses "
        f"{100 * found.target:g} %."
    ).explain("`theory` is the threshold that theory guarantees or predicts.")
    write_csv(shares, folder / "tables" / "shares.csv")
    lines: list[str] = [
        Heading("What was run"),
        "",
        *table_lines(table, caption, folder, "threshold", shown=MAX_ROWS),
        f"The search needed {plural(found.runs, 'run')}. The full grid has {found.grid:,}. "
        "[tables/shares.csv](tables/shares.csv) has the number of runs at each level. `rounds/` has all runs.",
    ]
    if found.folder is not None:
        lines += ["", *reproduction_lines(Result.open(found.folder / "rounds" / "000"))]
    return write_document(replace(first_screen(found), figure=figure), lines, folder / "report.md")
