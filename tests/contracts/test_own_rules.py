"""A user's rule hears only its neighbours: in every model that accepts a rule, on every network, and in every batch."""

from functools import wraps
from typing import ClassVar

import networkx as nx
import numpy as np
import pytest
from accord import sweep
from accord.agents.opinions.rules import Rule, rules
from accord.models import Averaging, models
from accord.models.networks.topologies import topologies
from accord.models.seeds import Seed

from ..stepping import run_by_steps

# the nodes have 2 to 5 neighbours
NETWORK = nx.Graph(
    [(0, 1), (0, 2), (0, 3), (0, 4), (0, 5), (1, 2), (2, 3), (3, 4), (4, 5), (5, 6), (1, 6), (1, 4)]
)
UNITS = [[0.02, cost, 0, 0, 50] for cost in (1, 9, 3.5, 2, 7.5, 6, 4)]
SETTINGS = {
    "dispatch": {"case": f"given(units={UNITS}, demand=120)", "max_steps": 4},
    "optimisation": {"algorithm": "gradient-descent", "max_steps": 4},
    "settlement": {"valuation": "uniform(buyers=4, sellers=3, units=2)", "periods": 1, "faulty_servers": 0},
}
HEARING_EVERYBODY = {"settlement"}  # its traders forward all prices
MODELS = [
    name
    for name, model in models.items()
    if "rule" in model.Scenario.model_fields and model.Scenario.model_fields["rule"].annotation is Rule
]
NEEDING_A_COMPLETE_NETWORK = [name for name in rules if rules[name]().has_groups]


@pytest.fixture(params=[False, True], ids=["single calls", "arrays"])
def takes_arrays(request):
    return request.param


class Census(Rule):
    """Adopt the number of entries that the party hears."""

    takes_arrays: ClassVar[bool] = True
    handles_isolation: ClassVar[bool] = True

    def __call__(self, own, heard, weights):
        return np.full_like(own, len(heard))


class Third(Rule):
    """Move a little towards the third neighbour."""

    def __call__(self, own, heard, weights):
        return own + 0.3 * np.nan_to_num(heard[2] - own)


def copy_as_own_rule(name, calls, takes_arrays):
    """Return a user's subclass of a built-in rule. It appends each array `heard` to `calls`."""
    built_in = rules[name]

    @wraps(built_in.__call__)
    def call(self, own, heard, weights, **more):
        calls.append(np.array(heard))
        return built_in.__call__(self, own, heard, weights, **more)

    members = {"__call__": call, "__module__": __name__, "takes_arrays": takes_arrays}
    return type(f"Own{built_in.__name__}", (built_in,), members)()


def build_scenario(model, **settings):
    return models[model].Scenario(network=NETWORK, **SETTINGS.get(model, {"max_steps": 4}), **settings)


def run_model(model, **settings):
    return models[model](build_scenario(model, **settings), rng=1, record=["parties"]).run()


def list_numbers_of_parties(run):
    columns = run.recorded().parties.values()
    return np.array([column for column in map(np.asarray, columns) if column.dtype.kind == "f"])


def test_the_models_with_rules_are_found():
    assert {"averaging", "vectors", "optimisation", "dispatch", "settlement"} <= set(MODELS)


@pytest.mark.parametrize("model", MODELS)
def test_a_rule_hears_one_number_for_each_neighbour(model, takes_arrays):
    calls = []
    run_model(model, rule=copy_as_own_rule("median", calls, takes_arrays))
    assert {len(heard) for heard in calls} == ({6} if model in HEARING_EVERYBODY else {2, 3, 4, 5})
    assert not any(np.isnan(heard).any() for heard in calls)


@pytest.mark.parametrize("conduct", ["silent", "equivocating"])
@pytest.mark.parametrize("name", ["linear", "w-msr"])
@pytest.mark.parametrize("model", MODELS)
def test_lies_silence_and_weights_reach_the_right_entries(model, name, conduct, takes_arrays):
    traitors = {"traitors": 1, "placement": "given(nodes=[4])", "conduct": conduct}
    own = run_model(model, rule=copy_as_own_rule(name, [], takes_arrays), **traitors)
    built_in = run_model(model, rule=name, **traitors)
    assert list_numbers_of_parties(own) == pytest.approx(list_numbers_of_parties(built_in), nan_ok=True)


@pytest.mark.parametrize("name", list(rules))
def test_a_copy_of_a_built_in_rule_hears_no_padding_and_keeps_its_numbers(name, takes_arrays):
    network = "complete(n=9)" if name in NEEDING_A_COMPLETE_NETWORK else "karate"
    calls = []
    own = Averaging(
        network=network, rule=copy_as_own_rule(name, calls, takes_arrays), max_steps=2, rng=1
    ).run()
    built_in = Averaging(network=network, rule=name, max_steps=2, rng=1).run()

    assert not any(np.isnan(heard).any() for heard in calls)
    # sums round differently in a matrix product, in the transfer of mass, and in an array of one dimension
    rounds_alike = takes_arrays and name not in ("linear", "push-sum")
    assert own.opinions == pytest.approx(built_in.opinions, rel=0, abs=0 if rounds_alike else 1e-14)


@pytest.mark.parametrize(
    "network",
    [
        *(name for name in topologies if name not in ("file", "given")),  # these two need the user's data
        "erdos-renyi(n=12, p=0.3, directed=true)",
        "failing(of=star(n=6), p=0.7)",
    ],
)
def test_the_number_of_entries_is_the_degree_alone_and_in_a_batch(network):
    scenario = Averaging.Scenario(network=network, rule=Census(), max_steps=1)
    seeds = [Seed(5, replicate) for replicate in range(2)]
    for seed, record in zip(seeds, Averaging.run_many(scenario, seeds, ["parties"]), strict=True):
        model = run_by_steps(Averaging(scenario, rng=seed))
        degrees = model.network.in_degrees.tolist()
        assert model.opinions.tolist() == degrees
        assert record.parties["opinion"][-len(degrees) :].tolist() == degrees


@pytest.mark.parametrize("model", sorted(set(MODELS) - HEARING_EVERYBODY))
def test_the_error_of_a_rule_names_the_number_of_neighbours(model, takes_arrays):
    rule = type("Own", (Third,), {"__module__": __name__, "takes_arrays": takes_arrays})()
    with pytest.raises(IndexError, match=r"index 2 .* len\(heard\)=2, and must work with any number"):
        run_model(model, rule=rule)


def test_a_sweep_loses_only_the_runs_in_which_a_rule_fails():
    networks = ["gnm(n=7, m=20)", "star(n=5)"]
    result = sweep(
        "averaging", {"network": networks}, rule=Third(), max_steps=2, replicates=2, seed=1, workers=1
    )
    assert result.runs["status"].tolist() == ["ok", "ok", "failed", "failed"]
    assert "len(heard)=1" in result.runs["error"].iloc[2]


@pytest.mark.filterwarnings("ignore:dispatch cannot converge")
def test_a_unit_without_neighbours_hears_nothing(takes_arrays):
    calls = []
    settings = SETTINGS["dispatch"] | {"network": "gnm(n=7, m=3, connected=any, seed=1)"}
    own = models["dispatch"](**settings, rule=copy_as_own_rule("median", calls, takes_arrays), rng=1).run()
    built_in = models["dispatch"](**settings, rule="median", rng=1).run()

    assert {len(heard) for heard in calls} == {0, *own.network.degrees.tolist()}
    assert np.array_equal(own.opinions, built_in.opinions)
