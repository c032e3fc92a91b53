"""The shortest call for a textbook result gives the known answer, at once or after following the printed advice."""

import re
import warnings
from ast import literal_eval
from typing import NamedTuple

import accord
import pandas as pd
import pytest
from accord.agents import InputError, SettingWarning


class Known(NamedTuple):
    """A call, the known means of its settings by column, and the parameters that its cautions must advise."""

    model: str
    design: dict
    replicates: int
    means: dict
    advised: tuple = ()
    summarise: object = lambda result: result.summary()


def scale_smith(factor):
    amounts = [factor * (0.75 + 0.25 * step) for step in range(11)]
    sides = ["buyer"] * 11 + ["seller"] * 11
    return pd.DataFrame({"trader": [f"t{row}" for row in range(22)], "side": sides, "value": amounts * 2})


def average_gains_by_party(result):
    gains = [result.replay(run).gains() for run in result.runs["run"]]
    return {"gain": pd.DataFrame(gains).mean()}


RESULTS = {
    "equal slopes share a tax (Marshall)": Known(
        "market", {"tax": [0, 1]}, 20, {"price": pytest.approx([2, 2.5], abs=0.08)}
    ),
    "a tax has a deadweight loss (Harberger)": Known(
        "market", {"tax": 0.75}, 20, {"efficiency": pytest.approx([0.933], abs=0.02)}
    ),
    "a ceiling misallocates (Glaeser and Luttmer)": Known(
        "market", {"ceiling": 1.5}, 20, {"efficiency": pytest.approx([0.8], abs=0.13)}
    ),
    "a budget makes random traders efficient (Gode and Sunder)": Known(
        "market",
        {"valuation": "gode-sunder", "trader": ["zero-intelligence", "zero-intelligence(constrained=false)"]},
        20,
        {"efficiency": pytest.approx([0.999, 0.9], abs=0.01)},
    ),
    "thick markets are efficient (Rustichini et al.)": Known(
        "market",
        {
            "trader": "zip",
            "valuation": ["uniform(buyers=10, sellers=10)", "uniform(buyers=100, sellers=100)"],
        },
        10,
        {"efficiency": [pytest.approx(0.96, abs=0.03), pytest.approx(1, abs=0.01)]},
    ),
    "ZIP finds the equilibrium (Cliff)": Known(
        "market", {"trader": "zip"}, 10, {"price": pytest.approx([2], abs=0.1)}
    ),
    "money is neutral with large amounts": Known(
        "market",
        {"trader": "zip", "valuation": scale_smith(1000)},
        10,
        {"efficiency": pytest.approx([0.99], abs=0.01)},
    ),
    "money is neutral with small amounts": Known(
        "market",
        {"trader": "zip", "valuation": scale_smith(0.01)},
        10,
        {"efficiency": pytest.approx([0.99], abs=0.01)},
        ("tick",),
    ),
    "auctions raise equal revenue (Vickrey)": Known(
        "market",
        {"valuation": "private-values", "institution": ["first-price", "second-price"]},
        20,
        {"revenue": pytest.approx([71.4, 71.4], rel=0.1)},
    ),
    "the price is the second value (Vickrey)": Known(
        "market",
        {
            "valuation": "private-values",
            "valuation.buyers": [2, 5, 20],
            "institution": "second-price",
            "trader": "truthful",
        },
        50,
        {"price": pytest.approx([33.3, 66.7, 90.5], abs=3)},
    ),
    # With six signals within 12 of the value, naive winners lose 12 * 5/7, and others gain 12 * 2/7.
    "naive winners are cursed (Kagel and Levin)": Known(
        "market",
        {"valuation": "common-values", "institution": "first-price", "trader": ["truthful", "equilibrium"]},
        20,
        {"buyer_surplus": pytest.approx([-8.57, 3.43], abs=2)},
        ("periods",),
    ),
    "the proposer of an ultimatum takes all": Known(
        "negotiation", {"domain": "pie", "deadline": 1}, 1, {"issue_share": [1]}
    ),
    "risk aversion is costly (Nash)": Known(
        "negotiation",
        {
            "domain": "pie(powers=[0.5, 1])",
            "procedure": "monotonic-concession",
            "tactic": "zeuthen",
            "rivals": "zeuthen",
            "information": "complete",
        },
        1,
        {"issue_share": pytest.approx([1 / 3], abs=0.01)},
    ),
    "private values prevent some deals (Chatterjee and Samuelson)": Known(
        "negotiation",
        {"domain": "trade", "procedure": "sealed-offers"},
        400,
        {"deal_share": pytest.approx([9 / 32], abs=0.05), "total_gain": pytest.approx([900 / 64], abs=2.5)},
    ),
    "equals split the difference (Nash)": Known(
        "negotiation",
        {"domain": "trade(value=8, cost=3)"},
        1,
        {"issue_price": pytest.approx([5.5], abs=0.06)},
        ("domain.low", "domain.high"),
    ),
    "two MiCRO agents agree (de Jonge)": Known(
        "negotiation",
        {"domain": "pie", "tactic": "micro", "rivals": "micro"},
        1,
        {"issue_share": [0.5]},
        ("deadline",),
    ),
    "two MiCRO agents agree on a fine grid": Known(
        "negotiation",
        {"domain": "pie(steps=1100)", "tactic": "micro", "rivals": "micro"},
        1,
        {"issue_share": [0.5]},
        ("deadline",),
    ),
    "the proposer has an advantage (Baron and Ferejohn)": Known(
        "legislature",
        {"network.n": [3, 5, 51]},
        3,
        {"proposer_share": pytest.approx([2 / 3, 3 / 5, 26 / 51], abs=0.001)},
    ),
    "the middle of three has power (Manea)": Known(
        "matching",
        {"network": "path(n=3)"},
        2,
        {"gain": pytest.approx([1 / 3, 2 / 3, 1 / 3], abs=0.02)},
        summarise=average_gains_by_party,
    ),
}


def read_advice(cautions):
    """Return the settings that cautions name after their first semicolon."""
    fixes = " ".join(caution.partition(";")[2] for caution in cautions)
    settings = re.findall(r"([\w.]+)=(None|-?\d+(?:\.\d+)?(?:e-?\d+)?)", fixes)
    return {name: literal_eval(value) for name, value in settings}


@pytest.mark.heavy_except(
    "a ceiling misallocates (Glaeser and Luttmer)",
    "the middle of three has power (Manea)",
    "the proposer has an advantage (Baron and Ferejohn)",
    "the proposer of an ultimatum takes all",
)
@pytest.mark.parametrize("known", RESULTS.values(), ids=RESULTS)
def test_the_result_is_right_or_becomes_right_by_the_printed_advice(known):
    try:
        with warnings.catch_warnings(action="ignore", category=SettingWarning):
            result = accord.sweep(known.model, known.design, replicates=known.replicates, seed=1)
        advice = read_advice(result.cautions)
    except InputError as question:
        advice = read_advice([str(question).partition(" (at the point")[0]])
    assert set(advice) == set(known.advised)
    if advice:
        result = accord.sweep(known.model, known.design | advice, replicates=known.replicates, seed=1)

    table = known.summarise(result)
    assert not result.cautions
    assert {column: table[column].tolist() for column in known.means} == known.means
