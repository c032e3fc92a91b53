"""The figure of price averaging: the worst case on each network."""

import pandas as pd
import pytest
from accord.analysis.figures.price_averaging import price_averaging
from matplotlib.figure import Figure


def test_a_bar_is_the_ratio_of_means_in_the_more_vulnerable_market() -> None:
    runs = pd.DataFrame(
        [("smith", 5.0, 10.0), ("uniform", 2.0, 8.0), ("uniform", 4.0, 12.0)],
        columns=["valuation", "honest_gain", "honest_due"],
    ).assign(model="settlement", rule="w-msr(f=21)", quorum=True, proofs=True, network="ring(n=22)", nodes=22)
    ax = price_averaging(runs, ax=Figure().add_subplot())
    (bars,) = ax.containers
    assert bars.get_label() == "No averaging"
    assert list(bars.datavalues) == pytest.approx([0.3])
    assert [text.get_text() for text in ax.texts] == ["30%"]
