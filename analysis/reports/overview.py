"""Overview: the part of a report that fits the results of any model.

It has the answer, the means and the figures of the model's headline results. Reports without selected measures and
figures contain it.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from pathlib import Path
from typing import Any

import pandas as pd
from matplotlib import pyplot as plt

from ...agents.errors import InputError
from ...experiments.result import Result
from ...models.files.safe_names import file_name
from ..drawing.labels import axis_label, heading, number
from ..drawing.style import save
from ..pictures.many_runs import draw
from ..runs.frames import finished
from ..runs.headlines import Headlines, headlines
from ..runs.outcomes import one_replicate, properties
from ..statistics.effects import effects
from ..statistics.endings import outcome_of, title_of
from ..statistics.of_result import summary_of, varied
from .answer import answer
from .first_screen import FirstScreen
from .plain_text import escaped, image, link
from .short_summary import for_readers
from .tables import ROWS, latex, markdown, write_csv

__all__ = ["latex_of", "overview"]

_MOST = 8  # largest number of results with figures
_MEANS = "The values are those at the end of each run."
_EXPLAINED = (
    "`explains` is the share of the differences between runs that a factor explains alone, corrected for chance. "
    "`least` and `most` are the smallest and the largest mean over the levels of the factor, without the runs that "
    "lack the result."
)


def overview(result: Result, folder: Path, columns: Sequence[str] = ()) -> tuple[FirstScreen, list[str]]:
    """Return the answer in words, and the lines with tables and figures. Write the tables and figures to `folder`.

    The `columns` of the runs replace the headline results.
    """
    runs = result.runs
    if finished(runs).empty:
        return FirstScreen("", ["No run has finished."]), []
    shown = Headlines(tuple(columns)) if columns else headlines(result)
    names = list(shown.names[:_MOST])
    # the file for other programs has the verdicts too
    whole = summary_of(result, [*shown.names, *properties(result), "steps"])
    write_csv(whole, folder / "tables" / "means.csv")
    main = summary_of(result, names)
    (folder / "tables" / "means.tex").write_text(
        _latex(result, main, names) + "\n", encoding="utf-8", newline="\n"
    )
    table = effects(runs, varied(result), {name: outcome_of(runs, name).values for name in shown.names})
    brackets = "Brackets contain 95 % confidence intervals, and the numbers of runs that a mean leaves out."
    more = len(shown.names) > _MOST
    return FirstScreen("", [answer(result, shown)]), [
        "## Means",
        "",
        f"{_MEANS} {one_replicate(result) or brackets}",
        "",
        *markdown(for_readers(result, main, names), equal=True),
        "",
        *_meanings(result, names),
        f"{_first_rows(main)}For papers, this table is also in [tables/means.tex](tables/means.tex). "
        "[tables/means.csv](tables/means.csv) has all rows, and also the verdicts.",
        "",
        *_effects(table, folder),
        "## Figures",
        "",
        *([f"The report shows {_MOST} of the {len(shown.names)} results.", ""] if more else []),
        *_pictures(result, names, folder),
    ]


def latex_of(result: Result, columns: Sequence[str], against: Mapping[str, Any] | None) -> str:
    """Return the table that `Result.latex` documents."""
    result = result.without_absolute_paths()
    return _latex(result, summary_of(result, columns, against), columns or headlines(result).names)


def _latex(result: Result, table: pd.DataFrame, names: Sequence[str]) -> str:
    levels = ", ".join(
        f"`{factor}` = {number(level)}" for factor, level in table.attrs.get("against", {}).items()
    )
    means = (
        "Each setting has only one run." if one_replicate(result) else "Means over the runs of each setting."
    )
    caption = f"Paired differences to the runs with {levels}." if levels else means
    if any(f"{name}_unfinished" in table.columns for name in names):
        caption += (
            " Differences of unfinished durations are uncertain in both directions."
            if levels
            else " Means with unfinished durations are lower bounds."
        )
    return latex(for_readers(result, table, names), caption, "differences" if levels else "means", equal=True)


def _meanings(result: Result, names: Sequence[str]) -> list[str]:
    """Return a list with the meaning of each result that is a declared column."""
    declared = result.columns["runs"]
    items = [
        f"- **{escaped(axis_label(heading(name), declared[name].unit))}**: {escaped(declared[name].meaning)}."
        for name in names
        if name in declared and declared[name].meaning != name
    ]
    return [*items, ""] if items else []


def _first_rows(table: pd.DataFrame) -> str:
    return f"These are the first {ROWS} of {len(table)} rows. " if len(table) > ROWS else ""


def _effects(table: pd.DataFrame, folder: Path) -> list[str]:
    if table.empty:
        return []
    write_csv(table, folder / "tables" / "effects.csv")
    whole = f"{_first_rows(table)}The table is also in [tables/effects.csv](tables/effects.csv)."
    return ["## Which factor changes what", "", _EXPLAINED, "", *markdown(table), "", whole, ""]


def _pictures(result: Result, outcomes: Sequence[str], folder: Path) -> Iterator[str]:
    """Draw outcomes against the factors, and over time if they were recorded in each step."""
    files: list[str] = []
    marks = "Each setting has only one run." if one_replicate(result) else "Means with 95 % intervals."
    for outcome, (kind, x) in product(outcomes, (("", ""), ("over time", "step"))):
        if kind and outcome not in result.columns.get("steps", ()):
            continue
        try:
            grid: Any = draw(result, outcome, x=x)
        except InputError:  # for example, a column that has only missing values
            continue
        words = f"{outcome} {kind}" if kind else outcome
        files.append(file_name(words.lower().replace(" ", "-").replace("_", "-"), files))
        png, pdf = save(grid.figure, folder / "figures" / f"{files[-1]}.png")
        plt.close(grid.figure)
        title = f"{title_of(outcome, [*result.runs.columns])} {kind}".strip()
        yield image(title, png)
        yield ""
        which = " A run that ended keeps its last value." if kind else ""
        yield f"**{escaped(title)}.** {marks}{which} ({link('PDF', pdf)})"
        yield ""
