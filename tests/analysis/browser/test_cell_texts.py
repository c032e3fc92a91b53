"""Cells and lists never show a bare number for runs that did not decide it."""

import pandas as pd
import pytest
from accord.analysis.browser.cell_texts import cell_label, format_estimate, is_share, run_texts


@pytest.mark.parametrize(
    ("valued", "counts", "label"),
    [
        (4, {"ok": 4}, "7"),
        (3, {"ok": 3, "failed": 1}, "7\nn = 3 of 4"),
        (4, {"ok": 4, "unfinished": 1}, "≥ 7"),
        (0, {"ok": 4, "untested": 1, "inconclusive": 3}, "inconclusive\nnot tested"),
        (0, {"failed": 2}, "failed"),
    ],
)
def test_labels(valued: int, counts: dict[str, int], label: str) -> None:
    assert cell_label("7", valued, counts) == label


def test_each_kind_of_result_has_its_words() -> None:
    runs = pd.DataFrame(
        {
            "status": ["ok", "ok", "failed"],
            "agreement": ["held", "violated", None],
            "validity": ["held", "held", None],
            "covered": pd.array([True, False, None], "boolean"),
            "deals": [1, 0, None],
        }
    )
    texts = {
        name: run_texts(runs, name, runs.index) for name in ("agreement", "tolerated", "covered", "deals")
    }
    assert texts == {
        "agreement": ["held", "violated", ""],
        "tolerated": ["yes", "no", ""],
        "covered": ["yes", "no", ""],
        "deals": ["1", "0", ""],
    }
    assert not is_share(runs, "deals")


def test_a_wide_interval_does_not_round_a_large_mean_to_zero() -> None:
    assert format_estimate(47, 318) == "50"
