"""What commands print after their runs: the summary, the first screen of a report, and the folder."""

import re
import sys
from collections.abc import Sequence
from html import unescape
from pathlib import Path
from textwrap import wrap
from typing import TYPE_CHECKING, Any

import typer
from accord.core.shell import format_shell_command

if TYPE_CHECKING:
    from accord.analysis.reports.document import Report
    from accord.experiments import Result, Study

__all__ = ["show_report", "show_result", "show_summary", "study_of", "write_report"]


_WIDTH = 110  # characters in a line of an answer

_TABLE_SUFFIXES = (".csv", ".tsv", ".txt", ".xls", ".xlsx", ".parquet", ".json")


def study_of(result: "Result") -> "Study | None":
    """Return the study that the manifest of a folder describes; None if the sweep belongs to no study."""
    if not result.manifest.get("study"):
        return None
    from accord.analysis.reports import shown

    return shown.study_of(result)


def write_report(
    result: "Result",
    study: "Study",
    folder: Path,
    workers: int,
    only: dict[str, Any] | None = None,
    asked: Sequence[str] = (),
    columns: Sequence[str] = (),
    against: dict[str, Any] | None = None,
) -> None:
    """Write the report of a study, and name its file. The user has `asked` for these measures and figures."""
    from accord.analysis.labels import heading
    from accord.analysis.reports.report import BUG, write_report

    report = write_report(result, study, folder, only, workers=workers, columns=columns, against=against)
    text, is_complete = report.read_text(encoding="utf-8"), True
    show_report(report)
    for name in asked:
        missing = re.search(
            rf"{re.escape(heading(name))}(?:\.\*\*)?\s+\*Not available: (.+)\.\*$", text, re.MULTILINE
        )
        if missing:
            typer.echo(f"accord: {name} is not available: {unescape(missing[1])}", err=True)
            is_complete = False
    if BUG in text:
        typer.echo(f"accord: a bug stopped a figure or measure; {report} shows the error", err=True)
        is_complete = False
    if not is_complete:
        raise typer.Exit(1)


def show_report(report: "Report") -> None:
    """Show the first screen of a report as plain text, and name its files."""
    from accord.analysis.reports.tables import plain

    first = report.first_screen
    words = [unescape(re.sub(r"\\(.)|\*\*", r"\1", text)) for text in first.own_words]
    has_table = not first.is_complete and len(first.table)
    parts = {
        "question": _wrap_paragraphs([first.question] if "?" in first.question else []),
        "answer": _wrap_paragraphs([*first.answer, *(line for text in words for line in text.split("\n"))]),
        "setting": _wrap_paragraphs(first.circumstances),
        "table": [*_wrap_paragraphs([first.heading]), *plain(first.rows).split("\n")] if has_table else [],
        "caveats": _wrap_paragraphs([" ".join([*first.caveats, *(first.signs if has_table else ())])]),
    }
    for label, lines in parts.items():
        if lines:
            _show(label, "\n".join(lines))
    typer.echo(f"report   {report}")
    typer.echo(f"open     {report.with_suffix('.html')}")


def show_summary(result: "Result") -> None:
    """Show the means of the headline results, if some runs of a whole sweep have finished."""
    from accord.analysis.reports.circumstances import circumstances
    from accord.analysis.reports.short_summary import short_summary

    if "ok" in result.counts and not result.manifest.get("part"):
        result = result.without_absolute_paths()
        texts, remarks = short_summary(result)
        _show(
            "summary",
            "\n".join([texts.to_string(index=False), *wrap(remarks, _WIDTH, break_on_hyphens=False)]),
        )
        if lines := circumstances(result):
            _show("setting", "\n".join(_wrap_paragraphs(lines)))


def _wrap_paragraphs(paragraphs: Sequence[str]) -> list[str]:
    return [
        line for text in paragraphs for line in wrap(text.replace("`", ""), _WIDTH, break_on_hyphens=False)
    ]


def _show(label: str, text: str) -> None:
    """Show some lines after a label. Characters that the terminal cannot show are replaced."""
    encoding = getattr(sys.stdout, "encoding", None) or "ascii"
    text = text if "≥".encode(encoding, "ignore") else text.replace("≥ ", ">=").replace("≥", ">=")
    for place, line in enumerate(text.encode(encoding, "replace").decode(encoding).split("\n")):
        typer.echo(
            f"{'' if place else label:<8} {''.join(each if each.isprintable() else '?' for each in line)}"
        )


def _show_failures(result: "Result") -> None:
    """Show which runs failed, and why, on standard error."""
    if result._earlier_failures:
        statuses = ",".join(sorted(set(result.failed["status"])))
        retry = format_shell_command("accord", "resume", result.folder, "--retry", statuses)
        typer.echo(
            f"note     an earlier call computed {result._earlier_failures:,} of the unsuccessful runs, and {retry} "
            "repeats them",
            err=True,
        )
    for line in result._describe_failures(result.runs):
        typer.echo(f"accord: {line}", err=True)


def _show_how_to_write_csv(folder: Path) -> None:
    """Tell a user who has named a results folder like a file how to get a table."""
    table = folder.with_name(f"{folder.stem}-table.csv")
    call = f"accord.Result.open({str(folder)!r}).to_pandas().to_csv({str(table)!r}, index=False)"
    typer.echo(f"note     {folder} is a folder; for a CSV file, run this in Python: {call}")


def show_result(result: "Result") -> None:
    """Show the folder and the number of runs. The exit code is 1 if some runs were not successful."""
    typer.echo(f"results  {result.folder}")
    typer.echo("runs     " + ", ".join(f"{number} {status}" for status, number in result.counts.items()))
    if result.folder.suffix.lower() in _TABLE_SUFFIXES:
        _show_how_to_write_csv(result.folder)
    if "until" in result.manifest:
        from accord.analysis.reports.tables import write_csv
        from accord.experiments import estimates

        table = result.folder / "estimates.csv"
        write_csv(estimates(result.without_absolute_paths()), table)
        typer.echo(f"means    {table}")
    if result.manifest.get("part"):
        typer.echo(f"next     {format_shell_command('accord', 'merge', result.folder.parent)}")
    elif not result.manifest.get("study"):
        from accord.experiments.folders.old_report import old_report

        if old := old_report(result.folder, sum(result.counts.values())):
            typer.echo(f"note     {old}")
        typer.echo(f"next     {format_shell_command('accord', 'plot', result.folder)}")
    if set(result.counts) - {"ok", "missing"}:
        _show_failures(result)
    if set(result.counts) - {"ok"}:
        raise typer.Exit(1)
