"""The gains that honest traders keep in a settlement, with and without averaging of prices, by network."""

from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..runs.spelling import spell_out_objects
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import summarise
from ..styles.style import BLACK, BLUE, GREY, GROUND, VERMILION, font_size
from ..subjects.settlement import BY_NAME, DEFENCES, named_defences, with_lies
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
from ._baselines import note_missing_baseline

__all__ = ["price_averaging"]

_NEEDS = (*DEFENCES, "network", "nodes", "honest_gain", "honest_due")
_WORST_OF = ("valuation", "conduct", "placement")
_COLOURS = {"no": GROUND, "trimmed": BLUE, "plain": VERMILION}
_TITLES = {True: "With proofs", False: "Without proofs"}


def _list_cases(result: Result) -> DataFrame:
    """Return the runs with the titles of their panels. If some runs have lying traders, return only those."""
    runs = with_lies(spell_out_objects(require_finished_runs(result, _NEEDS, "figure price-averaging")))
    if (runs["traitors"] > 0).any():
        runs = runs[runs["traitors"] > 0]
    return runs.assign(forwarding=runs["proofs"].map(_TITLES))


def _locate_bars(runs: DataFrame) -> DataFrame:
    """Return the bar of each run: its network and its kind of averaging."""
    networks = runs["network"].astype(object).fillna("everybody").map(str)
    averaging = [BY_NAME[name].averaging for name in named_defences(runs)]
    return DataFrame({"network": networks, "averaging": averaging})


def _find_worst_cases(runs: DataFrame) -> DataFrame:
    """Return the smallest share of gains for each bar, as the column `gain` with its interval."""
    by = ["network", "averaging", *(name for name in _WORST_OF if name in runs.columns)]
    before = runs["honest_before" if "honest_before" in runs.columns else "honest_due"].astype(float)
    terms = compute_ratio_terms(runs["honest_gain"].astype(float), before, [runs[name] for name in by])
    table = summarise(runs, by, means={"gain": terms}).dropna(subset="gain")
    return table.sort_values("gain", kind="stable").drop_duplicates(["network", "averaging"])


@figure(
    needs=_NEEDS,
    cases=_list_cases,
    columns="forwarding",
    separates=_locate_bars,
    combines=_WORST_OF,
    compares=True,
    shared="y",
    overview=Overview("efficiency", columns="network", rows="rule"),
)
def price_averaging(runs: DataFrame, *, ax: Axes) -> None:
    """Gains that honest traders keep in the worst case, as a share of their gains without lies, with 95 % intervals.

    Each bar shows the most harmful combination of conduct, placement and valuation that was tried. Without averaging,
    each trader keeps the price that clears the bids. Trimmed averaging ignores extreme prices. Without proofs, liars
    can alter the bids that they forward. The gains without lies are those of the control runs, or else those of theory.
    Every averaging rule except `linear` is labelled as trimmed.

    Parameters
    ----------
    runs
        `rule`, `quorum`, `proofs`, `network`, `nodes`, `honest_gain` and `honest_due`. Gains are a share of
        `honest_due`, or of the column `honest_before` if the frame has it.
    """
    runs = runs.assign(**_locate_bars(runs))
    worst = _find_worst_cases(runs)
    networks = level_labels(runs["network"])
    kinds = [kind for kind in _COLOURS if kind in set(runs["averaging"])]
    width = 0.75 / len(kinds)

    for place, kind in enumerate(kinds):
        bars = worst[worst["averaging"] == kind]
        shift = width * (place - (len(kinds) - 1) / 2)
        centres = [list(networks).index(network) + shift for network in bars["network"]]
        ax.bar(centres, bars["gain"], width, color=_COLOURS[kind], label=f"{kind.capitalize()} averaging")
        ax.vlines(centres, bars["gain_low"], bars["gain_high"], color=BLACK, linewidth=0.8)
        tops = bars["gain_high"].fillna(bars["gain"]).clip(lower=0)
        for centre, top, gain in zip(centres, tops, bars["gain"], strict=True):
            text = ax.annotate(f"{gain:.0%}", (centre, top), xytext=(0, 3), textcoords="offset points")
            text.set(ha="center", fontsize=font_size(7))

    ax.axhline(0, color=GREY, linewidth=0.6)
    ax.margins(y=0.1)
    ax.set_xticks(range(len(networks)), [label.replace(" (", "\n(") for label in networks.values()])
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.set(xlabel="Network", ylabel="Gains that honest traders\nkeep in the worst case")
    note_missing_baseline(ax, runs, "honest_before")
