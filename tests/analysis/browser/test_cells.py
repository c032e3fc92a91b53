import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.analysis.browser.cells import Cells
from accord.analysis.browser.selection import Selection
from accord.analysis.figures import figures
from accord.analysis.measures import measures
from accord.analysis.statistics.intervals import share_interval
from accord.analysis.statistics.summary import summarise
from accord.experiments import Result
from accord.experiments.designs.design import grid
from accord.experiments.studies import studies
from accord.experiments.user_code.loading import load_model


@pytest.fixture(scope="module")
def result() -> Result:
    """Return 24 runs, half of them with a traitor. Linear averaging does not tolerate traitors."""
    factors = {"network": ["petersen", "ring(n=5)"], "traitors": [0, 1], "rule": ["linear", "median"]}
    return sweep("averaging", factors, replicates=3)


def cells(result: Result, **asked: Any) -> Cells:
    return Cells(result, Selection(**asked).fitted(result))


BOTH = {"rule": ("linear", "median")}


@pytest.mark.parametrize("shown", ["agreement held", "validity violated"])
def test_a_cell_has_the_share_of_its_runs(result: Result, shown: str) -> None:
    found = cells(result, rows="network", columns="traitors", shown=shown, kept=BOTH).cells
    assert [(each.row, each.column) for each in found] == [(0, 0), (0, 1), (1, 0), (1, 1)]
    name, status = shown.split()
    for each in found:
        network, traitors = result.factors["network"][each.row], result.factors["traitors"][each.column]
        runs = result.runs[(result.runs["network"] == network) & (result.runs["traitors"] == traitors)]
        yes = int((runs[name] == status).sum())
        assert (each.value, each.valued, each.successes, each.runs) == (yes / 6, 6, yes, 6)
        # both rules used the random numbers of the same three replicates
        assert (each.low, each.high) == pytest.approx([*map(float, share_interval(yes / 2, 3))])


def test_a_cell_has_the_mean_of_its_runs(result: Result) -> None:
    (one, other) = cells(
        result, columns="traitors", rows="network", shown="steps", kept={"network": ("petersen",), **BOTH}
    ).cells
    runs = result.runs.query("network == 'petersen' and traitors == 0")["steps"]
    assert (one.value, one.low, one.high) == (runs.mean(), runs.min(), runs.max())
    assert other.column == 1


def test_a_latency_is_marked_if_commands_got_no_answer() -> None:
    faults = {
        "conduct": "crash(at=50)",
        "commands": 20,
        "protocol": "raft",
        "max_steps": 200,
        "allow_below_bound": True,
    }
    found = sweep("servers", {"traitors": [0, 3], **faults}, replicates=2)
    shown = cells(found, shown="latency")
    assert [each.unanswered > 0 for each in shown.cells] == [False, True]
    labels = [each["label"]["formatter"] for each in shown.option["series"][0]["data"]]
    assert [label.endswith("*") for label in labels] == [False, True]
    assert shown.note.startswith("Outside the proven bounds: 2 of 4 runs. * Some commands got no answer.")
    assert cells(found, shown="throughput").note == "Outside the proven bounds: 2 of 4 runs."


def same_numbers(result: Result, figure: str, measure: str, column: str) -> list[float]:
    """Return the values of the opening map. Check that the measure has the same numbers."""
    result.manifest["study"] = {"figures": [figure]}
    fitted = Selection().fitted(result)
    values = [each.value for each in Cells(result, fitted).cells]
    table = measures[measure].of(result)
    for factor, levels in fitted.kept.items():
        table = table[table[factor].map(str).isin(levels)]
    assert table[column].tolist() == pytest.approx(values)
    return values


def test_the_map_of_traitors_is_that_of_the_figure_and_the_report() -> None:
    factors = {"network": ["petersen", "ring(n=6)"], "rule": ["linear", "median"], "traitors": [0, 1, 4]}
    found = sweep("averaging", {**factors, "conduct": "stubborn(value=2)", "max_steps": 300}, replicates=3)
    values = same_numbers(found, "tolerance-map", "tolerance", "tolerated")
    assert values == [1, 0, 0, 1, 0, 0]  # all honest parties adopt the value of the traitors, and so agree
    panel = figures["tolerance-map"].page(found).axes[0]
    assert [float(each.get_text()) / 100 for each in panel.texts[: len(values)]] == values


@pytest.mark.heavy
def test_the_map_of_concessions_is_that_of_the_figure_and_the_report() -> None:
    found = studies["concession"].at_small_size().run()
    values = same_numbers(found, "concession", "bargaining", "agreed")
    assert len({*values}) > 1
    panel = figures["concession"].page(found).axes[0]
    assert panel.collections[0].get_array().ravel().tolist() == pytest.approx(values)


@pytest.mark.heavy
def test_the_map_of_quotas_is_that_of_the_figure_and_the_report() -> None:
    found = studies["quota"].at_small_size().run()
    values = same_numbers(found, "proposer-share", "proposer-share", "proposer_share")
    panel = figures["proposer-share"].page(found).axes[0]
    marks = [each.get_ydata() for each in panel.lines if each.get_label().endswith("proposer")]
    assert np.concatenate(marks).tolist() == pytest.approx(values)


@pytest.mark.heavy
def test_a_cell_shows_the_most_harmful_settings_like_the_figure_and_the_report() -> None:
    attacks = {"placement": ["last", "first"], "conduct": ["corrupting", "silent"]}
    below = {"network.n": [3, 4], "network": "complete", "f": 1, "allow_below_bound": True}
    found = sweep("generals", {"protocol": "bracha", "traitors": 1, **below, **attacks}, replicates=2)
    values = same_numbers(found, "phase-diagram", "protocol-threshold", "worst")
    assert values == [0, 1]
    panel = figures["phase-diagram"].page(found).axes[0]
    assert panel.collections[0].get_array().ravel().tolist() == values
    first, _ = cells(found).cells
    assert (first.runs, first.harm) == (2, "conduct of traitors = Corrupting, placement of traitors = Last")


def test_failed_runs_do_not_count_in_shares() -> None:
    walks = Path(__file__).parents[2] / "experiments" / "walks.py"
    broken = sweep(load_model(f"{walks}:Walk"), {"trouble": ["none", "raise"], "length": 3}, replicates=2)
    fine, harmed = cells(broken).cells
    assert (fine.valued, fine.unfinished) == (2, 0)
    assert (harmed.valued, harmed.unfinished, harmed.runs) == (1, 1, 2)
    alone = broken.only(broken.failed["run"])
    drawn = cells(alone).option["series"][0]["data"]
    assert [each["label"]["formatter"] for each in drawn] == ["failed"]
    assert drawn[0]["visualMap"] is False
    assert "1 run did not finish" in drawn[0]["tooltip"]["formatter"]


def test_excluded_points_have_no_cell() -> None:
    design = grid(
        {"network.n": [4, 5], "network": "ring", "traitors": [0, 1]},
        where="traitors == 0 or `network.n` == 5",
    )
    found = cells(sweep("averaging", design)).cells
    assert {(each.row, each.column) for each in found} == {(0, 0), (0, 1), (1, 1)}


def test_the_map_is_plain_data_with_counts_and_intervals(result: Result) -> None:
    drawn = cells(
        result, rows="network", columns="traitors", cell=("ring(n=5)", "0"), kept=BOTH, shown="tolerated"
    ).option
    assert json.loads(json.dumps(drawn, allow_nan=False)) == drawn
    assert drawn["xAxis"]["data"] == ["0", "1"]
    assert drawn["yAxis"]["data"] == ["Petersen", "Ring (n = 5)"]
    first = drawn["series"][0]["data"][0]
    assert first["go"] == [0, 0]
    assert ": 3 of 6 runs, 50 %<br>95 % interval 3.9 % to 96 %" in first["tooltip"]["formatter"]
    marked = [each["go"] for each in drawn["series"][0]["data"] if each["itemStyle"].get("borderWidth") == 3]
    assert marked == [[1, 0]]


def test_a_mean_has_only_the_digits_that_its_interval_supports() -> None:
    found = sweep(
        "price-ledger",
        network="grid(rows=6, columns=6)",
        mechanism="averaging",
        traitors=[3, 9],
        replicates=5,
    )
    shown = cells(found, shown="true_share")
    summary = summarise(found.runs, ["traitors"], outcomes=["true_share"])
    assert [list(cell.interval) for cell in shown.cells] == summary[
        ["true_share_low", "true_share_high"]
    ].values.tolist()
    assert [cell.value for cell in shown.cells] == pytest.approx([0.358, 0.193], abs=0.005)
    assert labels(shown) == shown.option["visualMap"]["text"] == ["0.36", "0.19"]
    assert shown.option["series"][0]["data"][1]["name"].endswith("largest 0.5882; 95 % interval 0.00 to 0.60")
    assert shown.option["visualMap"]["hoverLink"] is False


def test_labels_are_escaped() -> None:
    named = sweep(
        "averaging", {"network": "petersen", "placement": ["random", "given(nodes=[1])"], "traitors": 1}
    )
    levels: Any = named.design.levels
    levels["placement"] = ("random", "<script>alert(1)</script>")
    drawn = json.dumps(cells(named).option["series"])
    assert "<script>" not in drawn
    assert "&lt;script&gt;" in drawn


def test_the_height_does_not_depend_on_filters(result: Result) -> None:
    whole = cells(result, rows="network")
    assert cells(result, rows="network", kept={"network": ("petersen",)}).height == whole.height


def labels(shown: Cells) -> list[str]:
    return [each["label"]["formatter"] for each in shown.option["series"][0]["data"]]


@pytest.mark.heavy
def test_runs_without_a_clear_result_are_marked_and_counted() -> None:
    # with 30 liars, no voter decides
    found = sweep("sampling", {"voters": 100, "traitors": [0, 30], "max_steps": 60}, replicates=2)
    assert labels(cells(found)) == ["1.00", "0.00"]  # the share of voters that decided
    agreed = cells(found, shown="agreement held")
    assert labels(agreed) == ["100 %", "not tested"]
    assert labels(cells(found, shown="agreement violated")) == ["0 %", "not tested"]
    assert labels(cells(found, shown="termination held")) == ["100 %", "0–100 %"]
    assert labels(cells(found, shown="steps"))[1] == "≥ 60"
    assert agreed.endings.startswith("Of 4 runs, 2 hit the step or event limit, and 2 did not test this.")
    assert "no run has a value" in agreed.option["series"][0]["data"][1]["name"]
    assert not cells(found, kept={"traitors": ("0",)}).endings


def test_harmful_settings_without_a_result_are_marked() -> None:
    # if the sender is silent, no party delivers a value
    attacks = {
        "placement": ["last", "first"],
        "conduct": "silent",
        "network.n": [4, 5],
        "network": "complete",
    }
    found = sweep("generals", {"protocol": "bracha", "traitors": 1, **attacks}, replicates=2)
    found.manifest["study"] = {"figures": ["phase-diagram"]}
    assert labels(cells(found)) == ["100 %†"] * 2
    assert cells(found).note == (
        "In 4 of 8 runs, nobody followed the faulty sender, so delivery was not tested. "
        "† With some other harmful settings, no run has a result."
    )
