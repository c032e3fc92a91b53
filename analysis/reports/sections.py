"""The section of a report for each measure and figure, with its files. If one fails, its section shows the reason."""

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
from ..runs.object_texts import spelled_out
from ..runs.scenarios import described
from ..runs.setting_columns import recorded_model, settings
from ..statistics import by_factor
from ..sweep_plots import main_effects
from .document import figure_lines, table_lines
from .plain_text import code_block, escaped
from .side_by_side import side_by_side

__all__ = ["Section", "sections"]

_DOTS = "Each grey dot is a point of the sample, and blue dots are the means of the table."
_LONG = 1_000  # length of an answer that lists the points of a sample, and is therefore left out


class Section(NamedTuple):
    """The section of a report about one measure or figure.

    `table` is the complete table of a measure, and `digest` is the one that readers see. Both are None if the measure
    failed. `answer` has the own words of a user's measure. `failures` is the number of rows that contradict theory, or
    None if the section is no such check. `is_drawn` marks a figure that could be drawn, and `hides_levels` one that
    omits or combines levels. If the section failed, `refusal` has the reason, or `has_bug` is true.
    `padding_note` is empty unless the table has padded intervals.
    """

    lines: list[str]
    table: pd.DataFrame | None = None
    digest: pd.DataFrame | None = None
    answer: str = ""
    failures: int | None = None
    is_drawn: bool = False
    hides_levels: bool = False
    refusal: str = ""
    has_bug: bool = False
    padding_note: str = ""


def sections(result: Result, study: Study, folder: Path, workers: int) -> tuple[list[Section], list[Section]]:
    """Compute the measures and draw the figures. Return their sections."""
    for entries, names in ((measures, study.measures), (figures, study.figures)):
        for name in names:
            with suppress(Exception):  # its section shows the error
                entries[name]  # the processes need not import the file again
    legible = _legible(result) if study.measures else None
    # figures take longest, so they come first
    tasks = [partial(_write_figure, result, name, folder) for name in study.figures]
    tasks += [partial(_write_measure, result, name, folder, legible) for name in study.measures]
    parts, count = side_by_side(tasks, workers), len(study.figures)
    return parts[count:], parts[:count]


def _write_measure(
    result: Result, name: str, folder: Path, legible: Callable[[pd.DataFrame], pd.DataFrame] | None
) -> Section:
    """Compute a measure, and write its table."""
    title = [f"### {escaped(heading(name))}", ""]
    try:
        measure = measures[name]
        names = list_names(result)
        with watch_padding() as padding:
            table = measure.of(result, named=False)
        shown = table if legible is None else legible(table)
        answer = measure.answer(_escaped_texts(name_text_columns(result, shown))) if measure.has_words else ""
        failures = None if measure.check is None else int(measure.check(table).sum())
        caption = padding.extend_caption(measure.caption)
        figure = []
        if by_factor.suits(
            result, shown
        ):  # the report of a sample shows what each factor changes, and not each point
            control = {factor: result.factors[factor][-1] for factor in result.design.control}
            digest, caption = by_factor.by_factor(shown, control), f"{caption} {by_factor.CAPTION}"
            page, file = main_effects.draw(shown, control), folder / "figures" / f"{name}-by-factor"
            figure = figure_lines(page, f"{heading(name)} by factor", _DOTS, file)
            answer = answer if len(answer) < _LONG else ""
        else:
            with show_names(names):
                digest = name_columns(measure.digest(shown), names)
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other measures
        return _describe_failure(f"{title[0]}\n\n", error)
    lines = table_lines(digest, caption, folder, name, complete=name_text_columns(result, table))
    return Section([*title, *lines, *figure], table, digest, answer, failures, padding_note=padding.note)


def _legible(result: Result) -> Callable[[pd.DataFrame], pd.DataFrame] | None:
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


def _write_figure(result: Result, name: str, folder: Path) -> Section:
    """Draw and save a figure."""
    try:
        figure = figures[name]
        with watch_padding() as padding:
            page = figure.page(result)
        hides_levels = bool(page.get_suptitle())  # the only text above the panels names these levels
        lines = figure_lines(
            page, heading(name), padding.extend_caption(figure.caption), folder / "figures" / name
        )
    except OSError:
        raise  # the reason may be a full disk, which is not a bug
    except Exception as error:  # the report still shows the other figures
        return _describe_failure(f"**{escaped(heading(name))}.** ", error)
    return Section(lines, is_drawn=True, hides_levels=hides_levels)


def _describe_failure(title: str, error: Exception) -> Section:
    """Return why a measure or figure is missing: a line for invalid input, and the whole traceback for a bug."""
    if isinstance(error, InputError):
        reason = without_folders(str(error))
        return Section([f"{title}*Not available: {escaped(reason)}.*", ""], refusal=reason)
    trace = without_folders("".join(traceback.format_exception(error)).rstrip())
    return Section([f"{title}*Not available because of a bug:*\n\n{code_block(trace)}", ""], has_bug=True)
