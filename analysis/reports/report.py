"""Write the report of a study, which is a sweep with a question.

The report is a Markdown file and a page of HTML next to the results. It begins with the *first screen*: the question,
its answer, the main figure and the main table. The runs, the further tables and figures, and the checks against theory
follow. The tables are also written as CSV and LaTeX files, and the figures as PNG and PDF files.

A study can name *measures*, which are functions that turn the runs into a table. Each measure gets a section with its
*digest*, the part of this table that readers see. Without measures, an *overview* compares the model's main results.
If a measure or figure fails, the report shows the reason instead, and still contains everything else.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from ...core.calls import count_as_one_call
from ...core.files_in_use import write_text_file
from ...experiments.expected_cautions import read_expected_cautions
from ...experiments.folders.links import check_destination
from ...experiments.result import Result
from ...experiments.storage.outputs import draft_outputs
from ...experiments.study import Study
from ...experiments.user_code.file_paths import without_folders
from ..labels import number, plural
from ..runs.cautions import format_caution
from ..runs.replicates import describe_replicates
from ..statistics.excerpts import select_excerpt
from ..vocabulary.sweeps import name_sweep
from .document import Report, write_document
from .earlier_figures import hash_runs, list_figures_of_runs, remove_outdated_figures
from .escaping import escape_markdown, format_code
from .findings import Findings, compute_findings
from .first_screen import FirstScreen
from .further_figures import choose_further_figures, explain_figures
from .line_kinds import Heading
from .methods import describe_changed_code, describe_design, describe_provenance, tabulate_factors
from .prompts import describe_prompts
from .sections import MeasureSection
from .sources import collect_references
from .suggestions import find_suitable_entries
from .tables import typeset_table, write_latex

__all__ = ["write_report"]

_MAX_ERRORS = 5  # largest number of different errors in the report
_INTERVALS_NOTE = (
    "Brackets contain 95 % confidence intervals: Student's t intervals for means, and Clopper and Pearson's "
    "intervals for shares of runs. A padded t interval includes an added 0 and 1, each weighted by the squared "
    "fraction of runs that are exactly 0 or 1. Each replicate is one observation. A single replicate has no interval, "
    "and nor does a model without randomness. Tables leave out columns without values."
)


@count_as_one_call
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
        Number of parallel processes for the measures and figures. The report does not depend on it.
    columns
        Columns of the runs. The report compares them between the settings, instead of answering the study's question.
    against
        The baseline of these comparisons, as in `Result.summary`.

    Returns
    -------
    Path
        Path of ``report.md``.

    Raises
    ------
    InputError
        If the folder is in a results folder with symbolic links, or is such a folder itself. Outside a results folder,
        also if the report would replace a file that accord did not write, or that was edited.
    """
    folder = Path(folder)
    check_destination(folder)
    result = result.without_absolute_paths()
    selected = result.select(**only) if only else result
    runs = hash_runs(result)
    is_beside_runs = folder.resolve().is_relative_to(result.folder.resolve())

    with draft_outputs(folder, runs, is_beside_runs=is_beside_runs) as draft:
        findings = compute_findings(selected, study, draft, workers=workers, columns=columns, against=against)
        earlier_figures = list_figures_of_runs(folder, runs)
        report = _write_findings(
            findings, result, selected, study, draft, only=only, earlier_figures=earlier_figures
        )
    if is_beside_runs:
        remove_outdated_figures(folder, runs)
    return report.point_to(folder)


def _write_findings(
    findings: Findings,
    result: Result,
    selected: Result,
    study: Study,
    folder: Path,
    *,
    only: Mapping[str, Any] | None,
    earlier_figures: Sequence[str],
) -> Report:
    """Write the text of a report. The findings are about the `selected` runs, which have the levels in `only`."""
    subtitle = "" if study.question else f"Folder: {format_code(study.name)}"
    first_screen = replace(findings.first_screen, question=_format_question(study, result), subtitle=subtitle)
    measure_sections = findings.sections.measures
    figure_sections = findings.sections.figures
    overview = findings.overview
    # measures that only confirm theory end the report, unless they have the main table
    passed_checks = [section for section in measure_sections[1:] if section.contradictions == 0]
    result_sections = measure_sections[:1]
    result_sections += [section for section in measure_sections[1:] if section.contradictions != 0]
    further_figures = choose_further_figures(
        figure_sections, overview.figures, first_screen.figure, earlier_figures
    )
    figure_notes = explain_figures(selected, figure_sections)

    lines: list[str] = []  # everything below the first screen

    # if the first screen shows a table in full, add its caption here instead of repeating the table later
    further_sections = []
    for section in result_sections:
        if _is_shown_in_full(section, first_screen):
            lines += _complete_main_table(section, first_screen)
        else:
            further_sections.append(section)

    # describe the runs
    lines += [Heading("What was run"), "", *describe_design(result), ""]
    if first_screen.sections:  # otherwise, the first screen has the circumstances
        for circumstance in first_screen.circumstances:
            lines += [escape_markdown(circumstance), ""]
    lines += _describe_study(study, selected, findings.answer_error)
    lines += _describe_expected_cautions(selected)
    lines += _write_factor_table(result, folder)
    if not further_figures.has_section:  # the notes would be there, but also apply to the main figure
        lines += figure_notes
    if result.replicates > 1 or any(section.digest for section in measure_sections):
        lines += [_INTERVALS_NOTE, ""]
    lines += _describe_selection(only or {})
    lines += _describe_failed_runs(result)

    # show the results
    have_all_failed = all(section.failure for section in further_sections)
    lines += _format_sections("Missing tables" if have_all_failed else "Tables", further_sections)
    for overview_section in overview.sections:
        lines += overview_section.to_markdown()
    lines += further_figures.to_markdown(figure_notes)

    # add the appendices
    lines += describe_prompts(result)  # empty unless a language model or a person took part
    lines += [Heading("How to reproduce"), "", *describe_provenance(result)]
    lines += [*describe_changed_code(result), ""]
    lines += _write_citations(result, folder)
    lines += ["", *_format_sections("Checks against theory", passed_checks)]

    report = write_document(first_screen, lines, folder / "report.md")

    # the report is a path with attributes, which tell the caller about failed measures and figures
    failures = findings.sections.list_failures()
    report.refusals = [(name, failure.reason) for name, failure in failures if not failure.is_bug]
    report.has_bug = any(failure.is_bug for _, failure in failures)
    return report


def _format_question(study: Study, result: Result) -> str:
    question = study.question or name_sweep(result)
    return f"{question} (Preview with {describe_replicates(result)})" if study.preview else question


def _format_sections(heading: str, sections: list[MeasureSection]) -> Iterator[str]:
    if sections:
        yield from (Heading(heading), "")
    for section in sections:
        yield from section.to_markdown()


def _describe_study(study: Study, result: Result, answer_error: str) -> Iterator[str]:
    if study.question:
        yield from (f"Study: {format_code(study.name)}.", "")
    if not (study.measures or study.figures):
        yield from _suggest_measures_and_figures(result)
    if answer_error:
        yield from (escape_markdown(f"The study's answer is not shown, because {answer_error}."), "")


def _describe_expected_cautions(result: Result) -> Iterator[str]:
    """Yield the cautions that the first screen leaves out, each kind with the study's reason."""
    for kind, reason in read_expected_cautions(result).items():
        cautions = [format_caution(caution) for caution in result.cautions if caution.kind == kind]
        if cautions:
            paragraph = " ".join([*cautions, "The study expects this.", reason])
            yield from (escape_markdown(paragraph), "")


def _write_factor_table(result: Result, folder: Path) -> list[str]:
    """Write the levels of the factors as LaTeX, and return the lines with the link."""
    if not result.factors:
        return []
    latex = typeset_table(tabulate_factors(result), "Factors and their levels.", "factors")
    write_latex(latex, folder / "tables" / "factors.tex")
    return ["For papers, the table of levels is also in [tables/factors.tex](tables/factors.tex).", ""]


def _suggest_measures_and_figures(result: Result) -> Iterator[str]:
    """Yield a sentence with the measures and figures that the user can select."""
    suitable = {kind: names for kind, names in find_suitable_entries(result).items() if names}
    if suitable:
        available = " ".join(
            f"Available {kind}s: {', '.join(map(format_code, names))}." for kind, names in suitable.items()
        )
        example = " ".join(f"--{kind} {names[0]}" for kind, names in suitable.items())
        yield f"{available} To select some of them, use `accord plot FOLDER {example}`."
        yield ""


def _is_shown_in_full(section: MeasureSection, first_screen: FirstScreen) -> bool:
    """Return whether the first screen has all the rows that the section of a measure would show."""
    if section.digest is None or section.digest.rows is not first_screen.table:
        return False
    # a section also shortens a long table, but allows more rows
    section_rows = select_excerpt(first_screen.table)
    return len(section_rows) == len(first_screen.rows)


def _complete_main_table(section: MeasureSection, first_screen: FirstScreen) -> Iterator[str]:
    """Yield the lines below the main table: its caption with the links to its files, and any figure of its measure."""
    if section.digest:
        caption = section.digest.format_caption()
        if len(first_screen.table):  # the first screen prints the title and the notes with its table
            for sentence in (first_screen.title, *first_screen.notes):
                caption = caption.replace(f"{sentence} ", "", 1)
        yield from (caption, "")
    if section.figure:
        yield from section.figure.to_markdown()


def _describe_selection(only: Mapping[str, Any]) -> list[str]:
    if not only:
        return []
    texts = []
    for factor, selection in only.items():
        levels = selection if isinstance(selection, list | tuple) else [selection]
        texts.append(f"{format_code(factor)} = {', '.join(format_code(number(level)) for level in levels)}")
    return [f"The answer, the tables and the figures use only runs with {' and '.join(texts)}.", ""]


def _describe_failed_runs(result: Result) -> list[str]:
    failed = result.failed
    if failed.empty:
        return []
    runs_by_error: dict[tuple[str, str], list[int]] = {}
    for row in failed.to_dict("records"):
        message = without_folders(row["error"]) if isinstance(row["error"], str) else "no message"
        runs_by_error.setdefault((row["status"], message), []).append(row["run"])
    lines = [
        f"- {plural(len(runs), 'run')} with the status {status}, first in run {runs[0]}: {escape_markdown(message)}"
        for (status, message), runs in list(runs_by_error.items())[:_MAX_ERRORS]
    ]
    if len(runs_by_error) > _MAX_ERRORS:
        lines.append(
            f"- There are {len(runs_by_error)} different errors in total. "
            "The column `error` of the runs has all of them."
        )
    return [
        f"**{plural(len(failed), 'run')} did not finish.** The tables count them as failed and exclude them "
        "from all shares and means.",
        "",
        *lines,
        "",
    ]


def _write_citations(result: Result, folder: Path) -> list[str]:
    """Return the section of the report with the works to cite, and write them to a BibTeX file."""
    references = collect_references(result.runs)
    write_text_file(folder / "citations.bib", references.format_bibtex() + "\n")
    return [
        Heading("How to cite"),
        "",
        "If these results are part of your work, please cite accord, Mesa, and the works behind the model, the rules "
        "and the other parts that the runs used. [citations.bib](citations.bib) has them for BibTeX.",
        "",
        *references.format_list(),
    ]
