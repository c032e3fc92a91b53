"""The command that finds the level of a factor at which agreement breaks."""

from pathlib import Path
from typing import Annotated

import typer
from accord.commands import options
from accord.commands.outcome_lines import show_report
from accord.core.errors import NoEffectWarning, quote_value
from accord.core.user_line import warn_at_user_line
from accord.models.files.safe_names import file_name
lazy from accord.analysis.questions.conditions import is_condition
lazy from accord.analysis.questions.threshold import threshold as threshold_
lazy from accord.analysis.questions.threshold_report import first_screen
lazy from accord.analysis.reports.document import Report

__all__ = ["threshold"]


def threshold(
    study: Annotated[
        str,
        typer.Argument(
            metavar="STUDY|MODEL",
            help="Name of a study, a TOML file that defines a study, or a model: its name, or FILE.py:CLASS.",
            autocompletion=options.completing("study"),
        ),
    ],
    more: options.MoreSettings = None,
    factor: Annotated[
        str, typer.Option(metavar="FACTOR", help="The factor to search. Its levels must be numbers.")
    ] = "traitors",
    target: Annotated[
        float, typer.Option(metavar="SHARE", help="The share of runs to find, between 0 and 1.")
    ] = 0.5,
    response: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME|EXPR",
            help="What a run must have: a property that held, solved, tolerated (agreed and stayed valid), or a "
            'condition on columns of the results, such as "steps < 100" or, for a value at a step, '
            '"disagreement@4 < 0.1". Repeated conditions must all hold. Default: agreement.',
        ),
    ] = None,
    by: Annotated[
        str | None,
        typer.Option(
            metavar="FACTOR",
            help="A second factor with several numbers, for the horizontal axis of the figure. Default: the first one.",
        ),
    ] = None,
    settings: options.Settings = None,
    where: options.Where = None,
    replicates: Annotated[
        int | None,
        typer.Option(
            metavar="N",
            min=1,
            help="Number of runs with each combination of levels in the full grid. Default: as in the study, or 100.",
        ),
    ] = None,
    runs: Annotated[
        int | None,
        typer.Option(
            metavar="N",
            help="Maximum number of runs. Default: a tenth of the full grid, and fewer if it is fine.",
        ),
    ] = None,
    confidence: Annotated[
        float, typer.Option(metavar="LEVEL", help="Confidence level of the intervals.")
    ] = 0.95,
    seed: options.SeedOption = None,
    workers: options.Workers = 1,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    time_limit: options.TimeLimit = None,
) -> None:
    """Find the level of a factor at which agreement breaks.

    The command searches for the level at which the share of runs with agreement crosses a target. It needs at most a
    tenth of the runs of the full grid, and gives an interval. Each combination of the other factors has its own
    threshold. If another factor has several numbers as levels, the figure shows a curve.

    The report, the table, the figure and all runs are written to results/threshold/STUDY, or to the folder given with
    --out. If the search is interrupted, the same command continues it.

    \b
    accord threshold traitors --factor traitors --target 0.5
    accord threshold chain attack=double-spend delay=0 share=0.02..0.48..0.02 "confirmations=1,2,4,8" --factor share --response double_spent --target 0.1
    """  # noqa: E501 (shells continue a line in different ways)
    name = Path(study).stem if study.endswith(".toml") else study.rpartition(":")[2].lower()
    folder = out or Path("results") / "threshold" / file_name(name)
    found = threshold_(
        study,
        factor,
        target=target,
        response=_response(response or ["agreement"]),
        by=by,
        factors=options.levels_of(settings, more),
        where=options.condition_of(where),
        replicates=replicates,
        runs=runs,
        seed=seed,
        confidence=confidence,
        workers=workers,
        out=folder,
        overwrite=overwrite,
        time_limit=time_limit,
    )
    report = Report(folder / "report.md")
    report.first_screen = first_screen(found)
    typer.echo(f"runs     {found.runs:,} of the {found.grid:,} runs of the full grid")
    show_report(report)


def _response(given: list[str]) -> str:
    """Return all conditions together. A name is a single value, so the last one counts."""
    if all(map(is_condition, given)):
        return str(options.condition_of(given))
    if any(map(is_condition, given)):
        fix = "to combine them, write a property as a condition, such as \"agreement == 'held'\""
        warn_at_user_line(
            f"only the last --response counts, {quote_value(given[-1])}; {fix}", NoEffectWarning
        )
    return given[-1]
