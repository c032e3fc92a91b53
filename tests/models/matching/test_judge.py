"""Matchings are judged by deals on a path of four, written here by hand."""

from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest
from accord.models.deals.deal import Deal, Ending
from accord.models.matching.judge import PROPERTIES, Account, judge
from accord.models.matching.links import Links
from accord.models.networks.topologies.path import Path
from accord.models.verdict import Verdict

LINKS = Links.of(Path(4).build())


def deal(one: int, other: int, shares: tuple[float, float] = (0.5, 0.5), **changes: Any) -> Deal:
    return Deal(
        **{"parties": (one, other), "outcome": shares, "round": 0, "ending": Ending.AGREED, **changes}
    )


def verdict(
    *deals: Deal, over: bool = True, blocking: Any = (), unbalanced: Any = (), **changes: Any
) -> Verdict:
    play = SimpleNamespace(
        over=over,
        blocking=lambda links: blocking,
        date_imbalance=lambda: None,
        unbalanced=lambda links: unbalanced,
    )
    account = {"links": LINKS, "claimed": LINKS, "play": play, "deals": deals, "clock": 7}
    account |= {"traitors": np.array([], dtype=np.intp), "odd_cycle": "", **changes}
    return Verdict(PROPERTIES, tuple(judge(Account(**account))))


def test_all_is_well() -> None:
    told = verdict(deal(0, 1), deal(3, 2))
    assert [(each.status, each.vacuous) for each in told.values()] == [("held", False)] * 5


def test_two_neighbours_without_a_deal_are_the_witnesses() -> None:
    found = verdict(deal(0, 1))["agreement"]
    assert (found.status, found.step, found.witnesses) == ("violated", 7, (2, 3))
    assert verdict(deal(0, 1), over=False).agreement == "inconclusive"
    assert verdict(deal(0, 1), traitors=np.array([2])).agreement == "held"  # nobody owes a liar a deal
    assert verdict(deal(0, 1), deal(2, 3, ending=Ending.BREACHED)).agreement == "violated"
    assert verdict(deal(1, 2)).agreement == "held"  # the ends of the path are no neighbours


@pytest.mark.parametrize(
    ("wrong", "reason"),
    [
        (deal(0, 2), "the parties are not neighbours"),
        (deal(1, 2, (1.5, -0.5)), "a share is negative"),
        (deal(1, 2, (0.5, 0.6)), "the shares sum to 1.1, but the claimed value of the link is 1"),
        (deal(1, 2), "a party made two deals at the same time"),
    ],
)
def test_a_deal_that_cannot_be_is_not_valid(wrong: Deal, reason: str) -> None:
    found = verdict(deal(0, 1), wrong)["validity"]
    assert (found.status, found.witnesses, found.reason) == ("violated", wrong.parties, reason)


def test_a_party_may_deal_again_later() -> None:
    assert verdict(deal(0, 1), deal(1, 2, round=1)).validity == "held"


def test_shares_sum_to_what_is_claimed() -> None:
    claimed = LINKS.but(np.full(6, 0.8))
    assert verdict(deal(0, 1, (0.3, 0.5)), claimed=claimed).validity == "held"
    assert verdict(deal(0, 1), claimed=claimed).validity == "violated"


def test_stability_counts_when_the_institution_is_over() -> None:
    found = verdict(deal(0, 1), blocking=(1, 2), odd_cycle="Ann Bob Cy")["stability"]
    assert (found.status, found.witnesses) == ("violated", (1, 2))
    assert found.reason.endswith("the odd cycle Ann Bob Cy excludes all stable outcomes")
    assert verdict(deal(0, 1), blocking=(1, 2), over=False)["stability"].vacuous


def test_a_share_beyond_what_is_due_is_seen_at_once() -> None:
    assert verdict(deal(0, 1), unbalanced=(0, 1), over=False)["balance"].witnesses == (0, 1)


def test_a_run_that_is_cut_off_need_not_have_ended() -> None:
    told = verdict(over=False)
    assert told.termination == "inconclusive"
    assert not told["termination"].vacuous
    assert verdict(over=False, clock=0)["termination"].vacuous
