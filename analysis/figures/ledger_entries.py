"""The true and false prices in the servers' ledgers, by number of traitors, for each mechanism and topology."""

from collections.abc import Sequence
from itertools import cycle

from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.ticker import MaxNLocator, PercentFormatter
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..runs.spelling import spell_out_objects
from ..statistics.summary import summarise
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION, font_size
from ..subjects.price_ledger import mechanism_names, topology_names
from ..vocabulary.factors import name_factor
from ..vocabulary.results import name_result
from . import Overview, figure

__all__ = ["ledger_entries"]

_SHARES = ("true_share", "false_share")
_SKY, _BROWN = "#56B4E9", "#8C510A"
# Colour, marker and dashes. A mechanism looks the same in all figures, and needs no colour to be recognised.
_LOOKS = {
    "averaging": (VERMILION, "v", ":"),
    "trimmed-averaging": (ORANGE, "^", "--"),
    "quorum": (GREEN, "s", "-"),
    "signed-quorum": (BLUE, "D", "-."),
    "signed-median": (_SKY, "d", "--"),
    "merkle": (BLACK, "o", "-"),
}
_OTHER_LOOKS = [
    (colour, marker, dashes)
    for marker, dashes in (("P", "-"), ("*", "--"), ("X", ":"))
    for colour in (PURPLE, GREY, _SKY, _BROWN)
]


def _cases(result: Result) -> DataFrame:
    """Return each run twice, for the panels of the true and of the false price."""
    runs = spell_out_objects(require_finished_runs(result, _SHARES, "figure ledger-entries"))
    runs = _with_lines(runs).assign(
        topology=topology_names(runs).str.replace(r", (?!\w+ =|\d)", ",\n", regex=True)
    )
    rows = [runs.assign(shown=str(name_result(runs, share)), shown_column=share) for share in _SHARES]
    return concat(rows, ignore_index=True)


def _with_lines(runs: DataFrame) -> DataFrame:
    """Add the name of each run's line, and the number of its look. Further levels of a mechanism get other looks."""
    unused, others = [*_LOOKS], cycle(range(len(_LOOKS), len(_LOOKS) + len(_OTHER_LOOKS)))
    levels, looks = runs["mechanism"].astype(str), {}
    for level in levels.unique():
        kind = level.partition("(")[0]
        if kind in unused:
            unused.remove(kind)
            looks[level] = [*_LOOKS].index(kind)
        else:
            looks[level] = next(others)
    return runs.assign(line=mechanism_names(runs), look=levels.map(looks))


def _key(page: Page, drawn: Sequence[Axes]) -> None:
    """Name the mechanisms below the panels, and name the rows on their left, where readers begin."""
    marks = {label: mark for ax in drawn for mark, label in zip(*ax.get_legend_handles_labels(), strict=True)}
    if len(drawn) == 1:
        drawn[0].legend(marks.values(), marks.keys(), handlelength=3)
        return
    page.legend(
        marks.values(),
        marks.keys(),
        loc="outside lower center",
        ncols=3,
        handlelength=3.2,
        fontsize=font_size(8),
    )
    margins = [text for ax in page.axes for text in ax.texts]
    for row, margin in enumerate(margins):
        first = page.axes[row * len(page.axes) // len(margins)]
        first.set_ylabel(margin.get_text())
        margin.remove()
    page.set_figheight(4.3 if margins else 3.2)  # a few panels would otherwise be very tall


@figure(
    needs=("mechanism", "traitors", *_SHARES),
    cases=_cases,
    rows="shown",
    columns="topology",
    separates=("mechanism", "traitors"),
    key=_key,
    aspect=0.9,
    shared="xy",
    overview=Overview("true_share", columns="traitors", rows="mechanism"),
)
def ledger_entries(runs: DataFrame, *, ax: Axes) -> None:
    """Shares of true and false prices in the ledgers of the honest servers that are not witnesses.

    Each line shows the means of one mechanism, and its band shows their 95 % intervals. Entries that are neither true
    nor false are missing. Averaging always has an estimate, so its false share includes servers that never learned the
    price. The traitors are random servers, unless the title of a panel says otherwise. If hubs lie, they are the
    servers with the most neighbours. The false share has no band where accord's own mechanisms rule out false prices:
    with Merkle proofs, which assume a trusted root, and with votes but no traitors.

    Parameters
    ----------
    runs
        `mechanism`, `traitors`, `true_share` and `false_share`. A single panel shows the true share.
    """
    is_page = "shown_column" in runs.columns
    column = runs["shown_column"].iloc[0] if is_page else "true_share"
    runs = runs if is_page else _with_lines(runs)
    points = summarise(runs, ["line", "look", "traitors"], means=[column], ranges={column: (0.0, 1.0)})

    for name, line in points.groupby("line", sort=False):
        colour, marker, dashes = [*_LOOKS.values(), *_OTHER_LOOKS][line["look"].iloc[0]]
        line = line.sort_values("traitors")
        traitors, means = line["traitors"].astype(float), line[column]
        # equal replicates have no interval, but the band must not break there
        low, high = (line[f"{column}_{end}"].fillna(means) for end in ("low", "high"))
        if len(line) > 1:
            ax.fill_between(traitors, low, high, color=colour, alpha=0.16, linewidth=0)
        else:
            ax.vlines(traitors, low, high, color=colour, linewidth=0.8)
        ax.plot(
            traitors,
            means,
            color=colour,
            linestyle=dashes,
            linewidth=1.4,
            marker=marker,
            markersize=2.8 if marker == "o" else 3.8,  # small dots stay visible on other marks
            markerfacecolor="white" if marker == "D" else colour,
            label=name,
        )
    ax.xaxis.set_major_locator(MaxNLocator(4, integer=True, steps=[1, 2, 3, 5, 6, 10], min_n_ticks=1))
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.set(ylim=(-0.05, 1.05), yticks=[0, 0.25, 0.5, 0.75, 1])
    ax.tick_params(labelsize=font_size(8))
    ax.grid(axis="y")
    among = f" (of {runs['nodes'].iloc[0]:g})" if "nodes" in runs and runs["nodes"].nunique() == 1 else ""
    ax.set_xlabel(f"{name_factor(runs, 'traitors')}{among}")
    ax.set_ylabel("Share of prices" if is_page else str(name_result(runs, column)))
