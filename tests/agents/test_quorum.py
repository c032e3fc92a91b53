from accord import Votes
from accord.agents import Mail


def test_each_sender_has_one_vote_for_each_topic():
    votes = Votes()
    votes.count([Mail(0, 1), Mail(1, 0, "other"), Mail(2, 0), Mail(2, 1)])
    votes.count([Mail(0, 0), Mail(3, 1)])
    assert votes == {0: 1, 2: 0, 3: 1}
    assert (votes.quorum(2), votes.quorum(3)) == (1, None)


def test_the_smaller_value_wins_a_tie_and_no_votes_have_no_quorum():
    assert (Votes({0: 5, 1: 3}).quorum(1), Votes().quorum(0)) == (3, None)
