"""The way of a society's settings from its scenario to its constructor, and the columns of a single run."""

import mesa
import numpy as np
import pandas as pd
import pytest
from accord import InputError, Society, Traitor
from accord.agents import Conduct, SettingWarning
from accord.models.mesa_model.model import MesaModel
from accord.models.networks.network import Network
from accord.models.society.constructor import takes_channel, takes_traitor_share
from accord.models.society.kinds import is_name_of_agent_class
from accord.models.society.scenario import ChannelScenario

pytestmark = pytest.mark.quick


class Town(Society):
    def __init__(self, call="", **settings):
        super().__init__(**settings)
        self.call = call
        self.agents.set("age", 30)
        mesa.Agent(self).age = 50
        self.datacollector = mesa.DataCollector(agent_reporters={"age": "age"})

    def step(self):
        if self.call == "hear":
            self.hear(*self.at[:2], "age")
        if self.call == "spread":
            self.spread(3, self.at[:1], "merkle", prices=(0, 9))
        for agent in self.at:
            agent.gain += 3**agent.node
        self.datacollector.collect(self)


class Sharing(Society):
    def __init__(self, traitor_share=0.3, **settings):
        super().__init__(traitor_share=traitor_share, **settings)


class Forwarding(Society):
    def __init__(self, size, traitor_share=0.3, **settings):
        settings["traitor_share"] = traitor_share
        super().__init__(**settings)


class Keeping(Society):
    def __init__(self, traitor_share=7, channel="radio", **settings):
        super().__init__(**settings)
        self.kept = traitor_share, channel


class Lossy(Society):
    def __init__(self, **settings):
        super().__init__(channel="loss(p=1)", **settings)


class Briefed(Conduct):
    needs_briefing = True

    def claim(self, claims):
        return claims.best


def run_society(kind, **settings):
    return MesaModel.of(kind)(max_steps=1, rng=1, **settings).run()


def test_the_columns_of_parties_and_of_an_observer():
    people = pd.DataFrame({"name": [*"abc"], "role": ["shop", "farm", "shop"]})
    run = run_society(Town, parties=people, conduct={"b": "stubborn"}, call="hear")
    outcome, columns = run.outcome(), run.party_columns()
    assert (repr(outcome["edges"]), outcome["honest_gain"], outcome["traitor_gain"]) == ("3", 5, 3)
    assert columns["gain"].tolist() == [1, 3, 9, 0]
    assert columns["role"].tolist() == ["shop", "farm", "shop", ""]
    assert columns["traitor"].tolist() == [False, True, False, False]
    assert (run.has_names, run.label(2)) == (True, "c")


def test_a_society_without_a_collector_has_one_row_for_each_node():
    run = run_society(Keeping, network="path(n=3)")
    assert run.party_columns()["party"].tolist() == [0, 1, 2]
    assert "role" not in run.party_columns()
    assert np.isnan(run.outcome()["traitor_gain"])
    assert (run.has_names, run.mesa_model.kept) == (False, (7, "radio"))


@pytest.mark.parametrize(
    ("kind", "share", "channel"),
    [
        (Town, False, True),
        (Sharing, True, True),
        (Forwarding, True, True),
        (Keeping, False, False),
        (Lossy, False, False),
    ],
)
def test_a_setting_counts_only_if_it_reaches_society(kind, share, channel):
    assert (takes_traitor_share(kind), takes_channel(kind)) == (share, channel)


@pytest.mark.parametrize(
    ("kind", "settings", "count"),
    [(Sharing, {}, 3), (Sharing, {"traitor_share": 0.6}, 6), (Town, {"traitor_share": 0.2}, 2)],
)
def test_a_share_gives_the_number_of_traitors(kind, settings, count):
    society = run_society(kind, conduct="honest", **settings).mesa_model
    assert sum(agent.is_traitor for agent in society.at) == count


@pytest.mark.filterwarnings("ignore:channel has no effect")
@pytest.mark.parametrize("call", ["", "hear", "spread"])
def test_a_channel_needs_talk(call):
    cautions = run_society(Town, channel="loss", call=call).cautions_of_run()
    assert ("channel has no effect" in " ".join(cautions)) == (not call)


@pytest.mark.filterwarnings("ignore:channel has no effect")
def test_a_constructor_can_fix_the_channel():
    society = run_society(Lossy).mesa_model
    assert society.hear(*society.at[:2], "gain") is None


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"conduct": Briefed()}, "only in accord's models"),
        ({"conduct": "crash(at=1, recover=2)"}, "recover"),
        ({"channel": "partition(groups=[[10]])"}, "10"),
        ({"placement": "among(Agent)", "traitors": 11}, "traitors <= 10"),
    ],
)
def test_a_scenario_refuses_what_no_society_can_do(settings, message):
    with pytest.raises(InputError, match=message):
        ChannelScenario(**{"traitors": 1} | settings)


def test_all_channels_but_that_of_a_leader_are_offered():
    offered = ChannelScenario.choices("channel")
    assert [name in offered for name in ("constant", "leader-partition", "loss")] == [True, False, True]
    assert ChannelScenario(channel=None).channel == ChannelScenario().channel


def test_the_name_channel_is_reserved_only_if_it_is_set():
    assert "channel" in ChannelScenario(channel="loss").list_reserved_names()
    assert "channel" not in ChannelScenario().list_reserved_names()


@pytest.mark.parametrize(("channel", "uses"), [("loss", False), ("link-delay(per_round=100)", True)])
def test_only_link_delays_use_and_round_the_weights(channel, uses):
    scenario = ChannelScenario(network=Network.from_edges(3, [0, 1], [1, 2], [35, 10]), channel=channel)
    assert bool(scenario._describe_use_of_link_weights()) == bool(scenario.cautions()) == uses
    assert scenario.list_notes_on_inputs()[-1].is_general


def test_only_a_chosen_conduct_warns_of_missing_traitors():
    class Bluffing(Society):
        def __init__(self, conduct="bluff", **settings):
            super().__init__(conduct=conduct, **settings)

    Bluffing(rng=1)
    with pytest.warns(SettingWarning, match="traitors"):
        Bluffing("breach", rng=1)


def test_an_observer_belongs_to_no_group_of_a_partition():
    town = Society(network="path(n=4)", channel="partition(groups=[[0, 1], [2, 3]], at=0, until=1)", rng=1)
    observer = mesa.Agent(town)
    observer.gain, observer.conduct = 7, None
    assert [town.hear(town.at[0], agent, "gain") for agent in town.at] == [0, 0, None, None]
    assert len({town.hear(observer, agent, "gain") for agent in town.at}) == 1
    assert len({town.hear(agent, observer, "gain") for agent in town.at}) == 1


@pytest.mark.parametrize("node", [-1, 1, 3, 4])
def test_an_observer_cannot_claim_a_node(node):
    town = Society(network="path(n=3)", rng=1)
    observer = mesa.Agent(town)
    observer.node = node
    with pytest.raises(InputError, match="with a node"):
        town.rewire(observer, None, town.at[0])


def test_the_number_of_meetings_and_links():
    town = Society(network="path(n=3)", rng=1)
    town.rewire(town.at[1], None, town.at[1])
    assert len(town.links()) == 2
    assert [len([*town.meetings(count)]) for count in (None, 0, 5)] == [3, 0, 5]
    with pytest.raises(InputError, match="number of meetings"):
        next(town.meetings(-1))


def test_a_class_of_traitors_cannot_be_imitated():
    class Defaulter(Traitor):
        def honours(self, deal):
            return False

    town = Society(traitors=1, conduct=Defaulter, rng=1)
    town.imitate("gain", by="gain", rule="best")
    with pytest.raises(InputError, match="Defaulter is a class"):
        town.imitate("conduct", by="gain", rule="best")


def test_classes_of_agents_are_found_by_name():
    assert [*map(is_name_of_agent_class, ["Agent", "Traitor", "Triator"])] == [True, True, False]


@pytest.mark.parametrize("traitors", [2, 4, 3.0])
def test_a_setting_must_arrive_with_its_value_and_type(traitors):
    scenario = MesaModel.of(Town).Scenario(traitors=3, channel="loss")
    scenario._require_unchanged_settings({"traitors": 3, "channel": scenario.channel.model_copy()})
    with pytest.raises(InputError, match="changes traitors"):
        scenario._require_unchanged_settings({"traitors": traitors, "channel": scenario.channel})
    with pytest.raises(InputError, match="drops channel"):
        scenario._require_unchanged_settings({"traitors": 3})


def test_a_fixed_channel_hides_no_other_fixed_setting():
    with pytest.raises(InputError, match="changes traitors"):
        MesaModel.of(Lossy).Scenario()._require_unchanged_settings({"channel": "loss", "traitors": 3})


def test_a_parameter_cannot_have_the_name_of_a_column():
    class Counting(Society):
        def __init__(self, honest_gain=3, **settings):
            super().__init__(**settings)

    with pytest.raises(InputError, match="uses the name honest_gain itself"):
        MesaModel.of(Counting)


@pytest.mark.parametrize(("old", "new", "links"), [(1, None, [(1, 2)]), (None, 2, [(0, 1), (0, 2), (1, 2)])])
def test_a_run_sees_links_that_are_cut_or_added(old, new, links):
    run = MesaModel.of(Town)(network="path(n=3)", max_steps=1, rng=1)
    assert sorted(run.network.to_networkx().edges) == [(0, 1), (1, 2)]
    town = run.mesa_model
    town.rewire(town.at[0], old and town.at[old], new and town.at[new])
    assert sorted(run.run().network.to_networkx().edges) == links


def test_a_run_keeps_the_weights_of_unchanged_links():
    run = run_society(Town, network=Network.from_edges(3, [0, 1], [1, 2], [35, 10]))
    assert run.network.adjacency[0, 1] == 35


@pytest.mark.parametrize("node", [0, 2])
def test_an_agent_cannot_change_its_node(node):
    class Mover(mesa.Agent):
        def __init__(self, model):
            super().__init__(model)
            self.node = node

    with pytest.raises(InputError, match="must not change node"):
        Society(Mover, network="path(n=3)", rng=1)
