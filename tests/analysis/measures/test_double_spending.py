"""The measure of double spending: shares and theory."""

import pandas as pd
from accord.analysis.measures.double_spending import double_spending


def test_shares_and_theory() -> None:
    runs = pd.DataFrame(
        {
            "model": "chain",
            "attack": "double-spend",
            "delay": 0,
            "share": [0.1] * 5 + [0.4] * 60,
            "confirmations": 1,
            "double_spent": [True] + [False] * 64,
        }
    )
    table = double_spending(runs)
    assert table["double_spent"].tolist() == [0.2, 0]
    assert table["rosenfeld"].round(6).tolist() == [0.2, 0.8]
    assert table["within"].tolist() == [True, False]
    assert double_spending.check is not None
    assert double_spending.check(table).tolist() == [False, True]
