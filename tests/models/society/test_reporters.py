"""Reporters that miss agents of a society."""

import accord
import mesa
import pytest
from accord.core.errors import SettingWarning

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
        (Farmer, Liar, {Farmer: WEALTH}, "for Farmer miss the traitors of the derived class Liar"),
        (Farmer, LyingFarmer, {Farmer: WEALTH}, "for Farmer miss the traitors"),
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


def test_a_base_class_causes_a_warning_only_if_mesa_misses_its_agents(recwarn):
    town = build_town(Farmer, Liar, agenttype_reporters={Liar: WEALTH})
    town.step()
    has_warned = bool(recwarn)
    town.datacollector.collect(town)
    assert has_warned == town.datacollector.get_agenttype_vars_dataframe(Liar).empty
