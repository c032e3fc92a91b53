"""The parameters of a negotiation: invalid ones are rejected before a run."""

from math import inf
from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models.bargaining.scenario import NegotiationScenario
from accord.models.limits import UTILITIES

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"deadline": 0}, "deadline=0 must be at least 1"),
        ({"break_off": 1}, "break_off=1 must be less than 1"),
        (
            {"tactic": "zeuthen"},
            "tactic=zeuthen needs the other party's preferences; use information='complete'",
        ),
        ({"rivals": "equilibrium"}, "rivals=equilibrium needs the other party's preferences"),
        ({"tactic": "zeuten"}, "did you mean .*zeuthen"),
        (
            {"domain": "random(parties=3)"},
            r"needs a complete network of 3 nodes, not complete\(n=2\); use network='complete\(n=3\)'",
        ),
        (
            {"domain": "random(parties=3)", "network": "complete(n=3)", "procedure": "monotonic-concession"},
            "monotonic-concession is for two parties, but the domain has 3",
        ),
        (
            {
                **{"domain": "random(parties=3)", "network": "complete(n=3)"},
                **{"rivals": "zeuthen", "information": "complete"},
            },
            r"rivals=zeuthen is for two parties, but domain=random\(parties=3\) is for 3; use a tactic that",
        ),
        (
            {"tactic": "chatterjee-samuelson"},
            "tactic=chatterjee-samuelson bids a price, but a price is not the only issue of domain=random; use "
            "domain=trade",
        ),
        (
            {"rivals": "chatterjee-samuelson", "domain": "random(issues=1)"},
            "rivals=chatterjee-samuelson bids a price",
        ),
        ({"domain": "pie(discount=0)"}, "discount"),
        ({"domain": "pie(discount=1.1)"}, "discount"),
        ({"domain": "random(levels=10, issues=12)"}, "outcomes"),
        ({"domain": [[1.0, float("nan")]]}, "finite"),
        ({"tactic": "time-dependent(form=exponential)"}, "k=0 is not possible with form=exponential"),
        ({"tactic": "time-dependent(beta=0)"}, "beta=0 must be greater than 0"),
    ],
)
def test_bad_input_is_refused_with_a_way_out(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message) as refusal:
        NegotiationScenario(**settings)
    assert "\n" not in str(refusal.value)


THREE = {"domain": "random(parties=3)", "network": "complete(n=3)"}
SOLVED = {"tactic": "equilibrium", "information": "complete", "deadline": None}
TRADE = {"domain": "trade", "network": "star(n=4)", "roles": {0: "seller", "*": "buyer"}}
LIAR = {"traitors": 1, "placement": "first"}
PEOPLE = pd.DataFrame({"name": ["ann", "bob"], "plays": ["micro", "stubborn"]})
OWN = {"parties": PEOPLE, "tactic": "attribute(name=plays)"}
TEXT = {"procedure": "single-text"}


@pytest.mark.parametrize(
    ("valid", "change", "named"),
    [
        (SOLVED | {"domain": "pie(discount=[1, 0.9])"}, {"domain": "pie"}, "cost of waiting"),
        (SOLVED | {"domain": "pie", "break_off": 0.1}, {"break_off": 0}, "cost of waiting"),
        (SOLVED | {"domain": "pie", "deadline": 1}, {"deadline": None}, "cost of waiting"),
        ({"tactic": "negmas"}, {"procedure": "monotonic-concession"}, "needs alternating offers"),
        ({"tactic": "negmas"}, THREE, "two parties"),
        ({"tactic": "negmas"}, {"deadline": None}, "needs a deadline"),
        (OWN, {"rivals": "micro"}, "omit rivals"),
        (OWN, {"parties": PEOPLE.assign(plays=["micro", "zeuthen"])}, "preferences"),
        ({"capacity": [1, 2]}, {"capacity": [-1, 2]}, "at least 0"),
        ({"capacity": 1, "tactic": "micro", "rivals": "micro"}, {"rivals": "stubborn"}, "a coin"),
        (TRADE | {"tactics": {"seller": "micro"}}, {"roles": None}, "unknown party"),
        (LIAR | {"conduct": "bluff"}, {"conduct": "forging"}, "messages"),
    ],
)
def test_one_change_makes_valid_settings_invalid(
    valid: dict[str, Any], change: dict[str, Any], named: str
) -> None:
    NegotiationScenario(**valid)
    with pytest.raises(InputError, match=named):
        NegotiationScenario(**valid | change)


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
@pytest.mark.parametrize(
    ("settings", "idle"),
    [
        ({"rival_offers": "signed"}, 1),
        ({"rival_offers": "signed", "capacity": 1}, 0),
        (LIAR | {"rival_offers": "told", "conduct": "inventing"}, 0),
        ({"procedure": "sealed-offers", "domain": "random(issues=2)", "tactic": "time-dependent"}, 1),
        ({"procedure": "sealed-offers", "domain": "random(issues=1)", "tactic": "time-dependent"}, 0),
        (TEXT | {"tactic": "micro", "rivals": "random"}, 2),
        (TEXT | {"tactic": "micro", "rivals": "annealing"}, 1),
        (TEXT | {"tactic": "stubborn"}, 0),
        (TEXT | LIAR | {"conduct": "stubborn"}, 1),
        (TEXT | LIAR | {"conduct": "silent"}, 0),
        (TEXT | LIAR | {"conduct": "bluff"}, 0),
        (LIAR | {"conduct": "misreport", "domain": "pie(reservation=[0, 0.2])"}, 1),
        (LIAR | {"conduct": "misreport", "domain": "pie(reservation=[0.2, 0])"}, 0),
        ({"traitors": 1, "conduct": "misreport", "domain": "pie(reservation=[0, 0.2])"}, 0),
        (LIAR | {"conduct": "misreport", "network": "erdos-renyi(n=5, p=0.9)"}, 1),
    ],
    ids=str,
)
def test_settings_without_an_effect_are_found(settings: dict[str, Any], idle: int) -> None:
    assert len(NegotiationScenario(**settings).idle_settings()) == idle


@pytest.mark.parametrize(
    ("settings", "utilities"),
    [
        ({"domain": "random(issues=2, levels=5)", "network": "star(n=4)"}, 3 * 2 * 25),
        ({"domain": "random(issues=2, levels=5, parties=3)", "network": "complete"}, 3 * 25),
        ({"domain": "pie(steps=6)", "network": "star(n=4)"}, 2 * 7),
        ({"domain": "trade(steps=6, value=70, cost=20)", "network": "star(n=4)"}, 2 * 7),
        ({"domain": "trade(steps=6)", "network": "path(n=3)"}, 2 * 2 * 7),
        ({"domain": "flat"}, 0),
    ],
)
def test_the_limit_counts_the_utilities_of_different_bargains(
    settings: dict[str, Any], utilities: int
) -> None:
    assert NegotiationScenario(**settings).limited_sizes()[UTILITIES] == utilities


def test_a_brief_run_has_at_most_2500_utilities_and_rounds() -> None:
    given = {"domain": "pie(steps=99)", "network": "ring(n=5)"}  # 5 * (200 + 300)
    assert NegotiationScenario(**given, deadline=300).is_brief
    assert NegotiationScenario(**given, deadline=None, max_steps=300).is_brief
    assert not NegotiationScenario(**given, deadline=301).is_brief


def test_a_ring_of_traitors_has_a_claim_for_each_seat() -> None:
    given = {"traitors": 2, "conduct": "bluff", "placement": "first"}
    networks = ("star(n=5)", "path(n=5)", "erdos-renyi(n=5, p=0.9)")
    assert [NegotiationScenario(**given, network=name).largest_ring() for name in networks] == [
        4 + 1,
        1 + 2,
        inf,
    ]


def test_the_conducts_on_offer_are_those_for_deals() -> None:
    accepted = [
        NegotiationScenario.accepts("conduct", name) for name in ("bluff", "inventing", "crash", "forging")
    ]
    assert accepted == [True, True, True, False]
