"""Main effects: a panel for each factor, with all points and their means."""

from typing import Any

import pandas as pd
from accord.analysis.sweep_plots.main_effects import draw


def test_each_factor_has_its_points_and_their_means() -> None:
    table = pd.DataFrame(
        {"rule": [*"abab"], "traitors": [1, 1, 2, 2], "runs": 1, "gain": [1.0, 5.0, 3.0, 9.0]}
    )
    panels: Any = draw(table).axes
    assert [list(ax.lines[1].get_ydata()) for ax in panels] == [[2, 7], [3, 6]]
    assert list(panels[0].lines[0].get_ydata()) == [1, 5, 3, 9]
