"""Cells and lists never show a bare number for runs that did not decide it."""

import pandas as pd
import pytest
from accord.analysis.browser.cell_texts import cell_label, choose_format, is_share, run_texts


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


def test_a_mean_of_opposite_infinities_has_no_text() -> None:
    assert not choose_format([(float("nan"), None)], are_shares=False)(float("nan"))


def test_a_wide_interval_does_not_round_a_large_mean_to_zero() -> None:
    assert choose_format([(47, (-271, 365))], are_shares=False)(47) == "47"


@pytest.mark.parametrize(
    ("means_and_margins", "texts"),
    [
        ([(0.944, 0.35), (0.931, 0.05)], ["0.944", "0.931"]),
        ([(1.45, 1.1), (1.4, 0.5), (1_250, 400)], ["1.4", "1.4", "1,250"]),
        ([(0.00022, 0.0001), (0.5, 0.2), (1e-17, 1e-17)], ["0.00022", "0.500", "0.000"]),
        ([(3e-7, 1e-7), (8e-9, 1e-9)], ["3e-07", "8e-09"]),
        ([(-0.2, 7), (-11.01, 5.4)], ["-0.2", "-11.0"]),
        ([(1.234e30, 1e29), (5.5, 1)], ["1.23e+30", "6"]),
    ],
)
def test_the_means_of_a_chart_are_rounded_alike(means_and_margins: list, texts: list[str]) -> None:
    estimates = [(mean, (mean - margin, mean + margin)) for mean, margin in means_and_margins]
    format_mean = choose_format(estimates, are_shares=False)
    assert [format_mean(mean) for mean, _ in estimates] == texts


def test_rounding_hides_no_rare_failure() -> None:
    format_mean = choose_format([(0.9983, (0.7, 1)), (0.5, (0.3, 0.7))], are_shares=False)
    assert [format_mean(0.9983), format_mean(0.5)] == ["0.998", "0.500"]


def test_a_cell_without_a_value_is_not_final_while_it_lacks_runs() -> None:
    assert cell_label("", 0, {"ok": 1, "untested": 1, "absent": 9}) == "not tested\nso far"
