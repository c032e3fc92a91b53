"""A DataRecorder is stored like a DataCollector, up to the end of the run."""

import accord
import mesa
import pytest
from accord.models.mesa_model import MesaModel
from mesa.experimental import data_collection
from mesa.experimental.data_collection import DatasetConfig, TableDataSet


class Saver(mesa.Agent):
    def __init__(self, model, rate):
        super().__init__(model)
        self.rate = rate
        self.wealth = 0


class Bank(mesa.Model):
    def __init__(self, kind="DataRecorder", interval=1, end=None, rng=None):
        super().__init__(rng=rng)
        Saver.create_agents(self, 2, [1, 4])
        self.total = 0
        self.recorder = getattr(data_collection, kind)(self)
        config = DatasetConfig(interval=interval, end_time=end)
        self.data_registry.track_model(self, "bank", "total").record(self.recorder, config)
        self.data_registry.track_agents(self.agents, "savers", "wealth").record(self.recorder, config)

    def step(self):
        for saver in self.agents:
            saver.wealth += saver.rate
            self.total += saver.rate


@pytest.mark.parametrize("kind", ["DataRecorder", "JSONDataRecorder", "SQLDataRecorder"])
def test_the_data_of_model_and_agents_are_stored(kind):
    result = accord.sweep(Bank, kind=kind, max_steps=3, record=("steps", "parties"))
    assert result.runs[["total", "wealth"]].iloc[0].tolist() == [15, 7.5]
    assert result.steps[["step", "total"]].to_numpy().tolist() == [[0, 0], [1, 5], [2, 10], [3, 15]]
    rows = result.parties[["step", "party", "wealth"]].to_numpy().tolist()
    assert rows == [[0, 1, 0], [0, 2, 0], [3, 1, 3], [3, 2, 12]]
    assert not result.cautions
    assert MesaModel.of(Bank).note_on(["steps"]) == ""


@pytest.mark.parametrize(("end", "steps"), [(None, [0, 2, 4, 5]), (3, [0, 2])])
def test_the_end_of_the_run_counts_unless_the_recording_has_ended(end, steps):
    frame = accord.sweep(Bank, {"interval": 2, "end": [end]}, max_steps=5).steps.dropna(subset="total")
    assert dict(zip(frame["step"], frame["total"], strict=True)) == {step: 5 * step for step in steps}


def test_the_recorder_gets_no_data_from_accord():
    run = MesaModel.of(Bank)(max_steps=2, rng=1).run()
    assert run.outcome()["total"] == 10
    assert run.mesa_model.recorder.get_table_dataframe("bank")["total"].tolist() == [0, 5]


class Branch(Bank):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.cash = {"coins": 0}
        self.queue = []
        self.data_registry.track_model(self, "till", ["cash", "queue", "total"]).record(self.recorder)
        self.visits = self.data_registry.create_dataset(TableDataSet, "visits", fields="queue")
        self.visits.record(self.recorder)

    def step(self):
        super().step()
        self.cash["coins"] += 2
        self.queue.append(self.total)
        self.visits.add_row({"queue": self.queue})


def test_values_are_those_of_their_time():
    result = accord.sweep(Branch, max_steps=2, record=("steps", "tables"))
    assert result.steps["cash_coins"].tolist() == [0, 2, 4]
    assert result.steps["queue"].tolist() == [[], [5], [5, 10]]
    assert result.tables["visits"]["queue"].tolist() == [[5], [5, 10]]
    assert result.runs[["bank_total", "till_total"]].iloc[0].tolist() == [10, 10]


class Mover(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        model.places.add_agent(self)
        self.x = 0


class Road(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.recorder = data_collection.DataRecorder(self)
        self.places = self.data_registry.track_agents_numpy(Mover, "places", "x").record(self.recorder)
        Mover.create_agents(self, 2)

    def step(self):
        for mover in self.agents:
            mover.x += mover.unique_id / 4


def test_arrays_of_agents_are_stored():
    parties = accord.sweep(Road, max_steps=2, record="trajectories").parties
    assert parties["party"].tolist() == [1, 2] * 3
    assert parties["x"].tolist() == [0, 0, 0.25, 0.5, 0.5, 1]
