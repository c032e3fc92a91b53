"""Main effects: a panel for each factor, with all points and their means."""

from typing import Any

import pandas as pd
from accord import sweep
from accord.analysis.sweep_plots.main_effects import draw


def test_each_factor_has_its_points_and_their_means() -> None:
    table = pd.DataFrame(
        {"rule": [*"abab"], "traitors": [1, 1, 2, 2], "runs": 1, "gain": [1.0, 5.0, 3.0, 9.0]}
    )
    panels: Any = draw(table).axes
    assert [list(ax.lines[1].get_ydata()) for ax in panels] == [[2, 7], [3, 6]]
    assert list(panels[0].lines[0].get_ydata()) == [1, 5, 3, 9]


def test_the_result_gives_the_words() -> None:
    result = sweep("price-ledger", mechanism=["quorum(size=2)", "merkle"], pairs=1)
    table = result.runs[["mechanism"]].assign(runs=1, true_share=[0.5, 1])
    (ax,) = draw(table, result=result).axes
    assert (ax.get_xlabel(), " ".join(ax.get_ylabel().split())) == ("Mechanism", "Share of true prices")
    assert [" ".join(label.get_text().split()) for label in ax.get_xticklabels()] == [
        "Quorum (size = 2)",
        "Merkle proofs",
    ]
