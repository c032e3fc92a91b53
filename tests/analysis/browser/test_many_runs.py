"""The part of the page that compares many runs: suggested levels, errors, and the map."""

import json
from collections.abc import Callable
from threading import Event, Thread
from typing import Any

import ipyvuetify as vw
import pytest
import solara
from accord.analysis.browser.address import Address
from accord.analysis.browser.controls import controls
from accord.analysis.browser.many_runs import ManyRuns
from accord.analysis.browser.playback import Playback
from accord.analysis.browser.scenes import scenes_of
from accord.analysis.browser.small_sweep import SmallSweep
from accord.analysis.browser.suggested_levels import suggest_levels
from accord.experiments.designs.levels import read_levels
from accord.models.catalogue import models

from ...waiting import wait_until


@pytest.mark.parametrize("name", ["averaging", "chain", "legislature", "swarm"])
def test_suggested_levels_are_valid(name: str) -> None:
    playback = Playback(models[name], scenes_of(name)[0].side.address)
    for each in controls(playback.scenario):
        if each.kind in ("whole", "number") or each.path in ("rule", "conduct", "attack"):
            SmallSweep(playback, {each.path: suggest_levels(each, playback.scenario)}, 1)


def test_a_click_computes_the_map(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["averaging"], Address("averaging", {"network": "petersen", "max_steps": "5"}))

    @solara.component
    def Page() -> None:
        sweep, set_sweep = solara.use_state(None)
        ManyRuns(playback, sweep, set_sweep)

    every = rendered(Page())
    next(each for each in every() if isinstance(each, vw.Btn) and "Run" in each.children).click()
    wait_until(lambda: any("All runs are finished." in getattr(widget, "children", ()) for widget in every()))
    (chart,) = (each for each in every() if hasattr(each, "option"))
    assert chart.name == "Distance from the initial honest mean"
    assert [point["value"][0] for point in json.loads(chart.option)["series"][0]["data"]] == [0, 1, 2, 4]


@pytest.mark.parametrize(("traitors", "levels"), [(1, "0,1,2,3,4"), (8, "0,2,4,6,8"), (15, "0,4,8,11,15")])
def test_the_levels_of_traitors_start_at_zero(traitors: int, levels: str) -> None:
    scenario = models["market"].Scenario(traitors=traitors, conduct="breach")
    (control,) = (control for control in controls(scenario) if control.path == "traitors")
    assert suggest_levels(control, scenario) == levels


@pytest.mark.parametrize(
    ("nodes", "traitors", "levels"), [(12, 2, "0,1,2,3,6,9"), (7, 2, "0,1,2,3,4"), (12, 8, "0,2,4,6,8")]
)
def test_a_negotiation_gets_the_traitors_of_its_buttons_if_they_fit(
    nodes: int, traitors: int, levels: str
) -> None:
    scenario = models["negotiation"].Scenario(network=f"wheel(n={nodes})", traitors=traitors, conduct="bluff")
    (control,) = (control for control in controls(scenario) if control.path == "traitors")
    assert suggest_levels(control, scenario) == levels


def test_a_price_ledger_gets_the_traitors_of_its_buttons() -> None:
    scenario = models["price-ledger"].Scenario(network="grid(rows=6, columns=6)", traitors=6)
    (control,) = (control for control in controls(scenario) if control.path == "traitors")
    assert suggest_levels(control, scenario) == "0,1,3,6,9,12,18"


def test_run_reads_what_was_typed_while_another_thread_draws_the_page(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["averaging"], Address("averaging", {"network": "petersen"}))
    frame, sweeps = solara.reactive(0), list[SmallSweep]()
    is_drawing, has_clicked = Event(), Event()

    @solara.component
    def SlowChart() -> None:
        if frame.value:
            is_drawing.set()
            has_clicked.wait()

    widgets = rendered(solara.Div(children=[ManyRuns(playback, None, sweeps.append), SlowChart()]))()
    fields = {widget.label: widget for widget in widgets if isinstance(widget, vw.TextField)}
    (button,) = (widget for widget in widgets if isinstance(widget, vw.Btn))
    player = Thread(target=frame.set, args=[1], daemon=True)
    player.start()
    wait_until(is_drawing.is_set)
    fields["Levels of the columns"].fire_event("finished", {"detail": "0,2"})
    fields["Runs for each cell"].fire_event("finished", {"detail": "3"})
    button.click()
    has_clicked.set()
    player.join()
    assert "traitors=0,2 --replicates 3 " in sweeps[0].command


def test_a_second_setting_keeps_the_field_of_the_runs(rendered: Callable[..., Any]) -> None:
    widgets = rendered(ManyRuns(Playback(models["averaging"], Address("averaging")), None, print))

    def find(label: str) -> Any:
        return next(widget for widget in widgets() if getattr(widget, "label", "") == label)

    field = find("Runs for each cell")
    find("Rows").vue_event_chosen("network")
    assert isinstance(find("Levels of the rows"), vw.Textarea)
    assert find("Runs for each cell") is field


def test_the_levels_of_a_chart_have_the_words_of_the_figures() -> None:
    playback = Playback(models["market"], Address("market"))
    sweep = SmallSweep(playback, {"escrow": "true,false", "mix_side": "both,buyers"}, 1)
    chart = sweep.option("efficiency")
    assert (chart["xAxis"]["data"], chart["yAxis"]["data"]) == (["Yes", "No"], ["Both", "Buyers"])


def suggest_networks(model: str, network: str) -> str:
    scenario = models[model].Scenario(network=network)
    (control,) = (control for control in controls(scenario) if control.path == "network")
    return suggest_levels(control, scenario)


@pytest.mark.parametrize(("network", "nodes"), [("grid(rows=5, columns=7)", 35), ("karate", 34)])
def test_suggested_networks_have_the_present_size(network: str, nodes: int) -> None:
    without_buttons = f"{network},watts-strogatz(n={nodes}),barabasi-albert(n={nodes})"
    assert suggest_networks("vectors", network) == without_buttons
    levels = read_levels(suggest_networks("price-ledger", network))
    assert [models["price-ledger"](network=level, rng=1).network.n for level in levels] == [nodes] * 4


def test_a_map_has_the_networks_of_the_buttons_with_their_names() -> None:
    kind = models["price-ledger"]
    varied = {"traitors": "6", "network": suggest_networks("price-ledger", "grid(rows=6, columns=6)")}
    sweep = SmallSweep(Playback(kind, scenes_of("price-ledger")[0].side.address), varied, 1)
    list(sweep.compute())
    links = [Playback(kind, sweep.runs((0, row))[0].address).model.network.m for row in range(5)]
    assert links == [72, 60, 72, 72, 68]

    chart = sweep.option("true_share")
    assert chart["yAxis"]["data"] == ["Circulant", "Grid", "Torus", "Watts-Strogatz", "Barabási-Albert"]
    assert (chart["visualMap"]["min"], chart["visualMap"]["max"]) == (0, 1)
    assert chart["visualMap"]["hoverLink"] is False  # or else the bar would say "1" for the cell with 0.647
    assert chart["series"][0]["data"][1]["label"] == {"formatter": "0.647", "color": "#000000"}


def test_a_new_size_drops_the_compared_networks_but_keeps_other_levels() -> None:
    small, large = (
        Playback(models["averaging"], Address("averaging", {"network": f"ring(n={n})"})) for n in (8, 30)
    )
    varied = {"traitors": "0,3", "network": suggest_networks("averaging", "ring(n=8)")}
    sweep = SmallSweep(small, varied, 1)
    assert sweep.select_fitting_levels(small) == varied
    assert sweep.select_fitting_levels(large) == {"traitors": "0,3"}
    assert not sweep.fits(large)


def test_the_progress_names_the_number_of_all_runs(rendered: Callable[..., Any]) -> None:
    playback = Playback(models["averaging"], Address("averaging"))
    sweep = SmallSweep(playback, {"traitors": "0,1,2"}, 50)
    was_read = Event()
    sweep.compute = lambda: iter(was_read.wait, True)
    texts = [getattr(widget, "children", ()) for widget in rendered(ManyRuns(playback, sweep, print))()]
    was_read.set()
    assert ["0 of 150 runs"] in texts


def test_the_panel_stays_open_over_an_error(rendered: Callable[..., Any]) -> None:
    def refuse(sweep: SmallSweep | None) -> None:
        if sweep:
            raise ValueError("refused")

    widgets = rendered(ManyRuns(Playback(models["averaging"], Address("averaging")), None, refuse))
    next(widget for widget in widgets() if isinstance(widget, vw.Btn) and "Run" in widget.children).click()
    assert any(isinstance(widget, vw.Alert) for widget in widgets())
    (panel,) = (widget for widget in widgets() if getattr(widget, "tag", "") == "details")
    assert panel.attributes["open"]


@pytest.mark.parametrize(
    ("model", "path"),
    [
        ("market", "traitors"),
        ("market", "institution"),
        ("negotiation", "traitors"),
        ("negotiation", "procedure"),
    ],
)
def test_the_comparisons_of_an_opening_scene_have_deals_and_no_warning(model: str, path: str) -> None:
    playback = Playback(models[model], scenes_of(model)[0].side.address)
    (control,) = (control for control in controls(playback.scenario) if control.path == path)
    sweep = SmallSweep(playback, {path: suggest_levels(control, playback.scenario)}, 1)
    list(sweep.compute())
    assert sweep.warnings == []
    gains = dict(point["value"] for point in sweep.option("honest_gain")["series"][0]["data"])
    if (model, path) == ("market", "traitors"):  # eight thieves take more than the honest traders gain
        assert gains.pop(8) == pytest.approx(-71.49, abs=0.01)
    assert all(gain > 0 for gain in gains.values())


@pytest.mark.parametrize("rows", [{}, {"periods": "10"}])
def test_a_mean_has_only_the_digits_that_its_interval_supports(rows: dict[str, str]) -> None:
    playback = Playback(
        models["market"], Address("market", scenes_of("market")[0].side.address.settings, seed=89)
    )
    sweep = SmallSweep(playback, {"traitors": "4", **rows}, 10)
    list(sweep.compute())
    (item,) = sweep.option("honest_gain")["series"][0]["data"]
    assert item["value"][-1] == pytest.approx(29.63, abs=0.01)
    assert item["label"]["formatter"] == "30"
    assert item["name"].endswith("30, the mean of 10 runs (95 % interval 10 to 49)")
