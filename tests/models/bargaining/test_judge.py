"""Negotiations are judged by tables of two, written here by hand."""

from typing import Any

import pytest
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.agents.bargaining.tactics.stubborn import Stubborn
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.judge import PROPERTIES, Account, judge
from accord.models.bargaining.session import Table
from accord.models.deals.deal import Ending
from accord.models.verdict import Verdict

pytestmark = pytest.mark.quick

# the second party would rather have no deal than outcome 0
BARGAIN = Bargain(Space([Integer("x", 0, 1)]), [Profile([1.0, 0.5], 0.5), Profile([0.2, 0.5], 0.4)])


def table(*nodes: int, ending: Ending | None = Ending.AGREED, outcome: int | None = 1) -> Table:
    """Return a table of two at which so much was agreed on."""
    found = Table(nodes, BARGAIN, [Stubborn()] * 2, deadline=9, informed=False, luck=lambda: 0.0)
    if ending is not None:
        found.closed(ending, 3, outcome)
    return found


def verdict(*tables: Table, **changes: Any) -> Verdict:
    deals = [each.deal for each in tables if each.deal is not None]
    account = {"tables": tables, "deals": deals, "traitors": frozenset(), "has_deadline": True, "clock": 4}
    return Verdict(PROPERTIES, tuple(judge(Account(**{**account, **changes}))))


def test_all_is_well() -> None:
    told = verdict(table(0, 1), table(1, 2))
    assert [(each.status, each.step) for each in told.values()] == [("held", 4), ("held", None)] * 2


def test_nobody_owes_a_deal() -> None:
    left = [table(1, 2, ending=ending, outcome=None) for ending in (Ending.LEFT, Ending.DEADLINE)]
    found = verdict(table(0, 1), *left)["agreement"]
    assert (found.status, found.witnesses) == ("inconclusive", (1, 2))
    assert found.reason == (
        "a session ended without a kept deal (left, deadline), but a deal is not guaranteed"
    )
    assert verdict(*left)["validity"].vacuous


def test_an_open_table_may_still_be_closed() -> None:
    waiting = table(0, 1), table(1, 2, ending=None)
    told = verdict(*waiting)
    assert (told.agreement, told.termination) == ("inconclusive", "inconclusive")
    assert told["agreement"].reason == "a session is still open"
    assert told["termination"].reason == "a session is still open, and its deadline has not passed"
    endless = verdict(*waiting, has_deadline=False)["termination"]
    assert (endless.status, endless.reason) == (
        "inconclusive",
        "without a deadline, termination is not guaranteed",
    )


def test_a_session_tests_a_property_only_if_something_happened_in_it() -> None:
    waiting, left = table(0, 1, ending=None), table(1, 2, ending=Ending.LEFT, outcome=None)
    for tables, vacuous in (((waiting,), [True] * 4), ((waiting, left), [False, True, True, True])):
        assert [each.vacuous for each in verdict(*tables).values()] == vacuous
    assert verdict(left)["termination"].vacuous
    left.offered(0, 0, 1)
    for tables in ((left,), (waiting, left)):
        assert not verdict(*tables)["termination"].vacuous


def test_an_honest_party_signs_nothing_worth_less_than_no_deal() -> None:
    found = verdict(table(5, 7, outcome=0))["validity"]
    assert (found.status, found.witnesses) == ("violated", (7,))
    assert found.reason == "the utility 0.2 is less than the reservation value 0.4"
    assert verdict(table(5, 7, outcome=0), traitors=frozenset([7])).validity == "held"


def test_deals_are_compared_with_no_deal_at_that_time() -> None:
    profiles = [Profile([0.6], 0.4, discount=0.5), Profile([0.6], 0.4)]
    bargain = Bargain(Space([Integer("x", 0, 0)]), profiles)
    for discounting, status in (("all", "held"), ("deals", "violated")):
        late = Table(
            (5, 7),
            bargain,
            [Stubborn()] * 2,
            deadline=9,
            informed=False,
            luck=lambda: 0.0,
            discounting=discounting,  # type: ignore[arg-type]
        )
        late.closed(Ending.AGREED, 1, 0)
        found = verdict(late)["validity"]
        assert found.status == status
    assert found.witnesses == (5,)
    assert found.reason == "the utility 0.3 is less than the reservation value 0.4"


def test_a_deal_is_an_outcome_of_the_space() -> None:
    found = verdict(table(0, 1, outcome=2))["validity"]
    assert (found.status, found.reason) == ("violated", "there is no outcome 2")


def test_a_party_can_sign_as_many_deals_as_its_capacity() -> None:
    tables = table(0, 1), table(1, 2, ending=Ending.BREACHED), table(0, 2, ending=Ending.OUTBID, outcome=None)
    for capacities, status, witnesses in (([1, 2, 1], "held", ()), ([2, 1, 1], "violated", (1,))):
        found = verdict(*tables, capacities=capacities)["within_capacity"]
        assert (found.status, found.witnesses, found.vacuous) == (status, witnesses, False)
    assert verdict(table(0, 1, outcome=-1)).validity == "violated"
