"""The report of a study: its first screen, the runs, the tables, the figures and the checks against theory.

The report is a Markdown file and a page of HTML next to the results. Its tables are also written as CSV and LaTeX
files, and its figures as PNG and PDF files. If a measure or figure fails, the report shows the reason instead, and
still contains everything else.

A *study* is a sweep with a question. Each of its *measures* computes a table from the runs, and a *check* is a measure
that compares them with theory. Without measures, an *overview* compares the model's main results. The *first screen*
has the question, the answer, one figure and one table.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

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
from ..runs.frames import select_finished_runs
from .circumstances import describe_circumstances
from .document import Report, write_document
from .first_screen import FirstScreen
from .further_figures import choose_further_figures, explain_figures
from .line_kinds import Heading
from .methods import describe_replicates, design, provenance, tabulate_factors
from .overview import Overview, build_overview, draw_headline_figure
from .plain_text import code, escaped
from .prompts import prompts
from .sections import MeasureSection, compute_sections
from .sources import collect_references
from .study_answer import fill_in_answer, list_cited_columns
from .tables import write_latex

__all__ = ["fitting", "write_report"]

_MAX_ERRORS = 5  # largest number of different errors in the report
_SAMPLE_SIZE = 50  # approximate number of runs on which measures are tried


class _StudyAnswer(NamedTuple):
    """The study's answer with its numbers, or the reason why it does not fit the runs. Both can be empty."""

    text: str = ""
    refusal: str = ""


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
    folder = Path(folder)
    check_destination(folder)
    result = result.without_absolute_paths()
    selected = result.select(**only) if only else result
    folder.mkdir(parents=True, exist_ok=True)

    # compute the tables and figures; a comparison that the user asks for replaces the study's answer
    sections = compute_sections(selected, study, folder, workers)
    is_comparison = bool(columns or against)
    if study.answer is not None and not is_comparison:
        columns = list_cited_columns(study.answer, selected)
    if is_comparison or not study.measures:
        overview = build_overview(selected, folder, columns, against)
    else:
        headline_figure = None if study.figures else draw_headline_figure(selected, folder, columns)
        overview = Overview(
            _build_screen_with_main_table(sections.measures),
            figures=[headline_figure] if headline_figure else [],
        )

    # fill the first screen
    answer = _StudyAnswer() if is_comparison else _answer_study(study, selected, sections.measures)
    study_figures = [section.figure for section in sections.figures if section.figure]
    main_figure = next(iter(study_figures or overview.figures), None)
    first_screen = replace(
        _add_answers(overview.first_screen, answer, sections.measures, is_comparison=is_comparison),
        question=_format_question(study, result),
        figure=main_figure.to_markdown() if main_figure else (),
        cautions=[*_list_cautions(sections.measures, answer), *selected.cautions],
        circumstances=describe_circumstances(selected),
    )
    if not allows_padding():
        first_screen = replace(
            first_screen, notes=[*first_screen.notes, "Means have plain t intervals, without padding."]
        )

    # write the Markdown
    further_figures = choose_further_figures(sections.figures, overview, main_figure, folder)
    figure_notes = explain_figures(selected, sections.figures)
    tables, passed_checks = _split_off_passed_checks(sections.measures)
    lines: list[str] = [Heading("What was run"), "", *design(result), ""]
    lines += _describe_study(study, selected, answer)
    lines += _write_factor_table(result, folder)
    if not further_figures.has_section:
        lines += figure_notes
    lines += _describe_selection(only or {})
    lines += _describe_failed_runs(result)
    lines += _format_tables(tables)
    lines += overview.table_lines
    lines += further_figures.to_markdown(figure_notes)
    lines += prompts(result)
    lines += [Heading("How to reproduce"), "", *provenance(result), *_describe_changed_code(result), ""]
    lines += _write_citations(result, folder)
    lines += _format_checks(passed_checks)

    report = write_document(first_screen, lines, folder / "report.md")
    failures = sections.list_failures()
    report.refusals = [(name, failure.reason) for name, failure in failures if not failure.is_bug]
    report.has_bug = any(failure.is_bug for _, failure in failures)
    return report


def _build_screen_with_main_table(sections: list[MeasureSection]) -> FirstScreen:
    """Return a first screen with the table of the first measure that could be computed."""
    for section in sections:
        if section.digest is not None:
            table = section.digest.rows
            has_intervals = any(str(column).endswith("_low") for column in table.columns)
            notes = [section.padding_note] if section.padding_note and has_intervals else []
            return FirstScreen(
                "", ["See the table."], table=table, title=measures[section.name].title, notes=notes
            )
    return FirstScreen("", ["No table could be computed; the reasons follow."])


def _answer_study(study: Study, result: Result, sections: list[MeasureSection]) -> _StudyAnswer:
    if study.answer is None:
        return _StudyAnswer()
    tables = {section.name: section.table for section in sections if section.table is not None}
    try:
        return _StudyAnswer(text=fill_in_answer(study.answer, result, tables))
    except InputError as error:
        return _StudyAnswer(refusal=str(error))


def _add_answers(
    first_screen: FirstScreen, answer: _StudyAnswer, sections: list[MeasureSection], *, is_comparison: bool
) -> FirstScreen:
    """Add the answers of the study and its measures.

    They replace the answer that the screen has so far, unless the user has asked for a comparison.
    """
    measure_answers = [section.answer for section in sections if section.answer]
    if is_comparison or not (answer.text or measure_answers):
        return replace(first_screen, own_words=measure_answers)

    has_main_table = bool(sections) and sections[0].digest is not None
    must_print_table = has_main_table and measures[sections[0].name].is_printed
    paragraphs = [answer.text] if answer.text else []
    return replace(
        first_screen, answer=paragraphs, own_words=measure_answers, is_complete=not must_print_table
    )


def _format_question(study: Study, result: Result) -> str:
    question = study.question or heading(study.name)
    return f"{question} (Preview with {describe_replicates(result)})" if study.preview else question


def _list_cautions(sections: list[MeasureSection], answer: _StudyAnswer) -> list[str]:
    cautions = [
        f"The check `{section.name}` contradicts the theory in {plural(section.contradictions, 'row')} of its table."
        for section in sections
        if section.contradictions
    ]
    if answer.refusal:
        cautions.append("The study's answer does not fit these runs.")
    return cautions


def _split_off_passed_checks(
    sections: list[MeasureSection],
) -> tuple[list[MeasureSection], list[MeasureSection]]:
    """Return the tables, and the checks that agree with theory. The main table stays, even if it is such a check."""
    # `contradictions` is None for a measure that is not a check, so it stays among the tables
    tables = [section for section in sections[1:] if section.contradictions != 0]
    checks = [section for section in sections[1:] if section.contradictions == 0]
    return sections[:1] + tables, checks


def _format_checks(checks: list[MeasureSection]) -> Iterator[str]:
    if checks:
        yield from ("", Heading("Checks against theory"), "")
    for check in checks:
        yield from check.to_markdown()


def _describe_study(study: Study, result: Result, answer: _StudyAnswer) -> Iterator[str]:
    if study.question:
        yield from (f"Study: {code(study.name)}.", "")
    if not (study.measures or study.figures):
        yield from _suggest_measures_and_figures(result)
    if answer.refusal:
        yield from (escaped(f"The study's answer is not shown, because {answer.refusal}."), "")


def _write_factor_table(result: Result, folder: Path) -> list[str]:
    """Write the levels of the factors as LaTeX, and return the lines with the link."""
    if not result.factors:
        return []
    write_latex(tabulate_factors(result), "Factors and their levels.", folder / "tables" / "factors.tex")
    return ["For papers, the table of levels is also in [tables/factors.tex](tables/factors.tex).", ""]


@lru_cache(maxsize=1)  # the report and the command line both call this
def fitting(result: Result) -> dict[str, tuple[str, ...]]:
    """Return the names of the measures and figures that work for a result.

    The keys are "measure" and "figure". Measures are tried on a sample of the runs.
    """
    runs = select_finished_runs(result.runs)
    sample = runs.iloc[:: max(1, len(runs) // _SAMPLE_SIZE)]

    # a bug is reported only when the user asks for its measure or figure
    working: dict[str, tuple[str, ...]] = {"measure": (), "figure": ()}
    for name in list(measures):
        with suppress(Exception):
            measures[name].of(result, sample)
            working["measure"] += (name,)
    for name in list(figures):
        with suppress(Exception):
            figures[name].cases(result)  # raises an error if the figure does not fit the runs
            working["figure"] += (name,)
    return working


def _suggest_measures_and_figures(result: Result) -> Iterator[str]:
    """Yield a sentence with the measures and figures that the user can select."""
    names_by_kind = fitting(result)
    available = " ".join(
        f"Available {kind}s: {', '.join(map(code, names))}." for kind, names in names_by_kind.items() if names
    )
    if available:
        example = " ".join(f"--{kind} {names[0]}" for kind, names in names_by_kind.items() if names)
        yield f"{available} To select some of them, use `accord plot FOLDER {example}`."
        yield ""


def _format_tables(sections: list[MeasureSection]) -> list[str]:
    """Return the section of the report with the tables."""
    if not sections:
        return []
    return [
        Heading("Tables"),
        "",
        "Brackets contain 95 % confidence intervals: Student's t intervals for means, and Clopper and Pearson's "
        "intervals for shares of runs. A padded t interval includes an added 0 and 1, each weighted by the squared "
        "fraction of runs that are exactly 0 or 1. "
        "Each replicate is one observation. A single replicate has no interval, and "
        "nor does a model without randomness. Columns without values are left out.",
        "",
        *(line for section in sections for line in section.to_markdown()),
    ]


def _describe_selection(only: Mapping[str, Any]) -> list[str]:
    if not only:
        return []
    texts = []
    for factor, selection in only.items():
        levels = selection if isinstance(selection, list | tuple) else [selection]
        texts.append(f"{code(factor)} = {', '.join(code(number(level)) for level in levels)}")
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
        f"- {plural(len(runs), 'run')} with the status {status}, first in run {runs[0]}: {escaped(message)}"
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
    (folder / "citations.bib").write_text(references.bibtex() + "\n", encoding="utf-8", newline="\n")
    return [
        Heading("How to cite"),
        "",
        "If these results are part of your work, please cite accord, and the works behind the model, the rules and the "
        "other parts that the runs used. [citations.bib](citations.bib) has them for BibTeX.",
        "",
        *references.listed(),
    ]


def _describe_changed_code(result: Result) -> Iterator[str]:
    sessions = [session for session in result.sessions if session["runs"]] or result.sessions
    if any(session["code"]["accord"] != fingerprint_accord_code() for session in sessions):
        yield ""
        yield (
            "**The code has changed since these runs were made.** To compute some predictions, networks and "
            "trajectories, this report repeats runs with the new code. The repeated runs may not match the recorded "
            "ones. To get a consistent report, run the study again in another folder."
        )
