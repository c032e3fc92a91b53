"""The default traitors of markets and negotiations."""

import accord
import pytest
from accord.agents import Seller, Traitor
from accord.models import Market, Negotiation

pytestmark = pytest.mark.quick

AUCTION = {"institution": "second-price", "valuation": "private-values(buyers=4)", "trader": "truthful"}
PROCUREMENT = {"valuation": "uniform(buyers=1, sellers=3)"}
STAR = {"network": "star(n=5)", "domain": "trade(value=80, cost=30)"}
SEEDS = range(20)


class Greedy(Traitor, Seller):
    def name_price(self, turn):
        return turn.high


def collect_traitor_roles(model_class, **settings):
    models = [model_class(**settings, rng=seed) for seed in SEEDS]
    return {model.node_roles[node] for model in models for node in model.traitors}


@pytest.mark.parametrize("model_class", [Market, Negotiation])
def test_default_traitors_bluff(model_class):
    default = model_class(traitors=2, rng=1).run().gains().tolist()
    assert default == model_class(traitors=2, conduct="bluff", rng=1).run().gains().tolist()
    assert default != model_class(rng=1).run().gains().tolist()


@pytest.mark.slow
@pytest.mark.parametrize("model", ["market", "negotiation"])
def test_default_traitors_get_no_caution(model):
    assert not accord.sweep(model, traitors=[0, 1, 2], replicates=3, seed=1).cautions


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model_class", "settings", "roles"),
    [
        (Market, AUCTION, {"buyer"}),
        (Market, PROCUREMENT, {"seller"}),
        (Market, AUCTION | {"network": "complete(n=5)"}, {"buyer"}),
        (Market, AUCTION | {"placement": "random"}, {"buyer", "seller"}),
        (Market, {"valuation": "uniform(buyers=3, sellers=2)"}, {"buyer", "seller"}),
        (Negotiation, STAR | {"roles": "{0: seller, '*': buyer}"}, {"buyer"}),
        (Negotiation, STAR | {"roles": "{0: buyer, '*': seller}"}, {"seller"}),
        (
            Negotiation,
            STAR | {"roles": "{0: buyer, '*': seller}", "placement": "random"},
            {"buyer", "seller"},
        ),
    ],
)
def test_a_lone_party_stays_honest_by_default(model_class, settings, roles):
    assert collect_traitor_roles(model_class, **settings, traitors=2) == roles


def test_either_of_two_parties_can_be_the_traitor():
    pair = {"domain": "trade", "roles": "{0: seller, 1: buyer}", "traitors": 1}
    assert collect_traitor_roles(Negotiation, **pair) == {"buyer", "seller"}


@pytest.mark.slow
def test_all_conducts_have_the_same_traitors():
    conducts = ["honest", "bluff", "ring", "shill", "breach"]
    runs = accord.sweep("market", AUCTION, conduct=conducts, traitors=2, replicates=10, seed=1).runs
    assert runs.groupby("replicate")["traitor_nodes"].nunique().eq(1).all()
    assert runs["traitor_nodes"].nunique() > 1


def test_a_share_of_traitors_also_spares_the_seller():
    assert collect_traitor_roles(Market, **AUCTION, traitor_share=0.6) == {"buyer"}


def test_all_parties_can_be_traitors():
    assert Market(**AUCTION, traitors=5, rng=1).traitors.tolist() == [0, 1, 2, 3, 4]


def test_a_class_of_sellers_goes_to_the_seller():
    assert collect_traitor_roles(Market, **AUCTION, traitors=1, conduct=Greedy) == {"seller"}


def test_conducts_by_role_keep_their_traitors():
    assert collect_traitor_roles(Market, **AUCTION, conduct="{seller: breach}") == {"seller"}


def test_a_changed_copy_derives_the_placement_again():
    scenario = Market.Scenario(valuation="uniform(buyers=3, sellers=1)", traitors=1)
    assert str(scenario.placement) == "buyer"
    assert str(scenario.but(valuation="smith").placement) == "random"
