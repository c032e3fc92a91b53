"""What frames are asked for."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.runs.frames import (
    require_rows_and_columns,
    select_finished_runs,
    select_last_steps,
    select_marked_rows,
)
from accord.core.errors import InputError


def test_require_names_the_first_missing_column() -> None:
    frame = pd.DataFrame({"a": [1], "c": [2]})
    require_rows_and_columns(frame, ["a", "c"], "somebody")
    with pytest.raises(InputError, match=r"somebody needs the column 'b', but the frame has a, c"):
        require_rows_and_columns(frame, ["a", "b", "d"], "somebody")
    with pytest.raises(InputError, match="needs rows"):
        require_rows_and_columns(pd.DataFrame(), ["a"], "somebody")
    with pytest.raises(InputError, match="needs rows"):
        require_rows_and_columns(frame.iloc[:0], ["a"], "somebody")


def test_finished_leaves_out_whatever_did_not_end_by_itself() -> None:
    runs = pd.DataFrame({"status": ["ok", "failed", "timeout", "crashed", "ok"]})
    assert select_finished_runs(runs).index.tolist() == [0, 4]
    assert len(select_finished_runs(pd.DataFrame({"run": [1, 2]}))) == 2


def test_runs_end_at_steps_of_their_own() -> None:
    steps = pd.DataFrame({"run": [0, 0, 1, 1, 1], "step": [0, 1, 0, 2, 2]})
    assert select_last_steps(steps).index.tolist() == [1, 3, 4]


@pytest.mark.parametrize("marks", ["", "0000", "1111", "0110", "1001", "0101", "0001"])
def test_marked_rows_are_those_that_pandas_selects(marks: str) -> None:
    frame = pd.DataFrame({"step": np.arange(len(marks))}, index=[7, 7, 3, 5][: len(marks)])
    marked = np.array([each == "1" for each in marks], dtype=bool)
    found = select_marked_rows(frame, marked)
    pd.testing.assert_frame_equal(found, frame[marked])
    if marks == "0110":
        assert np.shares_memory(found["step"], frame["step"])
