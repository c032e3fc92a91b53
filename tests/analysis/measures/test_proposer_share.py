"""The proposer's share, compared with theory."""

from typing import Any

import pandas as pd
import pytest
from accord.analysis.measures.proposer_share import proposer_share


def run(kept: float | None, n: int = 5, recognition: str = "random", **more: Any) -> dict[str, Any]:
    return {
        "recognition": recognition, "quota": "majority", "discount": 0.8, "network": f"complete(n={n})", "nodes": n,
        "needed": n // 2 + 1, "round": None if kept is None else 0.0, "proposer_share": kept, "partner_share": 0.16,
        "coalition": 3.0, "welfare": 1.0, "proposals": 1, "status": "ok", **more,
    }  # fmt: skip


def test_means_and_theory() -> None:
    table = proposer_share(
        pd.DataFrame([run(0.68), run(0.66), run(None), run(1.0, 3, "rotating")]).assign(model="legislature")
    )
    assert table[["recognition", "nodes", "needed", "runs"]].to_numpy().tolist() == [
        ["random", 5, 3, 3],
        ["rotating", 3, 2, 1],
    ]
    first, second = table.itertuples()
    assert (first.theory, first.proposer_share) == pytest.approx((0.68, 0.67))
    assert (first.at_once, first.exact) == pytest.approx((2 / 3, 1 / 3))
    assert (second.theory, second.exact, second.at_once) == (1, 1, 1)
    assert proposer_share.check(table).tolist() == [True, False]
    assert list(proposer_share.digest(table)["nodes"]) == [5, 3]


def test_behaviour_out_of_equilibrium_has_no_theory() -> None:
    table = proposer_share(
        pd.DataFrame([run(0.5, generosity=1.5), run(0.68, generosity=1.0)]).assign(model="legislature")
    )
    assert table["theory"].isna().tolist() == [True, False]
    assert table["generosity"].tolist() == [1.5, 1.0]
    table = proposer_share(pd.DataFrame([run(0.5, generosity=1.5)]).assign(model="legislature"))
    assert not proposer_share.check(table).any()


def test_each_kind_of_network_has_its_own_row() -> None:
    runs = [run(0.68, deadline=9), run(0.6, network="ring(n=5)", deadline=9)]
    assert proposer_share(pd.DataFrame(runs).assign(model="legislature"))["network"].tolist() == [
        "complete",
        "ring",
    ]


def test_settings_without_finished_runs_have_no_theory() -> None:
    lost = run(None, status="failed", nodes=None, needed=None)
    table = proposer_share(pd.DataFrame([lost, run(1.0, 3)]).assign(model="legislature"))
    assert table[["runs", "failed"]].to_numpy().tolist() == [[0, 1], [1, 0]]
    assert table["theory"].isna().tolist() == [True, False]
