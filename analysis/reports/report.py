"""The report of a study: its first screen, the runs, the tables, the figures and the checks against theory.

The report is a Markdown file and a page of HTML next to the results. Its tables are also written as CSV and LaTeX
files, and its figures as PNG and PDF files. If a measure or figure fails, the report shows the reason instead, and
still contains everything else.
"""

import re
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import pandas as pd

from ...agents.errors import InputError
from ...experiments.folders.links import check_destination
from ...experiments.user_code.provenance import accord_code
from ...experiments.user_code.stored_files import without_folders
from ..drawing.labels import heading, number, plural
from ..drawing.style import save
from ..figures import figures
from ..measures import measures
from ..runs.frames import finished
from ..runs.scenarios import described, recorded_model, setting_warnings, settings, spelled_out
from ..statistics import by_factor
from .document import Report, figure_lines, write_document
from .first_screen import FirstScreen, caveats_of
from .methods import design, number_of_replicates, provenance, random_numbers, table_of_factors
from .overview import overview
from .plain_text import code, code_block, escaped
from .prompts import prompts
from .side_by_side import side_by_side
from .sources import sources
from .study_answer import filled
from .tables import ROWS, markdown, write_csv, write_latex

if TYPE_CHECKING:
    from ...experiments.result import Result
    from ...experiments.study import Study

__all__ = ["BUG", "fitting", "write_report"]

BUG = "because of a bug"
"""A report contains these words where a measure or figure raised an unexpected error."""

_FAILURES = 5  # largest number of different errors in the report
_LONG = 1_000  # length of an answer that lists the points of a sample, and is therefore left out
_SAMPLE = 50  # approximate number of runs on which measures are tried


class _Part(NamedTuple):
    """The part of a report about one measure or figure.

    Parameters
    ----------
    lines
        The text.
    table, digest
        The complete table of a measure, and the one that readers see; None if the measure failed.
    answer
        The answer of a user's measure in its own words.
    failures
        For a check against theory, the number of rows that contradict it; None for other parts.
    is_drawn
        Whether this is a figure that could be drawn.
    """

    lines: list[str]
    table: pd.DataFrame | None = None
    digest: pd.DataFrame | None = None
    answer: str = ""
    failures: int | None = None
    is_drawn: bool = False


def write_report(
    result: "Result",
    study: "Study",
    folder: Path | str,
    only: Mapping[str, Any] | None = None,
    *,
    workers: int = 1,
    columns: Sequence[str] = (),
    against: Mapping[str, Any] | None = None,
) -> Report:
    """Write the report of a study's results, its tables and its figures.

    Parameters
    ----------
    result
        Result of the study's sweep. The sweep need not be complete.
    study
        The study, with its question and the names of its measures and figures.
    folder
        Folder for ``report.md``, ``report.html``, ``tables/`` and ``figures/``. It is created if necessary.
    only
        Levels of factors, as in `Result.select`. The measures and figures use only runs with these levels.
    workers
        Number of parallel processes for the measures and figures; see `side_by_side`. The report does not depend on it.
    columns
        Columns of the runs. The report compares them between the settings, as it does for the headline results.
    against
        The baseline of these comparisons, as in `Result.summary`.

    Returns
    -------
    Path
        Path of ``report.md``.

    Raises
    ------
    InputError
        If the folder is in a results folder with links, or is such a folder itself.
    """
    check_destination(Path(folder))
    result = result.without_absolute_paths()
    some = result.select(**only) if only else result
    folder = Path(folder)
    folder.mkdir(parents=True, exist_ok=True)
    measured, drawn = _parts(some, study, folder, workers)
    first, general = (
        overview(some, folder, columns, against) if columns or against or not study.measures else (None, [])
    )
    figure = next((part for part in drawn if part.is_drawn), None)
    if study.measures:
        general = ["## Results that you named", "", *first.lines()[4:], *general] if first else []
        first, remarks = _first_screen(some, study, measured)
    else:
        remarks = [] if study.figures else [*_available(some)]
    assert first is not None
    if figure is not None and not first.figure:
        first = replace(first, figure=figure.lines)
    question = study.question or heading(study.name)
    if study.preview:
        question += f" (Preview with {number_of_replicates(result)})"
    first = replace(first, question=question, warnings=setting_warnings(some.runs))
    # the main table stays among the tables, even if it is a check
    checks = [part for part in measured[1:] if part.failures == 0]
    tables = [part for part in measured if not any(part is check for check in checks)]
    levels = []
    if result.factors:
        write_latex(table_of_factors(result), "Factors and their levels.", folder / "tables" / "factors.tex")
        levels = ["For papers, the table of levels is also in [tables/factors.tex](tables/factors.tex).", ""]
    lines = [
        "## What was run",
        "",
        *design(result),
        "",
        *([f"Study: {code(study.name)}.", ""] if study.question else []),
        *remarks,
        *levels,
        *_selected(only or {}),
        *_failures(result),
        *_tables(tables),
        *general,
        *_figures(some, study, drawn, folder, [*first.figure, *general]),
        *prompts(result),
        "## How to reproduce",
        "",
        *provenance(result),
        *_changed_code(result),
        "",
        *_citation(result, folder),
    ]
    if checks:
        lines += ["", "## Checks against theory", "", *(line for check in checks for line in check.lines)]
    return write_document(first, lines, folder / "report.md")


def _first_screen(result: "Result", study: "Study", measured: list[_Part]) -> tuple[FirstScreen, list[str]]:
    """Return the answer, the table and the caveats of a study with measures, and why its own answer is missing."""
    parts = dict(zip(study.measures, measured, strict=True))
    tables = {name: part.table for name, part in parts.items() if part.table is not None}
    own, remarks = "", []
    if study.answer is not None:
        try:
            own = filled(study.answer, result, tables)
        except InputError as error:
            remarks = [escaped(f"The study's answer is not shown, because {error}."), ""]
    words = [part.answer for part in measured if part.answer]
    failed = [
        f"The check `{name}` contradicts the theory in {plural(part.failures, 'row')} of its table."
        for name, part in parts.items()
        if part.failures
    ]
    name, digest = next(((name, parts[name].digest) for name in tables), ("", None))
    fallback = "The study's answer does not fit these runs. See the table." if remarks else "See the table."
    first = FirstScreen(
        "",
        [own]
        if own
        else []
        if words
        else [fallback if name else "No table could be computed; the reasons follow."],
        table=pd.DataFrame() if digest is None else digest,
        title=measures[name].title if name else "",
        caveats=[*failed, *caveats_of(result.runs)],
        is_complete=bool(own or words),
        own_words=words,
    )
    return first, remarks


@lru_cache(maxsize=1)  # the report and the command line both call this
def fitting(result: "Result") -> dict[str, tuple[str, ...]]:
    """Return the names of the measures and figures that work for a result.

    The keys are "measure" and "figure". Measures are tried on a sample of the runs.
    """
    some = finished(result.runs)
    some = some.iloc[:: max(1, len(some) // _SAMPLE)]

    return {
        "measure": tuple(
            name for name in measures if _works(lambda name: measures[name].of(result, some), name)
        ),
        "figure": tuple(name for name in figures if _works(lambda name: figures[name].cases(result), name)),
    }


def _works(make: Callable[[str], object], name: str) -> bool:
    try:
        make(name)
    except Exception:  # a bug is reported when the user asks for this measure or figure
        return False
    return True


def _available(result: "Result") -> Iterator[str]:
    """Yield a sentence with the measures and figures that the user can select."""
    fit = fitting(result)
    available = " ".join(
        f"Available {kind}s: {', '.join(f'`{each}`' for each in names)}."
        for kind, names in fit.items()
        if names
    )
    if available:
        example = " ".join(f"--{kind} {names[0]}" for kind, names in fit.items() if names)
        yield f"{available} To select some of them, use `accord plot FOLDER {example}`."
        yield ""


def _parts(result: "Result", study: "Study", folder: Path, workers: int) -> tuple[list[_Part], list[_Part]]:
    """Compute the measures and draw the figures. Return their parts of the report."""
    for name in study.measures:
        _works(measures.__getitem__, name)  # the processes need not import the files again
    for name in study.figures:
        _works(figures.__getitem__, name)
    legible = _legible(result) if study.measures else None
    # figures take longest, so they come first
    tasks = [partial(_drawn, result, name, folder) for name in study.figures]
    tasks += [partial(_measured, result, name, folder, legible) for name in study.measures]
    parts, count = side_by_side(tasks, workers), len(study.figures)
    return parts[count:], parts[:count]


def _measured(
    result: "Result", name: str, folder: Path, legible: Callable[[pd.DataFrame], pd.DataFrame] | None
) -> _Part:
    """Compute a measure, and write its table."""
    title = [f"### {escaped(heading(name))}", ""]
    try:
        measure = measures[name]
        table = measure.of(result)
        shown = table if legible is None else legible(table)
        answer = measure.answer(_escaped_texts(shown)) if measure.has_words else ""
        failures = None if measure.check is None else int(measure.check(table).sum())
        if by_factor.suits(result, shown):
            control = {each: result.factors[each][-1] for each in result.design.control}
            return _by_factor(name, table, shown, answer, folder, control)._replace(failures=failures)
        digest = measure.digest(shown)
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other measures
        return _Part([*title, _reason(error), ""])
    write_latex(digest, measure.caption, folder / "tables" / f"{name}.tex")
    write_csv(table, folder / "tables" / f"{name}.csv")
    cut = f"These are the first {ROWS} of {len(digest)} rows. " if len(digest) > ROWS else ""
    lines = [
        *title,
        measure.caption,
        "",
        *markdown(digest),
        "",
        f"{cut}The complete table is in [tables/{name}.csv](tables/{name}.csv). For papers, this table is also in "
        f"[tables/{name}.tex](tables/{name}.tex).",
        "",
    ]
    return _Part(lines, table, digest, answer, failures)


def _by_factor(
    name: str, table: pd.DataFrame, shown: pd.DataFrame, answer: str, folder: Path, control: Mapping[str, Any]
) -> _Part:
    """Write the table of a measure for a sample. The report shows what each factor changes, and not each point."""
    measure = measures[name]
    digest = by_factor.by_factor(shown, control)
    write_latex(digest, f"{measure.caption} {by_factor.CAPTION}", folder / "tables" / f"{name}.tex")
    write_csv(table, folder / "tables" / f"{name}.csv")
    png, pdf = save(by_factor.draw(shown, control), folder / "figures" / f"{name}-by-factor")
    lines = [
        f"### {heading(name)}",
        "",
        f"{measure.caption} {by_factor.CAPTION}",
        "",
        *markdown(digest),
        "",
        f"The table with all {len(table)} points is in [tables/{name}.csv](tables/{name}.csv).",
        "",
        f"![{heading(name)} by factor](figures/{png.name})",
        "",
        f"**{heading(name)} by factor.** Each grey dot is a point of the sample, and blue dots are the means of the "
        f"table. ([PDF](figures/{pdf.name}))",
        "",
    ]
    return _Part(lines, table, digest, answer if len(answer) < _LONG else "")


def _tables(measured: list[_Part]) -> list[str]:
    """Return the section of the report with the tables."""
    if not measured:
        return []
    return [
        "## Tables",
        "",
        "Brackets contain 95 % confidence intervals: Student's t intervals for means, and Clopper and Pearson's "
        "intervals for shares. Each replicate is one observation. There is no interval if there is only one "
        "replicate, if all replicates are equal, or if all values of a mean are equal. Columns without values are "
        "left out.",
        "",
        *(line for part in measured for line in part.lines),
    ]


def _legible(result: "Result") -> Callable[[pd.DataFrame], pd.DataFrame] | None:
    """Return a function that completes the texts of objects, such as networks, in a table.

    The text of an object can omit parameters that have their defaults. The function adds those that vary in the sweep.
    If all texts are complete, the result is None.
    """
    runs = described(result.runs)
    kind = recorded_model(runs)
    complete: dict[str, dict[Any, Any]] = {}
    for field in settings(kind, runs.columns):
        texts = spelled_out(kind, field, runs[field].unique())
        complete[field] = {text: spelled for text, spelled in texts.items() if spelled != text}
    if not any(complete.values()):
        return None
    everywhere = {text: spelled for texts in complete.values() for text, spelled in texts.items()}

    def rewrite(table: pd.DataFrame) -> pd.DataFrame:
        texts = [each for each in table.columns if not pd.api.types.is_numeric_dtype(table[each])]
        return table.assign(
            **{
                each: [complete.get(each, everywhere).get(text, text) for text in table[each]]
                for each in texts
            }
        )

    return rewrite


def _escaped_texts(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table whose texts have no effects in Markdown, for a measure's answer in words."""
    table = table.copy()
    for name in table.columns:
        if not pd.api.types.is_numeric_dtype(table[name]):
            table[name] = table[name].map(lambda value: escaped(value) if isinstance(value, str) else value)
    return table


def _drawn(result: "Result", name: str, folder: Path) -> _Part:
    """Draw and save a figure."""
    try:
        figure = figures[name]
        lines = figure_lines(figure.page(result), heading(name), figure.caption, folder / "figures" / name)
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other figures
        return _Part([f"**{escaped(heading(name))}.** {_reason(error)}", ""])
    return _Part(lines, is_drawn=True)


def _figures(
    result: "Result", study: "Study", drawn: list[_Part], folder: Path, general: list[str]
) -> list[str]:
    """Return the section of the report with the figures. It also names figures of earlier reports in the folder.

    `general` are the lines of the first screen and of the overview, whose pictures can have the names of figures.
    """
    shown = "".join(general)
    left = [
        each
        for each in (*figures, *figures.synonyms)
        if each not in study.figures
        and f"(figures/{each}.png)" not in shown
        and (folder / "figures" / f"{each}.png").exists()
    ]
    section = ["## Figures", ""] if (drawn or left) and "## Figures" not in general else []
    replicates = result.manifest["plan"]["replicates"]
    if drawn and replicates > 1:
        section += [
            f"Each setting has {number_of_replicates(result)}. {random_numbers(result)} "
            + ("" if result.design.own_seeds else "The points of a figure are therefore not independent. ")
            + "Marks that would hide each other are drawn next to each other.",
            "",
        ]
    later = [part for part in drawn if part.lines[0] not in general]
    section += [line for part in later for line in part.lines]
    if any(re.search(r" (Not s|S)hown\b", part.lines[2]) for part in drawn if part.is_drawn):
        section += [
            "Some figures show only some levels of a factor. To draw others, use "
            "`accord plot FOLDER --set FACTOR=LEVEL`.",
            "",
        ]
    if left:
        links = ", ".join(f"[{each}](figures/{each}.png)" for each in left)
        section += [f"Figures from an earlier report, which were not drawn again: {links}.", ""]
    return section


def _reason(error: Exception) -> str:
    """Return why a measure or figure is missing: a line for invalid input, and the whole traceback for a bug."""
    if isinstance(error, InputError):
        return f"*Not available: {escaped(without_folders(str(error)))}.*"
    trace = without_folders("".join(traceback.format_exception(error)).rstrip())
    return f"*Not available {BUG}:*\n\n{code_block(trace)}"


def _selected(only: Mapping[str, Any]) -> list[str]:
    if not only:
        return []
    levels = (each if isinstance(each, list | tuple) else [each] for each in only.values())
    texts = [
        f"{code(factor)} = {', '.join(code(number(level)) for level in some)}"
        for factor, some in zip(only, levels, strict=True)
    ]
    return [f"The answer, the tables and the figures use only runs with {' and '.join(texts)}.", ""]


def _failures(result: "Result") -> list[str]:
    failed = result.failed
    if failed.empty:
        return []
    kinds: dict[tuple[str, str], list[int]] = {}
    for row in failed.to_dict("records"):
        message = without_folders(row["error"]) if isinstance(row["error"], str) else "no message"
        kinds.setdefault((row["status"], message), []).append(row["run"])
    lines = [
        f"- {plural(len(runs), 'run')} with the status {status}, first in run {runs[0]}: {escaped(message)}"
        for (status, message), runs in list(kinds.items())[:_FAILURES]
    ]
    if len(kinds) > _FAILURES:
        lines.append(
            f"- There are {len(kinds)} different errors in total. The column `error` of the runs has all of them."
        )
    return [
        f"**{plural(len(failed), 'run')} did not finish.** The tables count them as failed and exclude them "
        "from all shares and means.",
        "",
        *lines,
        "",
    ]


def _citation(result: "Result", folder: Path) -> list[str]:
    """Return the section of the report with the works to cite, and write them to a BibTeX file."""
    references = sources(result.runs)
    (folder / "citations.bib").write_text(references.bibtex() + "\n", encoding="utf-8", newline="\n")
    return [
        "## How to cite",
        "",
        "If these results are part of your work, please cite accord, and the works behind the model, the rules and the "
        "other parts that the runs used. [citations.bib](citations.bib) has them for BibTeX.",
        "",
        *references.listed(),
    ]


def _changed_code(result: "Result") -> Iterator[str]:
    sessions = [each for each in result.sessions if each["runs"]] or result.sessions
    if any(each["code"]["accord"] != accord_code() for each in sessions):
        yield ""
        yield (
            "**The code has changed since these runs were made.** To compute some predictions, networks and "
            "trajectories, this report repeats runs with the new code. The repeated runs may not match the recorded "
            "ones. To get a consistent report, run the study again in another folder."
        )
