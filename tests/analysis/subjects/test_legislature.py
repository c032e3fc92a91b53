"""The final shares of members."""

from accord import sweep
from accord.analysis.subjects.legislature import final_shares


def test_a_proposal_that_fails_gives_nothing() -> None:
    result = sweep("legislature", {"demand": [1, 2], "max_steps": 2}, record=["parties"])
    assert final_shares(result.runs, result.parties).groupby("run")["share"].sum().round(9).tolist() == [1, 0]
