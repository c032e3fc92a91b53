"""The tiles with the first headline of a run, and with the gains of a society."""

import accord
import pytest
from accord.analysis.browser.costs import list_cost_tiles
from accord.analysis.browser.scenes import scenes_of
from accord.models.catalogue import models


def list_titles_and_values(model: object) -> list[tuple[str, str]]:
    return [(tile.title, tile.value) for tile in list_cost_tiles(model)]


@pytest.mark.parametrize(
    ("name", "title", "values"),
    [
        ("price-ledger", "Share of true prices", ["65 %", "100 %"]),
        ("generals", "Succeeded within the limit", ["No", "Yes"]),
        ("servers", "Share of commands served", ["50 %", "100 %"]),
    ],
)
def test_the_first_headline_appears_at_the_end(name: str, title: str, values: list[str]) -> None:
    scene = scenes_of(name)[0]
    for side, value in zip((scene.side, scene.counterpart), values, strict=True):
        model = models[name](side.run.scenario(models[name]), rng=side.run.seed)
        assert list_titles_and_values(model) == []
        assert list_titles_and_values(model.run()) == [(title, value)]


def test_a_stubborn_traitor_costs_its_distance_from_the_honest_mean() -> None:
    traitor = {"traitors": 1, "placement": "last", "conduct": "stubborn(value=2)"}
    model = models["averaging"](network="complete(n=3)", initial="ramp", **traitor, rng=1).run()
    assert list_titles_and_values(model) == [("Distance from the initial honest mean", "1.75")]
    assert list_cost_tiles(model)[0].column == "final_error"


class Tolls(accord.Society):
    def step(self) -> None:
        for agent in self.at:
            agent.gain += 7 if agent.is_traitor else -2


def test_a_society_shows_its_own_gains() -> None:
    model = accord.sweep(
        Tolls, {"traitors": 1, "conduct": "honest"}, max_steps=2, replicates=1, seed=1
    ).replay(0)
    assert list_titles_and_values(model) == [("Gain per honest agent", "-4"), ("Gain per traitor", "14")]


def test_a_forked_ledger_has_served_nothing() -> None:
    settings = {"network": "complete(n=7)", "protocol": "pbft", "conduct": "colluding", "commands": 2}
    model = models["servers"](traitors=3, placement="first", rng=1, **settings).run()
    assert model.outcome()["answered"] == 4
    assert list_titles_and_values(model) == [("Share of commands served", "0 %")]
