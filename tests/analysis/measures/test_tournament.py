"""Tournament: mean utilities and ranks."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.measures.tournament import tournament

PAYOFFS = {
    ("micro", "micro"): (2, 4),
    ("micro", "random"): (6, 0),
    ("random", "micro"): (1, 7),
    ("random", "random"): (0, 2),
}


def runs(replicates: int = 1, **more: Any) -> pd.DataFrame:
    return pd.DataFrame(
        {
            "tactic": one, "rivals": two, "domain": "pie", "utility": a + replicate, "rival_utility": b + replicate,
            "deals": int(one != two), "tables": 1, "replicate": replicate, **more,
        }
        for (one, two), (a, b) in PAYOFFS.items()
        for replicate in range(replicates)
    ).assign(model="negotiation")  # fmt: skip


def test_ranking() -> None:
    table = tournament(runs()).set_index("entry")
    assert table.index.tolist() == ["micro", "random"]
    assert table["rank"].tolist() == [1, 2]
    assert table["runs"].tolist() == [4, 4]
    assert table.loc["micro", ["utility", "first", "second", "itself", "agreed", "best_to"]].tolist() == [
        (3 + 6.5) / 2, 4, 5.5, 3, 0.5, 2,
    ]  # fmt: skip
    assert table.loc["random", ["utility", "itself", "winning"]].tolist() == [(0.5 + 1) / 2, 1, 0]
    assert np.isnan(table["utility_low"]).all()


def test_each_combination_of_other_settings_has_its_own_ranking() -> None:
    table = tournament(pd.concat([runs(deadline=10), runs(deadline=20)[1:]], ignore_index=True))
    assert table["deadline"].tolist() == [10, 10, 20, 20]
    assert table["rank"].tolist() == [1, 2, 1, 2]
    assert table["runs"].tolist() == [4, 4, 2, 4]
    assert table["utility"][2] == 6.5


def test_intervals_are_over_replicates() -> None:
    table = tournament(runs(5))
    assert table["utility"].tolist() == pytest.approx([4.75 + 2, 0.75 + 2])
    assert (table["utility_low"] > table["utility"] - 2).all()
    assert (table["utility_high"] < table["utility"] + 2).all()
    assert table["winning"].tolist() == [1, 0]


def test_runs_that_fail_on_one_side_do_not_change_the_ranking() -> None:
    rows = [
        {"tactic": first, "rivals": second, "replicate": k, "utility": 30.0, "rival_utility": 20.0}
        | {"status": "invalid" if (first, second, k) == ("a", "b", 0) else "ok"}
        for first in "ab"
        for second in "ab"
        for k in range(3)
    ]
    table = tournament(pd.DataFrame(rows).assign(domain="pie", deals=1, tables=1))
    assert table["utility"].tolist() == [25, 25]
