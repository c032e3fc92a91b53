"""The figure of stable prices has a line for each procedure, and a bar over the stable prices."""

import pandas as pd
from accord.analysis.figures.stable_prices import stable_prices


def test_lines_and_bars() -> None:
    runs = pd.DataFrame(
        {"procedure": ["alternating-offers"] * 2 + ["deferred-acceptance"], "price": [40, 50, 30]}
    )
    ax = stable_prices(runs.assign(sellers=3, least_stable=30, most_stable=80))
    assert [list(line.get_ydata()) for line in ax.lines] == [[45], [30]]
    assert [(bar.get_y(), bar.get_height()) for bar in ax.patches] == [(30, 50)]
