"""Cautions if a latency measures Raft's first election, or a share of commands the work of a dead cluster."""

import re

import accord
import pytest
from accord.analysis.statistics.result_cautions import list_result_cautions

pytestmark = pytest.mark.quick

NAMES = ["latency", "latency_median", "latency_p95", "latency_p99", "latency_max", "messages"]
TAILS = ("latency_p95", "latency_p99", "latency_max")
ELECTING = "raft(initial_election=true)"


def sweep_servers(factors):
    settings = {"protocol": ELECTING, "network": "complete(n=4)", "clients": 1, "commands": 4, **factors}
    return accord.sweep("servers", settings, seed=1, workers=1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("factors", "affected"),
    [
        ({}, TAILS),
        ({"commands": 1}, ("latency_median", *TAILS)),
        ({"commands": 30}, TAILS[1:]),
        ({"commands": 30, "rate": 2}, ("latency_median", *TAILS)),  # 20 commands are sent before the election
        ({"protocol": [ELECTING, "pbft"]}, (*TAILS, "latency")),
        ({"protocol.initial_election": [False, True], "protocol": "raft"}, (*TAILS, "latency")),
        ({"protocol.patience": [10, 20]}, (*TAILS, "latency")),
        ({"reads": [0.2, 0.9]}, TAILS),  # the election shifts both means alike
        ({"warmup": 3}, TAILS),
        ({"warmup": [0, 3]}, (*TAILS, "latency")),
        ({"clients": [1, 8], "rate": 1}, ("latency_median", *TAILS, "latency")),
        ({"warmup": 40}, None),
        ({"warmup": [0, 40]}, None),
        ({"protocol": ["raft", "pbft"]}, None),
    ],
)
def test_the_caution_names_the_results_that_include_the_election(factors, affected):
    cautions = list_result_cautions(sweep_servers(factors), NAMES)
    assert [caution.results for caution in cautions] == ([affected] if affected else [])


@pytest.mark.heavy
def test_the_advised_warmup_removes_the_election_from_the_latency():
    factors = {"protocol.patience": [10, 120]}
    cold = sweep_servers(factors)
    assert cold.runs["latency_max"].max() > 120

    warmup = int(re.search(r"set warmup=(\d+)", " ".join(repr(cold.summary("latency_max")).split()))[1])
    warm = sweep_servers({**factors, "warmup": warmup})
    assert warm.runs["latency_max"].max() < 10
    assert "Caution" not in repr(warm.summary("latency_max"))


@pytest.mark.slow
def test_the_advice_also_moves_a_low_limit_and_timed_faults():
    result = sweep_servers({"max_steps": 60, "traitors": 1, "conduct": "crash(at=5)"})
    (caution,) = list_result_cautions(result, ["latency_max"])
    assert caution.endswith("set warmup=100, and add as much to max_steps and the times of any faults")


def list_quorum_cautions(result):
    return [caution for caution in result.cautions if "quorum_lost" in caution]


@pytest.mark.slow
def test_work_before_the_loss_of_a_quorum_has_a_caution():
    factors = {"network": "complete(n=3)", "traitors": [1, 2], "conduct": "crash(at=15)", "max_steps": 100}
    result = accord.sweep("registers", factors, replicates=2, seed=1, workers=1)
    (caution,) = list_quorum_cautions(result)
    assert caution.startswith("2 of 4 runs served some commands")
    assert result.summary("quorum_lost")["quorum_lost"].tolist() == [0, 1]
    assert list_quorum_cautions(result.select(traitors=1)) == []


@pytest.mark.heavy
def test_a_client_that_never_had_a_quorum_causes_no_caution():
    factors = {"network": "ring(n=7)", "traitors": 2, "conduct": "silent", "max_steps": 100}
    result = accord.sweep("registers", factors, replicates=10, seed=1, workers=1)
    assert len(result.runs.query("quorum_lost and served_share > 0")) > 0
    assert list_quorum_cautions(result) == []


@pytest.mark.slow
@pytest.mark.parametrize("model", ["servers", "registers"])
def test_a_dead_cluster_counts_as_not_having_answered_all_commands(model):
    factors = {"network": "complete(n=3)", "traitors": [1, 2], "conduct": "crash(at=9)", "max_steps": 200}
    result = accord.sweep(model, factors, replicates=2, seed=1, workers=1)
    assert result.runs["ended"].tolist() == ["answered"] * 2 + ["step-limit"] * 2
    assert result.runs["all_answered"].tolist() == [1, 1, 0, 0]
    assert result.summary("all_answered")["all_answered"].tolist() == [1, 0]
    assert "inconclusive" not in repr(result.summary("all_answered"))


def test_a_slow_cluster_may_still_answer_all_commands():
    result = accord.sweep(
        "servers", traitors=2, conduct="crash(at=9)", placement="last", max_steps=20, seed=1
    )
    assert result.runs["all_answered"].isna().all()
