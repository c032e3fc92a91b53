from enum import Enum

import pytest
from accord import Votes
from accord.agents import Mail

pytestmark = pytest.mark.quick


def test_each_sender_has_one_vote_for_each_topic():
    votes = Votes()
    votes.count([Mail(0, 1), Mail(1, 0, "other"), Mail(2, 0), Mail(2, 1)])
    votes.count([Mail(0, 0), Mail(3, 1)])
    assert votes == {0: 1, 2: 0, 3: 1}
    assert (votes.quorum(2), votes.quorum(3)) == (1, None)


def test_the_smaller_value_wins_a_tie_and_no_votes_have_no_quorum():
    assert (Votes({0: 5, 1: 3}).quorum(1), Votes().quorum(0)) == (3, None)


def test_none_is_no_vote_and_does_not_use_up_the_vote_of_its_sender():
    votes = Votes()
    votes.count([Mail(0, None), Mail(1, None), Mail(0, 7)])
    assert votes == {0: 7}

    heard = Votes(enumerate([None, None, 7]))
    assert (heard.quorum(1), heard.plurality(1), heard.quorum(2)) == (7, 7, None)


@pytest.mark.parametrize(
    ("values", "size", "winner"),
    [
        ([7], 1, 7),
        ([7, 7], 2, 7),
        ([7, 3, 3], 1, 3),
        ([7, 7, 3], 2, 7),
        ([7, 7, 3], 3, None),
        ([7, 7, 3, 3], 2, None),
        ([7, 3, 5, 5], 2, 5),
    ],
)
def test_a_plurality_needs_enough_votes_and_no_tie(values, size, winner):
    assert Votes(enumerate(values)).plurality(size) == winner


def test_votes_without_their_nodes_are_refused():
    with pytest.raises(TypeError, match=r"use Votes\(enumerate"):
        Votes([7, 3])


def test_pairs_keep_the_first_vote_of_each_node():
    assert Votes([(0, 7), (1, None), (0, 3), (1, 0), (1, 5), (0, None)]) == {0: 7, 1: 0}


def test_a_node_that_was_silent_at_the_start_can_still_vote():
    votes = Votes({0: None, 1: 0})
    votes.count([Mail(0, 7), Mail(1, 7), Mail(0, 3)])
    assert votes == {0: 7, 1: 0}


def test_the_first_member_of_an_enumeration_wins_a_tie():
    yes, no, blank = Enum("Choice", {"YES": 3, "NO": 2, "BLANK": 1})
    for values in ([yes, no], [no, yes]):
        votes = Votes(enumerate(values))
        assert (votes.quorum(1), votes.quorum(2)) == (yes, None)
    assert Votes(enumerate([yes, no, blank, blank])).quorum(2) is blank


def test_a_tie_that_decides_nothing_needs_no_order():
    votes = Votes(enumerate(["blank", 3, 7, 7]))
    assert (votes.quorum(2), votes.quorum(3)) == (7, None)
