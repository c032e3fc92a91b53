"""The report of a fit: the answer in words, its warnings, the tables and figures, and a run to replay."""

import os
from pathlib import Path

import pandas as pd

from ....core.errors import InputError
from ....core.shell import format_shell_command
from ....experiments.result import Result
from ...labels import plural
from ...reports.document import Report, write_document
from ...reports.first_screen import MOST_ROWS, FirstScreen
from ...reports.plain_text import code, code_block, escaped
from ...reports.tables import without_absolute_paths, write_csv
from ..report_parts import figure_lines, range_lines, reproduction_lines, table_lines
from .diagnosis import FITS, UNBIASED
from .figures import check_figure, persons_figure
from .fit import Fit

__all__ = ["write_fit"]

_SETTINGS = (
    "The probabilities assume that one of the settings is true. A setting fits if its p-value is at least "
    f"{FITS:g}: the probability that its own data are at least as far from their best prediction. "
    f"Also, `p_bias` must be at least {UNBIASED:g}: it tests whether the errors of a column share a sign."
)


def write_fit(found: Fit) -> tuple[Report, str]:
    """Write the report of a fit to its folder, with the tables and figures of each setting.

    Return the path of the report, and a run at the best point of the most probable setting, as `accord replay` accepts
    it. Raise InputError if the fit has no folder.
    """
    folder, observed = found.folder, found.observed
    if folder is None:
        raise InputError("this fit has no folder for a report; repeat it with the argument `out`")
    fits, winner = (found, *found.rivals), int(found.settings["probability"].argmax())
    best = fits[winner].best
    wave = os.path.relpath(best["folder"], folder)
    run = format_shell_command(folder / wave, best["run"])
    # readers have the folder of the report, but perhaps in another place
    inside = Path(folder.absolute().name) / wave
    panel = observed.panel
    (data,) = without_absolute_paths(observed.frame.reset_index() if panel is None else panel)
    counted = plural(len(observed.statistics), "statistic") if panel is None else plural(len(data), "answer")
    write_csv(data, folder / "tables" / "observed.csv")
    (settings,) = without_absolute_paths(found.settings)
    parts = [_parts(fitted, folder, f"-{place + 1}" if place else "") for place, fitted in enumerate(fits)]
    drawn, main, title, _ = parts[winner][0]
    main, title = (settings, _SETTINGS) if found.rivals else (main, title)
    lines = ["## Test of the fit", ""]
    lines += table_lines(settings, _SETTINGS, folder, "settings", shown=MOST_ROWS if found.rivals else 0)
    for place, fitted in enumerate(fits):
        lines += [f"## The setting {code(fitted.setting)}" if found.rivals else "## The fit", ""]
        if place != winner:  # the first screen has those of the winner
            lines += [escaped(" ".join([fitted.conclusion, *fitted.notes])), ""]
            lines += [
                line for warning in fitted.warnings for line in (f"**Caution:** {escaped(warning)}", "")
            ]
        for figure, table, caption, name in parts[place]:
            lines += [] if figure is drawn else figure
            lines += table_lines(table, caption, folder, name, shown=MOST_ROWS if table is main else 0)
    lines += [
        "## What was run",
        "",
        f"{plural(found.runs, 'run')} of the model {code(found.model)} were compared with "
        f"{counted} of {plural(len(observed.frame), 'group')}. "
        "[tables/observed.csv](tables/observed.csv) has these data. Before the data are known, all values of a range "
        "are equally likely. "
        + "".join(f"{code(each)} is as in the data. " for each in observed.conditions)
        + "Other parameters have their defaults.",
        "",
    ]
    if observed.notes:
        lines += [f"Notes on {code(observed.source)}: {escaped('; '.join(observed.notes))}.", ""]
    for each in fits:
        ranges = range_lines(each.ranges, Result.open(each.best["folder"]))
        lines += [f"{code(each.setting)}:", "", *ranges] if found.rivals and ranges else ranges
    lines += [
        "This command repeats a run at the simulated point with the greatest likelihood:",
        "",
        code_block(format_shell_command("accord", "replay", inside, best["run"])),
        "",
        *reproduction_lines(Result.open(best["folder"])),
    ]
    first = _first_screen(found, fits[winner], drawn, main, title)
    return write_document(first, lines, folder / "report.md"), run


def _first_screen(found: Fit, chosen: Fit, figure: list[str], table: pd.DataFrame, title: str) -> FirstScreen:
    """Return the beginning of the report, about the `chosen` setting."""
    model, data = code(found.model), code(found.observed.source)
    asked = f"Which values of {model}" if len(found.table) else f"Does {model}"
    question = f"Which setting of {model} fits {data} best?" if found.rivals else f"{asked} reproduce {data}?"
    answer = f"{found.comparison} {chosen.conclusion}".lstrip()
    return FirstScreen(question, [answer], figure, table, title, [*chosen.warnings, *chosen.notes])


def _parts(found: Fit, folder: Path, suffix: str) -> list[tuple[list[str], pd.DataFrame, str, str]]:
    """Return the lines of each figure of a setting, with its table, caption and name. The main figure comes first."""
    name = f"check{suffix}"
    if (table := found.persons) is not None:
        drawn = persons_figure(table)
        caption = "Each answer, that in the first wave, and the prediction with its 95 % range."
        marks = (
            "Larger dots are equal answers. Exact predictions are on the line. Errors are root mean squares."
        )
    else:
        (table,), drawn = without_absolute_paths(found.check), check_figure(found.check, found.observed)
        caption = "The observed means, and the predicted means with their 95 % ranges."
        marks = "The fitted model expects each observed mean in its range with a probability of 95 %."
    figure = figure_lines(drawn, "Observed and predicted values", folder, name, marks)
    check = figure, _with_interval(table, "predicted"), caption, name
    if found.table.empty:
        return [check]
    name = f"posterior{suffix}"
    write_csv(found.posterior, folder / "tables" / f"{name}.csv")
    marks = (
        "Probability of each value before (prior) and after (posterior) the data are known. For pairs of parameters, "
        f"darker cells are more probable. [tables/{name}.csv](tables/{name}.csv) has the draws."
    )
    figure = figure_lines(found.plot(), "Posterior of the parameters", folder, name, marks)
    caption = "Medians with 95 % credible intervals. `determined` is the share of the range that the interval excludes."
    if not found.fits:
        caption += " The setting does not fit, so these numbers are not reliable."
    values = figure, _with_interval(found.table, "median"), caption, f"parameters{suffix}"
    return [values, check] if found.fits else [check, values]


def _with_interval(table: pd.DataFrame, column: str) -> pd.DataFrame:
    """Return a table whose columns `low` and `high` have the names that reports show in brackets after a column."""
    return table.rename(columns={end: f"{column}_{end}" for end in ("low", "high")})
