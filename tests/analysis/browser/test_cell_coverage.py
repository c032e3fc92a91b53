"""A cell shows that it lacks runs or levels, and a map says which other factors change with its axes."""

from pathlib import Path

from accord import Result, sweep
from accord.analysis.browser.cells import Cells
from accord.analysis.browser.selection import Selection, list_linked_factors
from accord.experiments.designs.design import grid, paired

POOLED = Selection({"rule": ("linear", "median")}, columns="traitors", shown="final_error")


def list_marks(cells: Cells) -> list[str]:
    labels = [item["label"]["formatter"] for item in cells.option["series"][0]["data"]]
    return [label.lstrip("0123456789.") for label in labels]


def test_an_interrupted_sweep_marks_the_cells_that_lack_runs(tmp_path: Path) -> None:
    factors = {"network": ["ring(n=5)", "star(n=5)"], "traitors": [0, 1], "rule": ["linear", "median"]}
    sweep("averaging", factors, max_steps=1, replicates=2, out=tmp_path)
    result = Result.open(tmp_path)
    result.runs = result.runs.head(10).drop(index=7)
    cells = Cells(result, POOLED.fitted(result))
    assert list_marks(cells) == ["", "\nn = 3 of 4", "‡\nn = 2 of 4"]
    notes = cells.option["series"][0]["data"][2]["row"]["Runs"]
    assert notes.startswith("2 runs; no runs with update rule = Median; 2 runs not yet computed")


def test_a_level_that_a_condition_excludes_is_marked() -> None:
    factors = {"network": ["ring(n=5)", "star(n=5)"], "traitors": [0, 1], "rule": ["linear", "median"]}
    result = sweep("averaging", grid({**factors, "max_steps": 1}, where="rule == 'linear' or traitors == 0"))
    assert list_marks(Cells(result, POOLED.fitted(result))) == ["", "‡", "", "‡"]
    assert list_marks(Cells(result, POOLED.but(kept={}).fitted(result))) == [""] * 4


def test_paired_levels_change_together() -> None:
    result = sweep(
        "averaging", paired({"network.n": [5, 6], "network": "ring", "traitors": [0, 1], "max_steps": 1})
    )
    assert list_linked_factors(result, Selection().fitted(result)) == ["traitors"]
    assert list_linked_factors(result, Selection({"traitors": ("1",)}).fitted(result)) == []
