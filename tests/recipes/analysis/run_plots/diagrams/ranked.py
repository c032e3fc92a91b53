"""The opinions at the present step, in ascending order."""

from typing import Any

import numpy as np
from accord.analysis.run_plots.diagrams import diagram
from accord.analysis.run_plots.diagrams.plots import Axis, Mark, Plot
from accord.analysis.styles.style import BLUE

__all__ = ["ranked"]


@diagram("Ranked opinions", model="averaging", place=21)
def ranked(model: Any) -> Plot:
    """Each dot is an opinion. The dots have the same height if all parties agree."""
    opinions = np.sort(model.opinions)
    dots = Mark("dot", "Party", BLUE, list(enumerate(opinions, start=1)))
    ranks = Axis("Rank", 0, len(opinions) + 1, counts=True)
    return Plot(f"Step {model.clock}", ranks, Axis.around("Opinion", opinions), [dots])
