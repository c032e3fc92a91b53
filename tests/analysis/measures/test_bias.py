"""The measure of a bias: the disagreement agrees with theory."""

import pytest
from accord import sweep
from accord.analysis.measures.bias import bias


def test_the_table_compares_runs_with_theory() -> None:
    factors = {"controller": ["proportional", "integral"], "network": "complete(n=5)", "bias": 0.5}
    table = bias.of(sweep("biased-averaging", factors, replicates=2, seed=1))
    assert table["agreed"].tolist() == [0, 1]
    # in a complete network, the pseudo-inverse of L is that of the projection divided by n, and a = 1 / n
    assert table["theory"].tolist() == pytest.approx([0.5 * 0.8**0.5, 0])
    assert table["final_disagreement"].tolist() == pytest.approx(table["theory"].tolist(), abs=1e-6)
    assert table["drift"].tolist() == pytest.approx([0.1, 0.1])
