"""Ledgers: when each block was made, which blocks were lost, and what the liars can do."""

import numpy as np

from ...styles.style import BLUE, GREY
from . import diagram
from .plots import Axis, Mark, Plot, some
lazy from ....models.catalogue.ledgers import Ledgers

__all__ = ["ledger_growth"]

_POINTS = 200  # largest number of stairs of a line


@diagram("Growth of the ledger", model="ledgers", place=9, main=True)
def ledger_growth(model: Ledgers) -> Plot:
    """Lines count the blocks that are in the longest chain, and those that are lost."""
    steps = model.step_columns()
    times, lost, marks = steps["time"], steps["disagreement"], []
    shown = np.repeat(some(len(times), _POINTS), 2)
    for name, colour, blocks in (("In the longest chain", BLUE, steps["step"] - lost), ("Lost", GREY, lost)):
        marks.append(Mark("line", name, colour, np.column_stack([times[shown[1:]], blocks[shown[:-1]]])))
    can = " and ".join(np.array(["replace a block", "stop the ledger"])[[not model.safe, not model.live]])
    title = f"Liars can {can or 'neither replace a block nor stop the ledger'}"
    counted = Axis.around("Blocks", [0, 1, model.clock], 0.03, 0.05)._replace(counts=True)
    return Plot(title, Axis("Time (rounds)", 0, 1.03 * times[-1] or 1), counted, marks, (1, 1.1))
