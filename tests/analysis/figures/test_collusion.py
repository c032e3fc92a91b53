"""The figure of collusion."""

import pandas as pd
from accord.analysis.figures.collusion import collusion
from matplotlib.figure import Figure


def test_the_title_has_the_last_prices_and_the_legend_counts_settled_runs() -> None:
    runs = [("first-price", [0.9] * 1000 + [0.2] * 1000), ("second-price", [0.9, 1.0] * 500)]
    steps = pd.concat(
        pd.DataFrame({"run": run, "institution": name, "step": range(1, len(prices) + 1), "price": prices})
        for run, (name, prices) in enumerate(runs)
    )
    ax = collusion(steps.assign(model="market"), ax=Figure().add_subplot())
    assert ax.get_title("left") == "Prices end at 0.20 (first-price auction) and 0.95 (second-price auction)"
    assert ax.get_legend_handles_labels()[1] == [
        "First-price auction: 1 of 1 run settled",
        "Second-price auction: 0 of 1 run settled",
    ]
