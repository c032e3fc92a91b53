"""The results of a sensitivity analysis: the table of indices, the figure, and the report in the folder of the runs."""

import re
from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from textwrap import fill
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.axes import Axes

from ...core.cautions import CautionKind
from ...core.frame_copies import ReturnsFrameCopies
from ...core.printing import escape_unprintable_text
from ...experiments.result import Result
from ...experiments.storage.outputs import draft_outputs
from ...models.files.safe_names import file_name
from ..labels import caption, join_names, number, plural, share
from ..reports.circumstances import describe_circumstances
from ..reports.document import Report, write_document
from ..reports.escaping import format_code
from ..reports.first_screen import MAX_ROWS, FirstScreen
from ..reports.line_kinds import Heading
from ..reports.references import list_cited_works
from ..reports.table_captions import read_documented_caption
from ..runs.cautions import format_caution
from ..statistics.cells import format_plain_table
from ..styles.fitting import wrap_rows
from ..styles.lettering import formulas_in, keep_as_text
from ..styles.pages import FOOTNOTE_HEIGHT, add_footnote
from ..styles.pyplot_figures import add_to_pyplot
from ..styles.style import COLUMN, axes, colour_of, marker_of, style, use_print_settings
from ..vocabulary.factors import name_factor
from .indices import METHODS, Index, Method, Noise
from .ranges import Range
from .report_parts import range_lines, reproduction_lines, save_report_figure, table_lines
from .response_names import describe_covered_agents, name_response
from .tally import count_undecided, describe_tally

__all__ = ["Sensitivity"]

# In the name of a file, these words replace the signs of a condition.
_SIGNS = str.maketrans({"<": " below ", ">": " above ", "!": " not ", "=": " is "})
_INDEX_SPACING = 0.24  # vertical distance between the indices of one parameter in the figure, in rows
_LABEL_LENGTH = 30  # letters in a line of the axis label
_MAX_NAMES = 4  # an answer names at most so many parameters in a list
_NOISY = 0.05  # a greater share of noise in the means visibly changes the indices


@escape_unprintable_text
@dataclass(frozen=True)
class Sensitivity(ReturnsFrameCopies):
    """The results of a sensitivity analysis.

    Parameters
    ----------
    response
        A column of the runs, or a property.
    method
        "sobol", "morris" or "pawn".
    samples
        Number of samples.
    ranges
        The range of each parameter.
    indices
        The indices of the parameters that vary.
    noise
        How much of the variance random numbers cause.
    result
        All runs.
    tally
        The numbers of runs that did not end normally, as in `accord.analysis.questions.tally`.
    cautions
        The caution about a single replicate, if chance can affect the response.
    """

    response: str
    method: str
    samples: int
    ranges: Mapping[str, Range]
    indices: Mapping[str, Index]
    noise: Noise
    result: Result
    tally: Mapping[str, int] = field(default_factory=dict)
    cautions: Sequence[str] = ()

    @cached_property
    def table(self) -> pd.DataFrame:
        """One row for each parameter that varies, the most important first.

        The columns are `parameter`, the indices, the ends of their 95 % confidence intervals (such as `ST_low` and
        `ST_high`), and `runs`, the number of all runs.
        """
        columns: dict[str, Any] = {"parameter": [name for name, span in self.ranges.items() if span.varies]}
        for name in self._method.names:
            value, margin = self.indices[name]
            columns |= {name: value, f"{name}_low": value - margin, f"{name}_high": value + margin}
        table = pd.DataFrame({**columns, "runs": len(self.result.runs)})
        return table.sort_values(self._method.main, ascending=False, kind="stable", ignore_index=True)

    @property
    def report(self) -> Report:
        """The path of the report. The table and the figure are in the folders `tables` and `figures` next to it."""
        cautions = [*self.cautions, *self._list_sweep_cautions(), describe_tally(self.tally)]
        first_screen = FirstScreen(
            f"Which parameter matters for {format_code(self.response)}?",
            [self._qualify_ranking()],
            table=self.table.drop(columns="runs"),
            title=f"{self._method.quantity}, with 95 % intervals. {'. '.join(self._method.names.values())}.",
            cautions=[caution for caution in cautions if caution],
            notes=[self.noise_in_words, *self._notes],
            circumstances=describe_circumstances(self.result.without_absolute_paths()),
        )
        # "steps < 100" becomes "steps-below-100": all but letters, digits, "_", "-" and "." turn into dashes.
        response_words = re.sub(r"[^-.\w]+", "-", self.response.translate(_SIGNS))
        # Different responses can lead to the same words, so the names of reports on other questions are avoided.
        reports = self.result.folder.glob("sensitivity-*.md")
        title = f"# {first_screen.question}".encode()
        taken_names = [path.stem for path in reports if not path.read_bytes().startswith(title)]
        stem = file_name(f"sensitivity-{response_words}", taken_names)
        report = Report(self.result.folder / f"{stem}.md")
        report.first_screen = first_screen
        return report

    @property
    def _method(self) -> type[Method]:
        return METHODS[self.method]

    @property
    def answer(self) -> str:
        """The answer in words. It says how many runs did not end normally."""
        return " ".join([self._qualify_ranking(), *self._notes, describe_tally(self.tally)]).rstrip()

    @property
    def _notes(self) -> list[str]:
        return describe_covered_agents(self.result, self.response)

    def _list_sweep_cautions(self) -> list[str]:
        """Return the cautions of the sweep, apart from those that the tally repeats."""
        kinds_in_tally = (CautionKind.FAILED_RUNS, CautionKind.CUT_RUNS)
        return [caution for caution in self.result.cautions if caution.kind not in kinds_in_tally]

    def _qualify_ranking(self) -> str:
        """Return the ranking in words, with a warning if it rests on one replicate of a random model."""
        warning = " This rests on one replicate; a random model needs about ten." if self.cautions else ""
        return self._describe_ranking() + warning

    def _describe_ranking(self) -> str:
        """Return which parameters matter most, and which have no clear effect."""
        main = self._method.main  # the name of the index that ranks the parameters, such as "ST"
        low, high = f"{main}_low", f"{main}_high"
        rows = self.table.to_dict("records")
        # An effect is insignificant if its interval reaches down to 0, or to the interval of PAWN's dummy parameter.
        # A comparison with NaN is false, so an effect without an interval counts as significant, and as a leader.
        significant = [row for row in rows if not row[low] <= row.get("dummy_high", 0)]
        if not significant:
            return f"No parameter has a significant effect on {format_code(self.response)}. More runs may show one."

        # Parameters share the first rank if their intervals reach that of the best one.
        best = significant[0]
        leaders = [row for row in significant if not row[high] < best[low]]
        names = _join_parameter_names(leaders)
        response = format_code(self.response)
        greatest = number(leaders[0][main])
        if len(leaders) == 1:
            text = f"{names} matters most for {response} ({main} = {greatest})."
        else:
            smallest = number(leaders[-1][main])
            text = f"{names} matter most for {response} ({main} = {greatest} to {smallest})."
            text += " More samples can rank them."
        unclear = [row for row in rows if row not in significant]
        return f"{text} The effect of {_join_parameter_names(unclear)} is unclear." if unclear else text

    @property
    def noise_in_words(self) -> str:
        """How much of the variance is noise, in words."""
        if self.result.replicates == 1:
            return "Each point has one run."
        text = (
            f"Random numbers cause {share(self.noise.of_runs)} of the variance of the runs, and "
            f"{share(self.noise.of_means)} of that of the means."
        )
        if self.noise.of_means > _NOISY:
            text += " This can move the indices in either direction, so use more replicates."
        if count_undecided(self.tally):
            text += " Undecided runs make the noise and the intervals too small."
        return text

    def plot(self, *, ax: Axes | None = None) -> Axes:
        """Draw the indices with their 95 % confidence intervals, and return the axes."""
        if ax is None:
            return add_to_pyplot(self.plot(ax=axes(aspect=self._height / COLUMN)))

        rows = np.arange(len(self.table))
        use_print_settings(ax.figure.figure)
        formulas = formulas_in(ax)  # the formulas that the caller's axes already have
        with style():
            for position, (name, label) in enumerate(self._method.names.items()):
                value = self.table[name]
                above = self.table[f"{name}_high"] - value
                # no index is negative, although an estimate can be
                below = above.clip(upper=value.clip(lower=0))
                ax.errorbar(
                    value,
                    rows + _INDEX_SPACING * position,
                    xerr=None if value.isna().all() else [below, above],
                    color=colour_of(position),
                    marker=marker_of(position),
                    linestyle="none",
                    markersize=3.5,
                    elinewidth=0.9,
                    label=label.replace("(mu", "(μ").replace("(sigma", "(σ"),
                )
            ax.axvline(0, color="black", linewidth=0.6, zorder=0)
            # The tick of a parameter is in the middle of its indices.
            ticks = rows + _INDEX_SPACING / 2 * (len(self._method.names) - 1)
            ax.set_yticks(
                ticks, [str(name_factor(self.result.runs, name)) for name in self.table["parameter"]]
            )
            wrap_rows(ax, 0.4 * ax.figure.bbox.width)
            ax.tick_params(axis="y", length=0)
            ax.set_ylim(len(rows) - 0.5, -0.25)
            title = name_response(self.result, self.response)
            response = fill(str(title) if self.method == "morris" else title.words, _LABEL_LENGTH)
            ax.set_xlabel(f'{self._method.quantity} of\n"{response}"{self._axis_suffix}')
            ax.legend(loc="lower center", bbox_to_anchor=(0.5, 1))
            add_footnote(ax, self._notes, below=ax.xaxis.label)
            keep_as_text(ax, but=formulas)
        return ax

    def __str__(self) -> str:
        """Return the table as text, with the interval after each index, and any cautions below it."""
        table = format_plain_table(self.table.drop(columns="runs"))
        return "\n".join([table, *self._notes, *map(format_caution, self.cautions)])

    def write(self) -> None:
        """Write the report, the table and the figure to the folder of the runs."""
        with draft_outputs(self.result.folder) as draft:
            self._write_draft(draft)

    def _write_draft(self, folder: Path) -> None:
        report = self.report
        doc = self._method.__doc__
        ax = self.plot(ax=axes(aspect=self._height / COLUMN))

        # The docstring of the method explains the indices. Its citation marks, such as "[1]_", are removed.
        meaning = re.sub(r" \[\d\]_", "", caption(doc)).replace("the response", format_code(self.response))
        plan = self.result.manifest["plan"]
        lines = [
            Heading("What was run"),
            "",
            *table_lines(self.table, read_documented_caption(meaning), folder, report.stem, shown=MAX_ROWS),
            f"{plural(len(self.result.runs), 'run')} of the model {format_code(plan['model_name'])}: "
            f"{plural(self.samples, 'sample')} for the method {format_code(self.method)}, with "
            f"{plural(len(self.result.design), 'different point')}, {plural(self.result.replicates, 'replicate')} and "
            f"seed {plan['seed']}. The indices are those of the mean at each point. All values of a parameter are "
            "equally likely. Other parameters have their defaults.",
            "",
            *range_lines(self.ranges, self.result),
            *reproduction_lines(self.result),
            "",
            Heading("References"),
            "",
            *(f"- {work}" for work in list_cited_works(doc)),
        ]
        figure = save_report_figure(ax, "Sensitivity indices", folder, report.stem)
        write_document(replace(report.first_screen, figure=figure), lines, folder / report.name)

    @property
    def _axis_suffix(self) -> str:
        """A line for the figure about runs without a clear result; usually empty."""
        unfinished = self.tally.get("unfinished")
        if unfinished:
            return f"\n(lower bounds in {unfinished:,} of {len(self.result.runs):,} runs)"
        undecided = count_undecided(self.tally)
        if undecided:
            return f"\n({undecided:,} of {len(self.result.runs):,} runs did not decide it)"
        return ""

    @property
    def _height(self) -> float:
        """The height of the figure, in inches."""
        return 1.1 + 0.4 * len(self.table) + FOOTNOTE_HEIGHT * len(self._notes)


def _join_parameter_names(rows: Sequence[Mapping[Hashable, Any]]) -> str:
    """Return the names of parameters as a list in words. A long list ends with the number of the others."""
    names = [format_code(row["parameter"]) for row in rows]
    if len(names) > _MAX_NAMES:
        shown = names[: _MAX_NAMES - 1]
        names = [*shown, f"{len(names) - len(shown)} others"]
    return join_names(names)
