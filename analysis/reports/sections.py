"""Compute the measures and draw the figures that a study names. Each becomes a section of the report.

A measure is a function that computes a table from the runs. The CSV file gets the whole table, and the report shows a
condensed version, the digest. If a measure or figure raises an error, its section shows the reason instead.
"""

import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from ...core.errors import InputError
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...experiments.study import Study
from ...experiments.user_code.file_paths import without_folders
from ..figures import figures
from ..labels import heading
from ..measures import measures
from ..runs.level_names import find_level_names, name_levels_in_table, name_text_columns
from ..statistics import by_factor
from ..statistics.population_notes import describe_populations
from ..statistics.result_cautions import list_result_captions
from ..sweep_plots import main_effects
from ..vocabulary.cautions import list_paper_findings
from ..vocabulary.setting_sentences import state_settings
from ..vocabulary.text_forms import show_names
from .choices import find_choices
from .column_words import attach_words
from .escaping import escape_markdown, format_code_block
from .exhibits import SavedFigure, SavedTable, save_figure, save_table
from .full_labels import FullLabels, find_full_labels
from .latex.short_note import Rank, fit_note, rank_settings
from .line_kinds import Heading
from .parallel import call_in_parallel
from .table_captions import Explanation, read_documented_caption

__all__ = ["BUG", "Failure", "FigureSection", "MeasureSection", "Sections", "compute_sections"]

BUG = "because of a bug"
"""A report contains these words where a measure or figure raised an unexpected error."""

_SAMPLE_FIGURE_CAPTION = "Each grey dot is a point of the sample, and blue dots are the means of the table."
_MAX_ANSWER_LENGTH = 1_000  # in characters


class Failure(NamedTuple):
    """Why a measure or figure is missing. The `reason` is a line for invalid input, and a traceback for a bug."""

    reason: str
    is_bug: bool

    def describe(self) -> str:
        """Return the Markdown that replaces the table or figure."""
        if self.is_bug:
            return f"*Not available {BUG}:*\n\n{format_code_block(self.reason)}"
        return f"*Not available: {escape_markdown(self.reason)}.*"


class MeasureSection(NamedTuple):
    """The results of one measure, or its `failure`."""

    name: str
    table: pd.DataFrame | None = None  # with all rows and columns
    digest: SavedTable | None = None  # the table that readers see
    figure: SavedFigure | None = None  # the effect of each factor, if the settings were sampled at random
    answer: str = ""  # the conclusion in words, if a user's measure gives one
    contradictions: int | None = None  # rows that contradict theory; None unless the measure tests it
    padding_note: str = ""  # empty unless intervals were widened to allow for rare outcomes
    failure: Failure | None = None

    def to_markdown(self) -> list[str]:
        """Return the lines of the section."""
        lines = [Heading(escape_markdown(heading(self.name)), level=3), ""]
        if self.failure:
            lines += [self.failure.describe(), ""]
        if self.digest:
            lines += self.digest.to_markdown()
        if self.figure:
            lines += self.figure.to_markdown()
        return lines


class FigureSection(NamedTuple):
    """One figure of a study, or its `failure`."""

    name: str
    figure: SavedFigure | None = None
    hides_levels: bool = False  # whether the figure omits or combines levels
    failure: Failure | None = None

    def to_markdown(self) -> list[str]:
        """Return the lines of the section."""
        if self.failure:
            return [f"**{escape_markdown(heading(self.name))}.** {self.failure.describe()}", ""]
        return self.figure.to_markdown() if self.figure else []


class Sections(NamedTuple):
    """The sections of all measures and figures, in the order of the study."""

    measures: list[MeasureSection]
    figures: list[FigureSection]

    def list_failures(self) -> list[tuple[str, Failure]]:
        """Return the name and the failure of each measure or figure that is missing."""
        sections: list[MeasureSection | FigureSection] = [*self.measures, *self.figures]
        return [(section.name, section.failure) for section in sections if section.failure]


class _Assumptions(NamedTuple):
    """The main fixed settings in words, for the notes of tables, and the exact choices, for their comments."""

    in_words: Sequence[str] = ()
    exact: Sequence[str] = ()


_NO_ASSUMPTIONS = _Assumptions()


def compute_sections(result: Result, study: Study, folder: Path, workers: int) -> Sections:
    """Compute the measures and draw the figures of a study, and save their files."""
    # looking up a name imports its code; do this once here, and not in every worker process
    for catalogue, names in ((measures, study.measures), (figures, study.figures)):
        for name in names:
            with suppress(Exception):  # its section shows the error
                catalogue[name]
    full_labels = find_full_labels(result) if study.measures else None
    assumptions = _state_assumptions(result) if study.measures else _NO_ASSUMPTIONS

    # figures take longest, so they come first
    tasks: list[Callable[[], MeasureSection | FigureSection]] = []
    tasks += [partial(_write_figure, result, name, folder) for name in study.figures]
    tasks += [
        partial(_write_measure, result, name, folder, full_labels, assumptions) for name in study.measures
    ]
    sections = call_in_parallel(tasks, workers)

    measure_sections = [section for section in sections if isinstance(section, MeasureSection)]
    figure_sections = [section for section in sections if isinstance(section, FigureSection)]
    return Sections(measure_sections, figure_sections)


def _state_assumptions(result: Result) -> _Assumptions:
    settings = state_settings(result, result.runs)
    sentences, _ = fit_note([(rank, text) for rank, text in rank_settings(settings) if rank < Rank.DEFAULT])
    return _Assumptions(sentences, find_choices(result))


def _write_measure(
    result: Result,
    name: str,
    folder: Path,
    full_labels: FullLabels | None,
    assumptions: _Assumptions = _NO_ASSUMPTIONS,
) -> MeasureSection:
    """Compute a measure, and write its table.

    A level can have three forms:

    - Stored, as in "harary(n=12)". The measure and its check against theory use this form.
    - Labelled, as in "harary(k=3, n=12)", with every parameter that varies. The answer and the digest show this form.
    - Named, as in "sparse", if the user has called `accord.named`. Names are put in last, since only readers need them.
    """
    try:
        measure = measures[name]
        level_names = find_level_names(result)
        with watch_padding() as padding:  # records whether an interval is widened, for the caption
            table = measure.of(result, named=False)
        labelled_table = table if full_labels is None else full_labels.apply_to(table)

        answer = ""
        if measure.has_words:  # it can state its conclusion in a sentence
            named_table = name_text_columns(result, labelled_table)
            answer = measure.answer(_escape_texts(named_table))
        contradictions = None if measure.check is None else int(measure.check(table).sum())
        caption = read_documented_caption(measure.caption)

        figure: SavedFigure | None = None
        if by_factor.should_show_by_factor(result, labelled_table):
            digest, figure = _condense_sample(result, labelled_table, name, folder)
            caption = caption.explain(by_factor.MAIN_EFFECTS, Explanation(by_factor.ALL_POINTS, for_paper=""))
            if len(answer) >= _MAX_ANSWER_LENGTH:  # it probably lists every setting
                answer = ""
        else:
            with show_names(level_names):  # for labels that the digest writes itself
                digest = measure.digest(labelled_table)
            digest = name_levels_in_table(digest, level_names)  # for the cells of its factors
            digest = attach_words(result, digest, {factor: factor for factor in result.factors}, results={})
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other measures
        return MeasureSection(name, failure=_record_failure(error))

    if padding.note and any(f"{column}_low" in digest.columns for column in digest.columns):
        caption = caption.add_padding()
    caption = caption.explain(*describe_populations(result, [*measure.needs, *digest.columns]))
    caption = caption.explain(*list_result_captions(result, digest.columns))
    cautions = list_paper_findings(result, [*measure.needs, *table.columns])
    csv_table = name_text_columns(result, table)
    saved = save_table(
        digest,
        caption,
        folder,
        name,
        complete=csv_table,
        assumptions=assumptions.in_words,
        comments=assumptions.exact,
        cautions=cautions,
    )
    return MeasureSection(name, table, saved, figure, answer, contradictions, padding.note)


def _condense_sample(
    result: Result, table: pd.DataFrame, name: str, folder: Path
) -> tuple[pd.DataFrame, SavedFigure]:
    """Return the means by factor and their figure. Randomly sampled settings are too many to show one by one."""
    # the level of the control runs is the last one of its factor
    control = {factor: result.factors[factor][-1] for factor in result.design.control}
    table = by_factor.drop_counts(table)
    means = by_factor.summarise_by_factor(table, control)
    page = main_effects.draw(table, control, result)
    file = folder / "figures" / f"{name}-by-factor"
    return means, save_figure(page, f"{heading(name)} by factor", _SAMPLE_FIGURE_CAPTION, file)


def _escape_texts(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table whose strings are escaped, so that a measure can quote them in Markdown."""
    table = table.copy()
    for name in table.columns:
        if not pd.api.types.is_numeric_dtype(table[name]):
            table[name] = table[name].map(
                lambda value: escape_markdown(value) if isinstance(value, str) else value
            )
    return table


def _write_figure(result: Result, name: str, folder: Path) -> FigureSection:
    """Draw and save a figure."""
    try:
        definition = figures[name]
        with watch_padding() as padding:
            page = definition.page(result)  # a Matplotlib figure
        hides_levels = bool(page.get_suptitle())  # a figure has a title only to name hidden levels
        cautions = map(escape_markdown, list_result_captions(result, definition.needs))
        caption = " ".join([padding.extend_caption(definition.caption), *cautions])
        saved = save_figure(page, heading(name), caption, folder / "figures" / name)
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other figures
        return FigureSection(name, failure=_record_failure(error))
    return FigureSection(name, saved, hides_levels)


def _record_failure(error: Exception) -> Failure:
    if isinstance(error, InputError):
        return Failure(without_folders(str(error)), is_bug=False)
    trace = "".join(traceback.format_exception(error)).rstrip()
    return Failure(without_folders(trace), is_bug=True)
