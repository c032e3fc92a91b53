"""Runs told in full, and made again."""

import pandas as pd
import pytest
from accord import Result, sweep
from accord.analysis.measures import measures
from accord.analysis.runs.object_texts import merge_object_texts
from accord.analysis.runs.rebuilding import rebuild_model
from accord.analysis.runs.scenarios import described, join_run_settings
from accord.analysis.runs.selections import select_honest_runs, select_typical_runs
from accord.analysis.runs.setting_columns import find_model_class, list_settings
from accord.analysis.runs.sizes import count_parties
from accord.analysis.runs.spelling import spell_out_texts
from accord.analysis.runs.stored_fields import UNKNOWN, read_field_values
from accord.core.errors import InputError
from accord.models import Servers
from accord.models.catalogue import models


def test_described_adds_defaults_and_writes_parameters_into_their_part() -> None:
    runs = pd.DataFrame(
        {"model": "averaging", "network": ["ring", "ring"], "network.n": [8, 12], "steps": [1, 2]},
        index=[5, 3],
    )
    told = described(runs)
    assert told.index.tolist() == [5, 3]
    assert told["network"].tolist() == ["ring(n=8)", "ring(n=12)"]
    assert told.loc[3, ["rule", "traitors", "weights", "steps"]].tolist() == ["linear", 0, "metropolis", 2]
    assert described(pd.DataFrame({"model": ["averaging"], "steps": [1]}))["network"].tolist() == ["karate"]


def test_merged_only_writes_parameters_into_their_part() -> None:
    columns = {"rule": "linear", "network.n": [8, 12, 12], "steps": 1}
    runs = pd.DataFrame({"model": "averaging", "network": "ring", **columns}, index=[5, 3, 4])
    told = merge_object_texts(runs)
    assert told["network"].tolist() == ["ring(n=8)", "ring(n=12)", "ring(n=12)"]
    pd.testing.assert_frame_equal(told.drop(columns="network"), runs.drop(columns="network"))
    pd.testing.assert_frame_equal(merge_object_texts(told), told)
    pd.testing.assert_frame_equal(merge_object_texts(runs, ["rule"]), runs)
    default = merge_object_texts(pd.DataFrame({"model": "generals", "protocol.deliver": [2, None]}))
    assert default["protocol"].tolist() == ["bracha(deliver=2)", "bracha"]
    unknown = pd.DataFrame({"model": "averaging", "rule": ["my-rule"], "rule.f": [1]})
    assert merge_object_texts(unknown)["rule"].tolist() == ["my-rule"]
    assert "rule" not in merge_object_texts(unknown.drop(columns="rule")).columns  # the default rule has no f


def test_described_keeps_what_it_cannot_read() -> None:
    told = described(pd.DataFrame({"model": "averaging", "rule": ["my-rule(x=2)"], "traitors": [1]}))
    assert told[["rule", "traitors", "network"]].iloc[0].tolist() == ["my-rule(x=2)", 1, "karate"]
    assert read_field_values(told, "rule") == [UNKNOWN]
    assert read_field_values(told, "traitors") == [1]


def test_steps_beside_their_runs(result: Result) -> None:
    runs = result.runs[result.runs["run"] < 3]
    steps = join_run_settings(result, "steps", runs)
    assert len(steps) == (runs["steps"] + 1).sum()
    assert {"disagreement", "network", "weights", "seed", "replicate"} <= set(steps.columns)
    assert "final_mean" not in steps.columns


def test_without_traitors_each_run_is_there_once(result: Result) -> None:
    runs = select_honest_runs(described(result.runs))
    assert len(runs) == 2 * 3 * 3  # networks, rules, replicates; of two placements one
    assert set(runs["placement"]) == {"random"}


def test_typical_runs_have_few_numbers_of_traitors(result: Result) -> None:
    runs = pd.concat([result.runs.assign(traitors=count) for count in (3, 0, 5, 2)], ignore_index=True)
    chosen = select_typical_runs(runs)
    assert set(chosen["traitors"]) == {0, 2, 5}
    assert set(chosen["replicate"]) == {0}
    assert set(select_typical_runs(result.runs[result.runs["traitors"] == 0])["traitors"]) == {0}


# Runs of messages


def test_the_model_is_the_one_that_made_the_runs() -> None:
    columns = {"rule": ["linear"], "traitors": [1], "disagreement": [0.5]}
    assert find_model_class(pd.DataFrame(columns)) is None
    assert find_model_class(pd.DataFrame({"model": "generals", **columns})).__name__ == "Generals"
    assert find_model_class(pd.DataFrame({"model": "absent.py:Absent", **columns})) is None
    with pytest.raises(InputError, match=r"several models \(averaging, generals\); select one model"):
        find_model_class(pd.DataFrame({"model": ["averaging", "generals"]}))


def test_a_frame_without_its_model_stays_as_it_is() -> None:
    runs = pd.DataFrame({"network": ["ring"], "steps": [1]})
    pd.testing.assert_frame_equal(described(runs), runs)


def test_a_varied_parameter_is_printed_also_at_its_default() -> None:
    channel = "exponential(mean=5.0) + loss(p=0.3)"
    texts = [channel, f"{channel} + stabilisation", f"{channel} + stabilisation(at=0.5)", "my-own(x=1)"]
    assert list(spell_out_texts(models["generals"], "channel", texts).values()) == [
        "exponential(mean=5.0) + loss(p=0.3)",
        "exponential(mean=5.0) + loss(p=0.3) + stabilisation(at=30.0)",
        "exponential(mean=5.0) + loss(p=0.3) + stabilisation(at=0.5)",
        "my-own(x=1)",
    ]
    assert spell_out_texts(models["generals"], "protocol", ["bracha", "bracha(deliver=1)"]) == {
        "bracha": "bracha",
        "bracha(deliver=1)": "bracha(deliver=1)",
    }
    assert spell_out_texts(models["generals"], "traitors", [1, 2]) == {1: 1, 2: 2}


def test_described_runs_of_messages(agreements: Result) -> None:
    told = described(agreements.runs)
    assert told["scheduler"].tolist() == ["earliest"] * len(told)
    assert "rule" not in told.columns
    assert set(told["conduct"]) == {"forging"}


def test_an_outcome_with_the_name_of_a_setting_is_no_setting() -> None:
    runs = sweep("servers", {"network": "complete(n=7)", "commands": 1}, replicates=2, record=()).runs
    runs.loc[1, ["status", "f"]] = "failed", None
    told = described(runs)
    assert told["f"].tolist() == [2, 2]  # as in the other replicate
    assert "f" not in list_settings(Servers, told.columns)
    assert rebuild_model(told.iloc[0].to_dict()).scenario.f is None


def test_failed_runs_have_as_many_parties_as_others_on_their_network() -> None:
    runs = pd.DataFrame({"network": ["a", "a", "b"], "nodes": [None, 4, None]})
    assert count_parties(runs).tolist() == [4, 4, 0]


def test_a_column_that_only_the_model_knows_is_named(result: Result) -> None:
    some = ["status", "network", "agreement", "validity"]
    with pytest.raises(InputError, match=r"needs the column 'rule'.*; keep the column `model`"):
        measures["tolerance"](result.runs[some])
    with pytest.raises(InputError, match=r"needs the column 'traitors'.*; import absent\.py:Absent first"):
        measures["conservation"](result.runs.drop(columns="traitors").assign(model="absent.py:Absent"))


def test_honest_runs_count_once_if_a_parameter_of_the_conduct_varies() -> None:
    factors = {"traitors": [0, 1], "conduct": "bluff", "conduct.share": [0.1, 0.2, 0.4]}
    runs = described(sweep("negotiation", factors, replicates=2).runs)
    assert select_honest_runs(runs)["replicate"].tolist() == [0, 1]
