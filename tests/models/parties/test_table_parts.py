"""Tables in files and in data frames work in sweeps, and their notes reach the user."""

import gzip
from pathlib import Path
from typing import Any

import accord
import pandas as pd
import pytest
from accord.models import Averaging, Market, Optimisation
from accord.models.networks import stored

MARKET = pd.DataFrame({"Trader": ["a", "b"], "side": ["buyer", "seller"], "value": [6, 2], "room": 1})
KINDS: dict[str, Any] = {
    "valuation": (
        Market,
        MARKET,
        {"institution": "call-auction", "trader": "truthful", "valuation.high": 9},
        "price",
        4,
    ),
    "data": (
        Optimisation,
        pd.DataFrame({"y": [1, 2, 6]}),
        {"network": "complete(n=3)", "data.target": "y", "max_steps": 5},
        "nodes",
        3,
    ),
    "parties": (
        Averaging,
        pd.DataFrame({"x": [1, None, 3], "code": [*"abc"]}),
        {"initial": "attribute(name=x)", "parties.names": "code", "parties.missing": "drop"},
        "final_mean",
        2,
    ),
}


def workbook(file: Path, table: pd.DataFrame) -> str:
    with pd.ExcelWriter(file) as writer:
        pd.DataFrame({"about": ["our", "data"]}).to_excel(writer, sheet_name="Notes", index=False)
        table.to_excel(writer, sheet_name="Data", index=False)
    return str(file)


@pytest.mark.heavy_except("parties-gz")
@pytest.mark.parametrize("form", ["frame", "workbook", "gz"])
@pytest.mark.parametrize("part", KINDS)
def test_a_folder_needs_only_its_copies(
    part: str, form: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    model, table, settings, column, expected = KINDS[part]
    file, out = tmp_path / ("table.xlsx" if form == "workbook" else "table.gz"), tmp_path / "out"
    file.write_bytes(gzip.compress(table.to_csv(index=False).encode()))
    given = {part: table if form == "frame" else str(file)}
    if form == "workbook":
        given = {part: workbook(file, table), f"{part}.sheet": "Data"}
    assert model(**given, **settings, rng=1).run().outcome()[column] == pytest.approx(expected)
    for replicates in (1, 2):
        runs = accord.sweep(model, given | settings, replicates=replicates, out=out, progress=False).runs
    assert runs[column].tolist() == pytest.approx([expected] * 2)
    file.unlink()
    monkeypatch.setattr(stored, "_kept", {})
    for shard in out.glob("runs-*.parquet"):
        shard.unlink()
    assert accord.experiments.resume(out, progress=False).runs[column].tolist() == pytest.approx(
        [expected] * 2
    )
    assert accord.Result.open(out).replay(1).outcome()[column] == pytest.approx(expected)


@pytest.mark.usefixtures("copied_workers")
def test_two_workers_get_nested_data_frames(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    factors = {"valuation": [MARKET, [MARKET, MARKET.assign(value=[8, 4])]], "institution": "call-auction"}
    result = accord.sweep(
        "market", {**factors, "trader": "truthful"}, replicates=2, workers=2, out=tmp_path, progress=False
    )
    assert result.runs["equilibrium_price"].tolist()[:2] == [4, 4]
    monkeypatch.setattr(stored, "_kept", {})
    assert accord.Result.open(tmp_path).replay(3).outcome()["price"] == result.runs["price"][3] > 4


def test_notes_reach_the_user(tmp_path: Path) -> None:
    MARKET.to_csv(file := tmp_path / "market.csv", index=False)
    scenario = Market.Scenario(valuation=file)
    assert scenario.list_notes_on_inputs() == ["notes on market.csv: columns not used: room"]
    assert [*scenario.valuation.canonical()] == ["name", "path", "low", "high", "sha256"]
    assert str(accord.show(f"valuation:{file}")).endswith("columns not used: room")
    result = accord.sweep("market", {"valuation": file, "periods": 1}, progress=False)
    assert result.manifest["plan"]["networks"][0].endswith("columns not used: room")
    file.write_text("name,seats\nReds,60\nGreens,40\nTotal,100\n")
    assert "2 parties, with the columns name, seats; total" in str(accord.show(f"parties:{file}"))
