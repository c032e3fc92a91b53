"""The measure of coordinated attacks: shares, and theory."""

import pandas as pd
import pytest
from accord.analysis.measures.coordinated_attack import coordinated_attack


def test_shares_and_theory() -> None:
    runs = pd.DataFrame(
        {
            "model": "two-generals",
            "strategy": ["handshake"] * 4 + ["random-key"] * 2,
            "rounds": 2,
            "loss": 0.5,
            "attackers": [2, 1, 0, 0, 2, 2],
            "depth": [2, 1, 0, 0, 2, 2],
        }
    )
    table = coordinated_attack(runs)
    assert table["together"].tolist() == [0.25, 1]
    assert table["alone"].tolist() == [0.25, 0]
    assert table["depth"].tolist() == [0.75, 2]
    assert table["together_theory"].tolist() == [0.25, 0.5]
    assert table["alone_theory"].tolist() == pytest.approx([0.25, 0.375])
    assert table["worst"].tolist() == [1, 0.5]
    assert table["within"].all()


def test_shares_far_from_theory_are_found() -> None:
    runs = pd.DataFrame(
        {"model": "two-generals", "rounds": 5, "loss": 0.5, "attackers": [2] * 99, "depth": 5}
    )
    assert not coordinated_attack(runs)["within"].any()
