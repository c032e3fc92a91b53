"""The command that finds the values of parameters that reproduce observed data."""

import re
from pathlib import Path
from typing import Annotated, Any

import typer
from accord.commands import options
from accord.commands.outcome_lines import show_report
from accord.core.errors import InputError, quote_value
from accord.models.files.safe_names import file_name
lazy from accord.analysis.questions.fitting.fit import fit as calibrate
lazy from accord.analysis.questions.fitting.report import write_fit
lazy from accord.core.text_form import outermost

__all__ = ["fit"]

_QUOTED_SETTING = re.compile(
    r"""(?P<prefix>[^'"=]+=)?"""  # an optional "NAME="
    r"""(?P<quote>['"])(?P<content>.*)(?P=quote)""",  # anything between two equal quotation marks
    re.DOTALL,
)
_TEXT_WITH_COMMA = re.compile(
    r"(?![\[{])"  # it is no list or mapping
    r".*(?:[^\W\d].*,|,.*[^\W\d])"  # it has a comma and a letter in either order; [^\W\d] is a letter or "_"
)


def fit(
    model: options.ModelName,
    data: Annotated[
        list[Path],
        typer.Option(
            metavar="FILE.csv",
            help="The observed data: rows for groups, deals or individuals, and columns with the names of results, "
            "such as final_mean, or disagreement@4 for the value at step 4. You can repeat this option.",
        ),
    ],
    more: options.MoreSettings = None,
    settings: options.Settings = None,
    against: Annotated[
        list[str] | None,
        typer.Option(
            metavar="SETTINGS",
            help='An alternative to compare, given by what differs: "trader=zip trader.spread=0.01..0.4". '
            "You can repeat this option.",
        ),
    ] = None,
    columns: Annotated[
        list[str] | None,
        typer.Option(metavar="NAMES", help='Use only these columns of the data, such as "alpha,price=paid".'),
    ] = None,
    ignore: Annotated[
        list[str] | None,
        typer.Option(
            metavar="COLUMNS",
            help="Columns of the data to leave out, separated by commas. You can repeat this option.",
        ),
    ] = None,
    sheet: Annotated[
        str | None,
        typer.Option(
            metavar="NAME",
            help="The sheet with the data, by its name or number; z-Tree's table; or oTree's app.",
        ),
    ] = None,
    where: Annotated[
        list[str] | None,
        typer.Option(metavar="CONDITION", help='Use only these rows of the data, such as "wave == 2".'),
    ] = None,
    keep: Annotated[
        list[str] | None,
        typer.Option(
            metavar="KINDS", help="Keep rows that are otherwise left out: demo, absent, open or rejected."
        ),
    ] = None,
    accepted: Annotated[
        list[str] | None,
        typer.Option(metavar="CODES", help="The codes that mean yes in the column accepted, such as 1."),
    ] = None,
    runs: Annotated[int, typer.Option(metavar="N", help="Number of runs for each setting.")] = 500,
    error: Annotated[
        float | None,
        typer.Option(
            metavar="SD",
            help="Standard deviation of the measurement error, in the unit of the data. By default, it is estimated "
            "if the runs hardly differ by chance.",
        ),
    ] = None,
    seed: options.SeedOption = 0,
    workers: options.Workers = 1,
    out: options.Out = None,
    overwrite: options.Overwrite = False,
    time_limit: options.TimeLimit = None,
) -> None:
    """Calibrate a model: estimate its parameters from observed data.

    A range such as rule.epsilon=0.1..0.5 marks a parameter to fit. The command gives the median and a 95 % interval of
    each one, and says whether the model reproduces the data at all. It writes a report, tables, figures and all runs to
    results/fit-MODEL-DATA, or to the folder given with --out. If it is interrupted, the same command continues.

    \b
    accord fit averaging rule=deffuant rule.epsilon=0.1..0.5 rule.mu=0.05..0.5 --data observed.csv
    accord fit market trader=zero-intelligence --against trader=zip --data sessions.csv --ignore date
    """
    # `settings` has the values of --set, and `more` has the settings that were written without it.
    ranges = _read_ranges(settings, more)
    alternatives = [_read_ranges(_split(changes), more=None) for changes in against or ()]

    data_name = data[0].stem if len(data) == 1 else f"{data[0].stem}-and-{len(data) - 1}-more"
    _, _, model_name = model.rpartition(":")  # of FILE.py:CLASS, only the class
    folder = out or Path("results") / file_name(f"fit-{model_name.lower()}-{data_name}")
    seed = seed or 0

    calibration = calibrate(
        model,
        ranges,
        data[0] if len(data) == 1 else data,
        against=alternatives,
        runs=runs,
        error=error,
        columns=options.items_of(columns),
        ignore=options.items_of(ignore),
        sheet=sheet,
        where=options.condition_of(where),
        keep=options.items_of(keep),
        accepted=options.items_of(accepted) or None,
        seed=seed,
        workers=workers,
        out=folder,
        overwrite=overwrite,
        time_limit=time_limit,
    )
    report, run = write_fit(calibration)
    show_report(report)
    typer.echo(f"next     accord replay {run}")


def _read_ranges(settings: list[str] | None, more: list[str] | None) -> dict[str, Any]:
    """Return the values or the range of each given parameter, and import the user's classes that they name."""
    # `levels_of` keeps a range such as "0.1..0.5" as a text only for a design that draws samples, such as Sobol's.
    levels = options.levels_of(settings, more, design="sobol") or {}
    ranges: dict[str, Any] = options.with_own_parts(levels)
    return ranges


def _split(text: str) -> list[str]:
    """Return the settings in a text. Blanks separate them, except in quotes and brackets.

    >>> _split("trader=zip  network=ring(n=9, k=2)")
    ['trader=zip', 'network=ring(n=9, k=2)']
    """
    try:
        masked = outermost(text)  # underscores replace everything in quotes and brackets
    except InputError:
        raise InputError(
            f"--against {quote_value(text)} lacks a quotation mark or a bracket", "add it"
        ) from None
    words = [text[match.start() : match.end()] for match in re.finditer(r"\S+", masked)]
    if not words:
        raise InputError(
            "--against is empty", "give the changes of the setting, such as --against trader=zip"
        )
    return [_remove_shell_quotes(word) for word in words]


def _remove_shell_quotes(word: str) -> str:
    """Return a setting without the quotes that a shell would remove if the setting were an argument of its own.

    The quotes of a text with commas stay, because the commas would otherwise separate several values.
    """
    match = _QUOTED_SETTING.fullmatch(word)
    if match is None:
        return word
    prefix = match["prefix"] or ""
    content = match["content"]
    if prefix and _TEXT_WITH_COMMA.match(content):
        return word
    return f"{prefix}{content}"
