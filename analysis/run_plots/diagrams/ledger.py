"""Ledger: its latest blocks in the order of time, and what liars can do to them."""

import numpy as np

from ...labels import number
from ...styles.style import BLUE, GREY, VERMILION
from . import diagram
from .plots import Axis, Mark, Plot, ways
lazy from ....models.catalogue.ledgers import Ledgers

__all__ = ["ledger"]

_BLOCKS = 10
_COSTS = {
    "throughput": "Transactions per round",
    "latency": "Rounds until a transaction is final",
    "messages": "Messages for each transaction",
}


@diagram("Ledger", model="ledgers", place=0)
def ledger(model: Ledgers) -> Plot:
    """Squares are the latest blocks. Red ones are examples of what the liars can do: replace a block, or stop."""
    steps = model.step_columns()
    numbers, times = steps["step"][1:][-_BLOCKS:], steps["time"][1:][-_BLOCKS:]
    lost = np.diff(steps["disagreement"])[-_BLOCKS:] > 0  # these blocks are not in the longest chain
    places = np.column_stack([times, np.where(lost, 1.6, 1)])
    kept = places[~lost]
    marks = [Mark("line", "", GREY, kept)]
    for name, colour, own in (("Block", BLUE, ~lost), ("Lost block", GREY, lost)):
        names = [
            f"block {block}, time {time:.4g}" for block, time in zip(numbers[own], times[own], strict=True)
        ]
        marks.append(Mark("square", name, colour, places[own], names, 2.3, "tooltip"))
    for deed, is_safe, at in (("replace it", model.safe, len(kept) // 2), ("stop here", model.live, -1)):
        if len(kept) and not is_safe:
            false = kept[[at]] * (1, 0.4)
            marks.append(Mark("dashed", "", VERMILION, ways(kept[[at]], false)))
            marks.append(Mark("square", "Liars", VERMILION, false, [f"liars can\n{deed}"], 2.3, "bottom"))
    x, outcome = Axis.around("Time (rounds)", times, 0.08, 0.12), model.outcome() if model.clock else {}
    costs = [f"{name}: {number(float(f'{outcome[cost]:.3g}'))}" for cost, name in _COSTS.items() if outcome]
    lines = [(x.low, 2.4 - 0.18 * line) for line in range(len(costs))]
    marks.append(Mark("label", "", "", lines, costs, 1.1, "right"))
    return Plot(f"The latest blocks at step {model.clock}", x, Axis("", -0.15, 2.45), marks)
