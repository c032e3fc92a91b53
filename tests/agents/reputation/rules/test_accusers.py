import re
from math import inf

import pytest
from accord.agents.reputation.rules import accusers
from accord.agents.reputation.rules.accusers import Accusers
from accord.agents.reputation.tally import Accusation, Dealt

pytestmark = pytest.mark.quick


def begun(**parameters):
    rule = Accusers(**parameters)
    rule.begin(6, b"run")
    return rule


def period(rule, number, accuser, accused):
    rule.hear(Dealt(number, accuser, accused, 1.0), [])
    assert rule.take(Accusation(number, accuser, accused))
    return list(rule.close(number))


def test_an_accusation_needs_a_deal_of_this_period():
    rule = begun()
    rule.hear(Dealt(1, 0, 5, 1.0), [])
    assert not rule.take(Accusation(1, 1, 5))
    rule.close(1)
    assert not rule.take(Accusation(2, 0, 5))


def test_each_ban_is_checked_once_and_needs_its_proofs(monkeypatch):
    checks, check = [], accusers.proves_ban
    monkeypatch.setattr(accusers, "proves_ban", lambda *given: checks.append(1) or check(*given))
    rule = begun(q=2)
    assert [period(rule, 1, 0, 5), period(rule, 2, 1, 5), period(rule, 3, 1, 4)] == [[], [(None, 5)], []]
    assert len(checks) == 1
    assert (rule.accepts(2, 5), rule.accepts(2, 4), rule.accepts(4, 1)) == (False, True, False)
    rule._record.roots[3] = rule._record.roots[1]
    assert period(rule, 4, 2, 4) == []


def test_an_accusation_stands_for_forget_periods():
    rule = begun(q=1, forget=2)
    period(rule, 1, 0, 5)
    accepted = [rule.accepts(2, 5)]
    for number in (2, 3):
        rule.close(number)
        accepted.append(rule.accepts(2, 5))
    assert accepted == [False, False, True]


def test_without_the_record_each_listener_counts_for_itself():
    rule = begun(q=1, quota=1, record=False)
    told = [Accusation(1, 0, 4, 1), Accusation(1, 0, 5, 2), Accusation(1, 0, 5, 1)]
    assert [rule.take(each) for each in told] == [True, True, False]
    assert rule.close(1) == [(1, 4), (2, 5)]
    assert [rule.accepts(i, j) for i in (1, 2) for j in (4, 5)] == [False, True, True, False]


@pytest.mark.parametrize(
    ("q", "quota", "traitors", "accidents", "banned", "cheated"),
    [
        (3, 5, 2, 0, 0, 8),  # fewer traitors than q; 6 + 2 * (6 // 5)
        (3, 5, 3, 0, 5, 12),  # 15 // 3; 9 + 3 * (9 // 5)
        (3, 5, 2, 4, 4, 10),  # (10 + 4) // 3; 6 + 2 * (10 // 5)
        (2, 3, 5, 4, 9, 30),  # (15 + 4) // 2; 10 + 5 * (14 // 3)
        (3, None, 2, 0, 0, 6),
        (3, None, 4, 0, inf, 12),
        (3, None, 0, 7, 2, 0),
    ],
)
def test_the_bounds_on_bans_and_broken_deals(q, quota, traitors, accidents, banned, cheated):
    rule = Accusers(q=q, quota=quota)
    assert (rule.most_banned(traitors, accidents), rule.most_cheated(traitors, accidents)) == (
        banned,
        cheated,
    )


def test_language_models_are_told_the_numbers_of_the_rule():
    assert re.findall(r"\d+", Accusers(q=4, quota=7, forget=9).wording) == ["4", "7", "9"]
    public, private = (Accusers(quota=None, record=record).wording for record in (True, False))
    assert ("None" in public, "neighbour" in public, "neighbour" in private) == (False, False, True)
