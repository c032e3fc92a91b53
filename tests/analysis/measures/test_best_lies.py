"""The most profitable lie of each unit, by payment."""

import pandas as pd
import pytest
from accord import sweep
from accord.analysis.measures.best_lies import best_lies
from accord.core.errors import InputError

LIES = ["misreport(factor=1.0)", "misreport(factor=1.05)", "misreport(factor=1.1)", "misreport(factor=1.15)"]


@pytest.fixture(scope="module")
def runs() -> pd.DataFrame:
    return sweep(
        "dispatch",
        {
            "case": "ieee(case30)",
            "payment": ["uniform", "vcg"],
            "traitors": 1,
            "conduct": LIES,
            "placement": ["given(nodes=[0])", "given(nodes=[3])"],
        },
        seed=1,
        record=(),
    ).runs


def test_the_best_lie_has_the_gain_in_theory(runs: pd.DataFrame) -> None:
    table = best_lies(runs)
    assert table["payment"].tolist() == ["uniform"] * 2 + ["vcg"] * 2
    assert table["factor"].tolist() == [1.1, 1.05, 1, 1]
    assert table["runs"].tolist() == [4] * 4
    # gains from the reference solution, for the same factors
    assert table["gain"].tolist()[:2] == pytest.approx([40.945, 10.047], abs=5e-4)
    assert table["truth"].tolist()[:2] == pytest.approx([40.015, 8.715], abs=5e-4)
    assert table["theory"].tolist() == pytest.approx(table["gain"].tolist(), abs=1e-5)
    assert table["more"].tolist() == pytest.approx([0.0232, 0.153, 0, 0], abs=5e-4)
    assert table["excess_cost"].max() == pytest.approx(0.00228, abs=5e-6)
    lost = runs.assign(status="failed")
    assert best_lies(lost)["failed"].tolist() == [4] * 4


def test_a_lie_that_lowers_the_gain_is_not_profitable(runs: pd.DataFrame) -> None:
    table = best_lies(runs[runs["conduct"] != "misreport(factor=1.0)"])
    assert table["factor"].tolist() == [1.1, 1.05, 1.05, 1.05]
    assert (table["more"] > 0).tolist() == [True, True, False, False]


def test_other_runs_are_refused() -> None:
    runs = pd.DataFrame(
        [{"traitors": 1, "conduct": "stubborn", "traitor_gain": 1.0, "traitor_due": 1.0, "excess_cost": 0.0}]
    ).assign(model="dispatch")
    with pytest.raises(InputError, match="one unit misreports its costs"):
        best_lies(runs)
