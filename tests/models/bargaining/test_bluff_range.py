"""A price range that follows the limits changes the meaning of a bluff."""

import accord
import pytest
from accord.core.errors import SettingWarning
from accord.models import Negotiation

BLUFFERS = {"domain": "trade(value=800, cost=300)", "traitors": 2, "conduct": "bluff(share=0.4)"}


def test_the_advised_range_restores_the_deadlock_of_smaller_units():
    with pytest.warns(SettingWarning, match="share of the joint gain.*domain.low and domain.high"):
        assert Negotiation(**BLUFFERS, rng=1).run().verdict.deal_counts.kept == 1  # they claim 600 and 500

    for domain in ("trade(value=80, cost=30)", "trade(value=800, cost=300, low=0, high=1000)"):
        assert Negotiation(**BLUFFERS | {"domain": domain}, rng=1).run().verdict.deal_counts.kept == 0


@pytest.mark.parametrize(
    ("change", "subjects"),
    [
        ({"conduct": "bluff + breach"}, ["domain"]),
        ({"conduct": {0: "bluff", 1: "breach"}}, ["domain"]),
        (
            {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"},
            ["deadline", "domain"],
        ),
        ({"conduct": "bluff(share=0)"}, []),
        ({"conduct": "breach"}, []),
        ({"traitors": 0}, []),
    ],
)
def test_the_caution_needs_a_bluff_and_hides_no_other(change, subjects):
    cautions = Negotiation.Scenario(**BLUFFERS | change).cautions()
    assert [caution.subject for caution in cautions] == subjects


@pytest.mark.heavy
def test_a_menu_gets_the_caution_although_only_one_strategy_bluffs():
    factors = {"domain": BLUFFERS["domain"], "deadline": 6}
    with pytest.warns(SettingWarning, match="share of the joint gain"):
        accord.incentives("negotiation", factors, menu=["honest", "bluff"], budget=0, replicates=2, checks=2)
