"""A column `role` assigns the roles if it holds only the roles of the model."""

import accord
import networkx as nx
import pandas as pd
import pytest
from accord import InputError
from accord.core.errors import NoEffectWarning
from accord.models import Market, Negotiation, Settlement

NAMES = [*"ABCDEF"]
ROLES = ["seller", "buyer", "buyer"] * 2
SETTINGS = {
    Market: {"periods": 1, "shouts": 200},
    Settlement: {"periods": 1},
    Negotiation: {"domain": "trade(value=80, cost=30)"},
}

with_all_models = pytest.mark.parametrize("model", SETTINGS)
with_valuations = pytest.mark.parametrize("model", [Market, Settlement])


def build_people(roles=ROLES, column="role"):
    return pd.DataFrame({"name": NAMES, column: roles})


def build_model(model, **settings):
    return model(**SETTINGS[model], **settings, rng=3)


def read_roles(run):
    return dict(zip(run.network.node_labels, run.node_roles, strict=True))


@with_all_models
@pytest.mark.parametrize("network", [{}, {"network": "ring"}, {"network": "ring(n=6)"}], ids=str)
def test_a_column_of_roles_in_any_capitals_assigns_them(model, network):
    people = build_people(["Seller", "BUYER", "buyer"] * 2, column="Role")
    run = build_model(model, parties=people, **network)
    assert read_roles(run) == dict(zip(NAMES, ROLES, strict=True))
    assert "roles" not in run.scenario.model_fields_set


@with_all_models
@pytest.mark.parametrize("form", ["graph", "function", "file"])
def test_an_attribute_of_the_nodes_assigns_the_roles(model, form, tmp_path):
    graph = nx.wheel_graph(6)
    nx.set_node_attributes(graph, dict(enumerate(ROLES)), "role")
    nx.write_graphml(graph, tmp_path / "wheel.graphml")
    network = {"graph": graph, "function": lambda seed: graph, "file": tmp_path / "wheel.graphml"}[form]
    assert list(build_model(model, network=network).node_roles) == ROLES


@with_all_models
def test_other_roles_have_no_effect_and_a_mixture_gets_a_warning(model):
    assert build_model(model, parties=build_people(["cook"] * 6), network="ring(n=6)").scenario.roles is None
    mixed = build_people([*ROLES[:4], "broker", None])
    with pytest.warns(NoEffectWarning, match="because it has 'broker', an empty entry;"):
        assert build_model(model, parties=mixed, network="ring(n=6)").scenario.roles is None
    build_model(model, parties=mixed, network="ring(n=6)", roles=None)


@with_all_models
def test_a_given_column_wins_and_a_changed_copy_follows_its_own_table(model):
    people = build_people().assign(side=ROLES[::-1])
    assert list(build_model(model, parties=people, roles="attribute(name=side)").node_roles) == ROLES[::-1]
    scenario = build_model(model, parties=people, network="ring(n=6)").scenario
    assert scenario.but(parties=people[["name"]]).roles is None


@pytest.mark.filterwarnings("ignore:the column 'role' has no effect")
@pytest.mark.parametrize(
    ("model", "gains"),
    [
        (Market, [1.16, 0.0, 0.09, 0.0, 0.0, 0.0]),
        (Settlement, [1.25, 0.0, 1.25, 0.0, 0.0, 0.0]),
        (Negotiation, [140.0, 78.0, 72.0, 72.0, 72.0, 66.0]),
    ],
)
def test_no_roles_restore_the_runs_of_0_14_0(model, gains):
    scenario = build_model(model, parties=build_people(), network="wheel(n=6)", roles=None).scenario
    assert "roles=None" in str(scenario)
    assert model(scenario.but(), rng=3).run().gains().tolist() == pytest.approx(gains)


@with_valuations
def test_the_default_valuation_has_the_sides_of_the_column_even_at_its_usual_size(model):
    people = pd.DataFrame({"id": range(22), "role": ["seller"] * 7 + ["buyer"] * 15})
    assert (
        str(model.Scenario(parties=people, network="ring(n=22)").valuation) == "smith(buyers=15, sellers=7)"
    )
    with pytest.raises(InputError, match=r"marks 15 nodes .* 11 buyers .* or use roles=None"):
        model.Scenario(parties=people, valuation="smith")


@with_valuations
def test_named_traders_keep_their_values_and_must_agree_with_the_column(model):
    values = pd.DataFrame({"trader": NAMES, "side": ROLES, "value": [1, 9, 8, 2, 7, 6]})
    assert build_model(model, parties=build_people(), valuation=values).scenario.roles is None
    with pytest.raises(InputError, match=r"makes C a seller, but .* makes this trader a buyer"):
        build_model(model, parties=build_people(ROLES[::-1]), valuation=values)
    build_model(model, parties=build_people(ROLES[::-1]), valuation=values, roles=None)


@with_valuations
def test_traders_with_automatic_names_keep_their_nodes(model):
    names = ["seller 1", "buyer 3", "buyer 1", "seller 2", "buyer 4", "buyer 2"]
    run = build_model(model, parties=build_people().assign(name=names), network="ring(n=6)")
    assert list(run.network.labels) == sorted(names)


def test_a_column_of_roles_can_still_name_the_negotiators():
    run = build_model(Negotiation, parties=pd.DataFrame({"role": ["seller", "buyer"]}))
    assert read_roles(run) == {"seller": "seller", "buyer": "buyer"}


def test_a_summary_shows_the_gains_of_the_roles():
    result = accord.sweep("negotiation", SETTINGS[Negotiation], parties=build_people(), seed=1)
    assert "first_role_gain" in str(result.summary())


def test_a_summary_says_that_the_roles_follow_the_table():
    tables = [build_people(), build_people(["cook"] * 6)]
    result = accord.sweep("market", SETTINGS[Market], parties=tables, network="ring(n=6)", seed=1)
    assert "roles follow parties" in " ".join(str(result.summary()).split())
