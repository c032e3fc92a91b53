"""Treaties: how often they are ratified, who proposed, and who lied."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import Result, sweep
from accord.analysis.subjects.treaties import ratified, treaties
from pandas import DataFrame


def predicted(prediction: Any, **run: Any) -> Any:
    """Return what a prediction says about a run, given as it stands in a frame."""
    return prediction.of(DataFrame([run])).iloc[0]


TREATY: dict[str, object] = {
    "model": "treaty",
    "protocol": "ratification(quorum=two-thirds)",
    "domain": "random(parties=10, issues=1, reservation=0.25)",
    "draft": "selfish",
    "conduct": "silent",
    "traitors": 2,
    "nodes": 10,
    "needed": 7,
    "traitor_nodes": "4 7",
}


@pytest.mark.parametrize(
    ("settings", "share"),
    [
        ({"traitors": 0, "traitor_nodes": ""}, 0.7296591),  # 1 + Bin(9, 0.7) >= 7
        ({}, 0.3294173),  # 1 + Bin(7, 0.7) >= 7
        ({"conduct": "forging"}, 0.8739640),  # 3 + Bin(7, 0.7) >= 7
        ({"conduct": "colluding"}, 0.7296591),
        ({"domain": "random(parties=10, issues=1)"}, 1),
    ],
)
def test_the_share_of_treaties_ratified(settings: dict[str, object], share: float) -> None:
    assert predicted(ratified, **{**TREATY, **settings}) == pytest.approx(share, abs=1e-7)


@pytest.mark.parametrize(
    "settings",
    [
        {"draft": "passable"},
        {"conduct": "random"},
        {"traitor_nodes": "0 1"},
        {"protocol": "bracha"},
        {"needed": 0},
        {"domain": "random(parties=10, issues=2)"},
        {"domain": "random(parties=2, issues=1, reservation=[0.1, 0.2])"},
        {"domain": "pie"},
        {"domain": "their own"},
    ],
)
def test_no_share_of_treaties_where_theory_is_silent(settings: dict[str, object]) -> None:
    assert np.isnan(predicted(ratified, **{**TREATY, **settings}))


def test_the_table_names_proposers_and_liars(ratifications: Result) -> None:
    runs = treaties(ratifications.runs)
    assert set(runs["nodes"]) == {4}
    lying = runs[runs["traitors"] > 0]
    told = {(row.placement, row.conduct): (row.proposer, row.liars) for row in lying.itertuples()}
    assert told == {
        ("first", "silent"): ("traitor", "Silent traitors, one of whom proposes"),
        ("first", "colluding"): ("traitor", "Colluding traitors, one of whom proposes"),
        ("first(after=1)", "silent"): ("honest", "Silent traitors, honest proposer"),
        ("first(after=1)", "colluding"): ("honest", "Colluding traitors, honest proposer"),
    }
    assert set(runs.loc[runs["traitors"] == 0, "proposer"]) == {"honest"}


def test_a_run_that_failed_is_told_by_others_like_it(ratifications: Result) -> None:
    whole = treaties(ratifications.runs)
    runs = ratifications.runs.copy()
    lost = runs["replicate"] == 0
    runs.loc[lost, ["needed", "nodes", "traitor_nodes", "proposer"]] = None
    pd.testing.assert_frame_equal(
        treaties(runs)[["nodes", "needed", "proposer", "liars"]],
        whole[["nodes", "needed", "proposer", "liars"]],
        check_dtype=False,
    )
    runs[["needed", "nodes", "traitor_nodes", "proposer"]] = None
    assert set(treaties(runs)["needed"]) == {0}


def test_earlier_versions_have_only_the_node_ids_of_the_traitors(ratifications: Result) -> None:
    runs = ratifications.runs
    earlier = treaties(runs.drop(columns="proposer"))
    assert [*earlier["proposer"]] == [*treaties(runs)["proposer"]]


def test_a_lying_proposer_with_a_name_is_recognised() -> None:
    names = [(one, other) for one in "ABCD" for other in "ABCD" if one < other]
    settings = {"network": [names], "traitors": 1, "placement": ["first", "first(after=1)"]}
    runs = sweep("treaty", settings).runs
    assert [*runs["traitor_nodes"]] == ["A", "B"]
    assert [*treaties(runs)["proposer"]] == ["traitor", "honest"]
