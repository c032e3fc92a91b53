"""Tolerance: runs must have agreement and validity."""

import pandas as pd
from accord.analysis.measures.tolerance import tolerance

RUNS = pd.DataFrame(
    {
        "rule": ["linear"] * 4 + ["w-msr"] * 4,
        "traitors": [0, 0, 1, 1] * 2,
        "agreement": ["held"] * 4 + ["held", "held", "violated", "held"],
        "validity": ["held", "held", "violated", "violated"] + ["held"] * 4,
    }
).assign(model="averaging")


def test_both_properties_are_needed() -> None:
    table = tolerance(RUNS)
    assert table["tolerated"].tolist() == [1, 0, 1, 0.5]
    assert table["network"].unique().tolist() == ["karate"]  # the default
    assert table["most_traitors"].tolist() == [0, 0, 0, 0]


def test_the_tolerated_number_ends_before_the_first_run_without_success() -> None:
    agreements = {
        "linear": ["held", "violated", "held"],
        "w-msr": ["held", "held", "held"],
        "median": ["violated", "held", "held"],
        "trimmed-mean": ["held", "held", "inconclusive"],
    }
    runs = pd.concat(
        pd.DataFrame({"rule": rule, "traitors": [0, 2, 4], "agreement": agreement})[::-1]
        for rule, agreement in agreements.items()
    ).reset_index(drop=True)
    table = tolerance(runs.assign(model="averaging", validity="held"))
    assert table["most_traitors"].fillna(-1).tolist() == [0] * 3 + [4] * 3 + [-1] * 3 + [2] * 3
    assert tolerance.digest(table).to_numpy().tolist() == [["Karate club", "0", "≥ 4", "fails with 0", "≥ 2"]]
