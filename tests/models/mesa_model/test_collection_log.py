"""The log keeps the values and the times of collections, and changes nothing that a Mesa model can read."""

import pickle

import accord
import cloudpickle
import mesa
import pytest
from accord.models.mesa_model import MesaModel


def wrap_stock(agent):
    return (agent.model.stock,)


class Store(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.stock = [1]
        mesa.Agent(self)
        self.notes = mesa.DataCollector(agent_reporters={"stock": wrap_stock}, tables={"sales": ["stock"]})
        self.step()

    def step(self):
        self.notes.collect(self)
        self.notes.add_table_row("sales", row={"stock": self.stock})
        self.stock.append(2)


class Shop(Store):
    def __init__(self, rng=None):
        super().__init__(rng)
        self.schedule_event(self.add_agent, after=0.5)

    def add_agent(self):
        mesa.Agent(self)
        self.notes.collect(self)


def test_a_run_edits_no_collector():
    model = MesaModel.of(Shop)(max_steps=2, record=("trajectories", "tables"), rng=1).run().mesa_model
    assert vars(model.notes).keys() == vars(mesa.DataCollector()).keys()
    assert {*map(type, model.notes._agent_records.values())} == {list}
    assert model.notes.get_agent_vars_dataframe()["stock"].iloc[0][0] is model.stock
    assert model.notes.tables["sales"]["stock"][0] is model.stock


def test_a_pickled_run_keeps_its_copies_and_the_edits_of_its_tables():
    run = MesaModel.of(Store)(max_steps=1, record=("parties", "tables"), rng=1).run()
    run = pickle.loads(cloudpickle.dumps(run))
    run.mesa_model.notes.tables["sales"]["stock"][1] = [7]
    record = run.recorded()
    assert record.parties["stock"].tolist() == [[[1]], [[1, 2]]]
    assert record.frames["tables"]["columns"].tolist() == ['{"stock": [[1], [7]]}']


class Trimming(mesa.Model):
    def __init__(self, drops="oldest", rng=None):
        super().__init__(rng=rng)
        self.drops = drops
        self.datacollector = mesa.DataCollector({"work": lambda model: 10 * model.time})

    def step(self):
        self.datacollector.collect(self)
        values = self.datacollector.model_vars["work"]
        if self.drops == "oldest":
            del values[:-2]
        elif self.time % 2 == 0:
            values.pop()


@pytest.mark.parametrize(("drops", "steps"), [("oldest", [4, 5]), ("newest", [1, 3, 5])])
def test_values_keep_their_steps_if_the_model_deletes_others(drops, steps):
    frame = accord.sweep(Trimming, {"drops": drops}, max_steps=5).steps.dropna(subset="work")
    assert dict(zip(frame["step"], frame["work"], strict=True)) == {step: 10 * step for step in steps}
