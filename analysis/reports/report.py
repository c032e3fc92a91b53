"""The report of a study: its first screen, the runs, the tables, the figures and the checks against theory.

The report is a Markdown file and a page of HTML next to the results. Its tables are also written as CSV and LaTeX
files, and its figures as PNG and PDF files. If a measure or figure fails, the report shows the reason instead, and
still contains everything else.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from itertools import product
from pathlib import Path
from typing import Any

from ...core.errors import InputError
from ...experiments.folders.links import check_destination
from ...experiments.frames.interval_choice import allows_padding
from ...experiments.result import Result
from ...experiments.study import Study
from ...experiments.user_code.provenance import fingerprint_accord_code
from ...experiments.user_code.stored_files import without_folders
from ..figures import figures
from ..labels import heading, number, plural
from ..measures import measures
from ..runs.frames import finished
from .circumstances import circumstances
from .document import Report, write_document
from .first_screen import FirstScreen
from .methods import design, number_of_replicates, provenance, random_numbers, table_of_factors
from .overview import headline_figure, overview
from .plain_text import code, escaped
from .prompts import prompts
from .sections import Section, sections
from .sources import sources
from .study_answer import columns_of, fill_in_answer
from .tables import write_latex

__all__ = ["fitting", "write_report"]

_FAILURES = 5  # largest number of different errors in the report
_SAMPLE = 50  # approximate number of runs on which measures are tried


def write_report(
    result: Result,
    study: Study,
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
    measured, drawn = sections(some, study, folder, workers)
    is_overview = bool(columns or against or not study.measures)
    shown = columns or (() if study.answer is None or against else columns_of(study.answer, some))
    first, general = (
        overview(some, folder, shown, against) if is_overview else (_main_table(study, measured), [])
    )
    figure = next((part.lines for part in drawn if part.is_drawn), None)
    if figure is not None:
        general += first.figure
    elif not (is_overview or study.figures):
        figure = headline_figure(some, folder, shown)
    named = dict(zip(study.measures, measured, strict=True))
    cautions = [
        f"The check `{name}` contradicts the theory in {plural(part.failures, 'row')} of its table."
        for name, part in named.items()
        if part.failures
    ]
    explanations, own = [] if study.measures or study.figures else [*_available(some)], []
    if study.answer is not None and not (columns or against):
        try:
            own = [
                fill_in_answer(
                    study.answer,
                    some,
                    {name: part.table for name, part in named.items() if part.table is not None},
                )
            ]
        except InputError as error:
            explanations += [escaped(f"The study's answer is not shown, because {error}."), ""]
            cautions.append("The study's answer does not fit these runs.")
    words = [part.answer for part in measured if part.answer]
    preview = f" (Preview with {number_of_replicates(result)})" if study.preview else ""
    is_printed = any(
        measures[name].is_printed for name, part in [*named.items()][:1] if part.digest is not None
    )
    first = replace(
        first,
        question=(study.question or heading(study.name)) + preview,
        answer=own or ([] if words and not is_overview else first.answer),
        figure=figure or first.figure,
        cautions=[*cautions, *some.cautions],
        is_complete=bool(own or words) and not (columns or against or is_printed),
        own_words=words,
        circumstances=circumstances(some),
    )
    if not allows_padding():
        first = replace(first, notes=[*first.notes, "Means have plain t intervals, without padding."])
    # the main table stays among the tables, even if it is a check
    checks = [part for part in measured[1:] if part.failures == 0]
    tables = [part for part in measured if not any(part is check for check in checks)]
    levels = []
    if result.factors:
        write_latex(table_of_factors(result), "Factors and their levels.", folder / "tables" / "factors.tex")
        levels = ["For papers, the table of levels is also in [tables/factors.tex](tables/factors.tex).", ""]
    notes = _figure_notes(some, drawn)
    further = _figures(study, drawn, folder, [*first.figure, *general])
    has_section = "## Figures" in general  # the overview has further figures
    if further or has_section:
        further, notes = [*([] if has_section else ["## Figures", ""]), *notes, *further], []
    lines = [
        "## What was run",
        "",
        *design(result),
        "",
        *([f"Study: {code(study.name)}.", ""] if study.question else []),
        *explanations,
        *levels,
        *notes,
        *_describe_selection(only or {}),
        *_failures(result),
        *_tables(tables),
        *general,
        *further,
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
    report = write_document(first, lines, folder / "report.md")
    parts = [*named.items(), *zip(study.figures, drawn, strict=True)]
    report.refusals = [(name, part.refusal) for name, part in parts if part.refusal]
    report.has_bug = any(part.has_bug for _, part in parts)
    return report


def _main_table(study: Study, measured: list[Section]) -> FirstScreen:
    """Return a first screen with the table of the first measure that could be computed."""
    for name, part in zip(study.measures, measured, strict=True):
        if part.digest is not None:
            has_intervals = any(str(column).endswith("_low") for column in part.digest.columns)
            notes = [part.padding_note] if part.padding_note and has_intervals else []
            return FirstScreen("", ["See the table."], (), part.digest, measures[name].title, notes=notes)
    return FirstScreen("", ["No table could be computed; the reasons follow."])


@lru_cache(maxsize=1)  # the report and the command line both call this
def fitting(result: Result) -> dict[str, tuple[str, ...]]:
    """Return the names of the measures and figures that work for a result.

    The keys are "measure" and "figure". Measures are tried on a sample of the runs.
    """
    some = finished(result.runs)
    some = some.iloc[:: max(1, len(some) // _SAMPLE)]
    fit: dict[str, tuple[str, ...]] = {"measure": (), "figure": ()}
    for kind, name in [*product(["measure"], measures), *product(["figure"], figures)]:
        with suppress(Exception):  # a bug is reported when the user asks for this measure or figure
            measures[name].of(result, some) if kind == "measure" else figures[name].cases(result)
            fit[kind] += (name,)
    return fit


def _available(result: Result) -> Iterator[str]:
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


def _tables(measured: list[Section]) -> list[str]:
    """Return the section of the report with the tables."""
    if not measured:
        return []
    return [
        "## Tables",
        "",
        "Brackets contain 95 % confidence intervals: Student's t intervals for means, and Clopper and Pearson's "
        "intervals for shares of runs. A padded t interval includes an added 0 and 1, each weighted by the squared "
        "fraction of runs that are exactly 0 or 1. "
        "Each replicate is one observation. A single replicate has no interval, and "
        "nor does a model without randomness. Columns without values are left out.",
        "",
        *(line for part in measured for line in part.lines),
    ]


def _figure_notes(result: Result, drawn: list[Section]) -> list[str]:
    """Return what a reader must know about all figures of a study, including the one on the first screen."""
    notes = []
    if drawn and result.manifest["plan"]["replicates"] > 1:
        notes += [
            f"Each setting has {number_of_replicates(result)}. {random_numbers(result)} "
            + ("" if result.design.own_seeds else "The points of a figure are therefore not independent. ")
            + "Marks that would hide each other are drawn next to each other.",
            "",
        ]
    if any(part.hides_levels for part in drawn):
        notes += [
            "Some figures show only some levels of a factor, or combine them. To draw others, use "
            "`accord plot FOLDER --set FACTOR=LEVEL`.",
            "",
        ]
    return notes


def _figures(study: Study, drawn: list[Section], folder: Path, general: list[str]) -> list[str]:
    """Return the figures that the report has not shown yet, and links to those of earlier reports in the folder.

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
    section = [line for part in drawn if part.lines[0] not in general for line in part.lines]
    if left:
        links = ", ".join(f"[{each}](figures/{each}.png)" for each in left)
        section += [f"Figures from an earlier report, which were not drawn again: {links}.", ""]
    return section


def _describe_selection(only: Mapping[str, Any]) -> list[str]:
    if not only:
        return []
    levels = (each if isinstance(each, list | tuple) else [each] for each in only.values())
    texts = [
        f"{code(factor)} = {', '.join(code(number(level)) for level in some)}"
        for factor, some in zip(only, levels, strict=True)
    ]
    return [f"The answer, the tables and the figures use only runs with {' and '.join(texts)}.", ""]


def _failures(result: Result) -> list[str]:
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


def _citation(result: Result, folder: Path) -> list[str]:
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


def _changed_code(result: Result) -> Iterator[str]:
    sessions = [each for each in result.sessions if each["runs"]] or result.sessions
    if any(each["code"]["accord"] != fingerprint_accord_code() for each in sessions):
        yield ""
        yield (
            "**The code has changed since these runs were made.** To compute some predictions, networks and "
            "trajectories, this report repeats runs with the new code. The repeated runs may not match the recorded "
            "ones. To get a consistent report, run the study again in another folder."
        )
