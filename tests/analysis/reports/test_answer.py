"""The answer of a sweep, for a model whose effects are known."""

from pathlib import Path
from typing import Any

import accord
import mesa
import numpy as np
import pandas as pd
import pytest
from accord.analysis.reports.answer import describe_comparison
from accord.analysis.reports.comparison import Comparison
from accord.analysis.reports.comparison_table import tabulate_comparison
from accord.analysis.reports.study_answer import fill_in_answer
from accord.analysis.statistics.directions import choose_baseline, compute_directions
from accord.analysis.statistics.endings import read_outcome
from accord.experiments import Answer, cell, estimates

SHAPES = {
    "line": lambda a, b, c: 10 - 2 * a,
    "match": lambda a, b, c: 1 if a == b else -1,
    "step": lambda a, b, c: int(a > 0),
    "flat": lambda a, b, c: 3,
    "dip": lambda a, b, c: -9 if (a, b, c) == (1, 2, 3) else a * (1 + 5 * b + c),
}


class Known(mesa.Model):
    def __init__(self, shape="line", a=0.0, b=0, c=0, noise=0.0, seed=None):
        super().__init__(rng=seed)
        draws = [self.random.gauss(0, noise) for _ in range(64)]  # each setting takes another one
        self.y = SHAPES[shape](a, b, c) + draws[int(4 * a + 2 * b + c)]
        self.datacollector = mesa.DataCollector({"y": "y"})

    def step(self):
        self.datacollector.collect(self)
        self.running = False


def compared(result: accord.Result, name: str = "y", **against: Any) -> Comparison:
    return Comparison(result, name, choose_baseline(result, against or None))


def cells_of(result: accord.Result, name: str = "y") -> Any:
    return compute_directions(result, read_outcome(result.runs, name), choose_baseline(result))


def test_opposite_directions_do_not_cancel() -> None:
    result = accord.sweep(Known, {"shape": "match", "a": [0, 1], "b": [0, 1]}, replicates=7)
    assert "lower with b = 0 (-2; significant), higher with b = 1 (+2; significant)" in describe_comparison(
        compared(result)
    )
    table, _ = tabulate_comparison(compared(result, b=1))
    assert [*table.columns] == ["a", "B = 1", "B = 0"]
    assert table.to_numpy().tolist() == [["0", "-1", "1 (+2)*"], ["1", "1", "-1 (-2)*"]]


def test_means_and_changes_are_those_of_the_summary_in_an_uneven_grid() -> None:
    factors = {"a": [0, 1, 2], "b": [0, 1, 2], "noise": 1.0}
    result = accord.sweep(Known, factors, where="a + b < 3", replicates=3)
    cells, changes = cells_of(result), result.summary("y", against={"a": 0})
    assert cells["mean"].tolist() == result.summary("y")["y"].tolist()
    for end in ("", "_low", "_high"):
        assert cells[f"change{end}"].dropna().tolist() == changes[f"y{end}"].tolist()
    assert (tabulate_comparison(compared(result))[0] == "not run").sum().sum() == 3


def test_the_control_is_the_baseline() -> None:
    result = accord.sweep(Known, {"b": [0, 1], "a": [1, 3]}, control={"a": 2})
    assert cells_of(result)["change"].dropna().tolist() == [2, -2, 2, -2]
    assert "significant" not in describe_comparison(compared(result))  # one replicate


def test_paired_levels_are_not_told_apart() -> None:
    result = accord.sweep(Known, {"a": [0, 1], "b": [0, 2]}, design="paired")
    assert "a = 1 and b = 2, compared with the runs with a = 0 and b = 0: lower (-2)" in describe_comparison(
        compared(result)
    )


def test_holm_corrects_for_the_number_of_settings() -> None:
    result = accord.sweep(Known, {"shape": "flat", "a": [0, 1], "b": [0, 1, 2]}, replicates=3)
    runs = result.runs
    # the paired t tests have p = 0.0033, 0.035 and 0.074
    runs["y"] += runs["a"] * (runs["b"].map({0: 9, 1: 2, 2: 1}) + runs["replicate"])
    result.runs = runs
    assert cells_of(result)["is_clear"].tolist()[3:] == [True, False, False]


@pytest.mark.parametrize("shape", ["step", "line"])
@pytest.mark.parametrize("replicates", [3, 5, 6])
def test_equal_changes_need_six_replicates(shape: str, replicates: int) -> None:
    result = accord.sweep(Known, {"shape": shape, "a": [0, 1]}, replicates=replicates)
    assert cells_of(result)["is_clear"].tolist() == [False, replicates == 6]  # p = 2 / 2**replicates


def test_a_long_table_keeps_the_baseline_the_extreme_changes_and_all_levels() -> None:
    result = accord.sweep(Known, {"a": [7, *range(7), *range(8, 15)]})
    table, title = tabulate_comparison(compared(result))
    assert table["a"].astype(int).tolist() == [7, *range(7), *range(8, 15)]
    assert "Of 15 rows" not in title
    result = accord.sweep(Known, {"a": [7, *range(7), *range(8, 15)], "c": range(7)})
    table, title = tabulate_comparison(compared(result))
    assert (table["a"][0], table["a"].nunique(), table["c"].nunique()) == ("7", 15, 7)
    counts = table["a"].value_counts()
    assert (counts["0"], counts["14"], len(table)) == (6, 6, 12 + 13)  # and one row for each other level
    assert "Of 105 rows" in title


@pytest.mark.heavy
def test_undecided_runs_give_ranges_and_bounds() -> None:
    factors = {"network": ["ring(n=12)", "complete(n=12)"], "max_steps": [5, 6]}
    result = accord.sweep("averaging", factors, replicates=3, record=())
    assert tabulate_comparison(compared(result, "tolerated"))[0].iloc[0].tolist() == ["5", "0–100 %", "100 %"]
    assert tabulate_comparison(compared(result, "steps"))[0].iloc[0].tolist() == [
        "5",
        "≥ 5",
        "2 (-3 or lower)",
    ]
    for name, symbol in (("tolerated", "–"), ("steps", "≥")):
        assert tabulate_comparison(compared(result, name)).table.attrs["symbols"] == [symbol]
    assert cells_of(result, "tolerated")["way"].dropna().tolist() == ["open"] * 2
    changes = result.summary("tolerated", against={"network": "ring(n=12)"})
    assert changes[["tolerated", "tolerated_upper"]].to_numpy().tolist() == [[0, 1]] * 2
    ring = result.select(network="ring(n=12)")
    assert cells_of(ring, "steps")["way"].dropna().tolist() == ["open"]  # two lower bounds


def test_failed_runs_leave_the_mean_visibly() -> None:
    result = accord.sweep(Known, {"a": [0, 1]}, replicates=3)
    runs = result.runs
    runs.loc[5, "status"] = "failed"
    result.runs = runs
    assert tabulate_comparison(compared(result))[0]["y"].tolist() == ["10", "8 [2 runs] (-2)"]


def test_errors_of_convergence_are_no_change() -> None:
    result = accord.sweep("biased-averaging", {"bias": [0, 0.2]}, record=())
    assert not compared(result, "final_disagreement").differs


class Counting(mesa.Model):
    def __init__(self, runs=1, seed=None):
        super().__init__(rng=seed)
        self.failed, self.cut = 2.0 * runs, 3.0 * runs
        self.datacollector = mesa.DataCollector({"failed": "failed", "cut": "cut"})

    def step(self):
        self.datacollector.collect(self)


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_a_model_can_use_the_names_of_the_counts(tmp_path: Path) -> None:
    result = accord.sweep(Counting, {"runs": [1, 2], "max_steps": 2}, replicates=3)
    table = result.summary()
    assert table[["runs_level", "runs", "failed", "failed_mean"]].to_numpy().tolist() == [
        [1, 3, 0, 2],
        [2, 3, 0, 4],
    ]
    assert "Failed mean" in result._repr_html_()
    assert "| 2 | 4 (+2)" in result.report(tmp_path).read_text()


@pytest.mark.heavy
@pytest.mark.parametrize(("sides", "replicates"), [(2, 3), (6, 2)])
def test_equal_throws_of_a_die_are_rarely_clear(sides: int, replicates: int) -> None:
    result = accord.sweep(Known, {"shape": "flat", "a": [0, 1], "b": range(12)}, replicates=replicates)
    rng, clear = np.random.default_rng(1), 0
    for _ in range(20):
        result.runs = result.runs.assign(y=rng.integers(sides, size=len(result.runs)))
        clear += cells_of(result)["is_clear"].any()
    assert clear <= 2  # about 14 if every equal change were certain


def test_a_certain_change_stays_clear_next_to_noisy_ones() -> None:
    result = accord.sweep(Known, {"a": [0, 0.001], "noise": [0.0, 9.0]}, replicates=7)
    runs = result.runs
    runs["y"] += runs["a"] * runs["noise"] * (runs["replicate"] - 2) * 123.4
    result.runs = runs
    assert cells_of(result).dropna(subset="way")["is_clear"].tolist() == [True, False]


def test_settings_without_a_partner_are_counted() -> None:
    result = accord.sweep(Known, {"c": [0, 1], "a": [0, 1, 2]}, where="c == 1 or a < 2")
    assert describe_comparison(compared(result)).endswith(
        "the same as in the runs with c = 0. No pair has values in 1 other setting."
    )


def test_a_baseline_with_one_level_of_another_factor_names_it() -> None:
    result = accord.sweep(Known, {"c": [0, 1], "a": [0, 1]}, where="c == 1 or a == 0")
    assert result.summary("y", against={"c": 0}).attrs["against"] == {"c": 0, "a": 0}
    assert "only one level of a" in result.summary("y", against={"c": 0}).attrs["note"]


def test_ranges_and_bounds_stay_visible_in_lines_answers_and_estimates() -> None:
    factors = {"network": "ring(n=12)", "traitors": [1, 0], "max_steps": 3, "conduct": "stubborn(value=50)"}
    result = accord.sweep("averaging", factors, replicates=2, until={"agreement": 0.9}, most=4, record=())
    assert "from 0 % to 0–100 %" in describe_comparison(Comparison(result, "tolerated", None))
    cells = {"share": cell("agreement", traitors=0), "steps": cell("steps", traitors=0)}
    assert (
        fill_in_answer(Answer("{share:.0%} after {steps}", holds="share == 0", **cells), result, {})
        == "0–100 % after ≥ 3"
    )
    assert estimates(result)[["agreement", "agreement_upper"]].to_numpy().tolist() == [[0, 1]] * 2
    with pytest.raises(accord.InputError, match="lack traitors=2"):
        fill_in_answer(
            Answer("{n}", holds="n == 0", n=cell("steps", traitors=2, of_rows="count")), result, {}
        )


def test_a_cell_of_the_summary_can_name_a_factor_with_a_single_level() -> None:
    result = accord.sweep("averaging", {"traitors": [0, 1], "max_steps": 3}, record=())
    answer = Answer("{n}", holds="n > 0", n=cell("nodes", traitors=1, max_steps=3))
    assert fill_in_answer(answer, result, {}) == str(result.runs["nodes"].iloc[0])
    with pytest.raises(accord.InputError, match=r"lack .*max_steps=4"):
        fill_in_answer(Answer("{n}", holds="n > 0", n=cell("nodes", traitors=1, max_steps=4)), result, {})


@pytest.mark.parametrize(
    ("low", "form", "expected"),
    [
        (0, ".0%", "60 % or 30 %. There are too few runs for useful intervals."),
        (0, ".1%", "60.0 % or 30 %. There are too few runs for useful intervals."),
        (0.1, ".0%", "60 % (10–100 %) or 30 % (0–40 %)."),
    ],
)
def test_an_answer_has_no_intervals_if_one_excludes_nothing(result, low, form, expected) -> None:
    table = pd.DataFrame({"a": [1, 2], "kept": [0.6, 0.3], "kept_low": [low, 0], "kept_high": [1, 0.4]})
    cells = {"first": cell("kept", a=1), "second": cell("kept", a=2)}
    answer = Answer(f"{{first!i:{form}}} or {{second!i:.0%}}.", holds="first > second", **cells)
    assert fill_in_answer(answer, result, {"mine": table}) == expected


def test_a_shortened_table_keeps_a_lowest_change_beside_a_larger_rise() -> None:
    result = accord.sweep(Known, {"shape": "dip", "a": [0, 1, 2], "b": range(5), "c": range(5)})
    table, title = tabulate_comparison(compared(result, a=0))
    assert "Of 25 rows, these include the lowest and the highest changes" in title
    assert {"-9 (-9)", "50 (+50)"} <= set(table.to_numpy().ravel())
