import json
import threading
from collections.abc import Callable
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import ipyvuetify as vw
import pandas as pd
import pytest
from accord import named, sweep
from accord.analysis.browser import results_page
from accord.analysis.browser.results_page import ResultsPage
from accord.analysis.browser.selection import outcomes
from accord.analysis.browser.site import SITE

from ...waiting import wait_until

Rendered = Callable[[Any], Callable[[], list[Any]]]


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the results folder of the site. It does not exist yet."""
    monkeypatch.setattr(SITE, "results", tmp_path / "results")
    return tmp_path / "results"


def texts(every: list[Any]) -> str:
    told = (str(getattr(each, name, "")) for each in every for name in ("children", "value", "innerHTML"))
    return " ".join(told)


def alerts(every: list[Any]) -> str:
    return " ".join(str(each.children) for each in every if isinstance(each, vw.Alert))


@cache
def files() -> dict[str, bytes]:
    """Return the content of each file in the results folder of a small sweep."""
    with TemporaryDirectory() as folder:
        factors = {"network": ["petersen", "ring(n=5)"], "traitors": [0, 1]}
        sweep("averaging", factors, replicates=2, out=folder)
        return {each.name: each.read_bytes() for each in Path(folder).iterdir()}


def filled(folder: Path) -> None:
    folder.mkdir()
    for name, content in files().items():
        (folder / name).write_bytes(content)


@pytest.mark.heavy
def test_a_sweep_has_a_map_and_the_runs_behind_a_cell(rendered: Rendered, folder: Path) -> None:
    filled(folder)
    every = rendered(ResultsPage("?results"))()
    assert not alerts(every)
    (drawing,) = (each for each in every if hasattr(each, "option"))
    assert drawing.name == "Distance from the initial honest mean"
    assert len(json.loads(drawing.option)["series"][0]["data"]) == 4
    assert "accord-table" not in texts(every)
    chosen = rendered(ResultsPage("?results&cell=1&cell=petersen"))()
    assert "accord-table" in texts(chosen)
    assert "/?model=averaging&amp;network=petersen&amp;traitors=1&amp;replicate=1" in texts(chosen)


@pytest.mark.heavy
def test_filters_and_runs_show_the_names_of_levels(rendered: Rendered, folder: Path) -> None:
    sweep("averaging", traitors=named({"Nobody": 0, "Two": 2}), max_steps=2, out=folder)
    every = rendered(ResultsPage("?results&cell=2"))()
    assert [box.texts for box in every if isinstance(getattr(box, "value", None), list)] == [
        ["Nobody", "Two"]
    ]
    assert "1 run with number of traitors = Two" in texts(every)
    assert "<td>Two</td>" in texts(every)


@pytest.mark.heavy
def test_graphs_are_described_by_their_names(rendered: Rendered, folder: Path) -> None:
    graphs = named({"Line": [(0, 1), (1, 2)], "Star": [(0, 1), (0, 2)]})
    sweep("averaging", network=graphs, max_steps=2, out=folder)
    shown = texts(rendered(ResultsPage("?results"))())
    assert "Line: 3 nodes, 2 edges" in shown
    assert "Star: 3 nodes, 2 edges" in shown


def test_mutual_exclusion_is_offered_only_for_locks() -> None:
    assert "exclusive" in outcomes(sweep("locks", max_steps=2))
    assert "exclusive" not in outcomes(sweep("price-ledger", max_steps=2))


@pytest.mark.heavy
def test_the_networks_of_the_user_are_described(rendered: Rendered, folder: Path) -> None:
    sweep("averaging", {"network": [[("a", "b"), ("b", "c"), ("c", "b")]]}, out=folder)
    assert "given: 3 nodes, 2 edges, 1 parallel edge merged" in texts(rendered(ResultsPage("?results"))())


@pytest.mark.heavy
def test_the_page_names_what_is_held_fixed_and_what_is_combined(rendered: Rendered, folder: Path) -> None:
    factors = {"network": ["petersen", "ring(n=5)"], "traitors": [0, 1], "rule": ["linear", "median"]}
    sweep("averaging", {**factors, "max_steps": 2}, out=folder)
    assert "All cells have runs with update rule = Linear." in texts(rendered(ResultsPage("?results"))())
    both = texts(rendered(ResultsPage("?results&keep.rule=linear&keep.rule=median"))())
    assert "Each cell combines runs with different levels of update rule." in both


def test_an_invalid_address_is_reported_on_the_page(rendered: Rendered, folder: Path) -> None:
    filled(folder)
    assert "unknown factor in this sweep" in alerts(rendered(ResultsPage("?results&rows=<script>"))())


@pytest.mark.heavy
def test_figures_are_drawn_when_they_are_asked_for(rendered: Rendered, folder: Path) -> None:
    filled(folder)
    page = rendered(ResultsPage("?results&figure=message-cost"))
    wait_until(lambda: "does not fit these runs" in alerts(page()))
    assert "Message cost does not fit these runs" in alerts(page())


def test_without_a_results_folder_the_page_explains_how_to_set_one(rendered: Rendered) -> None:
    assert SITE.results is None
    assert "accord watch --results FOLDER" in alerts(rendered(ResultsPage("?results"))())


def _nothing(folder: Path) -> None:
    pass


def _file(folder: Path) -> None:
    folder.write_text("")


def _empty(folder: Path) -> None:
    folder.mkdir()


def _half_a_manifest(folder: Path) -> None:
    filled(folder)
    whole = (folder / "manifest.json").read_bytes()
    (folder / "manifest.json").write_bytes(whole[: len(whole) // 2])


def _another_format(folder: Path) -> None:
    filled(folder)
    manifest = json.loads((folder / "manifest.json").read_text())
    (folder / "manifest.json").write_text(json.dumps(manifest | {"format": 99}))


def _cut_shard(folder: Path) -> None:
    filled(folder)
    (shard,) = folder.glob("runs-*.parquet")
    shard.write_bytes(shard.read_bytes()[:100])


def _strange_shard(folder: Path) -> None:
    filled(folder)
    (shard,) = folder.glob("runs-*.parquet")
    pd.DataFrame({"run": ["x"], "status": [3]}).to_parquet(shard)


def _another_sweep_s_shard(folder: Path) -> None:
    filled(folder)
    other = folder.with_name("other")
    sweep("averaging", {"network": "petersen"}, replicates=50, out=other)
    (shard,) = folder.glob("runs-*.parquet")
    shard.write_bytes((other / shard.name).read_bytes())
    (folder / "checksums.txt").unlink()  # which would show that the file has changed


@pytest.mark.parametrize(
    ("harm", "told"),
    [
        (_nothing, "holds no results"),
        (_file, "cannot be read"),
        (_empty, "holds no results"),
        (_half_a_manifest, "manifest.json cannot be read"),
        (_another_format, "has format 99, and this version of accord reads"),
        (_cut_shard, "is damaged; accord resume"),
        (_strange_shard, "is damaged; accord resume"),
        (_another_sweep_s_shard, "belongs to another sweep"),
    ],
)
def test_an_unreadable_folder_is_reported(
    rendered: Rendered, folder: Path, harm: Callable[[Path], None], told: str
) -> None:
    harm(folder)
    message = alerts(rendered(ResultsPage("?results"))())
    assert told in message
    assert "Traceback" not in message


@pytest.mark.parametrize("model", ["no-longer-there", "gone.py:Model", "os:System"])
def test_results_of_an_unknown_model_are_shown_without_links_to_runs(
    rendered: Rendered, folder: Path, model: str
) -> None:
    filled(folder)
    manifest = json.loads((folder / "manifest.json").read_text())
    manifest["plan"]["model"] = model
    (folder / "manifest.json").write_text(json.dumps(manifest))
    every = rendered(ResultsPage("?results&cell=1&cell=petersen"))()
    assert not alerts(every)
    assert f"{model}, which this site does not have" in texts(every)


@pytest.mark.heavy
def test_results_of_other_versions_are_shown_with_a_warning(rendered: Rendered, folder: Path) -> None:
    filled(folder)
    manifest = json.loads((folder / "manifest.json").read_text())
    manifest["sessions"][0]["versions"]["numpy"] = "0.1"
    (folder / "manifest.json").write_text(json.dumps(manifest))
    every = rendered(ResultsPage("?results"))()
    assert "These runs were computed with numpy 0.1, but this page uses numpy" in alerts(every)
    assert [each for each in every if hasattr(each, "option")]


@pytest.mark.heavy
def test_an_unfinished_sweep_can_be_reloaded(rendered: Rendered, folder: Path) -> None:
    filled(folder)
    kept = {shard: shard.read_bytes() for shard in folder.glob("*.parquet")}
    for shard in kept:
        shard.unlink()
    page = rendered(ResultsPage("?results"))
    assert "No run has finished yet" in alerts(page())
    assert "8 missing" in texts(page())
    for shard, content in kept.items():
        shard.write_bytes(content)
    (button,) = (each for each in page() if isinstance(each, vw.Btn) and "Reload" in str(each.children))
    button.click()
    assert "8 ok" in texts(page())
    assert [each for each in page() if hasattr(each, "option")]


def test_a_sweep_is_read_while_it_is_being_written(folder: Path) -> None:
    def run() -> None:
        sweep("averaging", {"network": "petersen", "traitors": [0, 1]}, replicates=40, out=folder)

    writer = threading.Thread(target=run)
    writer.start()
    seen = []
    while writer.is_alive():
        opened = results_page._open_results(folder)
        if isinstance(opened, str):
            assert "holds no results" in opened
        else:
            seen.append(len(opened.runs))
    writer.join()
    last = results_page._open_results(folder)
    assert not isinstance(last, str)
    assert len(last.runs) == 80
    assert seen == sorted(seen)


@pytest.mark.heavy
def test_the_page_says_that_a_headline_is_missing(
    rendered: Rendered, folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    filled(folder)
    monkeypatch.setattr("accord.models.Averaging.headlines", ("newer", "steps"))
    every = rendered(ResultsPage("?results"))()
    assert "These runs lack the result newer" in alerts(every)
    assert [each.name for each in every if hasattr(each, "option")] == ["Time to convergence (steps)"]


@pytest.mark.heavy
def test_a_map_of_means_over_different_runs_has_a_caution(rendered: Rendered, folder: Path) -> None:
    sweep("negotiation", domain="trade", deadline=[5, 40], replicates=10, seed=1, out=folder)
    every = rendered(ResultsPage("?results&shown=issue_price"))()
    assert "cover only the runs with a deal (20 % to 50 %" in alerts(every)
    assert "omit runs without a deal" in texts(every)
    for address in ("?results&shown=total_gain", "?results&shown=issue_price&keep.deadline=5"):
        assert "selection" not in alerts(rendered(ResultsPage(address))())
