"""Digests keep what tells rows apart, and the ranges of undecided shares."""

import pandas as pd
from accord.analysis.statistics.digests import digest_of

TABLE = pd.DataFrame(
    {
        "rule": "linear",
        "f": 1,
        "traitors": [0, 2],
        "runs": 4,
        "solved": [1, 0.25],
        "solved_upper": [1, 0.75],
        "steps": 3,
    }
)


def test_shared_settings_are_left_out_unless_they_are_first_or_kept() -> None:
    assert [*digest_of(TABLE, "solved")] == ["rule", "traitors", "solved", "solved_upper"]
    assert [*digest_of(TABLE, "steps", keep="f")] == ["rule", "f", "traitors", "steps"]


def test_levels_become_columns_with_their_upper_ends() -> None:
    row = digest_of(TABLE, "solved", across="traitors").iloc[0]
    assert row[["rule", "traitors=2", "traitors=2_upper"]].tolist() == ["Linear", 0.25, 0.75]
