"""The report of a fit: the answer in words, its warnings, the tables and figures, and a run to replay."""

import os
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from ....core.errors import InputError
from ....core.shell import format_shell_command
from ....experiments.result import Result
from ....experiments.storage.outputs import draft_outputs
from ...labels import plural
from ...reports.document import Report, write_document
from ...reports.escaping import escape_markdown, format_code, format_code_block
from ...reports.exhibits import SavedFigure
from ...reports.first_screen import MAX_ROWS, FirstScreen
from ...reports.line_kinds import Heading
from ...reports.table_captions import TableCaption
from ...reports.tables import shorten_paths, write_csv
from ..report_parts import range_lines, reproduction_lines, save_report_figure, table_lines
from .diagnosis import FITS, UNBIASED
from .figures import check_figure, persons_figure
from .fit import Fit

__all__ = ["write_fit"]

_SETTINGS = TableCaption("The probabilities assume that one of the settings is true.").explain(
    "A setting fits if its p-value is at least "
    f"{FITS:g}: the probability that its own data are at least as far from their best prediction.",
    f"Also, `p_bias` must be at least {UNBIASED:g}: it tests whether the errors of a column share a sign.",
)


class _Exhibit(NamedTuple):
    """A figure of a setting, with the table that follows it."""

    figure: SavedFigure
    table: pd.DataFrame
    caption: TableCaption  # of the table
    name: str  # of the table's files


def write_fit(found: Fit) -> tuple[Report, str]:
    """Write the report of a fit to its folder, with the tables and figures of each setting.

    Return the path of the report, and a run at the best point of the most probable setting, as `accord replay` accepts
    it. Raise InputError if the fit has no folder.
    """
    folder = found.folder
    if folder is None:
        raise InputError("this fit has no folder for a report", "repeat it with the argument `out`")
    with draft_outputs(folder) as draft:
        report, run = _write_draft(found, folder, draft)
    return report.point_to(folder), run


def _write_draft(found: Fit, folder: Path, draft: Path) -> tuple[Report, str]:
    """Write the files to `draft`. The paths in them are those for `folder`."""
    fits = (found, *found.rivals)
    exhibits = [
        _draw_exhibits(fit, draft, f"-{place + 1}" if place else "") for place, fit in enumerate(fits)
    ]
    winner = int(found.settings["probability"].argmax())
    (settings,) = shorten_paths(found.settings)

    # the first screen has the winner's main figure; with rivals, its table compares the settings
    main = exhibits[winner][0]
    if found.rivals:
        main = _Exhibit(main.figure, settings, _SETTINGS, "settings")
    first = _build_first_screen(found, fits[winner], main)

    lines: list[str] = [Heading("Test of the fit"), ""]
    lines += table_lines(settings, _SETTINGS, draft, "settings", shown=MAX_ROWS if found.rivals else 0)
    for place, fit in enumerate(fits):
        lines += [
            Heading(f"The setting {format_code(fit.setting)}") if found.rivals else Heading("The fit"),
            "",
        ]
        if place != winner:  # the first screen has the winner's conclusion
            lines += _format_conclusion(fit)
        for exhibit in exhibits[place]:
            lines += _write_exhibit(exhibit, main, draft)

    best = fits[winner].best
    wave_folder = os.path.relpath(best["folder"], folder)
    lines += _write_methods(found, draft)
    lines += _describe_replay(folder, wave_folder, best["run"])
    lines += reproduction_lines(Result.open(best["folder"]))

    report = write_document(first, lines, draft / "report.md")
    return report, format_shell_command(folder / wave_folder, best["run"])


def _format_conclusion(fit: Fit) -> list[str]:
    lines = [escape_markdown(" ".join([fit.conclusion, *fit.notes])), ""]
    for warning in fit.warnings:
        lines += [f"**Caution:** {escape_markdown(warning)}", ""]
    return lines


def _write_exhibit(exhibit: _Exhibit, main: _Exhibit, folder: Path) -> list[str]:
    """Save the table of an exhibit. Return its lines, without what the first screen shows as the `main` exhibit."""
    figure = [] if exhibit.figure is main.figure else exhibit.figure.to_markdown()
    shown = MAX_ROWS if exhibit.table is main.table else 0
    return [*figure, *table_lines(exhibit.table, exhibit.caption, folder, exhibit.name, shown=shown)]


def _write_methods(found: Fit, folder: Path) -> list[str]:
    """Save the observed data, and return the section about the runs, the data and the ranges."""
    observed = found.observed
    panel = observed.panel
    (data,) = shorten_paths(observed.frame.reset_index() if panel is None else panel)
    write_csv(data, folder / "tables" / "observed.csv")

    counted = plural(len(observed.statistics), "statistic") if panel is None else plural(len(data), "answer")
    lines: list[str] = [
        Heading("What was run"),
        "",
        f"{plural(found.runs, 'run')} of the model {format_code(found.model)} were compared with "
        f"{counted} of {plural(len(observed.frame), 'group')}. "
        "[tables/observed.csv](tables/observed.csv) has these data. Before the data are known, all values of a range "
        "are equally likely. "
        + "".join(f"{format_code(condition)} is as in the data. " for condition in observed.conditions)
        + "Other parameters have their defaults.",
        "",
    ]
    if observed.notes:
        lines += [
            f"Notes on {format_code(observed.source)}: {escape_markdown('; '.join(observed.notes))}.",
            "",
        ]

    for fit in (found, *found.rivals):
        ranges = range_lines(fit.ranges, Result.open(fit.best["folder"]))
        if found.rivals and ranges:
            lines += [f"{format_code(fit.setting)}:", ""]
        lines += ranges
    return lines


def _describe_replay(folder: Path, wave_folder: str, run: int) -> list[str]:
    # readers have the folder of the report, but perhaps in another place
    path = Path(folder.absolute().name) / wave_folder
    command = format_code_block(format_shell_command("accord", "replay", path, run))
    return [
        "This command repeats a run at the simulated point with the greatest likelihood:",
        "",
        command,
        "",
    ]


def _build_first_screen(found: Fit, chosen: Fit, main: _Exhibit) -> FirstScreen:
    """Return the beginning of the report, about the `chosen` setting."""
    model, data = format_code(found.model), format_code(found.observed.source)
    asked = f"Which values of {model}" if len(found.table) else f"Does {model}"
    question = f"Which setting of {model} fits {data} best?" if found.rivals else f"{asked} reproduce {data}?"
    answer = f"{found.comparison} {chosen.conclusion}".lstrip()
    return FirstScreen(
        question,
        [answer],
        figure=main.figure,
        table=main.table,
        title=str(main.caption),
        cautions=[*chosen.warnings, *chosen.notes],
    )


def _draw_exhibits(found: Fit, folder: Path, suffix: str) -> list[_Exhibit]:
    """Draw the exhibits of a setting, with the main one first. The names of their files end with `suffix`."""
    check = _draw_check(found, folder, suffix)
    if found.table.empty:
        return [check]
    posterior = _draw_posterior(found, folder, suffix)
    return [posterior, check] if found.fits else [check, posterior]


def _draw_check(found: Fit, folder: Path, suffix: str) -> _Exhibit:
    """Compare the observed values with the predicted ones."""
    name = f"check{suffix}"
    if (table := found.persons) is not None:
        drawn = persons_figure(table)
        title = "Each answer, that in the first wave, and the prediction with its 95 % range."
        marks = (
            "Larger dots are equal answers. Exact predictions are on the line. Errors are root mean squares."
        )
    else:
        (table,) = shorten_paths(found.check)
        drawn = check_figure(found.check, found.observed, found.model)
        title = "The observed means, and the predicted means with their 95 % ranges."
        marks = "The fitted model expects each observed mean in its range with a probability of 95 %."
    figure = save_report_figure(drawn, "Observed and predicted values", folder, name, marks)
    return _Exhibit(
        figure, _attach_interval(table, "predicted"), TableCaption(title, names_intervals=True), name
    )


def _draw_posterior(found: Fit, folder: Path, suffix: str) -> _Exhibit:
    """Show the estimates of the parameters, and save their draws."""
    name = f"posterior{suffix}"
    write_csv(found.posterior, folder / "tables" / f"{name}.csv")
    marks = (
        "Probability of each value before (prior) and after (posterior) the data are known. For pairs of parameters, "
        f"darker cells are more probable. [tables/{name}.csv](tables/{name}.csv) has the draws."
    )
    figure = save_report_figure(found._draw_figure(), "Posterior of the parameters", folder, name, marks)
    caption = TableCaption("Medians with 95 % credible intervals.", names_intervals=True)
    caption = caption.explain("`determined` is the share of the range that the interval excludes.")
    if not found.fits:
        caption = caption.explain("The setting does not fit, so these numbers are not reliable.")
    return _Exhibit(figure, _attach_interval(found.table, "median"), caption, f"parameters{suffix}")


def _attach_interval(table: pd.DataFrame, column: str) -> pd.DataFrame:
    """Return a table whose columns `low` and `high` have the names that reports show in brackets after a column."""
    return table.rename(columns={end: f"{column}_{end}" for end in ("low", "high")})
