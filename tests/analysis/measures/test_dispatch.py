"""Results of price consensus, compared with values computed by hand."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.dispatch import dispatch


def run(
    conduct: str = "stubborn", traitors: int = 1, network: str = "ring(n=6)", **more: Any
) -> dict[str, Any]:
    honest = traitors == 0
    return {
        "case": "ieee", "network": network, "rule": "linear", "traitors": traitors, "conduct": conduct, "status": "ok",
        "agreement": "held" if honest else "violated", "balance": "held" if honest else "violated",
        "optimality": "held" if honest else "violated", "mismatch": 0.0 if honest else 80.0,
        "misallocation": 0.0 if honest else 0.5, "excess_cost": 0.0,
        "price_range": 0.0 if honest else 1.0, "traitor_gain": 44.0,
        "traitor_due": 25.0, **more,
    }  # fmt: skip


def test_shares_and_means() -> None:
    runs = [
        run(traitors=0),
        run("misreport", traitors=0),
        run(),
        run(mismatch=90.0, misallocation=0.7),
        run(network="wheel(n=6)", agreement="held", mismatch=100.0),
    ]
    table = dispatch(pd.DataFrame(runs).assign(model="dispatch"))
    # without traitors, the conduct does not matter
    assert table["conduct"].tolist() == ["honest", "stubborn", "stubborn"]
    assert table["runs"].tolist() == [2, 2, 1]
    assert table["agreed"].tolist() == [1, 0, 1]
    assert table["bears"].tolist() == [0, 0, 1]
    assert table["mismatch"].tolist() == [0, 85, 100]
    assert table["misallocation"].tolist() == pytest.approx([0, 0.6, 0.5])
    assert table.loc[1, ["traitor_gain", "traitor_truth"]].tolist() == [44, 25]


def test_the_digest_leaves_out_cost_claims_if_there_are_other_lies() -> None:
    costs = [run(f"misreport(factor={factor})", payment="vcg") for factor in (1.1, 1.2)]
    table = dispatch(pd.DataFrame([*costs, run(payment="uniform")]).assign(model="dispatch"))
    assert len(table) == 3
    assert dispatch.digest(table)["conduct"].tolist() == ["Stubborn"]
    assert len(dispatch.digest(dispatch(pd.DataFrame(costs).assign(model="dispatch")))) == 2


@pytest.mark.parametrize("network", ["erdos-renyi(n=6, p=0.9)", "ring(n=30)", "given(network#1)"])
def test_unknown_robustness_is_missing(network: str) -> None:
    table = dispatch(pd.DataFrame([run(network=network)]).assign(model="dispatch"))
    assert table["bears"].isna().all()
