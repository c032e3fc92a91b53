"""Overview: the part of a report that fits the results of any model.

It has the answer, the means and the figures of the model's headline results. Reports without selected measures and
figures contain it.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product
from pathlib import Path
from typing import Any

from matplotlib import pyplot as plt

from ...core.errors import InputError
from ...experiments.result import Result
from ...models.files.safe_names import file_name
from ..labels import axis_label, heading
from ..runs.frames import finished
from ..runs.headlines import Headlines, headlines
from ..runs.level_names import list_names
from ..runs.outcomes import equal_replicates, one_replicate, properties
from ..runs.reporters import reporters, with_reporters
from ..statistics import by_factor
from ..statistics.directions import baseline_of
from ..statistics.effects import effects
from ..statistics.endings import describe_violation_steps, outcome_of, title_of
from ..statistics.excerpts import left_out
from ..statistics.of_result import list_varied_factors, summary_of
from ..sweep_plots.picture import draw, without_pooling
from .answer import Comparison
from .document import figure_lines, table_lines
from .first_screen import FirstScreen
from .interactions import write_interaction
from .methods import number_of_replicates
from .plain_text import code, escaped
from .short_summary import for_readers, latex_table, name_factors
from .tables import markdown, write_csv

__all__ = ["headline_figure", "overview"]

_MOST = 8  # largest number of results with a line, a table and figures
_CLEAR = (
    "A change compares runs with the same random numbers. It is significant if it passes a test at 5 %, with Holm's "
    "correction for the settings of its result. A change that is the same in every replicate needs at least six "
    "replicates. A change that is not significant can still be real. Square brackets count the runs of a mean that "
    "leaves some out."
)
_EXPLAINED = (
    "`explains` is the share of the differences between runs that a factor explains alone, corrected for chance. "
    "`least` and `most` are the smallest and the largest mean over the levels of the factor, without the runs that "
    "lack the result."
)


def overview(
    result: Result, folder: Path, columns: Sequence[str] = (), against: Mapping[str, Any] | None = None
) -> tuple[FirstScreen, list[str]]:
    """Return the first screen, and the lines with further tables and figures. Write their files to `folder`.

    The `columns` of the runs replace the headline results, and `against` chooses the baseline.
    """
    if finished(result.runs).empty:
        return FirstScreen("", ["No run has finished."]), []
    shown = Headlines(tuple(columns)) if columns else headlines(result)
    if not columns:
        shown = shown._replace(names=tuple(dict.fromkeys((*shown.names, *reporters(result)))))
    result = with_reporters(result, shown.names)
    names = list(shown.names[:_MOST])
    is_sample = by_factor.is_sample(result)
    pairs = baseline_of(result, against) if against or result.design.control or not is_sample else None
    compared = [Comparison(result, name, pairs) for name in names]
    main = next((comparison for comparison in compared if comparison.differs), compared[0])
    others = [comparison for comparison in compared if comparison is not main]
    pictures = list(_pictures(result, [comparison.name for comparison in (main, *others)], folder))
    table, title = main.table()
    first = FirstScreen(
        "",
        [comparison.line() for comparison in compared],
        pictures[0] if pictures else (),
        table,
        title,
        notes=[*filter(None, _generate_notes(result, shown))],
    )
    lines = []
    if pairs is not None:
        lines = [*(["## Changes", ""] if others else []), _CLEAR, ""]  # the first screen has the main table
        for table, title in (comparison.table() for comparison in others):
            lines += [escaped(title), "", *markdown(table), ""]
        if not is_sample:
            lines += write_interaction(result, names, pairs, folder)
    if is_sample:
        first, sampled = _of_sample(result, first, compared, folder, has_pairs=pairs is not None)
        lines += sampled
    lines += _means(result, shown.names, folder)
    further = [line for picture in pictures if picture is not first.figure for line in picture]
    return first, [*lines, *(["## Figures", "", *further] if further else [])]


def headline_figure(result: Result, folder: Path, cited: Sequence[str] = ()) -> list[str]:
    """Return the lines of the figure of the first headline result, for a study without figures. Write its files.

    The headline results that the study's answer has `cited` come first.
    """
    if finished(result.runs).empty:
        return []
    names = sorted(headlines(result).names, key=lambda name: name not in cited)
    return next(_pictures(result, names, folder), [])


def _generate_notes(result: Result, shown: Headlines) -> Iterator[str]:
    """Yield what a reader must know about the runs. Some texts are empty."""
    yield from (shown.note, one_replicate(result), equal_replicates(result))
    yield from (describe_violation_steps(result.runs, name) for name in shown.names)
    if len(shown.names) > _MOST:
        yield f"The report shows {_MOST} of the {len(shown.names)} results."


def _of_sample(
    result: Result, first: FirstScreen, compared: Sequence[Comparison], folder: Path, *, has_pairs: bool
) -> tuple[FirstScreen, list[str]]:
    """Return the first screen of a sample, and the section about its factors. Only a sample combines its points."""
    runs, names = result.runs, [comparison.name for comparison in compared]
    found = effects(
        runs, list_varied_factors(result), {name: outcome_of(runs, name).ends()[0] for name in names}
    )
    if found.empty:
        return first, []

    level_names = list_names(result)
    for column in ("least_at", "most_at"):
        levels = zip(found["factor"], found[column], strict=True)
        found[column] = [level_names.get(factor, {}).get(level) or level for factor, level in levels]
    lines = ["## Which factor changes what", "", *table_lines(found, _EXPLAINED, folder, "effects")]
    if has_pairs:
        return first, lines
    # a factor without any effect rarely explains more than this by chance
    strong = found[found["explains"] > min(10 / len(result.design), 0.9)].groupby("outcome")["factor"].first()
    answer = [
        f"{line} The strongest factor is {code(strong[name])}." if name in strong else line
        for name, line in zip(names, first.answer, strict=True)
    ]
    points = summary_of(result, names[:4])
    table = by_factor.by_factor(for_readers(result, points, names[:4]))
    if table.empty:
        return replace(first, answer=answer), lines
    order = found.sort_values("outcome", key=lambda outcomes: outcomes.map(names.index), kind="stable")
    ranks = {heading(factor): rank for rank, factor in enumerate(order["factor"].unique())}
    table = table.sort_values("factor", key=lambda factors: factors.map(heading).map(ranks), kind="stable")
    table.attrs = {"is_excerpt": True}  # each row is a level
    lines += [by_factor.CAPTION, "", *markdown(table), ""] if len(table) > by_factor.MOST else []
    return replace(first, answer=answer, table=table.drop(columns="runs"), title=by_factor.CAPTION), lines


def _means(result: Result, names: Sequence[str], folder: Path) -> list[str]:
    """Return the section with the means of all settings, and write its files."""
    # the file for other programs has the verdicts too
    columns = [*names, *properties(result), "steps"]
    write_csv(name_factors(result, summary_of(result, columns), columns), folder / "tables" / "means.csv")

    names = names[:_MOST]
    table = summary_of(result, names)
    text = latex_table(result, table, names) + "\n"
    (folder / "tables" / "means.tex").write_text(text, encoding="utf-8", newline="\n")
    brackets = "Brackets contain 95 % confidence intervals, and the numbers of runs that a mean leaves out."
    if "padding" in table.attrs:
        brackets += f" {table.attrs['padding']}"
    table = for_readers(result, table, names)
    cut = escaped(f"{left_out(table)} ".lstrip())
    declared, runs = result.columns["runs"], finished(result.runs)
    items = [
        f"- **{escaped(axis_label(heading(name), declared[name].unit))}**: {escaped(declared[name].meaning)}."
        for name in names
        if name in declared and declared[name].meaning != name
    ]
    for name in properties(result):
        counts = runs[name].value_counts()
        if violated := counts.get("violated"):
            items.append(f"- {violated:,} of {len(runs):,} runs violated {code(name)}.")
        if inconclusive := counts.get("inconclusive"):
            items.append(f"- {inconclusive:,} of {len(runs):,} runs were inconclusive about {code(name)}.")
    return [
        "## Means",
        "",
        f"The values are those at the end of each run. {'' if one_replicate(result) else brackets}".strip(),
        "",
        *markdown(table, equal=True),
        "",
        *([*items, ""] if items else []),
        f"{cut}For papers, this table is also in [tables/means.tex](tables/means.tex). "
        "[tables/means.csv](tables/means.csv) has all rows, and also the verdicts.",
        "",
    ]


def _pictures(result: Result, outcomes: Sequence[str], folder: Path) -> Iterator[list[str]]:
    """Draw outcomes against the factors, and over time if they were recorded in each step. Yield the lines of each."""
    files: list[str] = []
    means = f"Means with 95 % intervals, from {number_of_replicates(result)}."
    marks = "Each setting has only one run." if one_replicate(result) else means
    for outcome, (kind, x) in product(outcomes, (("", ""), ("over time", "step"))):
        if kind and outcome not in result.columns.get("steps", ()):
            continue
        some, levels = without_pooling(result, x)
        try:
            grid: Any = draw(some, outcome, x=x, shows_cautions=False)
        except InputError:  # for example, a column that has only missing values
            continue
        words = f"{outcome} {kind}" if kind else outcome
        files.append(file_name(words.lower().replace(" ", "-").replace("_", "-"), files))
        title = f"{title_of(outcome, result.runs)} {kind}".strip()
        column = result.columns["steps" if kind else "runs"].get(outcome)
        meaning = f"Meaning: {escaped(column.meaning)}. " if column and column.meaning != outcome else ""
        caption = f"{meaning}{marks} Shown for {code(levels)}." if levels else meaning + marks
        lines = figure_lines(grid.figure, title, caption, folder / "figures" / f"{files[-1]}.png")
        plt.close(grid.figure)
        yield lines
