"""Number of hashes to verify a claim and to read a block, by number of blocks."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import FuncFormatter
from pandas import DataFrame

from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from ..theory.merkle import longest_path
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["proof_cost"]

_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE)
_MARKERS = "sD^vP"


@figure(
    features=("store",),
    needs=("keys", "conduct", "hashes", "hashes_read"),
    rows="network",
    columns="traitors",
    separates=("keys", "conduct"),
    aspect=0.8,
    overview=Overview("hashes_read", columns="keys", rows="conduct"),
)
def proof_cost(runs: DataFrame, *, ax: Axes) -> None:
    """Mean number of hashes to verify an accepted claim, and to read a block, by number of blocks B.

    A claim is a block from a server, with the hashes that prove it. The dashed line shows the greatest number for one
    claim, ceil(log2 B) + 1. If servers lie, a read takes more hashes, because the client also verifies the claims that
    it rejects.

    Parameters
    ----------
    runs
        `keys`, `conduct`, `hashes` and `hashes_read`, one row for each run.
    """
    small: dict[str, Any] = {"linestyle": "none", "markersize": 4.5, "markerfacecolor": "none"}
    labels = level_labels(runs["conduct"])
    for place, (conduct, label) in enumerate(labels.items()):
        look = {"marker": _MARKERS[place % len(_MARKERS)], "color": _COLOURS[place % len(_COLOURS)], **small}
        means = runs[runs["conduct"] == conduct].groupby("keys")[["hashes", "hashes_read"]].mean()
        ax.plot(means.index, means["hashes_read"], label=f"Read, conduct {label.lower()}", **look)
        # in front of the larger marks, because a read costs as much as a claim if no server lies
        ax.plot(means.index, means["hashes"], "o", color=BLACK, markersize=2.5, zorder=3)
    ax.plot([], [], "o", color=BLACK, markersize=2.5, label="Accepted claim")
    exponents = np.arange(np.ceil(np.log2(runs["keys"].max())) + 1)
    most = [longest_path(int(2**exponent)) + 1 for exponent in exponents]
    ax.plot(2**exponents, most, "--", color=GREY, zorder=1, linewidth=0.9, label="log₂ B + 1")
    ax.set_xscale("log", base=2)
    ax.xaxis.set_major_formatter(FuncFormatter(lambda blocks, _: _format_block_count(blocks)))
    ax.set_ylim(0)
    ax.set(xlabel="Blocks B", ylabel="Hashes")


def _format_block_count(blocks: float) -> str:
    """Return the label of a number of blocks: digits for numbers below 1,000, and a power of two for others."""
    raised = str.maketrans("0123456789.", "⁰¹²³⁴⁵⁶⁷⁸⁹˙")
    return f"{blocks:g}" if blocks < 1000 else "2" + f"{np.log2(blocks):g}".translate(raised)
