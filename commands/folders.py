"""Commands that check, combine, compare and publish folders of results."""

from collections.abc import Iterator
from pathlib import Path
from typing import Annotated, Any

import typer
from accord.commands.options import Interval, check_writable
from accord.commands.outcome_lines import show_result
from accord.core.errors import shorten_text
lazy import pandas as pd
lazy from accord.analysis.labels import number, plural
lazy from accord.analysis.reports.tables import shorten_paths, write_csv
lazy from accord.analysis.statistics.summary_tables import name_row
lazy from accord.experiments import Result
lazy from accord.experiments import bundle as bundle_
lazy from accord.experiments import compare as compare_
lazy from accord.experiments import merge as merge_
lazy from accord.experiments import verify as verify_
lazy from accord.experiments.folders.questions import QUESTION, is_question, sweeps_in
lazy from accord.experiments.maintenance.contents import besides_results
lazy from accord.experiments.maintenance.verifying import FOREIGN, unchecked_files
lazy from accord.experiments.sharing.comparing import SUBFOLDER
lazy from accord.experiments.storage.revisions import format_resume_advice
lazy from accord.experiments.user_code.origins import describe_differing_versions

__all__ = ["bundle", "compare", "merge", "verify"]

_MAX_LISTED_FILES = 10  # files of each kind that `accord verify` lists

# A results folder holds one sweep or one question. A question is what accord attack, incentives, fit or threshold
# answers, and its folder has a subfolder for each of its sweeps.


def verify(folder: Annotated[Path, typer.Argument(help="A results folder.")]) -> None:
    """Check that all results are complete and unchanged.

    The command checks the files with the runs, the journal of an interrupted sweep, the recorded answers of
    language models, and the copies of your own files. The runs that tolerance() has added must belong to this sweep.
    It lists those that are damaged, missing or duplicated. accord resume repairs them, and repeats lost runs. If files
    have no checksums, the command only checks that it can read them, and says so.
    In the folder of accord attack, incentives, fit or threshold, it checks all sweeps.

    The command also lists what the folder contains besides results: code, links, and files of other programs. accord
    runs this code only if you name it or have run it before, and follows no links.

    \b
    accord verify results/traitors
    """
    faults = verify_(folder)
    for fault in faults:
        typer.echo(str(fault))
    _show_contents(folder)
    if faults:
        # `fault.sweep` is the subfolder with the fault, or empty if the fault is in the folder itself.
        for fault in faults:
            if fault.problem == FOREIGN:
                typer.echo(f"next        delete {folder / fault.file}; tolerance() then searches again")
        for subfolder in dict.fromkeys(fault.sweep for fault in faults if fault.problem != FOREIGN):
            typer.echo(f"next        {_advise_on_repair(folder, subfolder)}")
        raise typer.Exit(1)
    verdict = "readable" if unchecked_files(folder) else "verified"  # unchecked files have no checksums
    typer.echo(f"{verdict}    {folder}")


def _advise_on_repair(folder: Path, subfolder: str) -> str:
    """Return how to repair a subfolder, or the folder itself if `subfolder` is empty."""
    if not subfolder and is_question(folder):
        return "delete damaged JSON files, and repeat the command that made this folder"
    return format_resume_advice(folder / subfolder)


def _show_contents(folder: Path) -> None:
    """List what a folder contains besides results, with at most ten lines of each kind."""
    kind_by_name = besides_results(folder)
    for kind in dict.fromkeys(kind_by_name.values()):
        names = [name for name in kind_by_name if kind_by_name[name] == kind]
        for name in names[:_MAX_LISTED_FILES]:
            typer.echo(f"{kind:<10}  {name}")
        if len(names) > _MAX_LISTED_FILES:
            typer.echo(f"{kind:<10}  and {len(names) - _MAX_LISTED_FILES} more")


def merge(
    folder: Annotated[Path, typer.Argument(help="The folder for the results of the whole sweep.")],
    parts: Annotated[
        list[Path] | None,
        typer.Argument(
            metavar="PART", help="Folders with the parts. Default: the folders part-K-of-N in FOLDER."
        ),
    ] = None,
) -> None:
    """Combine the parts of a sweep, which accord run --part or accord sweep --part computed.

    The command names the parts whose runs are missing. You can merge again when these parts have finished. If a part is
    damaged, the command names it and changes nothing. The folders of the parts do not change. If the sweep belongs to a
    study, accord plot writes its report.

    \b
    accord merge results/traitors
    accord merge results/all node-1/part-1-of-2 node-2/part-2-of-2
    """
    show_result(merge_(folder, parts or ()))


def bundle(
    folder: Annotated[Path, typer.Argument(metavar="DIR", help="A results folder.")],
    out: Annotated[
        Path | None,
        typer.Option(metavar="FILE.zip", help="The archive. Default: next to the folder, with its name."),
    ] = None,
    all_columns: Annotated[
        bool,
        typer.Option(
            "--all-columns", help="Also publish the columns and rows of input tables that no run reads."
        ),
    ] = False,
) -> None:
    """Write one archive with the results and everything that others need to repeat and extend them.

    The archive has the runs, the report, the study, your own models, rules and input files, and the exact versions. Its
    README.md explains how to install them and how to continue. To use the archive, unpack it. Paths of your machine are
    left out. If an input table has columns or rows that no run reads, the command says so and writes no archive. Read
    the archive before you publish it, because your own code and files can contain private details. For runs with
    language models, the archive publishes all prompts, roles and answers. The archive of accord attack, fit or
    threshold has the question, its report and all its sweeps.

    \b
    accord bundle results/traitors
    accord bundle results/traitors --out paper/data.zip
    """
    typer.echo(f"archive  {bundle_(folder, out, all_columns=all_columns)}")


def compare(
    first: Annotated[Path, typer.Argument(metavar="A", help="A results folder.")],
    second: Annotated[
        Path, typer.Argument(metavar="B", help="Another folder, with results of the same model.")
    ],
    out: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE.csv", help="Write all differences to this file, with one row for each setting."
        ),
    ] = None,
    interval: Interval = "auto",
) -> None:
    """Show which runs, columns and means of two folders differ.

    Runs match if they have the same settings, replicate and seed. Their numbers can differ. If a parameter has a single
    level in each folder, and these levels differ, runs match without it. Values are compared exactly, and seconds are
    left out. If the seeds differ, only the means are compared. The output shows the largest difference between two
    means, with its 95 % confidence interval. The exit code is 1 if the results differ. In two folders of accord attack,
    fit or threshold, the command compares the questions, and their sweeps in pairs.

    \b
    accord compare results/traitors results/again
    accord compare results/linear results/w-msr --out differences.csv
    """
    if out is not None:
        check_writable(out)
    # The table has a row for each column of the results and each setting that differ. It is empty for equal folders.
    table = compare_(first, second, interval=interval)

    first_sweeps = _open_sweeps(first)
    second_sweeps = _open_sweeps(second)
    _show_differing_versions(first_sweeps, second_sweeps)

    for column, rows in table.groupby("column", sort=False):
        for index, line in enumerate(_describe_differences(rows, table, first, second)):
            label = str(column) if index == 0 else ""
            typer.echo(f"{label:<20}  {line}")
    if out is not None:
        (short_table,) = shorten_paths(table)
        write_csv(short_table, out)
        typer.echo(f"{'table':<20}  {out}")
    if len(table):
        raise typer.Exit(1)

    runs = 0
    for result in first_sweeps:  # both folders have the same runs
        runs += sum(count for status, count in result.counts.items() if status != "missing")
    typer.echo(f"{'equal':<20}  {plural(runs, 'run')}")


def _open_sweeps(folder: Path) -> list[Result]:
    """Return the sweep in a folder, or all sweeps of its question."""
    names = sweeps_in(folder) if is_question(folder) else ["."]
    return [Result.open(folder / name) for name in names]


def _show_differing_versions(first_sweeps: list[Result], second_sweeps: list[Result]) -> None:
    """Show the versions of the software that computed the last runs of two folders, if they differ."""
    first_sessions = _list_sessions_with_runs(first_sweeps)
    second_sessions = _list_sessions_with_runs(second_sweeps)
    if first_sessions and second_sessions:
        first_versions, second_versions = describe_differing_versions(
            [first_sessions[-1], second_sessions[-1]]
        )
        if first_versions != second_versions:
            typer.echo(f"{'made with':<20}  {first_versions} | {second_versions}")


def _list_sessions_with_runs(results: list[Result]) -> list[dict[str, Any]]:
    """Return the records of the calls that computed runs of some sweeps. Each has the versions of the software."""
    sessions = [session for result in results for session in result.sessions]
    return [session for session in sessions if session["runs"]]


def _describe_differences(
    rows: pd.DataFrame, table: pd.DataFrame, first: Path, second: Path
) -> Iterator[str]:
    """Yield the lines about one column. `rows` are those of the column in the table of all differences.

    `accord.experiments.compare` explains the table. In it, "a" stands for the first folder, and "b" for the second.
    """
    column = rows["column"].iloc[0]
    if column == QUESTION:  # these rows are the entries in which two questions differ
        for in_first, in_second in zip(rows["a"], rows["b"], strict=True):
            yield f"{shorten_text(in_first)} | {shorten_text(in_second)}"
        return
    if column == "run":  # these rows count the runs that only one folder has
        yield _describe_unmatched_runs(rows, first, second)
        return

    if rows["differing"].sum():  # the number of matched runs with different values
        yield _describe_differing_runs(rows)

    # A gap is a reason why runs lack a final value. The table can have a count of each gap for each folder.
    for gap in ("untested", "inconclusive", "unfinished"):
        count_a = int(rows[f"{gap}_a"].sum()) if f"{gap}_a" in rows else 0
        count_b = int(rows[f"{gap}_b"].sum()) if f"{gap}_b" in rows else 0
        if count_a or count_b:
            effect = "means are lower bounds" if gap == "unfinished" else "shares leave them out"
            yield f"{gap} in {count_a:,} | {count_b:,} runs; {effect}"

    with_other_mean = rows[rows["difference"].abs() > 0]
    if len(with_other_mean):
        yield _describe_largest_difference(with_other_mean, table)


def _describe_unmatched_runs(rows: pd.DataFrame, first: Path, second: Path) -> str:
    """Return the line about the runs that only one folder has, with the first one as an example."""
    is_in_first = rows["run_a"].notna().any()
    run_column, folder = ("run_a", first) if is_in_first else ("run_b", second)
    row = rows.sort_values(run_column, kind="stable").iloc[0]
    # if two compared sweeps have different subfolders, the cell is "FIRST | SECOND"
    subfolders = row.get(SUBFOLDER, ".").split(" | ")
    subfolder = subfolders[0] if is_in_first else subfolders[-1]
    count = int(rows["differing"].sum())
    return f"{plural(count, 'run')} only in one folder; for example run {row[run_column]} of {folder / subfolder}"


def _describe_differing_runs(rows: pd.DataFrame) -> str:
    """Return the line about the runs with other values, with the one that differs most as an example."""
    largest_differences = rows["largest"].fillna(0).to_numpy()  # between two matched runs, for each setting
    row = rows.iloc[int(largest_differences.argmax())]
    of_sweep = f" of {row[SUBFOLDER]}" if SUBFOLDER in row else ""
    count = int(rows["differing"].sum())
    return (
        f"{plural(count, 'run')} with other values; for example run {row['run_a']} | run {row['run_b']}{of_sweep}: "
        f"{row['a']} | {row['b']}"
    )


def _describe_largest_difference(rows: pd.DataFrame, table: pd.DataFrame) -> str:
    """Return the line about the setting whose two means differ most."""
    distances = rows["difference"].abs().to_numpy()
    row = rows.iloc[int(distances.argmax())]
    line = f"mean {number(row['mean_a'])} | {number(row['mean_b'])}, difference {number(row['difference'])}"
    has_interval = row["low"] == row["low"]  # false for NaN
    if has_interval:
        line += f" [{number(row['low'])}, {number(row['high'])}]"
    # the sweeps of a question can have different factors, so the name has only the sweep
    setting = row[SUBFOLDER] if SUBFOLDER in row else name_row(table, row, omit=["column"])
    return f"{line} ({setting})" if setting else line
