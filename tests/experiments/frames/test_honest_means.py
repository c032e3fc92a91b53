"""A society's means of agent reporters without the traitors."""

import mesa
import pytest
from accord import Society, sweep
from accord.experiments.frames.honest_means import find_honest_mean, list_honest_means

SETTINGS = {"network": "ring(n=4)", "placement": "first", "conduct": "honest", "max_steps": 2}


class Bank(Society):
    def __init__(self, extra="", honest_rank=0, **settings):
        super().__init__(mesa.Agent, **settings)
        self.days = 0
        reporters = {
            "wealth": lambda agent: self.days * 2**agent.node,
            "intact": lambda agent: not agent.is_traitor,
            "loot": lambda agent: 5 if agent.is_traitor else None,
            "mood": lambda _: "calm",
        }
        if extra:
            reporters[extra] = lambda _: 77
        self.datacollector = mesa.DataCollector(agent_reporters=reporters)

    def step(self):
        self.days += 1
        self.datacollector.collect(self)


class Rumour(Society):
    """Its reporter is a number in some replicates, and a text in others."""

    def __init__(self, **settings):
        super().__init__(mesa.Agent, **settings)
        news = self.random.choice([3, "none"])
        self.datacollector = mesa.DataCollector(agent_reporters={"news": lambda _: news})

    def step(self):
        self.datacollector.collect(self)


def test_the_runs_and_the_steps_end_with_the_honest_means():
    result = sweep(Bank, SETTINGS, traitors=[0, 1])
    runs = result.runs
    added = ["honest_wealth", "honest_intact", "honest_loot"]
    assert [*runs.columns[-3:]] == [*result.steps.columns[-3:]] == list_honest_means(runs) == added
    assert {*added} <= result.columns["runs"].keys() & result.columns["steps"].keys()
    assert runs[["wealth", "intact"]].to_numpy().tolist() == [[7.5, 1], [7.5, 0.75]]
    assert runs["honest_wealth"].tolist() == pytest.approx([7.5, 28 / 3])
    assert runs["honest_intact"].tolist() == [1, 1]
    assert runs["honest_loot"].isna().all()

    steps = result.select(traitors=1).steps_with(["honest_wealth"])
    assert [*steps.columns] == ["run", "step", "honest_wealth"]
    assert steps["honest_wealth"].fillna(-1).tolist() == pytest.approx([-1, 14 / 3, 28 / 3])


def test_a_reporter_of_the_user_keeps_its_name_in_all_runs():
    result = sweep(Bank, SETTINGS, traitors=1, extra=["honest_wealth", ""])
    assert result.runs["honest_wealth"].fillna(-1).tolist() == [77, -1]
    assert find_honest_mean(result.runs, "wealth") is None
    assert find_honest_mean(result.runs, "intact") == "honest_intact"


@pytest.mark.parametrize("reporter", ["gain", "due", "change", "rank"])
def test_the_names_of_accord_and_of_parameters_stay_free(reporter):
    result = sweep(Bank, SETTINGS, traitors=1, extra=reporter)
    assert f"honest_{reporter}" not in {*list_honest_means(result.runs), *result.steps}


def test_a_reporter_can_be_a_number_in_only_some_runs():
    result = sweep(Rumour, max_steps=1, replicates=6, seed=1)
    expected = result.runs["news"].fillna(-1).tolist()
    assert {*expected} == {3, -1}
    assert result.runs["honest_news"].fillna(-1).tolist() == expected
    assert result.steps.query("step == 1")["honest_news"].fillna(-1).tolist() == expected
