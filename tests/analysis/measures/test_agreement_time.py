"""Time until agreement: the spectral bound, the exact mean of the voter model, and the unit of time."""

import numpy as np
import pytest
from accord import sweep
from accord.analysis.measures.agreement_time import agreement_time
from accord.analysis.theory.voter import consensus_time


def test_linear_averaging_stays_below_its_bound() -> None:
    table = agreement_time.of(
        sweep("averaging", {"network": ["ring(n=9)", "star(n=9)"]}, replicates=3, seed=1)
    )
    assert (table["agreed"] == 1).all()
    assert (table["time"] <= table["theory"] + 1).all()
    assert (table["time"] > 0.5 * table["theory"]).all()
    assert table["messages"].tolist() == pytest.approx([2 * table["time"][0], 16 / 9 * table["time"][1]])


def test_meetings_are_counted_in_steps_of_one_meeting_for_each_party() -> None:
    result = sweep(
        "averaging",
        {"network": "complete(n=8)", "rule": ["voter", "voter(meetings=1)"], "initial": "halves"},
        replicates=100,
        seed=1,
        record=(),
    )
    table = agreement_time.of(result)
    assert table["theory"].tolist() == pytest.approx([consensus_time(8)] * 2)
    # a correct model fails with a probability of 1e-4; whole steps are rounded up
    error = 3.9 * result.runs.groupby("rule")["steps"].std()["voter"] / np.sqrt(100)
    assert table["time"][1] == pytest.approx(consensus_time(8), abs=error)
    assert table["time"][0] == pytest.approx(consensus_time(8) + 0.5, abs=error)
