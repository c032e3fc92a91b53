"""Old functions of quorum systems. The expected values come from the released commit."""

import pytest
from accord.core.errors import InputError


def test_a_majority_bears_crashes_but_no_lies(old):
    quorums = old("agents.quorums")
    five, crash = quorums.majority(5), quorums.Purpose.CRASH
    assert quorums.majority(4) == quorums.Threshold(4, 3)
    assert [five.bears(2, crash), five.bears(3, crash)] == [True, False]
    assert not five.bears(1, quorums.Purpose.MASKING)


def test_a_quorum_of_a_grid_has_rows_and_a_column(old):
    grid = old("agents.quorums").grid
    sets = ["".join(map(str, sorted(quorum))) for quorum in grid(3, 2, lines=2).sets]
    assert sets == ["01234", "01235", "01245", "01345", "02345", "12345"]
    with pytest.raises(InputError, match="lines=3"):
        grid(2, 3, lines=3)
