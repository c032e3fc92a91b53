"""The reporters of agents are results of a sweep."""

from pathlib import Path
from typing import Any

import accord
import matplotlib.pyplot as plt
import mesa
import pytest
from accord.__main__ import main
from accord.analysis.runs.reporter_names import find_reporters


class Saver(accord.Negotiator):
    reporters = ("wealth", "is_rich", "messages", "mood")
    fixed_steps = True

    def __init__(self, model: Any, wage: int = 1) -> None:
        super().__init__(model)
        self.wage, self.wealth, self.is_rich, self.messages, self.mood = wage, self.node, False, 7, "calm"

    def step(self) -> None:
        self.opinion = max(self.heard.values())
        self.wealth += self.wage
        self.is_rich = self.wealth > 8


class Thief(accord.Traitor):
    reporters = ("wealth", "loot")
    wealth, loot = 1000, 5

    def step(self) -> None:
        self.opinion = 9.0


FACTORS = {"network": "complete(n=4)", "traitors": 1, "placement": "given(nodes=[0])", "max_steps": 3}
FACTORS |= {"rule": Saver, "rule.wage": [1, 2], "conduct": Thief}


@pytest.fixture(scope="module")
def result(tmp_path_factory: pytest.TempPathFactory) -> accord.Result:
    return accord.sweep("averaging", FACTORS, record=["trajectories"], out=tmp_path_factory.mktemp("savers"))


def test_a_summary_has_the_last_mean_of_the_honest_parties(result: accord.Result) -> None:
    table = result.summary("wealth", "is_rich", "messages_reported", "loot")
    assert table["wealth"].tolist() == [5, 8]
    assert table["is_rich"].tolist() == pytest.approx([0, 1 / 3])
    assert table["messages_reported"].tolist() == [7, 7]
    assert table["loot"].tolist() == [5, 5]
    assert result.summary("wealth", against={"rule.wage": 1})["wealth"].tolist() == [3]
    assert find_reporters(result) == {name: name for name in ("wealth", "is_rich", "loot")} | {
        "messages_reported": "messages"
    }


def test_a_plot_has_the_means_by_setting_and_over_time(result: accord.Result) -> None:
    by_wage: Any = result.plot("wealth")
    over_time: Any = result.select(**{"rule.wage": 2}).plot("wealth", x="step")
    plt.close("all")
    assert by_wage.data["wealth"].tolist() == [5, 8]
    assert over_time.data["wealth"].tolist() == [2, 4, 6, 8]


@pytest.mark.heavy
def test_the_shell_reports_a_reporter(result: accord.Result, tmp_path: Path) -> None:
    with pytest.raises(SystemExit) as end:
        main(["plot", str(result.folder), "--measure", "wealth", "--out", str(tmp_path)])
    assert not end.value.code
    assert "Wealth" in (tmp_path / "report.md").read_text(encoding="utf-8")


def test_a_reporter_without_numbers_gets_advice(result: accord.Result) -> None:
    for show in (result.summary, result.plot):
        with pytest.raises(accord.InputError, match="the reporter mood is not a number"):
            show("mood")


def test_the_means_do_not_depend_on_the_record(result: accord.Result) -> None:
    names = ["wealth", "is_rich", "messages_reported", "loot"]
    runs = accord.sweep("averaging", FACTORS, record=()).runs
    assert runs[names].to_numpy().tolist() == [[5, 0, 7, 5], [8, 1 / 3, 7, 5]]
    assert runs[names].equals(result.runs[names])


class Voter(accord.agents.Server):
    reporters = ("square", "key")
    key = 10**400

    def step(self) -> None:
        self.square = self.node**2
        self.decide(0)


def test_generals_have_the_means_and_warn_of_a_missing_reporter(monkeypatch: pytest.MonkeyPatch) -> None:
    factors = {"protocol": Voter, "network": "complete(n=4)", "traitors": 0}
    assert accord.sweep("generals", factors, record=()).runs["square"].tolist() == [3.5]
    monkeypatch.setattr(Voter, "reporters", ("cube",))
    with pytest.warns(accord.agents.SettingWarning, match="Voter reports cube, but lacks it"):
        assert accord.sweep("generals", factors, record=()).runs["status"].tolist() == ["ok"]


class Unlucky(Voter):
    reporters = ("ratio", "square")
    ratio = property(lambda self: 1 / self.node)


def test_a_reporter_that_raises_costs_only_its_own_mean() -> None:
    factors = {"protocol": Unlucky, "network": "complete(n=4)", "traitors": 0}
    with pytest.warns(accord.agents.SettingWarning, match="ratio has no mean .* ZeroDivisionError"):
        runs = accord.sweep("generals", factors, record=()).runs
    assert (runs["status"][0], runs["square"][0], runs["ratio"].isna().all()) == ("ok", 3.5, True)


class Herd(mesa.Model):
    def __init__(self, deaths: int = 1, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.deaths = deaths
        for _ in range(3):
            mesa.Agent(self)
        squares = dict.fromkeys(("size", "age"), lambda agent: agent.unique_id**2)
        self.datacollector = mesa.DataCollector({"size": lambda model: len(model.agents)}, squares)
        self.datacollector.collect(self)

    def step(self) -> None:
        for agent in list(self.agents)[: self.deaths]:
            agent.remove()
        self.datacollector.collect(self)


@pytest.mark.parametrize("record", [(), ("parties",), ("deals",)])
def test_a_mesa_model_has_the_means_of_its_last_agents(record: tuple[str, ...]) -> None:
    result = accord.sweep(Herd, {"deaths": [1, 3], "max_steps": 1}, record=record)
    assert result.runs[["size", "size_reported", "age"]].fillna(-1).to_numpy().tolist() == [
        [2, 6.5, 6.5],
        [0, -1, -1],
    ]
    assert [*find_reporters(result)] == (["size_reported", "age"] if "parties" in record else [])


def test_a_reporter_that_an_earlier_version_did_not_record_gets_advice() -> None:
    result = accord.sweep("averaging", FACTORS)
    del result.manifest["revision"]
    for show in (result.summary, result.plot):
        with pytest.raises(accord.InputError, match="repeat the sweep in another folder"):
            show("savings")
