"""The section of a report for each measure and figure, with its files. If one fails, its section shows the reason.

A *measure* computes a table from the runs. The CSV file gets all of it, and the report shows a *digest*, which is
condensed for readers. In a *sample*, whose many settings were drawn, the digest has the means by factor.
`watch_padding` notices intervals that were padded with added values, so that the caption can say so.
"""

import traceback
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from ...core.errors import InputError
from ...experiments.frames.interval_choice import watch_padding
from ...experiments.result import Result
from ...experiments.study import Study
from ...experiments.user_code.stored_files import without_folders
from ..figures import figures
from ..labels import heading, show_names
from ..measures import measures
from ..runs.level_names import list_names, name_columns, name_text_columns
from ..runs.object_texts import spell_out_texts
from ..runs.scenarios import described
from ..runs.setting_columns import list_settings, recorded_model
from ..statistics import by_factor
from ..sweep_plots import main_effects
from .document import SavedFigure, SavedTable, save_figure, save_table
from .line_kinds import Heading
from .plain_text import code_block, escaped
from .side_by_side import side_by_side

__all__ = ["BUG", "Failure", "FigureSection", "MeasureSection", "Sections", "compute_sections"]

BUG = "because of a bug"
"""A report contains these words where a measure or figure raised an unexpected error."""

_SAMPLE_FIGURE_CAPTION = "Each grey dot is a point of the sample, and blue dots are the means of the table."
_MAX_ANSWER_LENGTH = 1_000  # for a sample, an answer this long probably lists all points, so it is left out


class Failure(NamedTuple):
    """Why a measure or figure is missing. The `reason` is a line for invalid input, and a traceback for a bug."""

    reason: str
    is_bug: bool

    def describe(self) -> str:
        """Return the Markdown that replaces the table or figure."""
        if self.is_bug:
            return f"*Not available {BUG}:*\n\n{code_block(self.reason)}"
        return f"*Not available: {escaped(self.reason)}.*"


class MeasureSection(NamedTuple):
    """The results of one measure, or its `failure`."""

    name: str
    table: pd.DataFrame | None = None  # with all rows and columns
    digest: SavedTable | None = None  # the table that readers see
    figure: SavedFigure | None = None  # the effects of the factors of a sample
    answer: str = ""  # the conclusion in words, if a user's measure gives one
    contradictions: int | None = None  # rows that contradict theory; None if the measure is no check
    padding_note: str = ""  # empty unless the table has padded intervals
    failure: Failure | None = None

    def to_markdown(self) -> list[str]:
        """Return the lines of the section."""
        lines = [Heading(escaped(heading(self.name)), level=3), ""]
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
            return [f"**{escaped(heading(self.name))}.** {self.failure.describe()}", ""]
        return self.figure.to_markdown() if self.figure else []


class Sections(NamedTuple):
    """The sections of all measures and figures, in the order of the study."""

    measures: list[MeasureSection]
    figures: list[FigureSection]

    def list_failures(self) -> list[tuple[str, Failure]]:
        """Return the name and the failure of each measure or figure that is missing."""
        sections: list[MeasureSection | FigureSection] = [*self.measures, *self.figures]
        return [(section.name, section.failure) for section in sections if section.failure]


def compute_sections(result: Result, study: Study, folder: Path, workers: int) -> Sections:
    """Compute the measures and draw the figures of a study, and save their files."""
    # load the entries once, so that the processes need not import their files again
    for entries, names in ((measures, study.measures), (figures, study.figures)):
        for name in names:
            with suppress(Exception):  # its section shows the error
                entries[name]
    complete_texts = _build_text_completer(result) if study.measures else None

    # figures take longest, so they come first
    tasks: list[Callable[[], MeasureSection | FigureSection]] = []
    tasks += [partial(_write_figure, result, name, folder) for name in study.figures]
    tasks += [partial(_write_measure, result, name, folder, complete_texts) for name in study.measures]
    sections = side_by_side(tasks, workers)
    return Sections(
        measures=[section for section in sections if isinstance(section, MeasureSection)],
        figures=[section for section in sections if isinstance(section, FigureSection)],
    )


def _write_measure(
    result: Result, name: str, folder: Path, complete_texts: Callable[[pd.DataFrame], pd.DataFrame] | None
) -> MeasureSection:
    """Compute a measure, and write its table."""
    try:
        measure = measures[name]
        level_names = list_names(result)
        with watch_padding() as padding:
            table = measure.of(result, named=False)
        spelled_table = table if complete_texts is None else complete_texts(table)
        answer = (
            measure.answer(_escape_texts(name_text_columns(result, spelled_table)))
            if measure.has_words
            else ""
        )
        contradictions = None if measure.check is None else int(measure.check(table).sum())
        caption = padding.extend_caption(measure.caption)

        figure = None
        if by_factor.is_summary_of_sample(result, spelled_table):
            # the report of a sample shows what each factor changes, and not each point
            control = {factor: result.factors[factor][-1] for factor in result.design.control}
            digest = by_factor.summarise_by_factor(spelled_table, control)
            caption = f"{caption} {by_factor.CAPTION}"
            page = main_effects.draw(spelled_table, control)
            file = folder / "figures" / f"{name}-by-factor"
            figure = save_figure(page, f"{heading(name)} by factor", _SAMPLE_FIGURE_CAPTION, file)
            answer = answer if len(answer) < _MAX_ANSWER_LENGTH else ""
        else:
            with show_names(level_names):
                digest = name_columns(measure.digest(spelled_table), level_names)
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other measures
        return MeasureSection(name, failure=_record_failure(error))

    saved = save_table(digest, caption, folder, name, complete=name_text_columns(result, table))
    return MeasureSection(
        name,
        table=table,
        digest=saved,
        figure=figure,
        answer=answer,
        contradictions=contradictions,
        padding_note=padding.note,
    )


def _build_text_completer(result: Result) -> Callable[[pd.DataFrame], pd.DataFrame] | None:
    """Return a function that completes the texts of objects, such as networks, in a table.

    The text of an object can omit parameters that have their defaults. The function adds those that vary in the sweep.
    If all texts are complete, the result is None.
    """
    runs = described(result.runs)
    model_class = recorded_model(runs)
    replacements_by_column: dict[str, dict[Any, Any]] = {}
    for field in list_settings(model_class, runs.columns):
        texts = spell_out_texts(model_class, field, runs[field].unique())
        replacements_by_column[field] = {text: spelled for text, spelled in texts.items() if spelled != text}
    if not any(replacements_by_column.values()):
        return None
    all_replacements = {
        text: spelled for texts in replacements_by_column.values() for text, spelled in texts.items()
    }

    def complete_texts(table: pd.DataFrame) -> pd.DataFrame:
        table = table.copy()
        for column in table.columns:
            if not pd.api.types.is_numeric_dtype(table[column]):
                replacements = replacements_by_column.get(column, all_replacements)
                table[column] = [replacements.get(text, text) for text in table[column]]
        return table

    return complete_texts


def _escape_texts(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table whose texts have no effects in Markdown, for a measure's answer in words."""
    table = table.copy()
    for name in table.columns:
        if not pd.api.types.is_numeric_dtype(table[name]):
            table[name] = table[name].map(lambda value: escaped(value) if isinstance(value, str) else value)
    return table


def _write_figure(result: Result, name: str, folder: Path) -> FigureSection:
    """Draw and save a figure."""
    try:
        figure = figures[name]
        with watch_padding() as padding:
            page = figure.page(result)
        hides_levels = bool(page.get_suptitle())  # the only text above the panels names these levels
        saved = save_figure(
            page, heading(name), padding.extend_caption(figure.caption), folder / "figures" / name
        )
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
