"""A folder of an earlier version, in which columns had another meaning, is continued with a message."""

import json
from pathlib import Path
from typing import Any

import mesa
import pytest
from accord.experiments import resume, sweep

NAMED, UNNAMED = "florentine-families", "petersen"


class Walk(mesa.Model):  # type: ignore[misc]  # Mesa 3.3 has no types
    def __init__(self, start: int = 0) -> None:
        super().__init__()
        self.datacollector = mesa.DataCollector({"start": lambda model: start})


def aged(folder: Path) -> None:
    """Give the columns of a folder the meanings that they had in earlier versions."""
    manifest = json.loads((folder / "manifest.json").read_text())
    columns = manifest["plan"]["columns"]
    columns["steps"]["step"][2] = "number of the step; 0 is the state before the first step"
    columns["runs"]["witnesses"][2] = "the nodes that show the violation"
    if "traitor_nodes" in columns["runs"]:
        columns["runs"]["traitor_nodes"][2] = "the traitors' node ids"
    if "quotes" in columns["runs"]:
        columns["runs"]["quotes"][2] = "prices that traders quoted to their neighbours"
    manifest.pop("checksum", None)
    (folder / "manifest.json").write_text(json.dumps(manifest))


@pytest.mark.heavy_except("averaging-factors2-")
@pytest.mark.parametrize(
    ("model", "factors", "told"),
    [
        (
            Walk,
            {"max_steps": 1},
            "if the model collects data between two steps, or makes steps in its constructor",
        ),
        (
            "averaging",
            {"network": [UNNAMED, NAMED]},
            "they have node ids instead of names in traitor_nodes, witnesses",
        ),
        ("averaging", {"network": UNNAMED}, ""),
        ("settlement", {"periods": 1}, "estimated excess demand and did not exchange bids"),
    ],
)
def test_new_runs_with_another_meaning_are_announced(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, model: Any, factors: dict[str, Any], told: str
) -> None:
    out = tmp_path / "out"
    assert len(sweep(model, factors, out=out).runs) > 0
    aged(out)
    sweep(model, factors, out=out)
    assert "earlier version" not in caplog.text  # no new runs
    aged(out)
    sweep(model, factors, out=out, replicates=2)
    assert ("earlier version" in caplog.text) == bool(told)
    assert told in caplog.text
    caplog.clear()
    sweep(model, factors, out=out, replicates=3)
    assert "earlier version" not in caplog.text  # the user knows


def test_the_recorded_meanings_stay_until_runs_are_added(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    sweep("averaging", {"network": [UNNAMED, NAMED]}, out=tmp_path)
    aged(tmp_path)
    for result in (
        resume(tmp_path),
        sweep("averaging", {"network": [UNNAMED, NAMED]}, out=tmp_path),
        sweep("averaging", {"network": [NAMED, UNNAMED]}, out=tmp_path),  # the runs get other numbers
    ):
        assert result.columns["runs"]["traitor_nodes"].meaning == "the traitors' node ids"
    result = sweep("averaging", {"network": [NAMED, UNNAMED]}, replicates=2, out=tmp_path)
    assert "they have node ids instead of names" in caplog.text
    assert "names of the traitors" in result.columns["runs"]["traitor_nodes"].meaning


@pytest.mark.parametrize(("network", "told"), [(None, True), ("ring(n=22)", False)])
def test_the_names_of_traders_in_a_settlement_are_announced(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, network: str | None, told: bool
) -> None:
    factors = {"network": network, "traitors": 1, "periods": 1}
    sweep("settlement", factors, out=tmp_path)
    manifest = json.loads((tmp_path / "manifest.json").read_text())
    manifest["plan"]["columns"]["runs"]["traitor_nodes"][2] = "names of the traitors, or their node ids"
    del manifest["checksum"]
    (tmp_path / "manifest.json").write_text(json.dumps(manifest))
    sweep("settlement", factors, out=tmp_path, replicates=2)
    assert ("node ids instead of names in traitor_nodes, witnesses" in caplog.text) == told
