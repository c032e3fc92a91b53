"""Each value reaches the party that it names, whatever the ids are. Otherwise, accord refuses the input or warns."""

from pathlib import Path

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError, models
from accord.agents.opinions.rules.deffuant import Deffuant
from accord.core.errors import SettingWarning

IDS = {"letters": [*"abcdef"], "from-1": [*range(1, 7)], "from-0": [*range(6)], "gaps": [1, 2, 4, 5, 9, 12]}
# The other constants refer to six people by their places in these lists.
LINKS = [(2, 3), (0, 2), (3, 4), (0, 1), (1, 2), (4, 5), (0, 3), (0, 5), (1, 3)]
SHUFFLED = [4, 2, 0, 5, 1, 3]
SHARES = [0.11, 0.83, 0.47, 0.29, 0.65, 0.92]
COUNTS = [3, 1, 6, 2, 5, 4]
SIDES = ["buyer", "seller", "seller", "buyer", "buyer", "seller"]
LIMITS = [90.0, 10.0, 20.0, 80.0, 70.0, 30.0]
TRUST = np.random.default_rng(0).dirichlet(np.ones(6), 6)
SEATED_MODELS = ["Market", "Settlement", "Dispatch", "Treaty"]

with_all_ids = pytest.mark.parametrize("ids", IDS.values(), ids=IDS)


@pytest.fixture(autouse=True)
def work_in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def list_edges(ids):
    return [(ids[one], ids[other]) for one, other in LINKS]


def key_by_label(labels, values):
    return dict(zip(map(str, labels), getattr(values, "by_node", values), strict=True))


# Each of these functions gives some values to a model, and returns the value that each label has got.


def give_initial(values, graph):
    model = models.Averaging(network=graph, initial=values, rng=1)
    return key_by_label(graph, model.opinions)


def give_epsilon(values, graph):
    model = models.Averaging(network=graph, rule={"name": "deffuant", "epsilon": values}, rng=1)
    return key_by_label(graph, model.scenario.rule.epsilon)


def give_stubbornness(values, graph):
    model = models.Averaging(network=graph, rule="friedkin-johnsen", **{"rule.stubbornness": values}, rng=1)
    return key_by_label(graph, model.scenario.rule.stubbornness)


def give_capacity(values, graph):
    model = models.Negotiation(network=graph, capacity=values, rng=1)
    return key_by_label(graph, model.scenario.capacity)


def give_benefits(values, graph):
    model = models.Coalition(parties=pd.DataFrame({"id": list(graph)}), benefits=values, rng=1)
    return key_by_label(model.scenario.names, model.scenario.benefits)


def give_endowments(values, graph, **settings):
    endowment = values if settings else {"name": "given", "amounts": values}
    model = models.Exchange(network=graph, exchange="yard-sale", endowment=endowment, **settings, rng=1)
    return key_by_label(graph, model.holdings.ravel())


def give_exponents(values, graph):
    model = models.Exchange(network=graph, exchange={"name": "barter", "a": values}, rng=1)
    return key_by_label(graph, model.scenario.exchange.a)


def give_targets(values, graph):
    model = models.Optimisation(network=graph, data={"name": "given", "targets": values}, rng=1)
    return key_by_label(graph, model.scenario.data.targets)


INPUTS = {
    give_initial: SHARES,
    give_epsilon: SHARES,
    give_stubbornness: SHARES,
    give_capacity: COUNTS,
    give_benefits: SHARES,
    give_endowments: COUNTS,
    give_exponents: SHARES,
    give_targets: SHARES,
}


def follow_advice(message, give, series, graph):
    if ".to_dict()" in message:
        return give(series.to_dict(), graph)
    if "a column of parties" in message:
        return give("attribute(name=wealth)", graph, parties=series.rename_axis("id").to_frame("wealth"))
    assert "with .loc" in message
    return give(series.loc[list(graph)], graph)


@with_all_ids
@pytest.mark.parametrize("give", INPUTS)
@pytest.mark.parametrize("index_name", [None, "id"])
@pytest.mark.parametrize("rows", [range(6), SHUFFLED], ids=["sorted", "shuffled"])
def test_a_series_is_followed_or_gets_advice_that_works(ids, give, index_name, rows):
    graph = nx.Graph(list_edges(ids))
    series = pd.Series(INPUTS[give], ids).rename_axis(index_name).iloc[rows]
    could_be_row_numbers = index_name is None and ids != IDS["letters"]
    expected_objection = SettingWarning if could_be_row_numbers else InputError
    try:
        received = give(series, graph)
    except expected_objection as objection:
        received = follow_advice(str(objection), give, series, graph)
    assert received == pytest.approx(key_by_label(ids, INPUTS[give]))


@pytest.mark.parametrize("give", [give for give in INPUTS if give is not give_benefits])
def test_lists_arrays_and_row_numbers_follow_the_order_of_the_nodes(give):
    values = INPUTS[give]
    graph = nx.Graph(list_edges(IDS["from-0"]))
    expected = pytest.approx(key_by_label([2, 3, 0, 4, 1, 5], values))
    assert give(values, graph) == expected
    assert give(np.array(values), graph) == expected
    with pytest.warns(SettingWarning, match="is read by position"):
        assert give(pd.Series(values), graph) == expected


@pytest.mark.parametrize("give", INPUTS)
def test_a_series_needs_no_message_if_its_labels_are_not_the_ids_or_both_readings_agree(give):
    counted = pd.Series(INPUTS[give]).rename_axis("row")
    graph = nx.Graph(list_edges(IDS["letters"]))
    assert give(counted, graph) == give(INPUTS[give], graph)

    equal = pd.Series(INPUTS[give][:1] * 6).rename_axis("id")
    graph = nx.Graph(list_edges(IDS["from-0"]))
    assert give(equal, graph) == give(equal.tolist(), graph)


def test_a_sweep_refuses_a_misplaced_series_before_it_writes_anything():
    rule = Deffuant(epsilon=pd.Series(SHARES).rename_axis("id"))
    factors = {"network": nx.Graph(LINKS), "rule": rule, "rule.mu": [0.2, 0.3]}
    with pytest.raises(InputError, match=r"rule\.epsilon is read by position"):
        accord.sweep("averaging", factors, out="results")
    assert not Path("results").exists()


@pytest.mark.parametrize("give", [give_initial, give_endowments, give_targets])
def test_the_column_names_of_a_data_frame_are_not_read_as_values(give):
    one_row = pd.DataFrame([SHARES], columns=IDS["from-1"])
    with pytest.raises(InputError, match="cannot be a DataFrame"):
        give(one_row, nx.Graph(list_edges(IDS["from-1"])))


def test_a_series_cannot_repeat_a_parameter():
    with pytest.raises(InputError, match="given twice"):
        models.Averaging(rule="deffuant(epsilon=0.3)", **{"rule.epsilon": pd.Series(SHARES)})


def test_benefits_and_costs_in_different_orders_get_a_warning():
    benefits = pd.Series(SHARES, IDS["letters"])
    costs = pd.Series(COUNTS, IDS["letters"]).iloc[SHUFFLED]
    with pytest.warns(SettingWarning, match="paired by position"):
        models.Coalition(benefits=benefits, costs=costs, rng=1)
    assert models.Coalition(benefits=benefits, costs=costs.loc[benefits.index], rng=1).scenario.costs == (
        *COUNTS,
    )


@with_all_ids
def test_a_trust_frame_is_followed_or_gets_advice_that_works(ids):
    graph = nx.complete_graph([ids[person] for person in SHUFFLED])
    trust = pd.DataFrame(TRUST, ids, ids).rename_axis(index="who", columns="whom")
    settings = {"network": graph, "initial": key_by_label(ids, SHARES), "rng": 1}
    if ids == IDS["from-0"]:
        with pytest.raises(InputError, match="put the rows and the columns in the order of the nodes"):
            models.Averaging(**settings, weights=trust)
        trust = trust.loc[list(graph), list(graph)]
    model = models.Averaging(**settings, weights=trust)
    model.step()
    assert key_by_label(graph, model.opinions) == pytest.approx(key_by_label(ids, TRUST @ SHARES))


@pytest.mark.parametrize("columns", [["rank", "share"], ["share", "rank"]])
def test_a_column_of_ranks_does_not_silently_replace_the_index(columns):
    def read_shares(parties, **settings):
        society = accord.Society(network=LINKS, parties=parties, **settings, rng=1)
        return {agent.label: agent.data["share"] for agent in society.at}

    people = pd.DataFrame({"rank": SHUFFLED, "share": SHARES})[columns]
    with pytest.warns(SettingWarning, match="joined to the nodes by the column 'rank'"):
        assert read_shares(people) == key_by_label(SHUFFLED, SHARES)
    assert read_shares(people, **{"parties.names": "rank"}) == key_by_label(SHUFFLED, SHARES)
    assert read_shares(people.rename_axis("id")) == key_by_label(range(6), SHARES)


@with_all_ids
def test_quoted_ids_choose_traitors_and_witnesses(ids):
    placement = f"given(nodes=['{ids[2]}'])"
    witnesses = [str(ids[1]), str(ids[4])]
    model = models.PriceLedger(
        network=list_edges(ids), pairs=1, traitors=1, placement=placement, witnesses=witnesses, rng=1
    )
    labels = model.network.node_labels
    assert [labels[node] for node in model.traitors] == [str(ids[2])]
    assert {labels[node] for node in model.witness_nodes} == set(witnesses)


# Seats ------------------------------------------------------------------------------------------------


def write_file(name, text):
    Path(name).write_text(text)
    return name


def write_links(ids, edges=None):
    links = pd.DataFrame(edges or list_edges(ids), columns=["source", "target"])
    return write_file(f"links-{ids[0]}.csv", links.to_csv(index=False))


def write_parties(model, ids, rows=SHUFFLED):
    """Return the setting that names the parties of a model."""
    if model == "Dispatch":
        units = [
            f"[units.{ids[row]}]\na = 0.01\nb = {8 + SHARES[row]}\nlow = 0\nhigh = 100\n" for row in rows
        ]
        return {"case": write_file(f"case-{ids[0]}.toml", "demand = 300\n" + "".join(units))}
    if model == "Treaty":
        countries = [f"[parties.{ids[row]}]\nvalues.cut = [{SHARES[row]}, 1]\n" for row in rows]
        issues = '[issues]\ncut = ["low", "high"]\n'
        return {"domain": write_file(f"domain-{ids[0]}.toml", issues + "".join(countries))}
    traders = pd.DataFrame({"trader": ids, "side": SIDES, "value": LIMITS}).iloc[rows]
    return {"valuation": write_file(f"traders-{ids[0]}.csv", traders.to_csv(index=False))}


def build_model(model, ids, network, rows=SHUFFLED, **settings):
    return getattr(models, model)(network=network, **write_parties(model, ids, rows), **settings, rng=1)


def list_people_by_node(model, ids):
    people = key_by_label(ids, range(6))
    return [people[label] for label in model.network.labels]


def list_linked_people(model, ids):
    people = list_people_by_node(model, ids)
    sources, targets, _ = model.network.edge_list
    return {
        frozenset((people[source], people[target])) for source, target in zip(sources, targets, strict=True)
    }


@pytest.mark.parametrize("model", SEATED_MODELS)
def test_the_ids_in_a_file_of_edges_change_no_result(model):
    outcomes = []
    for ids in IDS.values():
        run = build_model(model, ids, write_links(ids)).run()
        assert list_linked_people(run, ids) == set(map(frozenset, LINKS))
        outcomes.append(pd.Series(run.outcome()).drop("proposer", errors="ignore"))
    for outcome in outcomes[1:]:
        pd.testing.assert_series_equal(outcome, outcomes[0])


def test_an_edge_list_with_the_shape_of_a_matrix_has_ids():
    links = write_file("links.csv", "source,target,weight\n0,1,2\n1,2,3\n")
    traders = pd.DataFrame(
        {"trader": [1, 0, 2], "side": ["buyer", "seller", "seller"], "value": [90, 10, 20]}
    )
    network = models.Market(network=links, valuation=traders, rng=1).network
    assert key_by_label(network.labels, network.degrees) == {"0": 1, "1": 2, "2": 1}


@pytest.mark.parametrize("model", SEATED_MODELS)
@pytest.mark.parametrize("form", ["graph", "edge list", "function", "matrix file", "matrix", "matrix frame"])
def test_the_user_must_say_whether_nodes_that_may_only_be_counted_have_ids(model, form):
    graph = nx.wheel_graph(6)
    matrix = nx.to_numpy_array(graph)
    np.savetxt("matrix.csv", matrix, fmt="%d", delimiter=",")
    network = {
        "graph": graph,
        "edge list": list(graph.edges),
        "function": lambda seed: graph,
        "matrix file": "matrix.csv",
        "matrix": matrix,
        "matrix frame": pd.DataFrame(matrix),
    }[form]
    ids = IDS["from-0"]
    with pytest.raises(InputError, match="if these numbers are ids, add node_ids=True"):
        build_model(model, ids, network)

    by_id = build_model(model, ids, network, node_ids=True)
    assert list_linked_people(by_id, ids) == set(map(frozenset, graph.edges))
    counted = build_model(model, ids, network, node_ids=False)
    with_letters = build_model(model, IDS["letters"], network)
    assert list_people_by_node(counted, ids) == list_people_by_node(with_letters, IDS["letters"])


@pytest.mark.parametrize("model", SEATED_MODELS)
def test_the_ids_in_a_frame_of_edges_match_as_in_a_file(model):
    ids = IDS["from-0"]
    from_frame = build_model(model, ids, pd.DataFrame(LINKS, columns=["source", "target"]))
    assert list_linked_people(from_frame, ids) == set(map(frozenset, LINKS))
    assert from_frame.network == build_model(model, ids, write_links(ids)).network


@pytest.mark.parametrize("model", SEATED_MODELS)
def test_a_shuffled_network_needs_no_answer(model):
    graph = nx.wheel_graph(6)
    nx.set_node_attributes(graph, "north", "region")
    network = {"name": "shuffled", "of": graph}
    from_zero = build_model(model, IDS["from-0"], network)
    with_letters = build_model(model, IDS["letters"], network)
    assert list_people_by_node(from_zero, IDS["from-0"]) == list_people_by_node(with_letters, IDS["letters"])


def test_counted_nodes_restore_a_market_of_0_14_0():
    traders = pd.DataFrame(
        {"trader": range(6), "side": ["buyer"] * 3 + ["seller"] * 3, "value": [9, 8, 7, 1, 2, 3]}
    )
    links = pd.DataFrame([(0, 3), (1, 4), (2, 5), (0, 4), (1, 5)], columns=["source", "target"])
    settings = {
        "valuation": traders,
        "trader": "truthful",
        "institution": "call-auction(price_rule=competitive)",
    }
    market = models.Market(**settings, network=links, node_ids=False, rng=3).run()
    assert market.network.labels == ("0", "1", "4", "2", "3", "5")
    assert market.outcome()["efficiency"] == pytest.approx(13 / 18)


def test_nodes_that_are_declared_as_ids_must_match_the_parties():
    with pytest.raises(InputError, match="6 only in valuation, 0 only in network"):
        build_model("Market", IDS["from-1"], nx.wheel_graph(6), node_ids=True)


@pytest.mark.parametrize("model", SEATED_MODELS)
def test_generated_and_complete_networks_keep_their_seats_without_a_warning(model):
    complete_file = write_links(IDS["from-0"], list(nx.complete_graph(6).edges))
    for network in ("ring", nx.complete_graph(6), complete_file):
        from_zero = build_model(model, IDS["from-0"], network)
        with_letters = build_model(model, IDS["letters"], network)
        assert list_people_by_node(from_zero, IDS["from-0"]) == list_people_by_node(
            with_letters, IDS["letters"]
        )


@pytest.mark.parametrize("model", ["Dispatch", "Treaty"])
def test_parties_in_the_order_of_their_ids_need_no_warning(model):
    run = build_model(model, IDS["from-0"], LINKS, rows=range(6))
    assert list_linked_people(run, IDS["from-0"]) == set(map(frozenset, LINKS))


@pytest.mark.parametrize("model", SEATED_MODELS)
def test_a_table_of_the_ids_seats_the_parties_by_id(model):
    ids = IDS["from-0"]
    seated = build_model(model, ids, LINKS, parties=pd.DataFrame({"id": range(6)}))
    assert list_linked_people(seated, ids) == set(map(frozenset, LINKS))


def test_a_sweep_asks_about_ids_from_zero_before_it_writes_anything():
    with pytest.raises(InputError, match="node_ids=True"):
        accord.sweep(
            "market", network=nx.path_graph(6), **write_parties("Market", IDS["from-0"]), out="results"
        )
    assert not Path("results").exists()


def test_the_advice_on_random_sides_suits_named_traders():
    with pytest.warns(SettingWarning, match="a file of edges with the names of the traders"):
        build_model("Market", IDS["letters"], nx.path_graph(6))


@with_all_ids
@pytest.mark.parametrize("is_file", [True, False])
def test_negotiators_keep_the_attributes_of_their_nodes(ids, is_file):
    graph = nx.complete_graph(ids)
    nx.set_node_attributes(graph, {node: node == ids[2] for node in ids}, "lies")
    nx.write_graphml(graph, "table.graphml")
    traitors = {"traitors": 1, "conduct": "breach", "placement": "attribute(name=lies)"}
    network = "table.graphml" if is_file else graph
    model = models.Negotiation(network=network, **write_parties("Treaty", ids), **traitors, rng=1)
    assert [model.network.labels[node] for node in model.traitors] == [str(ids[2])]


# Folders ----------------------------------------------------------------------------------------------


def build_study(name):
    """Return the model and the factors of a sweep in which accord follows the ids from 0."""
    ids = IDS["from-0"]
    graph = nx.Graph(LINKS)
    shares = pd.Series(SHARES).rename_axis("id").iloc[SHUFFLED]
    counts = pd.Series(COUNTS).rename_axis("id").iloc[SHUFFLED]
    studies = {
        "seats": ("market", {"network": write_links(ids), **write_parties("Market", ids), "periods": 1}),
        "frame": (
            "market",
            {"network": pd.DataFrame(LINKS, columns=["source", "target"]), **write_parties("Market", ids)},
        ),
        "opinions": (
            "averaging",
            {"network": graph, "initial": [shares], "rule": "deffuant", "rule.epsilon": [shares]},
        ),
        "capacity": ("negotiation", {"network": graph, "capacity": [counts], "deadline": 4}),
    }
    return studies[name]


@pytest.mark.parametrize("name", ["seats", "frame", "opinions", "capacity"])
@pytest.mark.parametrize("workers", [1, pytest.param(2, marks=pytest.mark.heavy)])
def test_followed_labels_survive_replay_resume_and_workers(name, workers):
    model, factors = build_study(name)
    original = accord.sweep(model, factors, replicates=2, seed=1, out="results")
    expected = original.runs.drop(columns="seconds")
    replayed = accord.Result.open("results").replay(1)
    assert replayed.scenario == original.replay(1).scenario

    for file in [*Path("results").glob("*.parquet"), Path("results/checksums.txt")]:
        file.unlink()
    resumed = accord.resume("results", workers=workers)
    pd.testing.assert_frame_equal(resumed.runs.drop(columns="seconds"), expected)
