"""The data of Mesa models: both frames number the same moments, whenever a model collects data."""

from typing import Any

import mesa
import pytest
from accord.experiments import Result, sweep
from accord.models.mesa_model import MesaModel
from accord.models.mesa_model.collected import Collected
from mesa.experimental import devs


class Walker(mesa.Agent):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, model: Any) -> None:
        super().__init__(model)
        self.height = 0


class Sleeper(mesa.Agent):  # type: ignore[misc]
    dreams = 7


class Climb(mesa.Model):  # type: ignore[misc]
    """Two agents that climb together, and a third one. The height of the model is always that of the agents."""

    def __init__(self, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.height = 0
        Walker.create_agents(self, 2)
        self.notes = self.collector()
        self.notes.collect(self)

    def collector(self) -> Any:
        return mesa.DataCollector({"height": "height"}, {"own": "height"})

    def climb(self, by: int = 1) -> None:
        self.height += by
        for each in self.agents_by_type[Walker]:
            each.height += by

    def step(self) -> None:
        self.climb()
        self.notes.collect(self)


def of(kind: Any, steps: int = 4) -> Result:
    """Return the result of a run in which both frames agree on the height of the agents at each moment."""
    result = sweep(kind, {"max_steps": steps}, record=("steps", "trajectories"))
    assert result.counts == {"ok": 1}, result.runs["error"][0]
    assert not result.parties.duplicated(["run", "step", "party"]).any()
    both = result.parties.merge(result.steps, on=["run", "step"], validate="many_to_one")
    assert len(both) == len(result.parties) > 0
    walkers = both.dropna(subset="own")
    assert (walkers["own"] == walkers["height"]).all()
    if "time_x" in both:
        assert (both["time_x"] == both["time_y"]).all()
    return result


class EachHalfStep(Climb):
    def __init__(self, simulator: devs.DEVSimulator, interval: float = 0.5) -> None:
        super().__init__()
        self.simulator, self.interval = simulator, interval
        simulator.setup(self)
        simulator.schedule_event_relative(self.move, interval)

    def move(self) -> None:
        self.climb()
        self.notes.collect(self)
        self.simulator.schedule_event_relative(self.move, self.interval)


@pytest.mark.parametrize(("interval", "times"), [(0.5, [0, 0.5, 1, 1.5, 2]), (0.75, [0, 0.75, 1.5])])
def test_data_between_two_steps_has_moments_of_its_own(interval: float, times: list[float]) -> None:
    class Moving(EachHalfStep):
        def __init__(self, simulator: devs.DEVSimulator) -> None:
            super().__init__(simulator, interval)

    result = of(Moving, steps=2)
    assert [*result.steps["step"]] == [*range(len(times))]
    assert [*result.steps["time"]] == times
    assert result.steps["height"].tolist() == [*range(int(2 / interval) + 1)]
    assert result.runs["steps"].tolist() == [2]


def test_rounding_makes_no_moments() -> None:
    # ten times 0.1 is not exactly 1
    class Moving(EachHalfStep):
        def __init__(self, simulator: devs.DEVSimulator) -> None:
            super().__init__(simulator, 0.1)

    result = of(Moving, steps=1)
    assert [*result.steps["time"]] == pytest.approx([each / 10 for each in range(11)])
    assert [*result.steps["height"]] == [*range(11)]


class EachSecondStep(Climb):
    def step(self) -> None:
        self.climb()
        if self.height % 2 == 0:
            self.notes.collect(self)


class TwiceInAStep(Climb):
    def step(self) -> None:
        for _ in range(2):
            self.climb()
            self.notes.collect(self)


class NotAtTheStart(Climb):
    def __init__(self, rng: Any = None) -> None:
        super().__init__(rng)
        self.notes = self.collector()


@pytest.mark.parametrize(
    ("kind", "heights"),
    [
        (Climb, [0, 1, 2, 3, 4]),
        (EachSecondStep, [0, None, 2, None, 4]),
        (TwiceInAStep, [0, 2, 4, 6, 8]),
        (NotAtTheStart, [None, 1, 2, 3, 4]),
    ],
)
def test_the_column_step_has_the_number_of_the_step(kind: Any, heights: list[int | None]) -> None:
    result = of(kind)
    assert [*result.steps["step"]] == [0, 1, 2, 3, 4]
    found = result.steps["height"]
    assert [None if each != each else each for each in found] == heights
    assert [*result.parties["step"].unique()] == [step for step in range(5) if heights[step] is not None]
    assert result.runs["height"].tolist() == heights[-1:]


def test_parties_are_those_of_the_first_and_the_last_moment() -> None:
    parties = sweep(EachSecondStep, {"max_steps": 5}, record="parties").parties
    assert [*zip(parties["step"], parties["own"], strict=True)] == [(0, 0), (0, 0), (4, 4), (4, 4)]


def test_agents_of_each_type_have_their_own_reporters() -> None:
    class Mixed(Climb):
        def collector(self) -> Any:
            Sleeper(self)
            kinds = {
                Walker: {"own": "height", "id": "unique_id"},
                Sleeper: {"dreams": "dreams", "id": "unique_id"},
                mesa.Agent: {"id": "unique_id"},  # Mesa finds no agents for a base class
            }
            return mesa.DataCollector({"height": "height"}, agenttype_reporters=kinds)

    parties = of(Mixed, steps=1).parties
    assert [*parties["id"]] == [*parties["party"]] == [1, 2, 3] * 2
    assert parties["own"].fillna(-1).tolist() == [0, 0, -1, 1, 1, -1]
    assert parties["dreams"].fillna(-1).tolist() == [-1, -1, 7] * 2


def test_data_that_the_model_discards_does_not_count() -> None:
    class Warm(Climb):
        def step(self) -> None:
            super().step()
            if self.height == 2:
                self.notes = self.collector()

    assert of(Warm).steps["height"].fillna(-1).tolist() == [-1, -1, -1, 3, 4]


def test_reporters_keep_their_names() -> None:
    class Named(Climb):
        def collector(self) -> Any:
            model = {"height": "height", "time": lambda model: 7, "step": "height"}
            return mesa.DataCollector(model, {"own": "height", "time": lambda agent: 7, "party": "height"})

    result = of(Named, steps=1)
    assert {*result.runs["time"], *result.steps["time"], *result.parties["time"]} == {7}
    assert [*result.steps["step_reported"]] == [0, 1] == [*result.parties["party_reported"].unique()]
    assert [*result.steps["mesa_time"]] == [0, 1] == [*result.parties["mesa_time"].unique()]


def test_the_browser_gets_one_value_for_each_step() -> None:
    model = MesaModel.of(EachHalfStep)(max_steps=3, rng=1).run()
    assert {name: [*each] for name, each in model.step_columns().items()} == {
        "step": [0, 1, 2, 3],
        "height": [0, 2, 4, 6],
    }


def test_an_agent_in_two_groups_of_reporters_counts_once() -> None:
    class Rich(mesa.Agent):
        wealth = 9

    class Poor(mesa.Agent):
        wealth = 3

    model = mesa.Model()
    Rich(model)
    _, traitor = Poor.create_agents(model, 2)
    reporters = {"wealth": "wealth"}
    model.datacollector = mesa.DataCollector(agent_reporters=reporters, agenttype_reporters={Rich: reporters})
    model.datacollector.collect(model)
    means = Collected(model, ()).means_by_moment(["wealth"], without=[traitor.unique_id])
    assert means["wealth"].tolist() == [6]
