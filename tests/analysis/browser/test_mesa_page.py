"""Models of accord in the form that Mesa's own page expects."""

from typing import Any

import ipyvuetify as vw
import pytest
import solara
from accord import Society
from accord.analysis.browser import for_solara_viz
from accord.models import Averaging, Generals, Swarm
from accord.models.catalogue import models
from matplotlib.figure import Figure
from mesa.visualization import Slider, SolaraViz, draw_space
from mesa.visualization.components import AgentPortrayalStyle


def expect_deprecation() -> Any:
    return pytest.warns(FutureWarning, match=r"draw_space\(\) is deprecated")


@pytest.mark.parametrize("name", models)
def test_every_model_has_steps_reporters_and_a_space(name: str) -> None:
    shown = for_solara_viz(models[name](rng=0))
    for _ in range(2):
        shown.step()
    assert shown.steps == shown.accord_model.clock == (1 if name == "legislature" else 2)
    assert len(shown.datacollector.get_model_vars_dataframe()) == len(shown.step_columns()["step"]) - 1
    seated = [] if shown.grid is None else [cell.agents for cell in shown.grid.all_cells]
    parties = list(shown.agents)
    assert [party for [party] in seated] == parties[: len(seated)]


def test_a_new_model_keeps_all_parameters_without_a_control() -> None:
    shown = for_solara_viz(Averaging(network="petersen", rule="median", traitors=1, rng=1))
    again = type(shown)(traitors=2, rng=0)  # as Mesa's page creates it
    assert str(again.accord_model.scenario.network) == "petersen"
    assert str(again.accord_model.scenario.rule) == "median"
    assert again.accord_model.scenario.traitors == 2
    assert again.opinions.tolist() == Averaging(network="petersen", rng=0).opinions.tolist()


def test_mesa_draws_a_directed_network() -> None:
    shown = for_solara_viz(models["deadlock"](rng=0))
    assert shown.network.to_networkx().is_directed()
    axes = Figure().add_subplot()
    with expect_deprecation():
        draw_space(shown.grid, lambda party: AgentPortrayalStyle(), ax=axes)
    assert len(axes.collections[0].get_offsets()) == shown.network.n


def test_a_run_that_is_over_makes_no_step() -> None:
    shown = for_solara_viz(Averaging(max_steps=1, rng=1))
    shown.step()
    assert not shown.running
    shown.step()
    assert shown.accord_model.clock == 1


def test_parties_that_turn_into_traitors_are_in_the_space() -> None:
    shown = for_solara_viz(Generals(network="complete(n=7)", traitors=2, conduct="adaptive", rng=1))
    while shown.running:
        shown.step()
    assert [party for cell in shown.grid.all_cells for party in cell.agents] == list(shown.agents)
    assert len([party for party in shown.agents if type(party).__name__ == "Traitor"]) == 2


def test_robots_are_at_their_positions() -> None:
    shown = for_solara_viz(Swarm(robots=5, rng=1))
    shown.step()
    assert [list(party.pos) for party in shown.space.agents] == shown.positions.tolist()


def test_plots_show_each_value_at_its_step() -> None:
    shown = for_solara_viz(Averaging(rng=1))
    assert shown.datacollector.get_model_vars_dataframe().empty
    shown.step()
    shown.step()
    drawn = shown.datacollector.get_model_vars_dataframe()["disagreement"]
    assert drawn.to_dict() == {step: shown.step_columns()["disagreement"][step] for step in (1, 2)}


def test_reset_keeps_the_seed_unless_a_control_sets_it() -> None:
    shown = for_solara_viz(Averaging(replicate=2, record=("trajectories",)))
    again = type(shown)()
    assert (again.opinions.tolist(), again.record) == (shown.opinions.tolist(), shown.record)
    assert type(shown)(rng=5).seed.number == type(shown)(seed="5").seed.number == 5


@pytest.mark.parametrize("kind", [Society, Averaging, models["price-ledger"]])
def test_mesa_draws_the_agent_of_each_node_without_a_wrapper(kind: type) -> None:
    model = kind(network="ring(n=6)", rng=1)
    drawn: list[object] = []
    with expect_deprecation():
        draw_space(
            model.grid, lambda agent: drawn.append(agent) or AgentPortrayalStyle(), ax=Figure().subplots()
        )
    assert drawn == list(model.agents)[:6]


@pytest.mark.parametrize("name", ["price-ledger", "generals"])
def test_mesa_steps_and_resets_a_model_without_a_wrapper(name: str) -> None:
    model = solara.reactive(models[name](traitors=0, rng=1))
    controls = {"traitors": Slider("Traitors", 1, 0, 1, 1), "rng": 3}
    page = SolaraViz(model, components=[lambda _: solara.Text("shown")], model_params=controls)
    _, shown = solara.render(solara.AppLayout(children=[page]), handle_error=False)
    for button, step in (("Step", 1), ("Reset", 0), ("Step", 1)):
        shown.find(vw.Btn, children=[button]).widget.click()
        assert model.value.clock == step
    shown.close()
    assert (model.value.scenario.traitors, model.value.seed.number) == (1, 3)
    assert model.value.scenario  # it is false only to Mesa's page


def test_the_page_continues_at_the_time_of_its_model():
    model = Averaging(rng=1)
    model.run_for(3)
    shown = for_solara_viz(model)
    shown.step()
    assert (model.clock, shown.steps, shown.time) == (4, 4, 4)


def test_mesa_shows_the_error_of_a_step(monkeypatch: pytest.MonkeyPatch) -> None:
    model = for_solara_viz(Averaging(rng=1))
    page = SolaraViz(model, components=[lambda _: solara.Text("shown")])
    _, shown = solara.render(solara.AppLayout(children=[page]), handle_error=False)
    monkeypatch.setattr(model, "step", lambda: 1 / 0)
    shown.find(vw.Btn, children=["Step"]).widget.click()
    assert "division by zero" in str(shown.find(vw.Alert).widget.children)
    shown.close()
