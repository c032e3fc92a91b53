"""A sweep computes equal runs once, and each row is still that of its own run."""

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.agents.conducts.silent import Silent
from accord.experiments.executors import scheduling
from accord.experiments.executors.family_search import group_points_into_families
from accord.experiments.executors.in_process import compute_in_process
from accord.experiments.executors.scheduling import estimate_workload, split_into_blocks
from accord.experiments.plans.plan import Plan
from accord.experiments.storage.packet import unpack
from accord.models import Generals, Seed, models
from accord.models.placements.first import First

pytestmark = pytest.mark.filterwarnings("ignore::accord.SettingWarning")

PLACED_MODELS = sorted(
    name for name in models if {"traitors", "placement"} <= models[name].Scenario.model_fields.keys()
)
ATTACKS = {
    "traitors": [0, 1],
    "conduct": ["silent", "colluding"],
    "placement": ["first", "given([0])", "last"],
}


class Mute(Silent):
    """A user's conduct."""


class Front(First):
    """A user's placement."""


def plan_sweep(factors, model="generals", replicates=3, record=("steps",)):
    return Plan.of(model, factors, replicates, 1, record)


def list_blocks(plan, done=(), workers=1):
    return list(split_into_blocks(plan, np.isin(np.arange(plan.layout.total), done), workers))


def compute_rows(plan):
    """Return all that the packets of a plan have about each run, except for its duration."""
    rows = {}
    for packet in compute_in_process(plan.job, list_blocks(plan)):
        content = unpack(packet.payload)
        for run in packet.runs:
            row = {name: value for name, value in content.row(run).items() if value is not None}
            for frame, columns in content.series.items():
                for name, column in columns.items():
                    values = column.values[columns["run"].values == run].tolist()
                    row[frame, name] = [[*column.words, None][i] for i in values] if column.words else values
            del row["seconds"]
            row.pop("traceback", None)
            rows[run] = repr({name: value for name, value in row.items() if value != []})
    return rows


def assert_rows_equal_those_of_single_points(plan, monkeypatch):
    assert group_points_into_families(plan)
    shared = compute_rows(plan)
    with monkeypatch.context() as patch:
        patch.setattr(scheduling, "group_points_into_families", lambda _: [])
        assert shared == compute_rows(plan)


def list_valid_levels(model, factor, levels, **others):
    valid = []
    for level in levels:
        try:
            model.Scenario(**{factor: level}, **others)
        except accord.InputError:
            continue
        valid.append(level)
    return valid


@pytest.fixture
def simulated(monkeypatch):
    """The number of traitors and the replicate of each run that `generals` is asked for."""
    runs = []
    run_many = Generals.run_many

    def count(_, scenario, seeds, record):
        runs.extend((scenario.traitors, seed.replicate) for seed in seeds)
        return run_many(scenario, seeds, record)

    monkeypatch.setattr(Generals, "run_many", classmethod(count))
    return runs


def test_equal_runs_are_computed_once_and_keep_their_rows(simulated):
    runs = accord.sweep("generals", ATTACKS, replicates=3, seed=1).runs
    # without traitors, one run for each replicate; with one, two nodes for each conduct
    assert sorted(simulated) == [(0, 0), (0, 1), (0, 2), *sorted([(1, 0), (1, 1), (1, 2)] * 4)]
    assert runs["run"].tolist() == list(range(36))
    nodes = runs[runs["traitors"] == 1].groupby("placement", observed=True)["traitor_nodes"].unique()
    assert [list(each) for each in nodes] == [["0"], ["0"], ["3"]]


def test_only_the_replicates_with_other_nodes_are_computed(simulated):
    factors = {"traitors": 1, "placement": ["first", "random"]}
    runs = accord.sweep("generals", factors, replicates=12, seed=1).runs
    elsewhere = runs.loc[runs["traitor_nodes"] != "0", "replicate"].tolist()
    assert 0 < len(elsewhere) < 12
    assert [replicate for _, replicate in simulated] == [*range(12), *elsewhere]


def test_workers_compute_runs_without_traitors_once():
    factors = {**ATTACKS, "network": ["complete(n=4)", "complete(n=7)"]}
    runs = accord.sweep("generals", factors, replicates=4, seed=1, workers=2).runs
    alone = accord.sweep("generals", factors, replicates=4, seed=1).runs
    pd.testing.assert_frame_equal(runs.drop(columns="seconds"), alone.drop(columns="seconds"))

    # equal runs have the duration of the one that was computed
    durations = runs[runs["traitors"] == 0].groupby(["network", "replicate"], observed=True)["seconds"]
    assert durations.size().tolist() == [6] * 8
    assert durations.nunique().tolist() == [1] * 8


@pytest.mark.parametrize(
    ("factors", "families"),
    [
        (ATTACKS, [[0, 1, 2, 3, 4, 5], [6, 7, 8], [9, 10, 11]]),
        ({"conduct": "crash", "conduct.at": [1, 2], "traitors": [0, 1]}, [[0, 2]]),
        ({"traitors": [0, 1], "network": ["complete(n=4)", "complete(n=5)"]}, []),
        ({"traitors": 0, "conduct": ["silent", Mute, "crash"]}, [[0, 2]]),
        ({"traitors": 1, "placement": ["first", Front(), "last"]}, [[0, 2]]),
        ({"traitors": 1, "placement": ["first", "worst", "last"]}, [[0, 2]]),
        ({"traitors": 0, "placement": ["first", "worst"]}, [[0, 1]]),
    ],
)
def test_which_points_form_families(factors, families):
    assert group_points_into_families(plan_sweep(factors)) == families


def test_runs_of_a_users_model_or_of_a_language_model_are_not_shared():
    class Own(Generals):
        """A user's model."""

    assert group_points_into_families(plan_sweep(ATTACKS, Own)) == []
    factors = {"tactic": "language-model(model=x)", "traitors": 0, "conduct": ["bluff", "breach"]}
    plan = plan_sweep(factors, "negotiation")
    assert len(plan.points.speakers) == 2
    assert group_points_into_families(plan) == []


def test_generals_call_a_users_conduct_in_each_of_equal_replicates():
    calls = []

    class Counted(Silent):
        def puppet(self, role):
            calls.append(role.seat.node)
            return super().puppet(role)

    scenario = Generals.Scenario(traitors=1, conduct=Counted(), placement="last", initial="bits(p=1)")
    calls.clear()
    Generals.run_many(scenario, [Seed(1, replicate) for replicate in range(5)])
    assert calls == [3] * 5


def test_runs_on_the_network_of_a_users_function_are_not_shared():
    factors = {**ATTACKS, "network": [lambda seed: nx.complete_graph(4), "complete(n=4)"]}
    plan = plan_sweep(factors)
    shared = {point for family in group_points_into_families(plan) for point in family}
    assert {plan.design.point(point)["network"] for point in shared} == {plan.design.levels["network"][1]}


def test_faulty_clients_and_servers_count_as_traitors():
    clients = {"traitors": 0, "liars": [0, 1], "client_conduct": ["silent", "crash"]}
    assert group_points_into_families(plan_sweep(clients, "servers")) == [[0, 1]]
    servers = {"traitors": 0, "faulty_servers": [0, 1], "server_conduct": ["silent", "crash"]}
    assert group_points_into_families(plan_sweep(servers, "settlement")) == [[0, 1]]


def test_a_placement_that_sets_the_number_of_traitors_is_in_no_family_with_others(monkeypatch):
    parties = pd.DataFrame(
        {"name": list("abcdefg"), "liar": [1, 1, 0, 0, 0, 0, 0], "spy": [1, 0, 0, 0, 0, 0, 0]}
    )
    placements = ["attribute(liar)", "attribute(spy)"]
    plan = plan_sweep({"network": "complete(n=7)", "parties": [parties], "placement": placements})
    assert [scenario.traitors for scenario in plan.points.scenarios.values()] == [2, 1]
    assert group_points_into_families(plan) == []


def test_large_runs_share_only_those_without_traitors():
    assert group_points_into_families(plan_sweep(ATTACKS, record=["trajectories"])) == [[0, 1, 2, 3, 4, 5]]
    large = plan_sweep({**ATTACKS, "network": "ring(n=501)"}, "averaging")
    assert group_points_into_families(large) == [[0, 1, 2, 3, 4, 5]]


def test_an_adaptive_conduct_notices_whether_the_sender_is_spared(monkeypatch, simulated):
    placements = ["last", "spare-witnesses(of=last)", "first"]
    plan = plan_sweep({"protocol": "bracha", "traitors": 1, "conduct": "adaptive", "placement": placements})
    rows = [row.partition("'status'")[2] for _, row in sorted(compute_rows(plan).items())]
    assert len(simulated) == 6
    assert "'traitor_nodes': '0'" in rows[0]
    assert "'traitor_nodes': '0'" not in rows[3]
    assert_rows_equal_those_of_single_points(plan, monkeypatch)


def test_a_run_without_room_for_its_traitors_fails_alone(monkeypatch):
    factors = {"network": "erdos-renyi(n=9, p=0.35)", "traitors": 3, "placement": ["local(most=1)", "random"]}
    plan = plan_sweep({**factors, "max_steps": 3}, "averaging", replicates=8)
    failures = ["NoRoomError" in row for _, row in sorted(compute_rows(plan).items())]
    assert 0 < sum(failures[:8]) < 8
    assert not any(failures[8:])
    assert_rows_equal_those_of_single_points(plan, monkeypatch)


def test_a_resumed_sweep_begins_with_the_block_that_was_interrupted():
    plan = plan_sweep({"placement": ["first", "last"], "traitors": [0, 1]}, "servers", replicates=2)
    order = [block.runs for block in list_blocks(plan)]
    assert order == [(0,), (4,), (1,), (5,), (2,), (6,), (3,), (7,)]
    for finished in range(len(order)):
        assert [block.runs for block in list_blocks(plan, order[:finished])] == order[finished:]


def test_repeated_runs_are_no_reason_to_compile_or_to_enlarge_blocks():
    plan = plan_sweep({**ATTACKS, "traitors": 0}, replicates=16)
    assert estimate_workload(plan, np.ones(96, dtype=bool), workers=2).runs == 8
    assert {len(block.runs) for block in list_blocks(plan, workers=2)} == {2}


@pytest.mark.parametrize("name", PLACED_MODELS)
def test_no_conduct_changes_a_run_without_traitors(name, monkeypatch):
    model = models[name]
    conducts = {*model.Scenario.choices("conduct"), "crash(at=5000)"} - {"language-model"}
    levels = list_valid_levels(model, "conduct", sorted(conducts), traitors=0)
    record = ["steps", "parties", "trajectories", *model.frame_outcomes]
    protocol = {"protocol": "raft"} if name == "servers" else {}  # its default follows the conduct
    plan = plan_sweep({"traitors": 0, "conduct": levels, "max_steps": 2, **protocol}, name, 1, record)
    assert_rows_equal_those_of_single_points(plan, monkeypatch)


@pytest.mark.heavy
@pytest.mark.parametrize("conduct", ["silent", "random", "equivocating", "bluff"])
@pytest.mark.parametrize("name", PLACED_MODELS)
def test_placements_share_only_equal_runs(name, conduct, monkeypatch):
    model = models[name]
    for traitors in list_valid_levels(model, "traitors", [1, 2], conduct=conduct):
        settings = {"traitors": traitors, "conduct": conduct, "max_steps": 8}
        single_draws = [name for name in model.Scenario.choices("placement") if name != "worst"]
        placements = list_valid_levels(model, "placement", single_draws, **settings)
        plan = plan_sweep({**settings, "placement": placements}, name, 4, ["steps", "parties"])
        assert_rows_equal_those_of_single_points(plan, monkeypatch)
