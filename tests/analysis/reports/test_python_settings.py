"""Settings that were made in Python keep their assumptions, or the report says that these are unknown."""

import networkx as nx
import pandas as pd
import pytest
from accord import models, sweep
from accord.analysis.reports.assumptions import describe_assumptions, does_f_follow_traitors
from accord.analysis.reports.choices import read_stored_choices

from ...latex_texts import read_comments, read_note

PEOPLE = pd.DataFrame({"name": list("ABCD"), "x": [0.1, None, 0.5, 0.9]})
UNKNOWN = "Assumptions: unknown, because a setting cannot be rebuilt from the results."


class OwnAveraging(models.Averaging):
    pass


def draw_complete(seed):
    return nx.complete_graph(7)


def draw_sparse(seed):
    return nx.gnm_random_graph(10, 25, seed=seed)


def sweep_people(table, model="averaging"):
    factors = {"parties.missing": "drop", "initial": "attribute(name=x)"}
    return sweep(model, factors, parties=table, replicates=2, seed=1)


def test_a_data_frame_with_a_dotted_setting_has_the_assumptions_of_a_file(tmp_path):
    PEOPLE.to_csv(tmp_path / "people.csv", index=False)
    from_frame = sweep_people(PEOPLE)
    expected = describe_assumptions(sweep_people(tmp_path / "people.csv").runs)
    assert describe_assumptions(from_frame.runs) == expected
    assert "Assumptions: rule=linear" in str(from_frame.summary())
    assert "Assumptions: rule=linear" in read_comments(from_frame.latex())
    assert "updates follow the linear rule" in read_note(from_frame.latex()).lower()


def test_the_folder_of_an_own_model_stores_the_assumptions_of_a_graph():
    result = sweep(OwnAveraging, network=nx.lollipop_graph(4, 7), max_steps=2)
    assert "11 nodes and 13 links" in read_stored_choices(result, brief=False)[0]


@pytest.mark.parametrize("model", ["averaging", "generals", "market"])
@pytest.mark.parametrize("others", [[], ["ring(n=10)"]])
def test_a_function_has_the_assumptions_of_a_built_in_random_network(model, others):
    own, built_in = (
        sweep(model, network=[network, *others], replicates=1, seed=1)
        for network in (draw_sparse, "gnm(n=10, m=25)")
    )
    expected = [
        text.replace("`network=gnm(n=10, m=25)`, ", "") for text in describe_assumptions(built_in.runs)
    ]
    assert describe_assumptions(own.runs) == expected
    assert "unknown" not in str(own.summary()) + own.latex()


def test_a_setting_that_cannot_be_rebuilt_makes_the_assumptions_unknown(monkeypatch):
    result = sweep("averaging", network=draw_complete, replicates=2, seed=1)
    monkeypatch.setattr("accord.analysis.runs.points.read_partial_scenario", lambda *_: (None, []))
    assert UNKNOWN in str(result.summary())
    assert UNKNOWN in result.latex()


def test_the_assumptions_of_the_other_settings_remain():
    runs = sweep("averaging", network=["star(n=20)", "ring"], max_steps=2).runs
    runs["network"] = runs["network"].astype(str).replace("star(n=20)", "lost-topology")
    assert describe_assumptions(runs) == [
        "Assumptions: `rule=linear`.",
        "The assumptions are unknown where a setting cannot be rebuilt from the results.",
    ]


def test_tolerance_calls_a_number_safe_only_if_f_does_not_follow_the_traitors():
    factors = {"rule": ["w-msr", "w-msr(f=1)"], "traitors": range(3), "conduct": "extreme", "max_steps": 30}
    limits = sweep("averaging", factors, network=draw_complete, replicates=1, seed=1).tolerance()
    assert limits["safe"].tolist() == [pd.NA, 1]
    assert "Assumptions: " in str(limits)
    assert "unknown" not in str(limits)


@pytest.mark.parametrize(
    ("model", "cells", "follows"),
    [
        (models.Averaging, {}, False),
        (models.Averaging, {"rule": "trimmed-mean"}, True),
        (models.Averaging, {"rule": "w-msr", "rule.f": 2}, False),
        (models.Averaging, {"rule": "w-msr", "rule.f": None}, True),
        (models.Generals, {}, True),
        (models.Generals, {"f": 1}, False),
        (models.Servers, {"f": "traitors"}, True),
    ],
)
def test_without_a_scenario_the_cells_show_whether_f_is_fixed(model, cells, follows):
    name = model.__name__.lower()
    runs = pd.DataFrame({"model": name, "network": "function(lambda)", "traitors": [0, 1], **cells})
    assert does_f_follow_traitors(model, runs) is follows
