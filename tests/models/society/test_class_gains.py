"""Gains, harm and lies in societies with several classes."""

import accord
import mesa
import networkx as nx
import numpy as np
import pytest
from accord.analysis.browser.costs import list_cost_tiles
from accord.analysis.browser.sweep_results import list_final_results
from accord.analysis.runs.deal_results import Tile
from accord.analysis.runs.headlines import find_headlines
from accord.models.society.class_gains import sum_weighted_gains

LIES = {"conduct": "stubborn(value=70)", "max_steps": 1, "seed": 1, "workers": 1}


class Clerk(accord.Server):
    pass


class Shopper(accord.Negotiator):
    pass


class Shop(accord.Society):
    """Each shopper pays the mean quote of the first four agents for a good that is worth 100."""

    says = accord.Says(price=(0, 80))

    def __init__(self, clerks=4, fee=0, reporter="", **settings):
        super().__init__(lambda node, data: Clerk if node < clerks else Shopper, **settings)
        self.agents.set("price", 50.0)
        self.agents.select(agent_type=Clerk).set("gain", fee)
        if reporter:
            self.datacollector = mesa.DataCollector({reporter: lambda model: 7}, {"agent_class": "price"})
            self.datacollector.collect(self)

    def step(self):
        for shopper in self.at[4:]:
            shopper.gain += 100 - np.mean([self.hear(shopper, other, "price") for other in self.at[:4]])


@pytest.fixture(scope="module")
def shops():
    return accord.sweep(Shop, traitors=[0, 1, 4], placement="first", record=["parties"], **LIES)


def test_the_class_that_gains_replaces_the_mean_of_all(shops):
    assert shops.runs["honest_gain"].tolist() == [30, 30, 30]
    assert shops.runs["honest_gain_Shopper"].tolist() == [50, 45, 30]
    assert shops.runs["honest_gain_Clerk"].tolist() == pytest.approx([0, 0, np.nan], nan_ok=True)
    assert find_headlines(shops).names == ("honest_change_Shopper", "traitor_change")
    assert [*shops.to_pandas().filter(like="gain")][:3] == [
        "honest_gain",
        "traitor_gain",
        "honest_gain_Shopper",
    ]


def test_the_nodes_have_their_classes(shops):
    assert shops.to_pandas("nodes")["agent_class"].tolist() == (["Clerk"] * 4 + ["Shopper"] * 6) * 3


@pytest.mark.heavy
def test_the_plot_has_each_class_that_gains_even_if_all_its_members_can_be_traitors():
    result = accord.sweep(Shop, fee=[3, 5], clerks=[4, 5], traitors=4, placement="first", **LIES)
    labels = [" ".join(ax.get_ylabel().split()) for ax in result.plot().figure.axes]
    assert labels == ["Gain per honest Clerk", "Gain per honest Shopper"]
    assert len(result.plot(col="fee", col_wrap=1).figure.axes) == 2


def test_the_mean_of_all_leads_if_a_run_has_only_one_class():
    result = accord.sweep(Shop, clerks=[0, 4], traitors=1, placement="first", **LIES)
    assert find_headlines(result).names == ("honest_gain", "traitor_gain")


def test_reporters_keep_their_names_and_are_not_taken_for_classes():
    names = ["honest_gain_sd", "honest_gain_Shopper"]
    result = accord.sweep(Shop, reporter=names, traitors=1, placement="first", record=["parties"], **LIES)
    assert result.runs["honest_gain_Shopper"].tolist() == [45, 7]
    assert set(result.parties["agent_class"].dropna()) == {50}
    assert find_headlines(result).names[:3] == ("honest_gain_Shopper", "traitor_gain", "honest_gain_sd")


def test_each_class_counts_with_its_full_size():
    gains = np.array([2.0, 100, 4, 10, 1, 6])
    assert sum_weighted_gains(gains, [*"aaabcc"], honest=np.array([0, 2, 3])) == 3 * 3 + 10 + 7


def test_the_worst_traitor_is_a_lying_clerk_and_not_an_earner():
    result = accord.sweep(Shop, traitors=1, placement=["worst", "worst(of=among(Agent))"], **LIES)
    assert result.runs["honest_gain_Shopper"].tolist() == [45, 45]


def test_each_class_hears_low_and_high_values_also_after_links_change():
    shop = Shop(traitors=1, placement="first", conduct="equivocating", rng=1)
    liar, *others = shop.at
    assert [shop.hear(agent, liar, "price") for agent in others] == [10, 40, 70, 0, 20, 30, 50, 60, 80]

    for agent in shop.at[6:]:
        shop.rewire(liar, agent, None)
    assert [shop.hear(agent, liar, "price") for agent in liar.neighbours] == [0, 40, 80, 20, 60]
    unlinked = [shop.hear(agent, liar, "price") for agent in shop.at[6:]]
    assert unlinked == pytest.approx([80 * place / 9 for place in (4, 5, 7, 9)])


def test_each_class_hears_low_and_high_values_in_spread():
    shop = Shop(clerks=3, network="star(n=7)", traitors=1, placement="first", conduct="equivocating", rng=1)
    entries = shop.spread(50, shop.at[:1], "signed-median", prices=(0, 100))
    assert [entries[agent] for agent in shop.at[1:]] == pytest.approx([20, 80, 0, 40, 60, 100])


@pytest.mark.parametrize("kind", [mesa.Agent, Shopper])
@pytest.mark.parametrize("says", [Shop.says, None])
@pytest.mark.parametrize("name", ["price", "news"])
def test_an_honest_speaker_without_a_node_tells_the_truth(kind, says, name):
    shop = Shop(traitors=1, placement="first", conduct="stubborn(value=70)", rng=1)
    shop.says = says
    observer = kind(shop)
    setattr(observer, name, 42)
    for listener in shop.at[1:3]:
        assert shop.hear(listener, observer, name) == 42
        assert shop.hear(listener, shop.at[0], "price") == 70
    with pytest.raises(AttributeError, match="rumour"):
        shop.hear(shop.at[1], observer, "rumour")


def test_a_summary_keeps_the_mean_of_all_but_does_not_print_it(shops):
    summary = shops.summary()
    assert summary["honest_gain"].tolist() == [30, 30, 30]
    assert summary["honest_gain_Shopper"].tolist() == [50, 45, 30]
    assert str(summary).splitlines()[0].split() == ["traitors", "honest_change_Shopper", "traitor_change"]


def test_the_browser_shows_the_class_that_gains(shops):
    model = shops.replay(1)
    assert list_cost_tiles(model) == [
        Tile("Gain per honest Shopper", "45", column="honest_gain_Shopper"),
        Tile("Gain per traitor", "0", column="traitor_gain"),
    ]
    assert list_final_results(type(model), shops.runs, ["traitors"])[0] == "honest_gain_Shopper"


def test_a_class_hears_both_values_if_each_liar_has_one_neighbour_in_each_class():
    links = [(0, 2), (1, 3), (2, 3), (0, 4), (1, 5)]
    network = nx.empty_graph(6)
    network.add_edges_from(links)
    shop = Shop(network=network, traitors=2, placement="first", conduct="equivocating", rng=1)
    assert [shop.hear(shop.at[liar + 4], shop.at[liar], "price") for liar in (0, 1)] == [80, 0]


def test_the_change_of_all_leads_if_some_runs_have_only_one_class():
    result = accord.sweep(Shop, clerks=[0, 4], traitors=[0, 1], placement="first", **LIES)
    assert find_headlines(result).names == ("honest_change", "traitor_change", "honest_change_Shopper")
