from typing import Annotated, Literal

import pytest
from accord.analysis.browser.address import Address
from accord.analysis.browser.controls import changed, controls, with_needs
from accord.analysis.browser.scenes import named
from accord.core.errors import InputError
from accord.models.catalogue import models
from accord.models.networks.topologies import Topology, topologies
from accord.models.scenario import Scenario
from pydantic import Field


class Mine(Scenario):
    """A scenario that the controls do not know, with one field of each kind."""

    network: Annotated[Topology, *topologies.choice] = topologies.option("ring(n=6)", "who hears whom")
    backup: Annotated[Topology | None, *topologies.choice_or_none] = topologies.option("none", "or whom")
    share: float = Field(0.5, gt=0, le=1, description="how much, in parts of one")
    order: Literal["first", "last"] = Field("first", description="who begins")
    many: int | None = Field(None, ge=2, description="how many")
    bold: bool = Field(False, description="whether")
    who: tuple[int, ...] = Field((0,), description="which nodes")
    colour: Literal["red", "blue"] | None = Field(None, description="which colour")
    quota: int | Literal["all"] = Field("all", description="how many are enough")


def test_the_controls_follow_from_the_scenario() -> None:
    told = {each.path: each for each in controls(Mine())}
    assert list(told) == [
        *(
            "network",
            "network.n",
            "backup",
            "share",
            "order",
            "many",
            "bold",
            "who",
            "colour",
            "quota",
            "max_steps",
        )
    ]
    assert told["network"].kind == "part"
    assert told["network"].value == "ring"
    assert "karate" in told["network"].choices
    assert told["network.n"].kind == "whole"
    assert told["network.n"].help == "number of nodes (at least 3)"
    assert told["network.n"].owner == "network"
    assert (told["backup"].value, told["backup"].choices[0]) == ("None", "none")
    assert told["share"].help == "how much, in parts of one (greater than 0, at most 1)"
    assert told["order"].choices == ("first", "last")
    assert told["many"].help == "how many (at least 2, or none)"
    assert told["bold"].kind == "switch"
    assert (told["who"].kind, told["who"].value) == ("text", "[0]")
    assert (told["colour"].kind, told["colour"].choices) == ("choice", ("red", "blue", "None"))
    assert (told["quota"].kind, told["quota"].value) == ("text", "all")


@pytest.mark.parametrize(
    ("model", "path", "text"),
    [
        ("generals", "channel", "exponential(mean=2.0) + loss(p=0.2)"),
        ("generals", "conduct", "silent + delaying(by=3.0)"),
        ("negotiation", "tactic.accept", "time(after=0.5)"),
    ],
)
def test_joined_and_inner_parts_have_one_control(model: str, path: str, text: str) -> None:
    scenario = models[model].Scenario(**{path: text})
    (control,) = (each for each in controls(scenario) if each.path.startswith(path))
    assert (control.path, control.value) == (path, text)
    assert changed(scenario, {path: control.value}) == scenario


@pytest.mark.parametrize("name", models)
def test_setting_a_control_to_its_present_value_changes_nothing(name: str) -> None:
    scenario = models[name].Scenario()
    every = controls(scenario)
    assert all(each.help for each in every)
    for each in every:
        if each.kind != "part":  # setting the name of a part resets its parameters
            assert changed(scenario, {each.path: each.value}) == scenario, each.path


def test_typed_values_change_the_scenario() -> None:
    now = changed(
        Mine(), {"network.n": "9", "share": "0.25", "order": "last", "many": "none", "bold": "True"}
    )
    assert str(now.network) == "ring(n=9)"
    assert (now.share, now.order, now.many, now.bold) == (0.25, "last", None, True)
    assert [each.path for each in controls(changed(now, {"network": "karate"}))][1] == "network.weighted"
    assert str(changed(now, {"network": "watts-strogatz(n=20, k=4, p=0.5)"}).network).startswith("watts")
    assert changed(now, {"who": "[0, 3]"}).who == (0, 3)


@pytest.mark.parametrize(
    ("path", "text", "told"),
    [
        ("network.n", "2", "n=2 must be at least 3"),
        ("network.n", "many", "n='many'"),
        ("network", "rnig", "did you mean 'ring'"),
        ("network", "ring(n=", "bracket or quote is missing"),
        ("network.m", "2", "'m'"),
        ("share", "nan", "share"),
        ("share", "", "share"),
        ("order", "middle", "order"),
        ("who", "[0, x]", "who"),
        ("what", "1", "unknown mine parameter 'what'"),
        ("__class__", "1", "unknown mine parameter"),
    ],
)
def test_invalid_values_are_reported(path: str, text: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        changed(Mine(), {path: text})


def test_a_changed_scenario_has_an_address() -> None:
    kind = models["averaging"]
    now = changed(kind.Scenario(), {"network": "ring", "traitors": "2"})
    now = changed(now, {"network.n": "30"})
    assert str(Address.of("averaging", now)) == "/?model=averaging&network=ring(n=30)&traitors=2"


def test_only_numbers_with_a_short_range_have_sliders() -> None:
    ends = {each.path: each.ends for each in controls(models["averaging"].Scenario(network="ring(n=12)"))}
    assert ends["traitors"] == (0, 10)  # two parties stay honest
    assert ends["network.n"] is None
    assert ends["max_steps"] is None


def test_the_word_none_can_be_a_choice() -> None:
    assert changed(models["chain"].Scenario(attack="selfish"), {"attack": "none"}).attack == "none"


def test_a_control_says_what_the_chosen_part_does() -> None:
    told = {each.path: each.about for each in controls(models["averaging"].Scenario(rule="w-msr"))}
    assert told["rule"].startswith("Ignore the f most extreme neighbours")
    assert not told["traitors"]


def test_only_markets_offer_the_options_of_theft() -> None:
    def paths(model: str) -> set[str]:
        return {each.path for each in controls(models[model].Scenario(traitors=1, conduct="breach"))}

    assert {"escrow", "accidents", "reputation", "conduct.lure"} <= paths("market")
    assert {each for each in paths("negotiation") if each.startswith("conduct.")} == {"conduct.p"}


def test_a_quota_can_be_removed() -> None:
    market = models["market"].Scenario(network="complete(n=22)", reputation="accusers")
    assert changed(market, {"reputation.quota": "none"}).reputation.quota is None


def needed(scene: str, path: str, text: str) -> dict[str, str]:
    run = named(scene).side.run
    return with_needs(run.scenario(models[run.model]), {path: text})[1]


@pytest.mark.parametrize(
    ("scene", "path", "text", "others"),
    [
        ("broken-deals", "traitors", "3", {}),
        ("broken-deals", "reputation", "accusers", {"network": "complete(n=22)"}),
        (
            "liar-loses",
            "reputation",
            "accusers",
            {"network": "complete(n=22)", "institution": "call-auction"},
        ),
        ("thief-banned", "valuation", "cliff", {"network": "complete(n=48)"}),
        (
            "random-traders",
            "trader",
            "equilibrium",
            {"institution": "first-price", "valuation": "private-values"},
        ),
        ("patience-pays", "tactic", "equilibrium", {"information": "complete"}),
        ("patience-pays", "capacity", "1", {"rivals": "time-dependent"}),
        ("patience-pays", "tactic.form", "exponential", {"tactic.k": "0.01"}),
        ("two-bluffers", "procedure", "deferred-acceptance", {"roles": "{0: second, '*': first}"}),
        (
            "defaulting-hub",
            "procedure",
            "monotonic-concession",
            {"tactic": "zeuthen", "information": "complete"},
        ),
        ("defaulting-hub", "procedure", "sealed-offers", {}),
        ("crashed-coordinator", "protocol", "ben-or-byzantine", {}),
        ("bluffing-neighbours", "placement", "buyer", {"network": "complete(n=2)", "traitors": "1"}),
        ("two-jobs", "network", "davis-southern-women", {"roles": "None", "domain": "random"}),
        ("one-stubborn-family", "network", "ring", {"placement": "random"}),
    ],
)
def test_a_change_brings_the_settings_that_it_needs(
    scene: str, path: str, text: str, others: dict[str, str]
) -> None:
    assert needed(scene, path, text) == others


@pytest.mark.parametrize(("path", "text"), [("traitors", "99"), ("network.n", "0"), ("conduct", "stuborn")])
def test_an_invalid_value_stays_refused(path: str, text: str) -> None:
    with pytest.raises(InputError, match=text):
        needed("three-generals", path, text)


def test_a_field_without_a_description_shows_only_its_bounds() -> None:
    class Bare(Scenario):
        fear: float | None = 1.0
        greed: int = Field(3, ge=2)

    assert [control.help for control in controls(Bare())][:2] == ["", "at least 2"]


@pytest.mark.parametrize(("conduct", "offered"), [("forging", set()), ("crash", {"at", "stagger"})])
def test_a_price_ledger_offers_only_the_parameters_that_it_accepts(conduct: str, offered: set[str]) -> None:
    scenario = models["price-ledger"].Scenario(traitors=1, conduct=conduct)
    assert {
        control.path.removeprefix("conduct.") for control in controls(scenario) if control.owner == "conduct"
    } == offered
