"""The parameter `corruptible`: every placement chooses among the parties that it names."""

from itertools import combinations

import accord
import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.analysis.browser.controls import changed, controls
from accord.analysis.vocabulary.setting_sentences import state_settings
from accord.core.former_defaults import find_former_settings
from accord.experiments.user_code.loading import load_model
from accord.models import Averaging, Generals, Market, Negotiation, Placement, PriceLedger, models
from accord.models.networks.restricted_cuts import find_smallest_cuts_without

PEOPLE = pd.DataFrame({"name": [*"abcde"], "home": [*"xyxyy"], "work": [*"zzxwx"]})
PLACEMENTS = ["random", "first", "last", "highest-degree", "cut", "around", "local(most=2)", "worst(draws=2)"]


class Registry(accord.Server):
    pass


class Dealer(accord.Negotiator):
    pass


class Town(accord.Society):
    def __init__(self, placement="among(Registry)", network="ring(n=12)", **settings):
        def choose_class(node, _):
            return Registry if node % 4 == 1 else Dealer

        super().__init__(choose_class, placement=placement, network=network, **settings)
        self.agents.set("price", 50.0)

    def step(self):
        for one in self.at:
            for other in one.neighbours:
                lie = self.hear(one, other, "price") - 50
                one.gain -= lie * (other.node if isinstance(other, Registry) else 100)
                other.gain += lie * (other.node if isinstance(other, Registry) else 100)


class Office(Town):
    def __init__(self, corruptible=Registry, placement="random", **settings):
        super().__init__(corruptible=corruptible, placement=placement, **settings)


def place(model, **settings):
    built = model(**{"traitors": 2, "rng": 1} | settings)
    if isinstance(built, accord.Society):
        return [agent.node for agent in built.agents if agent.is_traitor]
    return sorted(map(int, built.traitors))


def collect_nodes(runs):
    return {int(node) for nodes in runs["traitor_nodes"] for node in nodes.split()}


def test_every_model_with_a_placement_has_it():
    for model in models.values():
        fields = model.Scenario.model_fields
        assert ("corruptible" in fields) == ("placement" in fields)


@pytest.mark.parametrize(
    "name", ["averaging", "vectors", "optimisation", "price-ledger", "exchange", "matching"]
)
def test_every_placement_stays_within_the_nodes(name):
    for placement in PLACEMENTS:
        settings = {"network": "petersen", "placement": placement, "max_steps": 2}
        assert set(place(models[name], corruptible=[2, 3, 7], **settings)) < {2, 3, 7}


@pytest.mark.parametrize(
    ("placement", "nodes"),
    [("first", [1, 4]), ("first(after=2)", [4, 5]), ("last", [8, 31]), ("highest-degree", [1, 31])],
)
def test_a_ranking_passes_over_the_others(placement, nodes):
    assert place(Averaging, network="karate", corruptible=[31, 1, 8, 4, 5], placement=placement) == nodes


def test_aimed_placements_find_the_spot_that_the_group_can_fill():
    graph = nx.Graph([(0, 1), (1, 2), (1, 3), (2, 4), (3, 4), (4, 5), (4, 6), (5, 6), (4, 7), (6, 7)])
    for seed in range(5):
        assert place(Averaging, network=graph, corruptible=[0, 2, 3, 5], placement="cut", rng=seed) == [2, 3]
        assert place(Averaging, network=graph, corruptible=[0, 2, 6], placement="around", rng=seed) != [0, 6]


@pytest.mark.parametrize("is_directed", [False, True])
def test_restricted_cuts_are_as_small_as_in_a_search_of_all_sets(is_directed):
    is_connected = nx.is_strongly_connected if is_directed else nx.is_connected
    for seed in range(25):
        graph = nx.gnp_random_graph(8, 0.45, seed=seed, directed=is_directed)
        if not is_connected(graph):
            continue
        sets = (nodes for size in range(1, 6) for nodes in combinations(range(3, 8), size))
        cuts = [nodes for nodes in sets if not is_connected(nx.restricted_view(graph, nodes, []))]
        network = Averaging(network=graph).network
        found = {cut.nodes for cut in find_smallest_cuts_without(network, [0, 1, 2])}
        assert bool(found) == bool(cuts)
        assert found <= {nodes for nodes in cuts if len(nodes) == len(cuts[0])}


def test_a_users_placement_is_asked_until_enough_nodes_fit():
    class Odd(Placement):
        def candidates(self, network, traitors, rng):
            return np.arange(1, network.n, 2)[None, :traitors]

    assert place(Averaging, network="ring(n=12)", corruptible=[0, 3, 4, 9, 11], placement=Odd()) == [3, 9]
    with pytest.raises(accord.InputError, match="finds fewer nodes in corruptible"):
        place(Averaging, network="ring(n=12)", corruptible=[0, 3, 4], placement=Odd())


def test_witnesses_and_stalls_stay_within():
    ledger = {"network": "petersen", "witnesses": [0, 1, 2], "corruptible": [1, 2, 5, 9]}
    assert place(PriceLedger, placement="witnesses", **ledger) == [1, 2]
    assert place(PriceLedger, placement="spare-witnesses", **ledger) == [5, 9]
    for seed in range(5):
        nodes = place(PriceLedger, placement="cut", mechanism="quorum(size=2)", rng=seed, **ledger)
        assert set(nodes) < {1, 2, 5, 9}


def test_an_adaptive_conduct_corrupts_only_the_group():
    assert list(Generals(traitors=1, conduct="adaptive", rng=1).run().traitors) == [0]
    assert list(Generals(traitors=1, conduct="adaptive", corruptible=[2], rng=1).run().traitors) == [2]


@pytest.mark.parametrize("group", ["w", ["d"], [3], "[3]", "among(w, attribute=work)", "given(nodes=[d])"])
def test_attributes_and_names(group):
    assert place(Averaging, parties=PEOPLE, corruptible=group, traitors=1) == [3]


def test_the_column_of_a_word_counts_as_read():
    scenario = Averaging.Scenario(parties=PEOPLE[["name", "home"]], traitors=1, corruptible="y")
    assert "home" in scenario.list_read_columns()


def test_a_role_has_the_traitors_of_its_placement():
    assert place(Market, corruptible="seller") == place(Market, placement="seller")
    assert place(Market, corruptible="buyer", placement="last") == [9, 10]


def test_the_browser_edits_it():
    scenario = changed(Averaging.Scenario(traitors=1), {"corruptible": "[0, 4]"})
    assert scenario.corruptible == (0, 4)
    assert "corruptible" in [control.path for control in controls(scenario)]
    assert changed(scenario, {"traitors": "2"}).corruptible == (0, 4)


def test_the_default_side_gives_way():
    shop = {"domain": "trade", "network": "star(n=4)", "roles": {0: "seller", "*": "buyer"}, "traitors": 1}
    assert Negotiation.Scenario(**shop).corruptible is None
    assert place(Negotiation, corruptible="seller", **shop) == [0]


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"corruptible": "x"}, r"several meanings.*among\(x, attribute=home\).*among\(x, attribute=work\)"),
        ({"corruptible": "q"}, "unknown class, role"),
        ({"corruptible": "a"}, r"name of one node.*\[\['a'\]\]"),
        ({"corruptible": 3}, "needs its own brackets"),
        ({"corruptible": []}, "empty"),
        ({"corruptible": "z", "traitors": 3}, "corruptible=z has only 2 of the parties; use traitors=2"),
        ({"corruptible": "z", "placement": "given(nodes=[a, c])"}, "node c is named as a traitor"),
        ({"corruptible": "z", "conduct": {"c": "silent"}, "traitors": 1}, "node c is named as a traitor"),
    ],
)
def test_refusals(settings, message):
    with pytest.raises(accord.InputError, match=message):
        Averaging.Scenario(**{"parties": PEOPLE, "traitors": 2} | settings)


@pytest.mark.parametrize("society", [Town, Office])
@pytest.mark.parametrize(
    ("settings", "nodes"),
    [
        ({"placement": "last"}, [5, 9]),
        ({"placement": "last", "corruptible": "all"}, [10, 11]),
        ({"placement": "first", "corruptible": Dealer}, [0, 2]),
        ({"corruptible": [3, 6]}, [3, 6]),
        ({"placement": "given(nodes=[0, 7])"}, [0, 7]),
        ({"conduct": {0: "silent", 7: "silent"}}, [0, 7]),
        ({"placement": "worst"}, [5, 9]),
    ],
)
def test_the_default_of_a_class_holds_until_the_user_replaces_it(society, settings, nodes):
    settings = {"traitors": 2, "conduct": "stubborn(value=60)"} | settings
    assert place(load_model(society), max_steps=1, **settings) == nodes
    if settings.get("placement") != "worst":
        assert place(society, **settings) == nodes


def test_a_typed_group_replaces_the_default_and_a_random_draw_keeps_its_nodes():
    assert not {1, 5, 9} & {*place(Office, placement="among(Dealer)", traitors=9)}
    for seed in range(4):
        assert place(Town, rng=seed) == place(Town, placement="random", rng=seed) == place(Office, rng=seed)


def test_a_constructor_need_not_take_it():
    class Closed(accord.Society):
        def __init__(self, network=None, traitors=None, conduct=None, placement=None, parties=None):
            super().__init__(
                network=network, traitors=traitors, conduct=conduct, placement=placement, parties=parties
            )

    assert place(load_model(Closed), corruptible=[4, 6]) == [4, 6]


def test_stored_runs_keep_the_traitors_of_their_placement():
    scenario_class = load_model(Town).Scenario
    assert find_former_settings(scenario_class, 6, {"placement": "last"}) == {"corruptible": "all"}
    assert not find_former_settings(scenario_class, 6, {}, {"placement": "among(Registry)"})
    assert not find_former_settings(load_model(accord.Society).Scenario, 6, {"placement": "last"})


LIE = {"conduct": "stubborn(value=60)", "max_steps": 1}


def test_a_sweep_compares_groups_and_replays_them():
    groups = [Registry, [0, 7]]
    result = accord.sweep(Town, LIE, traitors=2, corruptible=groups, placement="last", workers=1)
    assert result.runs["corruptible"].tolist() == ["Registry", "[0, 7]"]
    assert result.runs["traitor_nodes"].tolist() == ["5 9", "0 7"]
    assert result.replay(1).traitors.tolist() == [0, 7]
    with pytest.raises(accord.InputError, match="unknown class"):
        accord.sweep(Town, LIE, traitors=1, corruptible="Regstry")


def test_captions_state_an_implied_group():
    result = accord.sweep(Town, LIE, traitors=[0, 1], placement="last", workers=1)
    assert "members of the group “Registry” can be traitors" in state_settings(result, result.runs).write()
    result = accord.sweep(Town, LIE, traitors=[0, 1], workers=1)
    assert "can be traitors" not in state_settings(result, result.runs).write()


def test_attack_finds_the_worst_member():
    sizes = {"budget": 6, "replicates": 1, "checks": 2}
    answer = accord.attack(Town, LIE | {"traitors": 1}, "honest_gain", smallest=True, **sizes)
    assert collect_nodes(answer.check.runs) <= {1, 5, 9}
    assert answer.table["mean"][0] == pytest.approx(-2 * 10 * 9 / 11)
    assert "Only members of the group “Registry” can be traitors." in str(answer)


def test_incentives_let_only_the_group_lie():
    answer = accord.incentives(Town, LIE, budget=4, replicates=2, checks=2)
    assert collect_nodes(answer.sweep.runs) == {1, 5, 9}
    assert answer.curve["others"].tolist() == [0, 1, 2]
    assert answer.equilibria["share"].tolist() == [1]


class Thinned(Town):
    def __init__(self, **settings):
        super().__init__(**settings)
        for node in (0, 2, 3):
            self.party(node).remove()


def test_searches_choose_among_the_initial_nodes_if_the_constructor_removes_agents():
    sizes = {"budget": 6, "replicates": 1, "checks": 2}
    answer = accord.attack(Thinned, LIE | {"traitors": 1}, "honest_gain", smallest=True, **sizes)
    assert collect_nodes(answer.check.runs) <= {1, 5, 9}
    assert answer.table["mean"][0] == pytest.approx(-2 * 10 * 9 / 11)
    answer = accord.incentives(Thinned, LIE, budget=4, replicates=2, checks=2)
    assert answer.equilibria["share"].tolist() == [1]


class Oracle(accord.Society):
    def __init__(self, **settings):
        super().__init__(**settings)
        self.committee = self.random.sample(list(self.agents), 3)
        self.datacollector = mesa.DataCollector(
            {"members": lambda _: sum(a.is_traitor for a in self.committee)}
        )

    def step(self):
        self.spread(40, self.committee, "quorum", prices=(0, 100))
        self.datacollector.collect(self)


def test_the_weak_spots_of_a_society_include_the_witnesses_of_spread():
    factors = {"network": "complete(n=20)", "traitors": 3, "placement": "weak-spots", "conduct": "silent"}
    runs = accord.sweep(Oracle, factors, max_steps=1, replicates=3, seed=2, workers=1).runs
    assert runs.loc[runs["placement"] == "witnesses", "members"].tolist() == [3, 3, 3]


def test_without_spread_the_witnesses_are_the_random_nodes():
    model = load_model(Town)
    assert place(model, placement="witnesses", **LIE) == place(model, placement="random", **LIE)
