"""Reporters that miss agents of a society."""

from copy import deepcopy

import accord
import mesa
import pytest
from accord.core.errors import SettingWarning

pytestmark = pytest.mark.quick

WEALTH = {"wealth": "wealth"}
ADVISED = {"wealth": lambda agent: getattr(agent, "wealth", None)}


class Farmer(accord.Negotiator):
    wealth = 5


class Clerk(accord.Server):
    wealth = 2


class Banker(Farmer):
    reporters = ("wealth",)


class Liar(accord.Traitor):
    def quote(self, listener):
        return 80


class LyingFarmer(Liar, Farmer):
    pass


class RichLiar(Liar):
    reporters = ("wealth", "loot")


def build_town(kind, conduct, **reporters):
    town = accord.Society(
        lambda node, data: kind if node < 4 else Clerk, traitors=2, placement="first", conduct=conduct, rng=1
    )
    town.datacollector = mesa.DataCollector(**reporters)
    return town


@pytest.mark.parametrize(
    ("kind", "conduct", "reporters", "fault"),
    [
        (Banker, "stubborn", {Clerk: WEALTH}, "ignores Banker.reporters"),
        (Farmer, RichLiar, {}, "ignores RichLiar.reporters"),
    ],
)
def test_missed_agents_cause_one_warning(kind, conduct, reporters, fault):
    town = build_town(kind, conduct, agenttype_reporters=reporters)
    with pytest.warns(SettingWarning, match=f"{fault}.*agent_reporters, such as .'wealth'") as warned:
        town.step()
    assert len(warned) == 1
    town.step()


@pytest.mark.parametrize(
    ("kind", "conduct", "reporters"),
    [
        (Farmer, "stubborn", {Farmer: WEALTH}),
        (Farmer, Liar, {Clerk: WEALTH}),
        (Farmer, LyingFarmer, {Farmer: WEALTH, LyingFarmer: WEALTH}),
        (Banker, "stubborn", {Banker: WEALTH}),
    ],
)
def test_complete_reporters_cause_no_warning(kind, conduct, reporters):
    build_town(kind, conduct, agenttype_reporters=reporters).step()


def test_the_advice_records_all_agents():
    town = build_town(Banker, Liar, agenttype_reporters={Banker: WEALTH}, agent_reporters=ADVISED)
    town.step()
    town.datacollector.collect(town)
    assert town.datacollector.get_agent_vars_dataframe()["wealth"].tolist() == [5] * 4 + [2] * 6


@pytest.mark.parametrize("conduct", [Liar, LyingFarmer])
def test_reporters_of_a_class_record_its_traitors(conduct):
    town = build_town(Farmer, conduct, agenttype_reporters={Farmer: WEALTH, conduct: {"place": "node"}})
    town.step()
    town.datacollector.collect(town)
    assert town.datacollector.get_agenttype_vars_dataframe(Farmer)["wealth"].tolist() == [5] * 4
    assert town.datacollector.get_agenttype_vars_dataframe(conduct)["place"].tolist() == [0, 1]


@pytest.mark.parametrize("conduct", [Liar, LyingFarmer])
def test_each_agent_is_in_one_group_and_traitors_can_be_looked_up(conduct):
    town = build_town(Farmer, conduct)
    town.at[0].conduct, town.at[3].conduct = None, conduct
    for society in (town, deepcopy(town)):
        groups = {kind: agents.get("node") for kind, agents in society.agents_by_type.items()}
        assert groups == {Farmer: [0, 1, 2, 3], Clerk: [4, 5, 6, 7, 8, 9]}
        assert society.agents_by_type[conduct].get("node") == [1, 3]
        assert society.agents_by_type.get(Banker) is None
