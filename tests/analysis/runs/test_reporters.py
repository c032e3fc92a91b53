"""The reporters of agents are results of a sweep."""

from pathlib import Path
from typing import Any

import accord
import matplotlib.pyplot as plt
import pytest
from accord.__main__ import main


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
    assert "wealth" not in result.runs


def test_a_plot_has_the_means_by_setting_and_over_time(result: accord.Result) -> None:
    by_wage: Any = result.plot("wealth")
    over_time: Any = result.select(**{"rule.wage": 2}).plot("wealth", x="step")
    plt.close("all")
    assert by_wage.data["wealth"].tolist() == [5, 8]
    assert over_time.data["wealth"].tolist() == [2, 4, 6, 8]


def test_the_shell_reports_a_reporter(result: accord.Result, tmp_path: Path) -> None:
    with pytest.raises(SystemExit) as end:
        main(["plot", str(result.folder), "--measure", "wealth", "--out", str(tmp_path)])
    assert not end.value.code
    assert "Wealth" in (tmp_path / "report.md").read_text(encoding="utf-8")


def test_a_reporter_without_numbers_gets_advice(result: accord.Result) -> None:
    for show in (result.summary, result.plot):
        with pytest.raises(accord.InputError, match="the reporter mood is no number"):
            show("mood")


def test_a_reporter_that_was_not_recorded_gets_advice() -> None:
    result = accord.sweep("averaging", FACTORS)
    for show in (result.summary, result.plot):
        with pytest.raises(accord.InputError, match=r'record=\["parties"\]'):
            show("wealth")
