"""The expected values come from commit 4da5140, whose rows have no column `model`."""

from math import nan

import pytest
from accord.analysis import labels
from accord.analysis.runs import scenarios
from accord.analysis.subjects import negotiation

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

ROW = {"seed": 3, "replicate": 2, "network": "ring(n=5)", "traitors": 1, "conduct": "stubborn(value=2)"}


@pytest.mark.parametrize(
    ("columns", "model"),
    [
        ("seed", "Averaging"),
        ("domain", "Negotiation"),
        ("domain draft", "Treaty"),
        ("protocol.f", "Generals"),
    ],
)
def test_columns_identify_a_model(columns: str, model: str) -> None:
    assert scenarios.model_of(columns.split()).__name__ == model


def test_rebuild_prefers_the_column_model() -> None:
    assert scenarios.rebuild(ROW).traitors.tolist() == [3]
    assert type(scenarios.rebuild({"model": "market", "seed": 1, "replicate": 0})).__name__ == "Market"


def test_traitors_have_stated_nothing_at_step_zero() -> None:
    frame = scenarios.retold(ROW, 1)
    assert set(frame) == {"step", "party", "label", "role", "opinion", *ROW}
    expected = [0.9424, 0.6395, 0.7618, nan, 0.8943, 0.8254, 0.7812, 1.1338, 2, 1.2789]
    assert frame["opinion"].tolist() == pytest.approx(expected, abs=1e-4, nan_ok=True)


def test_table_of_plays_the_session() -> None:
    row = {"seed": 3, "replicate": 1, "domain": "pie(discount=[0.9, 0.6])", "tactic": "time-dependent"}
    deal = negotiation.table_of({**row, "deadline": 7}).deal
    assert (deal.outcome, deal.round) == (54, 6)


def test_an_unknown_rule_is_not_linear() -> None:
    assert [scenarios.is_linear(rule) for rule in ("linear", "w-msr", "my-own")] == [True, False, False]


def test_spelled_out_needs_no_model() -> None:
    expected = {
        "loss + stabilisation(at=0.0)": "loss + stabilisation(at=0)",
        "loss + stabilisation": "loss + stabilisation(at=30)",
        "random": "random(parties=2)",
        "random(parties=3)": "random(parties=3)",
        "mine(a=1)": "mine(a=1)",
        2.0: "2",
    }
    assert labels.spelled_out(expected) == expected
