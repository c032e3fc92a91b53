"""The report of a search: the answer in words, the table and the figure."""

from dataclasses import replace
from math import isinf
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ...experiments.result import Result
from ..drawing.labels import number, plural
from ..reports.plain_text import code, escaped
from ..reports.tables import without_absolute_paths, write_csv
from ..statistics.summary import row_name
from .report_parts import figure_lines, reproduction_lines, table_lines, write_lines
from .threshold_figure import draw, title

if TYPE_CHECKING:
    from .threshold_answer import Threshold

__all__ = ["answer", "write_report"]

_NONE = {
    "above": "above {target} at all levels of {factor}",
    "below": "below {target} at all levels of {factor}",
    "several crossings": "no single threshold, because the share crosses {target} more than once",
}


def answer(found: "Threshold") -> list[str]:
    """Return one line for each threshold, such as "Karate: traitors = 1 (95 % interval: 1 to 2)"."""
    lines = []
    for row in found.table.to_dict("records"):
        name = row_name(found.table, row)
        lines.append(f"{name}: {_value(found, row)}" if name else _value(found, row))
    return lines


def _value(found: "Threshold", row: dict[Any, Any]) -> str:
    """Return a threshold with its interval, or the reason why there is none."""
    if row["trend"] in _NONE:
        return _NONE[row["trend"]].format(target=f"{100 * found.target:g} %", factor=found.factor)
    if row["trend"] == "undecided":
        return f"unknown, because too few runs decided it at some levels of {found.factor}" + _bound(
            found, row
        )
    low, high = (number(row[f"threshold_{end}"]) for end in ("low", "high"))
    if isinf(row["threshold_low"]) and isinf(row["threshold_high"]):
        interval = "unknown, because there are too few runs"
    elif isinf(row["threshold_low"]):
        interval = f"up to {high}"
    elif isinf(row["threshold_high"]):
        interval = f"from {low}"
    else:
        interval = f"{low} to {high}" if low != high else f"only {low}"
    theory = number(row["theory"])
    return (
        f"{found.factor} = {number(row['threshold']) or 'unknown'} ({100 * found.confidence:g} % interval: {interval}"
        + (f"; theory: {theory})" if theory else ")")
    )


def _bound(found: "Threshold", row: dict[Any, Any]) -> str:
    """Return what the other levels say about a threshold that is unknown."""
    low, high = row["threshold_low"], row["threshold_high"]
    if isinf(low) and isinf(high):
        return ""
    bound = f"at most {number(high)}" if isinf(low) else f"at least {number(low)}"
    return f"; if there is a threshold, it is {bound} ({100 * found.confidence:g} % confidence)"


def write_report(found: "Threshold", folder: Path, by: str | None = None) -> Path:
    """Write ``report.md``, the tables and the figure of a search, and return the path of the report."""
    table, shares = without_absolute_paths(found.table, found.shares)
    found = replace(found, table=table, shares=shares)
    caption = (
        f"Threshold of `{found.factor}`: the level at which the share of runs with {found.response} crosses "
        f"{100 * found.target:g} %."
    )
    write_csv(found.shares, folder / "tables" / "shares.csv")
    sentences = answer(found)
    lines = [
        f"# {escaped(title(found))}: the threshold of {escaped(found.factor)}",
        "",
        escaped(sentences[0]) if len(sentences) == 1 else f"The table has {len(sentences)} thresholds.",
        "",
        *([escaped(found.remark), ""] if found.remark else []),
        *table_lines(found.table, caption, folder, "threshold"),
        *figure_lines(draw(found, by), "Threshold", folder, "threshold"),
        "## What was run",
        "",
        f"The search needed {plural(found.runs, 'run')}. The full grid has {found.grid:,}. For whole numbers, the "
        "threshold is the first number beyond the crossing. Intervals have a coverage of at least "
        f"{100 * found.confidence:g} %. They assume that the share crosses the target at most once. `theory` is the "
        "threshold for the share that theory guarantees or predicts.",
        "",
        f"[tables/shares.csv](tables/shares.csv) has the number of runs at each level. {code('rounds/')} has all runs.",
    ]
    if found.folder is not None:
        lines += ["", *reproduction_lines(Result.open(found.folder / "rounds" / "000"))]
    return write_lines(lines, folder / "report.md")
