"""Trades with sealed offers, compared with the equilibrium."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.bilateral_trade import bilateral_trade
from accord.core.errors import InputError


def runs(k: float, traded: int, of: int, welfare: float = 0.5, **more: Any) -> list[dict[str, Any]]:
    play = f"chatterjee-samuelson(k={k})"
    row = {
        "procedure": f"sealed-offers(k={k})",
        "tactic": play,
        "rivals": play,
        "domain": "trade(low=0, high=1)",
    }
    return [
        {**row, "deals": int(number < traded), "welfare": welfare * (number < traded), **more}
        for number in range(of)
    ]


def test_shares_and_equilibrium() -> None:
    table = bilateral_trade(pd.DataFrame(runs(0.5, 3, 10) + runs(1.0, 1, 4)).assign(model="negotiation"))
    assert table[["k", "runs", "traded"]].to_numpy().tolist() == [[0.5, 10, 0.3], [1.0, 4, 0.25]]
    assert table["welfare"].tolist() == pytest.approx([0.15, 0.125])
    assert table["efficiency"].tolist() == pytest.approx([0.9, 0.75])
    assert table["trade_formula"].tolist() == [0.28125, 0.25]
    assert table["efficiency_formula"].tolist() == [0.84375, 0.75]


def test_other_runs_are_left_out_or_refused() -> None:
    others = [
        *runs(0.5, 1, 2, procedure="alternating-offers"),
        *runs(0.5, 1, 2, domain="trade(low=0, high=2)"),
        *runs(0.5, 1, 2, domain="trade(low=0, high=1, value=1)"),
        *runs(0.5, 1, 2, rivals="chatterjee-samuelson(k=1)"),
        *runs(0.5, 1, 2, tactic="stubborn"),
        *runs(0.5, 1, 2, tactic="my-own"),
    ]
    assert bilateral_trade(pd.DataFrame(others + runs(0.25, 1, 2)).assign(model="negotiation"))[
        "k"
    ].tolist() == [0.25]
    with pytest.raises(InputError, match="run the study double-auction"):
        bilateral_trade(pd.DataFrame(others).assign(model="negotiation"))


def test_the_share_of_trades_counts_each_pair() -> None:
    frame = pd.DataFrame(runs(0.5, 2, 2)).assign(model="negotiation", deals=[1, 2], tables=5)
    assert bilateral_trade(frame)["traded"].item() == pytest.approx(0.3)
