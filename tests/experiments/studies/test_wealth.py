"""The study of wealth: the results are close to theory at its small size."""

import pytest
from accord.analysis.measures.inequality import inequality


def test_its_small_size_comes_near_theory(small) -> None:
    result = small("wealth")
    table = inequality(result.runs).set_index(["network", "traitors"])
    assert len(table) == 4
    for network in ("complete(n=100)", "ring(n=100)"):
        honest, lied = table.loc[network, 0], table.loc[network, 50]
        # means of 3 runs with 100 parties; their standard deviation is about 0.02
        assert honest["gini"] == pytest.approx(honest["gini_theory"], abs=0.08)
        assert lied["traitor_wealth"] == pytest.approx(lied["traitor_theory"], rel=0.15)
        assert lied["traitor_wealth"] > 1.3
