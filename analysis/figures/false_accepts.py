"""Share of false blocks that clients accepted, by the number of bits of truncated hashes."""

from typing import Any

from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ...core.errors import InputError
from ...experiments.result import Result
from ..labels import plural
from ..runs.quantities import quantities
from ..runs.scenarios import require_finished_runs
from ..statistics.summary import summarise
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, PURPLE, VERMILION
from ..subjects import stores
from . import Overview, figure

__all__ = ["false_accepts"]

_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE)
_MARKERS = "sD^vP"


def _cases(result: Result) -> DataFrame:
    """Return the runs with truncated hashes and one lie, or all runs if there are none."""
    runs = require_finished_runs(result)
    usable = stores.cut.of(runs).notna() & (runs["lies"] == 1)
    return runs[usable] if usable.any() else runs


def _places(runs: DataFrame) -> DataFrame:
    """Return the number of blocks, and how the hashes are truncated."""
    return runs[["keys"]].assign(cut=stores.cut.of(runs))


@figure(
    features=("store",),
    theory=("hashes",),
    needs=("protocol", "keys", "lies", "accepted_false", "hashes"),
    cases=_cases,
    separates=_places,
    aspect=0.85,
    overview=Overview("deceived", columns="protocol.bits", rows="protocol.cut"),
)
def false_accepts(runs: DataFrame, *, ax: Axes) -> None:
    """Share of false blocks that clients accepted, by the number k of bits in a hash.

    Each false block comes with the genuine Merkle path of the true block. Vertical lines show 95 % intervals. An
    interval without a mark means that no false block was accepted. Dashed lines show the probability in theory. It is
    2^-k if only the root is truncated, and 1 - (1 - 2^-k)^(d + 1) if all hashes on a path of length d are truncated. In
    the first case, it does not depend on the number of blocks, so runs with different numbers are combined.

    Parameters
    ----------
    runs
        `protocol`, `keys`, `lies`, `accepted_false` and `hashes`, one row for each run. Only runs with truncated hashes
        and exactly one lie are used.
    """
    cuts = stores.cut.of(runs)
    runs, cuts = runs[cuts.notna() & (runs["lies"] == 1)], cuts[cuts.notna() & (runs["lies"] == 1)]
    if runs.empty:
        raise InputError(
            "figure false-accepts needs runs with one lie and truncated hashes", "sweep protocol.bits=4..10"
        )
    runs = runs.assign(bits=[cut.bits for cut in cuts], level=[cut.level for cut in cuts])
    runs = runs.assign(law=stores.false_accepts.of(runs).astype(float))
    at_root = runs["level"] == "root"
    if at_root.any():
        _draw(runs[at_root], ax, label="Only root truncated", color=BLACK, marker="o")
    others = runs[~at_root]
    for place, keys in enumerate(sorted(set(others["keys"].astype(int)))):
        look = {"color": _COLOURS[place % len(_COLOURS)], "marker": _MARKERS[place % len(_MARKERS)]}
        _draw(others[others["keys"] == keys], ax, label=f"All truncated, {plural(keys, 'block')}", **look)
    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory")
    ax.set_yscale("log")
    ax.set_ylim(top=1)
    ax.xaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set(xlabel="Bits k of a hash", ylabel="Share of false blocks accepted")


def _draw(runs: DataFrame, ax: Axes, *, color: str, **look: Any) -> None:
    """Draw the shares with their intervals, and the theoretical probability."""
    accepted = {"accepted": quantities["deceived"].of(runs)}
    points = summarise(
        runs.sort_values("bits"), ["bits"], shares=accepted, means=["law"], is_known_random=True
    )
    low = points["accepted_low"].clip(lower=0.3 * points["law"].min())
    ax.vlines(points["bits"], low, points["accepted_high"], color=color, linewidth=1.2)
    shares = points["accepted"].where(points["accepted"] > 0)
    ax.plot(points["bits"], shares, color=color, linestyle="none", markersize=3.5, **look)
    ax.plot(points["bits"], points["law"], "--", color=color, linewidth=0.9, zorder=1)
