"""Bargaining: share of runs with a deal, and means of the deals' values."""

from typing import Any

import numpy as np
import pandas as pd
from accord.analysis.measures.bargaining import _MEANS, bargaining


def run(tactic: str, *, deals: int = 1, welfare: float = 1.0, **more: Any) -> dict[str, Any]:
    missing = np.nan if not deals else 0.5
    known = dict.fromkeys(_MEANS, missing)
    return {
        **known, "tactic": tactic, "rivals": "micro", "domain": "pie", "deadline": 10, "deals": deals, "tables": 1,
        "welfare": welfare, **more,
    }  # fmt: skip


def test_deals_and_means() -> None:
    runs = pd.DataFrame(
        [run("micro"), run("micro", welfare=0.0, deals=0), run("random", welfare=0.8)]
    ).assign(model="negotiation")
    table = bargaining(runs).set_index("tactic")
    assert table["agreed"].tolist() == [0.5, 1]
    assert table["welfare"].tolist() == [0.5, 0.8]
    assert table["efficiency"].tolist() == [0.5, 0.5]  # only over runs with a deal
    assert table["deals"].tolist() == [1, 1]
    assert "are means over the deals" in bargaining.caption
    assert "deadline" not in table.columns
    assert bargaining.digest(table.reset_index())["agreed"].tolist() == [0.5, 1]


def test_varied_settings_have_their_own_rows() -> None:
    runs = pd.DataFrame([run("micro"), run("micro", deadline=20, welfare=0.5)]).assign(model="negotiation")
    table = bargaining(runs)
    assert table["deadline"].tolist() == [10, 20]
    assert table["welfare"].tolist() == [1, 0.5]


def test_without_deals() -> None:
    table = bargaining(pd.DataFrame([run("micro", deals=0)]).assign(model="negotiation"))
    assert (table["agreed"].item(), table["deals"].item()) == (0, 0)
