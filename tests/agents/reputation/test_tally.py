import pytest
from accord.agents.reputation.tally import Accusation, Tally

pytestmark = pytest.mark.quick


def test_only_different_accusers_within_their_quota_count():
    tally = Tally(q=2, quota=2)
    told = [(0, 7), (0, 7), (0, 0), (0, 8), (0, 9), (1, 9)]
    assert [tally.add(Accusation(1, *each)) for each in told] == [True, False, False, True, False, True]
    assert (tally.due(), tally.left(0), tally.left(1), tally.missing(9)) == ([], 0, 1, 1)
    assert tally.add(Accusation(2, 1, 7))
    assert (tally.due(), tally.due()) == ([7], [])


def test_a_lapse_frees_the_quota_and_ends_the_ban():
    tally = Tally(q=2, quota=1)
    tally.add(Accusation(1, 0, 7))
    tally.add(Accusation(3, 1, 7))
    tally.banned.update(tally.due())
    tally.lapse(0)
    assert tally.banned == {7}
    tally.lapse(2)
    assert (tally.banned, tally.left(0), tally.left(1)) == (set(), 1, 0)


def test_a_ban_lasts_while_enough_accusations_stand():
    tally = Tally(q=2, quota=None)
    for period, accuser in [(1, 9), (2, 0), (3, 1)]:
        assert tally.add(Accusation(period, accuser, 7))
    assert not tally.add(Accusation(3, 7, 7))
    assert (tally.missing(7), tally.missing(8), tally.left(0), tally.due()) == (0, 2, float("inf"), [7])
    tally.banned.add(7)
    tally.add(Accusation(3, 2, 7))
    assert tally.due() == []  # it is banned already
    tally.lapse(2)
    assert (tally.banned, list(tally.against[7])) == ({7}, [1, 2])
    tally.add(Accusation(3, 3, 7))
    tally.lapse(3)
    assert (tally.banned, tally.due()) == (set(), [])
