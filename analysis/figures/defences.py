"""The gains that honest traders keep in a settlement, by the number of lying traders, for some sets of defences."""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator, PercentFormatter
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...core.frame_types import TextSeries
from ...experiments.result import Result
from ..labels import plural
from ..runs.scenarios import require_finished_runs
from ..runs.spelling import spell_out_objects
from ..runs.stored_fields import UNKNOWN, read_field_values
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import summarise
from ..styles.pages import add_legend
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, PURPLE, VERMILION
from ..subjects.settlement import BY_NAME, DEFENCES, harms, named_defences, with_lies
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
from ._baselines import note_missing_baseline

__all__ = ["defences"]

# A settlement has three defences: a rule for averaging prices, a quorum, and proofs. Each combination of them is a
# set of defences, and has one line. `BY_NAME` has all sets, and `named_defences` returns the name of each run's set.
_MAX_LINES = 4  # with more sets, a page shows only the first one and those that differ from it in one defence
# The colour, marker and width of the line for each kind of averaging. Lines often coincide. The baseline is therefore
# wide, and the others are drawn on it.
_AVERAGING_LOOKS = {"no": (BLACK, "o", 2.6), "trimmed": (BLUE, "s", 1.3), "plain": (VERMILION, "^", 1.3)}
# The colours of sets that lack a quorum or proofs. A key is (has a quorum, has proofs).
_INCOMPLETE_COLOURS = {(True, False): GREEN, (False, True): ORANGE, (False, False): PURPLE}
_RANDOM_TITLE = "Liars have random places"
_CHOSEN_TITLE = "Liars choose their places"


def _count_differences(first: Sequence[object], second: Sequence[object]) -> int:
    return sum(one != other for one, other in zip(first, second, strict=True))


def _select_runs(result: Result) -> DataFrame:
    """Return the runs that the figure shows, with four new columns.

    `part` is the gain of the honest traders, and `whole` is their gain without lies. `market` and `places` have the
    titles of the row and the column of the run's panel.
    """
    needs = ("honest_gain", "surplus", "price_bias", "stolen", "trades")
    finished = require_finished_runs(result, needs, "figure defences")
    runs = with_lies(spell_out_objects(finished))  # drops the control runs, and adds the column `defences`
    # Runs with faulty servers are shown only if there are no others.
    if (runs["faulty_servers"] == 0).any():
        runs = runs[runs["faulty_servers"] == 0]

    defence_sets = [BY_NAME[name] for name in runs["defences"].unique()]
    if len(defence_sets) > _MAX_LINES:
        similar_to_first = [
            defence_set.name
            for defence_set in defence_sets
            if _count_differences(defence_set, defence_sets[0]) <= 1
        ]
        runs = runs[runs["defences"].isin(similar_to_first)]

    part, whole = harms(runs)["gain"]
    runs = runs.assign(part=part, whole=whole, market=_title_markets(runs))
    panel_titles = (runs["placement"] == "random").map({True: _RANDOM_TITLE, False: _CHOSEN_TITLE})
    has_liars = runs["traitors"] > 0
    # the runs without liars are the start of the lines in both panels
    panels = []
    for title in panel_titles[has_liars].unique():
        is_in_panel = ~has_liars | (panel_titles == title)
        panels.append(runs[is_in_panel].assign(places=title))
    if not panels:  # no run has liars
        panels.append(runs.assign(places=""))
    cases: DataFrame = concat(panels, ignore_index=True)
    return cases


def _title_markets(runs: DataFrame) -> TextSeries:
    """Return the title of the market of each run, with its network if this varies."""
    titles = level_labels(runs["valuation"])
    one_per_valuation = runs.drop_duplicates("valuation")
    valuations = read_field_values(one_per_valuation, "valuation")  # the objects that the texts stand for
    for level, valuation in zip(one_per_valuation["valuation"], valuations, strict=True):
        if valuation is not UNKNOWN:
            with suppress(InputError):  # the file of a market can be lost
                # the market is built only to count its buyers and sellers
                market = valuation.build(np.random.default_rng(0))
                sides = f"{plural(market.buyers, 'buyer')}, {plural(market.sellers, 'seller')}"
                titles[level] = f"{sides} ({titles[level]})"

    markets: TextSeries = runs["valuation"].map(titles).astype(str)
    # Without a network, each trader can deal with everybody.
    has_network = runs["network"].notna()
    networks = runs["network"].map(str).where(has_network, other="everybody")
    if networks.nunique() <= 1:
        return markets
    return markets + "\n" + networks.map(level_labels(networks))


def _compute_coordinates(runs: DataFrame) -> DataFrame:
    """Return the place of each run in its panel: its line and its number of liars."""
    return DataFrame({"defences": named_defences(runs), "traitors": runs["traitors"]})


def _summarise_ratio(runs: DataFrame, by: list[str]) -> DataFrame:
    """Return the ratio of `part` and `whole` with its interval, or the efficiency if the runs lack these columns."""
    if "part" not in runs.columns:
        return summarise(runs, by, means={"ratio": "efficiency"})

    terms = compute_ratio_terms(
        runs["part"].astype(float), runs["whole"].astype(float), [runs[name] for name in by]
    )
    return summarise(runs, by, means={"ratio": terms})


@figure(
    needs=(*DEFENCES, "traitors", "nodes", "efficiency"),
    cases=_select_runs,
    rows="market",
    columns="places",
    separates=_compute_coordinates,
    combines=("conduct", "placement"),
    compares=True,
    key=partial(add_legend, handlelength=3),
    aspect=0.62,
    shared="xy",
    overview=Overview("efficiency", columns="traitors", rows="rule"),
)
def defences(runs: DataFrame, *, ax: Axes) -> None:
    """Gains that honest traders keep, as a share of their gains without lies, with 95 % intervals.

    Each point shows the most harmful conduct and placement that were tried. Without averaging, each trader keeps the
    price that clears the bids. Trimmed averaging ignores extreme prices, and plain averaging does not. Hollow marks
    lack proofs or a quorum. Of more than four sets of defences, the figure shows the first one, and those that differ
    from it in one defence. Every averaging rule except `linear` is labelled as trimmed.

    Parameters
    ----------
    runs
        `rule`, `quorum`, `proofs`, `traitors`, `nodes` and `efficiency`. A single panel shows the efficiency, or the
        ratio of the columns `part` and `whole` if the frame has them.
    """
    ax.set_ylabel("Gains that honest\ntraders keep" if "part" in runs.columns else "Efficiency")
    by = ["traitors", *(column for column in ("conduct", "placement") if column in runs.columns)]
    set_names = named_defences(runs)
    for name, defence_set in BY_NAME.items():
        if name not in set(set_names):
            continue
        runs_of_set = runs[set_names == name]
        points = _summarise_ratio(runs_of_set, by).dropna(subset="ratio")
        # for each number of traitors, keep the attack with the smallest ratio
        points = points.sort_values(["traitors", "ratio"], kind="stable").drop_duplicates("traitors")

        colour, marker, width = _AVERAGING_LOOKS[defence_set.averaging]
        colour = _INCOMPLETE_COLOURS.get((defence_set.quorum, defence_set.proofs), colour)
        look: dict[str, Any] = {"linewidth": 1.3, "markersize": 4, "markerfacecolor": "white"}
        if defence_set.quorum and defence_set.proofs:  # only these sets have filled marks
            look = {"linewidth": width, "markersize": 2 + 1.5 * width, "markerfacecolor": colour}
        label = defence_set.text.capitalize()
        ax.plot(points["traitors"], points["ratio"], color=colour, marker=marker, label=label, **look)

        # with few replicates, intervals can be very long, so they do not extend the axis
        limits = min(0.0, points["ratio"].min()), max(1.0, points["ratio"].max())
        low, high = (points[end].clip(*limits) for end in ("ratio_low", "ratio_high"))
        ax.vlines(points["traitors"], low, high, color=colour, linewidth=0.8, alpha=0.7)

    ax.update_datalim([(0, 0), (0, 1)])  # the axes always include no liars, and the range from 0 to 100 %
    ax.autoscale_view()
    ax.xaxis.set_major_locator(MaxNLocator(integer=True, steps=[1, 2, 5, 10]))
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    size_note = f" among {runs['nodes'].iloc[0]:g}" if runs["nodes"].nunique() == 1 else ""
    server_note = " (servers lie too)" if "faulty" in runs.columns and runs["faulty"].any() else ""
    ax.set_xlabel(f"Lying traders{size_note}{server_note}")
    note_missing_baseline(ax, runs, "whole")
