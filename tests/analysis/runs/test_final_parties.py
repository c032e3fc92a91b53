"""The plain frame of parties describes the end of each run, unless trajectories were recorded."""

import accord
import mesa
import pytest

TRADE = {"domain": "trade(value=80, cost=30)", "deadline": [9, 20]}


class Herd(mesa.Model):
    """Two agents, whose model collects data up to the step `last`. In the step `death`, they are removed."""

    def __init__(self, last=9, death=9, rng=None):
        super().__init__(rng=rng)
        self.last, self.death, self.year = last, death, 0
        mesa.Agent.create_agents(self, 2)
        reporters = {"age": lambda _: self.year, "pedigree": lambda _: None if self.year else "wild"}
        self.datacollector = mesa.DataCollector(agent_reporters=reporters)
        self.datacollector.collect(self)

    def step(self):
        self.year += 1
        if self.year == self.death:
            self.agents.do("remove")
        if self.year <= self.last:
            self.datacollector.collect(self)


@pytest.mark.parametrize("table", ["parties", "agents"])
def test_each_run_has_its_own_last_step(table):
    result = accord.sweep("negotiation", TRADE, record="parties")
    frame = result.to_pandas(table)
    assert frame["step"].tolist() == result.runs["steps"].repeat(2).tolist()
    assert frame.groupby("deadline")["gain"].mean().tolist() == [25, 25]
    assert frame.index.tolist() == [0, 1, 2, 3]
    assert result.parties["gain"].mean() == 12.5  # it still has step 0


@pytest.mark.parametrize("record", [["trajectories"], ["parties", "trajectories"]])
def test_trajectories_keep_all_steps(record):
    result = accord.sweep(Herd, max_steps=3, record=record)
    assert result.to_pandas("agents")["age"].tolist() == [0, 0, 1, 1, 2, 2, 3, 3]


@pytest.mark.filterwarnings("ignore:Herd stopped collecting data")
def test_a_mesa_model_has_the_last_data_that_it_collected():
    result = accord.sweep(Herd, last=[0, 2, 9], max_steps=5, record="parties")
    assert result.to_pandas("agents")["age"].tolist() == [0, 0, 2, 2, 5, 5]


def test_initial_agents_do_not_stand_in_for_a_population_that_died_out():
    result = accord.sweep(Herd, death=[2, 9], max_steps=5, record="parties")
    assert result.to_pandas("agents")[["death", "age"]].to_numpy().tolist() == [[9, 5], [9, 5]]
    assert result.select(death=2).to_pandas("agents").empty


@pytest.mark.filterwarnings("ignore:Herd stopped collecting data")
def test_a_selection_has_the_columns_of_the_sweep():
    result = accord.sweep(Herd, last=[2, 9], max_steps=5, record="parties")
    assert "pedigree" not in result.to_pandas("agents")
    assert [*result.select(last=2).to_pandas("agents")] == [*result.to_pandas("agents")]
