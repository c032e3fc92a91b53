"""A default that decides a negotiation gets a caution, whose fix leads to the known answer."""

import re
from ast import literal_eval
from pathlib import Path

import accord
import pandas as pd
import pytest
from accord.agents import SettingWarning
from accord.models import Negotiation

pytestmark = pytest.mark.quick

RATIONAL = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
HAGGLERS = {"tactic": "time-dependent", "rivals": "time-dependent"}
MICRO = {"tactic": "micro", "rivals": "micro"}


@pytest.mark.heavy_except("factors0-0.526", "factors3-0.5")
@pytest.mark.parametrize(
    ("factors", "share"),
    [
        # Rubinstein (1982): the first mover gets (1 - d2) / (1 - d1 d2)
        ({"domain": "pie", **RATIONAL}, 0.526),
        ({"domain": "pie", **MICRO}, 0.5),
        ({"domain": "pie(steps=300)", **RATIONAL, "tactic": "zeuthen", "rivals": "zeuthen"}, 0.5),
        ({"domain": "pie", "procedure": "sealed-offers", **HAGGLERS}, 0.5),
    ],
)
@pytest.mark.slow
def test_the_printed_fix_gives_the_known_split(factors: dict, share: float) -> None:
    with pytest.warns(SettingWarning):
        result = accord.sweep("negotiation", factors, seed=1)
    (caution,) = result.cautions
    assert caution.kind == "decisive-setting"
    assert result.runs["share"].fillna(0).item() != pytest.approx(share, abs=0.011)

    advice = re.findall(r"([\w.]+)=([^ ,]+)", caution.rpartition(";")[2])
    fixed = accord.sweep("negotiation", factors | {name: literal_eval(text) for name, text in advice}, seed=1)
    assert fixed.runs["share"].item() == pytest.approx(share, abs=0.011)
    assert not fixed.cautions


@pytest.mark.heavy_except("factors8")
@pytest.mark.parametrize(
    "factors",
    [
        {"domain": "trade(value=8, cost=3, low=0, high=100)"},
        {"domain": "trade(value=8, cost=3)", **RATIONAL, "tactic": "zeuthen", "rivals": "zeuthen"},
        {"domain": ["trade", "trade(value=80, cost=30)", "trade(value=3, cost=8)"]},
        {"domain": "pie(discount=0.99, steps=100)", **RATIONAL, "deadline": None},
        {"domain": "pie(discount=0.99)", "domain.steps": 100, **RATIONAL, "deadline": None},
        {"domain": "pie(discount=0.99)", **RATIONAL, "deadline": 100},
        {"domain": "pie(discount=0.5)", **RATIONAL},
        {"domain": "pie", **MICRO, "deadline": 100},
        {"domain": "pie(reservation=0.6)", **MICRO},
        {"domain": "pie", "tactic": "micro", "rivals": "stubborn"},
        {"domain": "pie", "tactic": "tit-for-tat", "rivals": "tit-for-tat"},
    ],
)
@pytest.mark.slow
def test_chosen_values_and_harmless_defaults_get_no_caution(factors: dict, tmp_path: Path) -> None:
    result = accord.sweep("negotiation", factors, seed=1, out=tmp_path / "runs")
    assert not result.cautions
    assert not accord.resume(result.folder).cautions
    result.replay(0)


def test_roles_keep_the_sides_of_a_table_of_buyers_and_sellers(tmp_path: Path) -> None:
    links = tmp_path / "links.csv"
    links.write_text("buyer,seller\nshop,farm\ninn,farm\ninn,mill\n")
    factors = {"domain": "trade", "network": str(links)}
    with pytest.warns(SettingWarning, match=r'two sides.*use parties="roles.csv"'):
        accord.sweep("negotiation", factors)
    assert not accord.sweep("negotiation", factors, roles=None).cautions

    roles = {"shop": "buyer", "inn": "buyer", "farm": "seller", "mill": "seller"}
    table = pd.DataFrame(roles.items(), columns=["name", "role"])
    fixed = accord.sweep("negotiation", factors, parties=table, record=["parties"])
    assert fixed.parties["side"].tolist() == [roles[name] for name in fixed.parties["label"]]


@pytest.mark.parametrize(("deadlocks", "cautions"), [(1, 0), (2, 1)])
def test_one_unlucky_run_causes_no_caution(deadlocks: int, cautions: int) -> None:
    same = {**MICRO, "zone": 1.0, "tables": 1, "outcome_count": 101, "traitor_nodes": ""}
    failed = [{**same, "ended": "deadline", "deals": 0}] * deadlocks
    agreed = [{**same, "ended": "agreed", "deals": 1}] * (5 - deadlocks)
    assert len(Negotiation.list_outcome_cautions(pd.DataFrame(failed + agreed))) == cautions


@pytest.mark.slow
@pytest.mark.parametrize(
    ("factors", "first"),
    [
        ({"domain": "pie(discount=[1, 0.9])"}, "total_gain"),
        ({"domain": "pie", "domain.discount": [1, 0.95]}, "total_gain"),
        ({"domain": "pie(reservation=0.2)", "domain.discount": 1}, "realised_efficiency"),
    ],
)
def test_the_headlines_show_the_cost_of_delay_and_the_only_issue(factors: dict, first: str) -> None:
    names = Negotiation.headlines_of(accord.sweep("negotiation", factors, seed=1).runs)
    assert names[0] == first
    assert {"issue_share", "realised_efficiency", "deal_share"} <= set(names)


SEALED = {"domain": "trade(value=80, cost=30)", "procedure": "sealed-offers"}
BIDDERS = {"tactic": "chatterjee-samuelson", "rivals": "chatterjee-samuelson"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "factors",
    [
        HAGGLERS,
        {"rivals": "time-dependent"},
        {"tactic": "zeuthen", "rivals": "zeuthen", "information": "complete"},
        {"tactic.k": 0},
        HAGGLERS | {"domain": "trade", "network": "star(n=9)"},  # only some sessions can have a deal
        HAGGLERS | {"traitors": 1, "conduct": "bluff + breach"},
        HAGGLERS | {"traitors": 1, "conduct": "stubborn(value=20)"},
    ],
)
def test_a_haggler_in_sealed_offers_gets_a_caution(factors: dict) -> None:
    with pytest.warns(SettingWarning, match="sealed offers led to no deal"):
        assert not accord.sweep("negotiation", SEALED | factors, seed=1).runs["deals"].any()


def test_sealed_offers_trade_with_the_advised_tactics() -> None:
    assert accord.sweep("negotiation", SEALED | BIDDERS, seed=1).runs["deals"].all()


@pytest.mark.parametrize(
    "factors",
    [
        BIDDERS | {"domain": "trade(value=55, cost=50, low=0, high=100)"},  # the equilibrium loses this deal
        {"domain": "trade(value=30, cost=80)"},
        {"tactic.k": 0.1, "rivals": "time-dependent(k=0.1)"},
        {"traitors": 2, "conduct": "stubborn(value=40)"},  # the conduct makes both offers
        {"rivals": "time-dependent", "traitors": 1, "conduct": "stubborn", "placement": "seller"},
    ],
)
def test_other_failures_of_sealed_offers_get_no_caution(factors: dict) -> None:
    result = accord.sweep("negotiation", SEALED | factors, seed=1)
    assert not result.runs["deals"].any()
    assert not result.cautions


def test_the_advised_tactics_do_not_replace_those_of_other_procedures() -> None:
    factors = SEALED | {"procedure": ["alternating-offers", "sealed-offers"]}
    with pytest.warns(SettingWarning, match="only for this procedure, in a separate sweep or with nested"):
        accord.sweep("negotiation", factors | HAGGLERS, seed=1)
    nested = {"procedure == 'sealed-offers'": {name: [tactic] for name, tactic in BIDDERS.items()}}
    result = accord.sweep("negotiation", factors, nested=nested, seed=1)
    assert result.runs["deals"].all()
    assert not result.cautions
