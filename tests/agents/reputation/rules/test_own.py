import pytest
from accord.agents.reputation.rules.own import Own
from accord.agents.reputation.tally import Accusation, Dealt

pytestmark = pytest.mark.quick


def test_only_the_victim_refuses():
    rule = Own()
    rule.begin(4, b"")
    rule.hear(Dealt(1, 0, 2, 1.0), [0])
    rule.hear(Dealt(1, 1, 3, 1.0), [])
    assert [(i, j) for i in range(4) for j in range(4) if not rule.accepts(i, j)] == [(2, 0)]


def test_a_derived_rule_that_changes_accepts_is_not_bypassed():
    class NoOdd(Own):
        def accepts(self, party, partner):
            return super().accepts(party, partner) and partner % 2 == 0

    rule = NoOdd()
    rule.begin(4, b"")
    assert rule.refused(0, [1, 2, 3]) == {1, 3}


def test_a_rule_without_accusations_counts_none_and_bans_nobody():
    rule = Own()
    rule.begin(4, b"")
    rule.hear(Dealt(1, 3, 1, 1.0), [1, 3])
    assert (rule.takes_accusations, rule.take(Accusation(1, 3, 1)), list(rule.close(1))) == (False, False, [])
    assert [rule.refused(party, range(4)) for party in range(4)] == [set(), {3}, set(), {1}]
    assert rule.is_public
