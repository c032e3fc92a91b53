"""The titles of the results and factors of the core models, and of users' own names."""

import json
import re
import subprocess
import sys

import mesa
import pandas as pd
import pytest
from accord import Party, Result, Society, sweep
from accord.analysis.vocabulary.factors import name_factor
from accord.analysis.vocabulary.results import name_result, name_step_result, name_time
from accord.analysis.vocabulary.title import read_title
from accord.core.columns import Column
from accord.models import Market
from accord.models.catalogue import models
from accord.models.society.run import SocietyRun
from pydantic import Field

CORE = ("negotiation", "market", "price-ledger", "generals", "servers", "averaging")
MODELS = {**{name: models[name] for name in CORE}, "society": SocietyRun}
UNITS = {
    "rounds": "rounds",
    "steps": "steps",
    "money": "(monetary units)",
    "%": "(%)",
    "bytes": "(bytes)",
    "commands / round": "(commands per round)",
}


def select_measured(columns):
    return {
        name: column
        for name, column in columns.items()
        if column.dtype not in ("str", "string") and name not in ("model_seed", "step")
    }


def check_titles(titles):
    assert [name for name, title in titles.items() if not title] == []
    assert len(set(titles.values())) == len(titles)
    for title in titles.values():
        assert len(read_title(title).words.split()) <= 6, title
        assert re.match("[A-Z0-9]", title), title
        assert not re.search(r"[_`=.{}\[\]]|\w\(", title), title


@pytest.mark.parametrize("model", MODELS)
def test_each_parameter_has_its_own_short_title(model):
    check_titles({name: field.title for name, field in MODELS[model].Scenario.model_fields.items()})


@pytest.mark.parametrize("frame", ["outcomes", "step_outcomes"])
@pytest.mark.parametrize("model", MODELS)
def test_each_result_has_its_own_short_title_with_its_unit(model, frame):
    columns = select_measured(getattr(MODELS[model], frame))
    check_titles({name: column.title for name, column in columns.items()})
    for column in columns.values():
        assert UNITS.get(column.unit, "") in column.title


@pytest.mark.parametrize(
    ("model", "time", "name", "final", "over_time"),
    [
        ("generals", "Round", "messages", "Number of messages", "Cumulative number of messages"),
        ("market", "Trading period", "trades", "Number of units traded", "Number of units traded per period"),
        ("price-ledger", "Round", "true_share", "Share of true prices", "Share of true prices"),
        (
            "servers",
            "Round",
            "answered",
            "Number of answered commands",
            "Cumulative number of answered commands",
        ),
    ],
)
def test_a_title_over_time_says_whether_the_result_accumulates(model, time, name, final, over_time):
    runs = pd.DataFrame({"model": [model]})
    assert str(name_time(runs)) == time
    assert str(name_result(runs, name)) == final
    assert str(name_step_result(runs, name)) == over_time


def assert_titles(runs, expected, name_column=name_result):
    assert {name: str(name_column(runs, name)) for name in expected} == expected


def test_titles_of_the_results_that_accord_adds_to_a_market():
    runs = sweep("market", traitor_share=[0, 0.2], conduct="breach", periods=1).runs
    expected = {
        "traitors": "Number of traitors",
        "honest_change_buyer": "Change in gain per honest buyer",
        "traitor_change": "Change in gain per traitor",
        "budget_held": "Budget balance held (share of runs)",
        "clearing_step": "Time to the verdict on market clearing (trading periods)",
        "steps": "Duration of a run (trading periods)",
        "seconds": "Computing time per run (seconds)",
    }
    assert_titles(runs, expected)


def test_titles_of_a_negotiation():
    runs = sweep("negotiation", domain="trade", deadline=5).runs
    expected = {
        "round": "Number of rounds before the deal",
        "deals": "Number of deals kept",
        "issue_price": "Agreed price",
        "buyer_gain": "Gain per buyer",
        "termination_step": "Time to termination (rounds)",
    }
    assert_titles(runs, expected)
    violated = runs.assign(termination="violated")
    assert_titles(violated, {"termination_step": "Time to the verdict on termination (rounds)"})


class OwnMarket(Market):
    class Scenario(Market.Scenario):
        periods: int = 1
        tick: float = Field(0.01, description="another meaning")

    outcomes = Market.outcomes | {"surplus": Column("float64", "money", "another meaning")}


def test_a_subclass_keeps_only_the_titles_whose_meaning_it_keeps():
    runs = sweep(OwnMarket, periods=1, tick=0.1).runs
    assert_titles(runs, {"efficiency": "Allocative efficiency", "surplus": "Surplus (monetary units)"})
    assert_titles(runs, {"periods": "Number of trading periods", "tick": "Tick"}, name_factor)


class Plain(mesa.Model):
    def __init__(self, traitors=1, rng=None):
        super().__init__(rng=rng)
        names = ("price", "succeeded", "tokens", "honest_change", "pH")
        self.datacollector = mesa.DataCollector(dict.fromkeys(names, lambda model: 0.5))

    def step(self):
        self.datacollector.collect(self)


def test_reporters_with_built_in_names_keep_their_names():
    runs = sweep(Plain, traitors=[1, 2], max_steps=1).runs
    expected = {
        "price": "Price",
        "succeeded": "Succeeded",
        "tokens": "Tokens",
        "honest_change": "Honest change",
    }
    assert_titles(runs, expected | {"pH": "pH"})
    assert_titles(runs, {"traitors": "Traitors", "max_steps": "Step limit"}, name_factor)


def test_a_reporter_does_not_take_the_title_of_a_total_of_deals():
    runs = pd.DataFrame(columns=["model_seed", "contracts", "price", "lies", "lies_of_deals"])
    expected = {
        "contracts": "Number of deals kept",
        "lies": "Lies",
        "lies_of_deals": "Number of lies in deals",
    }
    assert_titles(runs, expected)


class Farmer(Party):
    wealth = 1.0


class Bank(Farmer):
    pass


class Town(Society):
    def __init__(self, **settings):
        super().__init__(lambda node, data: Farmer if node < 6 else Bank, **settings)
        self.datacollector = mesa.DataCollector(agent_reporters={"wealth": "wealth"})

    def step(self):
        self.datacollector.collect(self)


def test_titles_of_a_society_with_several_classes():
    runs = sweep(Town, traitors=[0, 2], conduct="honest", max_steps=1).runs
    expected = {
        "honest_gain": "Gain per honest agent",
        "honest_gain_Farmer": "Gain per honest Farmer",
        "traitor_change_Bank": "Change in gain per traitorous Bank",
        "honest_wealth": "Wealth (honest agents)",
    }
    assert_titles(runs, expected)


@pytest.mark.heavy
def test_a_model_that_is_not_loaded_has_the_titles_of_its_base(tmp_path):
    (tmp_path / "unloaded.py").write_text("from accord.models import Market\nclass Mine(Market): pass\n")
    program = "import accord, unloaded; accord.sweep(unloaded.Mine, periods=[1, 2], out='out', workers=1)"
    subprocess.run([sys.executable, "-c", program], cwd=tmp_path, check=True)
    runs = Result.open(tmp_path / "out").runs
    assert_titles(runs, {"alpha": "Smith's α (%)", "steps": "Duration of a run (trading periods)"})
    assert_titles(runs, {"periods": "Number of trading periods"}, name_factor)


def test_a_folder_stores_no_titles_of_results_and_resumes_after_a_title_has_changed(tmp_path, monkeypatch):
    first = sweep("market", periods=[1, 2], out=tmp_path / "out")
    assert "Allocative efficiency" not in json.dumps(first.manifest)
    seconds = first.runs["seconds"].tolist()

    efficiency = Market.outcomes["efficiency"]
    retitled = Column(efficiency.dtype, efficiency.unit, efficiency.meaning, title="Another title")
    monkeypatch.setitem(Market.outcomes, "efficiency", retitled)
    assert sweep("market", periods=[1, 2], out=tmp_path / "out").runs["seconds"].tolist() == seconds
