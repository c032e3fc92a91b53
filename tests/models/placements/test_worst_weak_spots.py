"""The placement `worst` also tries the weak spots, within the restrictions that the user has typed."""

import accord
import networkx as nx
import pytest
from accord.models import Averaging, BiasedAveraging, Generals, Optimisation, PriceLedger, Vectors, models
from accord.models.opinions.setup import draw_initial_settings
from accord.models.placements import _search, placements
from accord.models.placements._weak_spots import list_weak_spots
from accord.models.seeds import Seed

pytestmark = [pytest.mark.quick, pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")]

# Node 10 is the only bridge between two rings, and has the lowest degree.
BRIDGED = nx.disjoint_union_all(
    [nx.circulant_graph(10, [1, 2]), nx.empty_graph(1), nx.circulant_graph(9, [1, 2])]
)
BRIDGED.add_edges_from([(10, 3), (10, 5), (10, 12), (10, 17)])
BRIDGED.add_edges_from([(7, 1), (7, 2), (7, 4)])  # node 7 is the only hub


@pytest.fixture
def tried(monkeypatch):
    """Collect the nodes of each trial run."""
    nodes_by_trial = []
    run_trial = _search._run_trial

    def record_trial(model, network, nodes):
        nodes_by_trial.append(sorted(map(int, nodes)))
        return run_trial(model, network, nodes)

    monkeypatch.setattr(_search, "_run_trial", record_trial)
    return nodes_by_trial


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "settings"),
    [
        (Generals, {"traitors": 1, "protocol": "flood-set", "conduct": "silent", "f": 1}),
        (Vectors, {"traitors": 1}),
        (Optimisation, {"traitors": 1}),
        (BiasedAveraging, {"biased": 1}),
        (accord.models.Negotiation, {"traitors": 1, "deadline": 2, "conduct": "silent"}),
    ],
)
def test_each_model_tries_the_bridge_and_the_hub_once(tried, model, settings):
    model(network=BRIDGED, placement="worst(draws=1)", max_steps=3, rng=1, **settings)
    assert (tried.count([10]), tried.count([7])) == (1, 1)


def test_averaging_has_the_bridge_and_the_hub_among_its_candidates():
    scenario = Averaging.Scenario(network=BRIDGED, traitors=1, placement="worst(draws=1)")
    assert {7, 10} < {setting.traitors.item() for setting in draw_initial_settings(scenario, Seed(1))}


@pytest.mark.slow
@pytest.mark.parametrize("mechanism", ["quorum", "signed-quorum", "merkle"])
@pytest.mark.parametrize("form", ["{}", "spare-witnesses(of={})"])
@pytest.mark.parametrize("seed", range(3))
def test_a_weak_spot_has_the_nodes_that_it_has_by_itself(tried, mechanism, form, seed):
    settings = {"mechanism": mechanism, "traitors": 3, "conduct": "silent", "pairs": 1, "rng": seed}
    model = PriceLedger(placement=form.format("worst(draws=1)"), **settings)
    for spot in ("cut", "around", "witnesses", "highest-degree"):
        assert PriceLedger(placement=form.format(spot), **settings).traitors.tolist() in tried
    touches_witnesses = any(model.witness_nodes.intersection(nodes) for nodes in tried)
    assert touches_witnesses == (form == "{}")


@pytest.mark.parametrize(
    "of", ["last", "local(most=1)", "spare-witnesses(of=last)", "worst(draws=1, of=last)"]
)
def test_another_source_of_candidates_gets_no_weak_spots(tried, of):
    PriceLedger(traitors=2, placement=f"worst(draws=3, of={of})", rng=1)
    assert len(tried) == 3


def test_the_limits_count_all_weak_spots_of_each_model():
    most = max(len(list_weak_spots(model.Scenario)) for model in models.values())
    assert placements.choose("worst(draws=1)").tried == 1 + most
