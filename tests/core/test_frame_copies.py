"""Editing a frame that a result or an answer has returned changes nothing else."""

import dataclasses
import pickle
from importlib import import_module

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.measures import measures
from accord.core.frame_copies import ReturnsFrameCopies


class Shop(mesa.Model):
    def __init__(self, price=1, rng=None):
        super().__init__(rng=rng)
        self.price = price
        self.datacollector = mesa.DataCollector({"income": "price"}, tables={"sales": ["amount"]})
        self.datacollector.add_table_row("sales", {"amount": price})
        self.datacollector.collect(self)

    def step(self):
        self.datacollector.collect(self)


def ruin(frame):
    """Edit the values, the columns, the rows and the notes of a frame in place."""
    numbers = frame.select_dtypes("float").columns
    frame.loc[:, numbers] = -7.0
    frame["mine"] = 1
    del frame[frame.columns[0]]
    frame.index += 1
    frame.columns = frame.columns.str.upper()
    frame.attrs.clear()


FRAMES = {
    "runs": lambda result: result.runs,
    "steps": lambda result: result.steps,
    "parties": lambda result: result.parties,
    "deals": lambda result: result.deals,
    "settings": lambda result: result.settings,
    "some steps": lambda result: result.steps_with(["efficiency"]),
    "selected runs": lambda result: result.select(traitors=[0, 2]).runs,
    "selected steps": lambda result: result.select(traitors=[0, 2]).steps,
    "tidy": lambda result: result.tidy(),
    "plain runs": lambda result: result.to_pandas(),
    "plain steps": lambda result: result.to_pandas("steps", carry=False),
    "summary": lambda result: result.summary(),
    "measure": lambda result: measures["market"].of(result),
}


@pytest.fixture(scope="module")
def market():
    record = ("steps", "parties", "deals")
    return accord.sweep("market", traitors=[0, 2], conduct="breach", periods=2, replicates=2, record=record)


def test_no_edit_reaches_a_result(market):
    before = {name: read(market).to_csv() for name, read in FRAMES.items()}
    summary = str(market.summary())
    for read in FRAMES.values():
        ruin(read(market))
    assert {name: read(market).to_csv() for name, read in FRAMES.items()} == before
    assert str(market.summary()) == summary


def test_the_tables_of_a_mesa_model_are_copies():
    result = accord.sweep(Shop, price=[2, 5], max_steps=1, record=("steps", "tables"))
    ruin(result.tables["sales"])
    result.tables.clear()
    assert result.tables["sales"]["amount"].tolist() == [2, 5]


def test_a_pickle_has_no_edits(market):
    ruin(market.runs)
    assert pickle.loads(pickle.dumps(market)).runs["run"].tolist() == [0, 1, 2, 3]


def test_the_frames_and_series_of_an_answer_are_copies():
    @dataclasses.dataclass(frozen=True)
    class Answer(ReturnsFrameCopies):
        table: pd.DataFrame
        best: pd.Series

    answer = Answer(pd.DataFrame({"gain": [0.2, 0.7]}), pd.Series({"gain": 0.7}))
    ruin(answer.table)
    best = answer.best
    best["gain"] = 0.0
    assert answer.table.to_dict("list") == {"gain": [0.2, 0.7]}
    assert answer.best["gain"] == 0.7


@pytest.mark.parametrize(
    "address",
    [
        "attack_answer:Attack",
        "fitting.fit_answer:Fit",
        "fitting.observed:Observed",
        "game.equilibria:Equilibria",
        "incentives:Incentives",
        "sensitivity_report:Sensitivity",
        "threshold_answer:Threshold",
    ],
)
def test_the_answers_of_searches_return_copies(address):
    module, name = address.split(":")
    answer_class = getattr(import_module(f"accord.analysis.questions.{module}"), name)
    assert issubclass(answer_class, ReturnsFrameCopies)
