"""Overview: the part of a report that fits the results of any model.

It has the answer, the means and the figures of the model's headline results. Reports without selected measures and
figures contain it.

*Headline results* are the columns that matter most for a model, such as the efficiency of a market. Usually, each
setting is compared with a *baseline*, such as the runs without traitors. A *sample* has many drawn combinations of
levels, its *points*, so its overview says instead which factors matter most. The *first screen* is the top of the
report. In the code, `result` is the sweep, and `names` or `outcomes` are columns of its runs.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd
from matplotlib import pyplot as plt

from ...core.errors import InputError
from ...experiments.result import Result
from ...models.files.safe_names import file_name
from ..labels import axis_label, heading
from ..runs.frames import select_finished_runs
from ..runs.headlines import Headlines, find_headlines
from ..runs.level_names import list_names
from ..runs.outcomes import describe_equal_replicates, describe_single_replicate, list_properties
from ..runs.reporters import add_reporter_means, find_reporters
from ..statistics import by_factor
from ..statistics.directions import choose_baseline
from ..statistics.effects import compute_effects
from ..statistics.endings import describe_violation_steps, find_result_title, read_outcome
from ..statistics.excerpts import describe_excerpt
from ..statistics.of_result import list_varied_factors, summarise_result
from ..sweep_plots.picture import draw, without_pooling
from .answer import Comparison
from .document import SavedFigure, save_figure, table_lines
from .first_screen import FirstScreen
from .interactions import write_interaction
from .latex_summary import format_latex_table
from .line_kinds import Heading
from .methods import describe_replicates
from .plain_text import code, escaped
from .summary_labels import label_summary, name_factors
from .tables import markdown, write_csv

__all__ = ["Overview", "build_overview", "draw_headline_figure"]

_MAX_RESULTS = 8  # largest number of results with a line, a table and figures
_MAX_RESULTS_BY_FACTOR = 4  # largest number of results in the table of means by factor
_CHANGES_CAPTION = (
    "A change compares runs with the same random numbers. It is significant if it passes a test at 5 %, with Holm's "
    "correction for the settings of its result. A change that is the same in every replicate needs at least six "
    "replicates. A change that is not significant can still be real. Square brackets count the runs of a mean that "
    "leaves some out."
)
_EFFECTS_CAPTION = (
    "`explains` is the share of the differences between runs that a factor explains alone, corrected for chance. "
    "`least` and `most` are the smallest and the largest mean over the levels of the factor, without the runs that "
    "lack the result."
)


class Overview(NamedTuple):
    """What a report shows if the study adds nothing."""

    first_screen: FirstScreen  # still without the question and the figure
    table_lines: Sequence[str] = ()  # the Markdown of the further tables
    figures: Sequence[SavedFigure] = ()  # the main figure comes first


def build_overview(
    result: Result, folder: Path, columns: Sequence[str] = (), against: Mapping[str, Any] | None = None
) -> Overview:
    """Compare and draw the headline results, and write their files to `folder`.

    The `columns` of the runs replace the headline results, and `against` chooses the baseline.
    """
    if select_finished_runs(result.runs).empty:
        return Overview(FirstScreen("", ["No run has finished."]))

    if columns:
        headlines = Headlines(tuple(columns))
    else:
        # reporters are the user's own columns about parties; their means count as headline results
        headlines = find_headlines(result)
        headlines = headlines._replace(
            names=tuple(dict.fromkeys((*headlines.names, *find_reporters(result))))
        )
    result = add_reporter_means(result, headlines.names)
    shown_names = list(headlines.names[:_MAX_RESULTS])

    # the points of a sample have no natural baseline
    is_sample = by_factor.is_sample(result)
    wants_baseline = against or result.design.control or not is_sample
    baseline_pairs = choose_baseline(result, against) if wants_baseline else None
    comparisons = [Comparison(result, name, baseline_pairs) for name in shown_names]
    main = next((comparison for comparison in comparisons if comparison.differs), comparisons[0])
    others = [comparison for comparison in comparisons if comparison is not main]

    figures = list(_draw_outcomes(result, [comparison.name for comparison in (main, *others)], folder))
    table, title = main.table()
    first_screen = FirstScreen(
        "",
        [comparison.line() for comparison in comparisons],
        table=table,
        title=title,
        notes=[*filter(None, _generate_notes(result, headlines))],
    )

    lines = []
    if baseline_pairs is not None:
        lines += _format_changes(others)
        if not is_sample:
            lines += write_interaction(result, shown_names, baseline_pairs, folder)
    if is_sample:
        first_screen, effect_lines = _add_factor_effects(
            result, first_screen, comparisons, folder, has_baseline=baseline_pairs is not None
        )
        lines += effect_lines
    lines += _write_means(result, headlines.names, folder)
    return Overview(first_screen, lines, figures)


def draw_headline_figure(result: Result, folder: Path, cited: Sequence[str] = ()) -> SavedFigure | None:
    """Draw and save the first headline result, for a study without figures.

    The headline results that the study's answer has `cited` come first.
    """
    if select_finished_runs(result.runs).empty:
        return None
    names = sorted(find_headlines(result).names, key=lambda name: name not in cited)
    return next(_draw_outcomes(result, names, folder), None)


def _format_changes(comparisons: Sequence[Comparison]) -> list[str]:
    """Return the section with the changes that the first screen does not show."""
    lines: list[str] = [Heading("Changes"), ""] if comparisons else []
    lines += [_CHANGES_CAPTION, ""]
    for comparison in comparisons:
        table, title = comparison.table()
        lines += [escaped(title), "", *markdown(table), ""]
    return lines


def _generate_notes(result: Result, headlines: Headlines) -> Iterator[str]:
    """Yield what a reader must know about the runs. Some texts are empty."""
    yield from (headlines.note, describe_single_replicate(result), describe_equal_replicates(result))
    yield from (describe_violation_steps(result.runs, name) for name in headlines.names)
    if len(headlines.names) > _MAX_RESULTS:
        yield f"The report shows {_MAX_RESULTS} of the {len(headlines.names)} results."


def _add_factor_effects(
    result: Result,
    first_screen: FirstScreen,
    comparisons: Sequence[Comparison],
    folder: Path,
    *,
    has_baseline: bool,
) -> tuple[FirstScreen, list[str]]:
    """Return the first screen of a sample, and the section about its factors.

    With a baseline, the first screen stays as it is. Otherwise, it gets the strongest factors and the means by factor.
    """
    runs = result.runs
    names = [comparison.name for comparison in comparisons]
    # at the lower end, inconclusive runs count as failures
    lower_ends = {name: read_outcome(runs, name).ends()[0] for name in names}
    factor_effects = compute_effects(runs, list_varied_factors(result), lower_ends)
    if factor_effects.empty:
        return first_screen, []

    level_names = list_names(result)
    for column in ("least_at", "most_at"):
        levels = zip(factor_effects["factor"], factor_effects[column], strict=True)
        factor_effects[column] = [level_names.get(factor, {}).get(level) or level for factor, level in levels]
    lines: list[str] = [
        Heading("Which factor changes what"),
        "",
        *table_lines(factor_effects, _EFFECTS_CAPTION, folder, "effects"),
    ]
    if has_baseline:
        return first_screen, lines

    answer = _add_strongest_factors(first_screen.answer, names, factor_effects, len(result.design))
    point_means = summarise_result(result, names[:_MAX_RESULTS_BY_FACTOR])
    table = by_factor.summarise_by_factor(label_summary(result, point_means, names[:_MAX_RESULTS_BY_FACTOR]))
    if table.empty:
        return replace(first_screen, answer=answer), lines

    # the strongest factors of the first result come first
    ordered_effects = factor_effects.sort_values(
        "outcome", key=lambda outcomes: outcomes.map(names.index), kind="stable"
    )
    ranks = {heading(factor): rank for rank, factor in enumerate(ordered_effects["factor"].unique())}
    table = table.sort_values("factor", key=lambda factors: factors.map(heading).map(ranks), kind="stable")
    table.attrs = {"is_excerpt": True}  # do not shorten it: each row is a level
    if len(table) > by_factor.MOST:
        lines += [by_factor.CAPTION, "", *markdown(table), ""]
    table = table.drop(columns="runs")
    return replace(first_screen, answer=answer, table=table, title=by_factor.CAPTION), lines


def _add_strongest_factors(
    lines: Sequence[str], names: Sequence[str], factor_effects: pd.DataFrame, point_count: int
) -> list[str]:
    """Return the line of each result, followed by the factor that explains most of it."""
    # a factor without any effect rarely explains more than this by chance
    by_chance = min(10 / point_count, 0.9)
    strongest = factor_effects[factor_effects["explains"] > by_chance].groupby("outcome")["factor"].first()
    return [
        f"{line} The strongest factor is {code(strongest[name])}." if name in strongest else line
        for name, line in zip(names, lines, strict=True)
    ]


def _write_means(result: Result, names: Sequence[str], folder: Path) -> list[str]:
    """Return the section with the means of all settings, and write its files."""
    # the file for other programs has the verdicts too
    columns = [*names, *list_properties(result), "steps"]
    write_csv(
        name_factors(result, summarise_result(result, columns), columns), folder / "tables" / "means.csv"
    )

    names = names[:_MAX_RESULTS]
    table = summarise_result(result, names)
    latex = format_latex_table(result, table, names) + "\n"
    (folder / "tables" / "means.tex").write_text(latex, encoding="utf-8", newline="\n")

    brackets_note = (
        "Brackets contain 95 % confidence intervals, and the numbers of runs that a mean leaves out."
    )
    if "padding" in table.attrs:
        brackets_note += f" {table.attrs['padding']}"
    if describe_single_replicate(result):
        brackets_note = ""
    table = label_summary(result, table, names)
    omission = escaped(f"{describe_excerpt(table)} ".lstrip())
    explanations = _explain_results(result, names)
    return [
        Heading("Means"),
        "",
        f"The values are those at the end of each run. {brackets_note}".strip(),
        "",
        *markdown(table, equal=True),
        "",
        *([*explanations, ""] if explanations else []),
        f"{omission}For papers, this table is also in [tables/means.tex](tables/means.tex). "
        "[tables/means.csv](tables/means.csv) has all rows, and also the verdicts.",
        "",
    ]


def _explain_results(result: Result, names: Sequence[str]) -> list[str]:
    """Return a list in Markdown with the meaning of each result, and the properties that did not always hold."""
    declared = result.columns["runs"]
    runs = select_finished_runs(result.runs)
    items = [
        f"- **{escaped(axis_label(heading(name), declared[name].unit))}**: {escaped(declared[name].meaning)}."
        for name in names
        if name in declared and declared[name].meaning != name
    ]
    for name in list_properties(result):
        counts = runs[name].value_counts()
        if violated := counts.get("violated"):
            items.append(f"- {violated:,} of {len(runs):,} runs violated {code(name)}.")
        if inconclusive := counts.get("inconclusive"):
            items.append(f"- {inconclusive:,} of {len(runs):,} runs were inconclusive about {code(name)}.")
    return items


def _draw_outcomes(result: Result, outcomes: Sequence[str], folder: Path) -> Iterator[SavedFigure]:
    """Draw outcomes against the factors, and over time if they were recorded in each step. Save each figure."""
    file_stems: list[str] = []
    means_note = f"Means with 95 % intervals, from {describe_replicates(result)}."
    replicates_note = "Each setting has only one run." if describe_single_replicate(result) else means_note
    for outcome, is_over_time in product(outcomes, (False, True)):
        if is_over_time and outcome not in result.columns.get("steps", ()):
            continue
        x = "step" if is_over_time else ""
        # factors that the figure cannot show separately are fixed at their first level
        drawn_runs, fixed_levels = without_pooling(result, x)
        try:
            grid: Any = draw(drawn_runs, outcome, x=x, shows_cautions=False)
        except InputError:  # for example, a column that has only missing values
            continue

        suffix = " over time" if is_over_time else ""
        words = outcome + suffix
        file_stems.append(file_name(words.lower().replace(" ", "-").replace("_", "-"), file_stems))
        title = f"{find_result_title(outcome, result.runs)}{suffix}".strip()
        column = result.columns["steps" if is_over_time else "runs"].get(outcome)
        meaning = f"Meaning: {escaped(column.meaning)}. " if column and column.meaning != outcome else ""
        caption = meaning + replicates_note
        if fixed_levels:
            caption += f" Shown for {code(fixed_levels)}."
        saved = save_figure(grid.figure, title, caption, folder / "figures" / f"{file_stems[-1]}.png")
        plt.close(grid.figure)
        yield saved
