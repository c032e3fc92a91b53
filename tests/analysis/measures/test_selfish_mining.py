"""The measure of selfish mining: revenue and theory."""

import pandas as pd
from accord.analysis.measures.selfish_mining import selfish_mining


def test_revenue_and_theory() -> None:
    runs = pd.DataFrame(
        {
            "model": "chain",
            "attack": "selfish",
            "delay": 0,
            "share": [0.4] * 3 + [0.2] * 3,
            "revenue": [0.48, 0.49, 0.48, 0.3, 0.31, 0.3],
            "income": 0.3,
        }
    )
    table = selfish_mining(runs)
    assert table["revenue_theory"].round(4).tolist() == [0.4837, 0.1297]
    assert table["within"].tolist() == [True, False]
    assert selfish_mining.check is not None
    assert selfish_mining.check(table).tolist() == [False, True]
