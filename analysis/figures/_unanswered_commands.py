"""The legend and the note of a figure of stores in which some commands got no answer."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..labels import plural
from ..styles.style import BLACK
from ..styles.undecided import note

__all__ = ["explain_unanswered_commands"]


def explain_unanswered_commands(ax: Axes, runs: DataFrame, quantity: str) -> None:
    """Explain the open marks of a store whose commands did not all get an answer. Its latencies also get a note."""
    count = int((runs["answered"] < runs["asked"]).sum())
    if not count:
        return
    if quantity == "latency":
        note(ax, f"Lower bounds: commands got no answer in {count:,} of {plural(len(runs), 'run')}.")
    ax.plot([], [], "o", color=BLACK, markerfacecolor="white", markersize=4, label="Some commands unanswered")
