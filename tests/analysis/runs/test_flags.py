"""In plain frames, flags select rows, and outcomes are the responses of regressions."""

import accord
import mesa
import pandas as pd
import pytest
from accord.analysis.runs import flags
from accord.experiments.frames.columns import schema
from accord.models import models
from scipy.stats import linregress


class Insurer(accord.Society):
    """Its reporters have the names of an outcome of parties and of a flag of runs."""

    def __init__(self, **settings):
        super().__init__(mesa.Agent, **settings)
        agents = {"member": lambda agent: agent.node == 1}
        self.datacollector = mesa.DataCollector(
            {"covered": lambda _: True}, agents, tables={"nodes": ["paid"]}
        )

    def step(self):
        self.datacollector.add_table_row("nodes", {"paid": True})
        self.datacollector.collect(self)


def test_each_truth_value_of_the_catalogue_has_been_classified():
    found = {"runs": set(), "steps": set(), "parties": set()}
    for name in models:
        for frame, columns in schema(models[name]).items():
            truths = {name for name, column in columns.items() if column.dtype.startswith("bool")}
            found.setdefault(frame, set()).update(truths)

    outcomes_of_runs = {"double_spent", "live", "quorum_lost", "safe", "solved_for_rest", "untied_live"}
    assert found.pop("runs") == outcomes_of_runs | flags._FLAGS_OF_RUNS
    party_columns = [item for model in models.values() for item in model.party_outcomes.items()]
    outcomes_of_parties = {name for name, column in party_columns if column.is_outcome}
    assert outcomes_of_parties == {"approves", "attacks", "banned", "decided", "finished", "member", "vote"}
    assert found.pop("parties") == {"buys", "traitor", "witness"} | outcomes_of_parties
    assert set().union(*found.values()) == {"bans", "counted", "true"}


@pytest.mark.parametrize("table", ["parties", "agents", "nodes"])
def test_flags_of_parties_select_their_rows(table):
    result = accord.sweep(
        "market", traitors=3, conduct="bluff", placement="given(nodes=[2, 5, 17])", record="parties"
    )
    frame = result.to_pandas(table)
    assert frame.query("is_traitor" if table == "nodes" else "traitor")["party"].tolist() == [2, 5, 17]
    assert frame.query("buys")["party"].tolist() == result.parties.query("buys")["party"].tolist()
    assert frame["banned"].dtype == "int64"


def test_flags_of_settings_select_their_rows():
    frame = accord.sweep("generals", protocol="bracha", f=1, traitors=[2, 0, 1]).to_pandas()
    assert frame["covered"].dtype == bool
    assert frame.query("covered")["traitors"].tolist() == [0, 1]
    assert accord.sweep("market", escrow=[True, False], periods=1).to_pandas().query("~escrow")[
        "run"
    ].tolist() == [1]


def test_a_run_without_a_flag_is_in_neither_group():
    result = accord.sweep("generals", protocol="bracha", f=1, traitors=[2, 0, 1])
    runs = result.runs
    runs.loc[1, "covered"] = pd.NA  # as after a failure
    result.runs = runs
    frame = result.to_pandas()
    assert frame.query("covered")["traitors"].tolist() == [1]
    assert frame.query("not covered")["traitors"].tolist() == [2]


def test_a_regression_of_an_outcome_has_the_right_sign():
    """A formula of statsmodels codes a boolean response as categories, and fits the first one, which is False."""
    attack = {
        "protocol": "bracha",
        "network": "complete(n=5)",
        "f": 1,
        "traitors": [0, 1, 3],
        "conduct": "silent",
        "placement": "last",
    }
    frame = accord.sweep("generals", attack).to_pandas()
    assert frame[["succeeded", "agreement_held"]].select_dtypes("number").shape == (3, 2)
    assert frame["succeeded"].tolist() == [1, 1, 0]
    assert linregress(frame["traitors"], frame["succeeded"]).slope == pytest.approx(-5 / 14)


def test_an_outcome_that_is_stored_as_a_boolean_is_a_number():
    result = accord.sweep("chain", max_steps=5)
    assert result.runs["double_spent"].dtype == "boolean"
    assert pd.api.types.is_any_real_numeric_dtype(result.to_pandas()["double_spent"])


def test_reporters_of_agents_are_flags_and_those_of_the_model_are_outcomes():
    result = accord.sweep(Insurer, network="path(n=3)", max_steps=1, record=["steps", "parties", "tables"])
    parties = result.to_pandas("parties")
    assert parties.query("member")["party"].tolist() == [1]
    for table, name in (("runs", "covered"), ("steps", "covered"), ("nodes", "paid")):
        assert pd.api.types.is_any_real_numeric_dtype(result.to_pandas(table)[name])
