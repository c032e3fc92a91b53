"""The notes that count the runs which did not end normally."""

import accord
import pandas as pd
import pytest
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.statistics.ending_notes import (
    RANGE_NOTE,
    describe_endings,
    describe_gaps,
    describe_misleading_times,
)
from accord.analysis.sweep_plots.estimates import by_setting

pytestmark = pytest.mark.quick

DECIDED = "Only the runs that decided it count."
RUNS = pd.DataFrame(
    {
        "model": "generals",
        "agreement": ["held", "violated", "violated", "violated", "inconclusive", None],
        "agreement_step": [4, 2, 3, 1, None, None],
        "validity": ["held", "violated", "violated", "violated", "inconclusive", None],
        "validity_step": [4, 2, 3, 1, None, None],
        "termination": ["held", "held", "held", "inconclusive", "inconclusive", None],
        "termination_step": [4, 2, 3, None, None, None],
        "steps": [4, 2, 3, 9, 9, None],
        "last_decision": [4, 2, None, 1, None, None],
        "max_steps": 9,
        "price": 7,
    }
)


@pytest.mark.parametrize(
    ("counts", "note"),
    [
        ({"failed": 0}, ""),
        ({"failed": 3, "cut": 2}, "Of 10 runs, 3 failed, and 2 hit the step or event limit."),
        ({"x_missing": 2}, "Of 7 runs, 2 have no value."),
        ({"x_inconclusive": 1}, f"Of 7 runs, 1 was inconclusive. {DECIDED}"),
        ({"x_inconclusive": 2, "x_upper": 1}, f"Of 7 runs, 2 were inconclusive. {RANGE_NOTE}"),
        ({"x_unfinished": 2}, "Means with unfinished durations (2 runs) are lower bounds."),
        (
            {"failed": 1, "x_untested": 4, "x_missing": 1},
            f"Of 8 runs, 1 failed, 4 did not test this, and 1 has no value. {DECIDED}",
        ),
    ],
)
def test_each_ending_is_counted(counts, note):
    assert describe_endings(pd.DataFrame([{"runs": 7, **counts}]), "x") == note


def test_the_note_on_gaps_omits_other_endings():
    table = pd.DataFrame([{"runs": 7, "cut": 3, "x_missing": 2}])
    assert describe_gaps(table, "x") == "Of 7 runs, 2 have no value."


@pytest.mark.parametrize(
    ("name", "note"),
    [
        ("steps", "The means of steps include 2 runs that ended without agreement."),
        ("last_decision", "The means of last_decision include 1 run that ended without agreement."),
        (
            "validity_step",
            "In 3 of 4 runs with a value, validity_step is the step at which validity was violated, and the means "
            "include these steps.",
        ),
        *((name, "") for name in ("price", "rounds", "agreement", "agreement_step", "termination_step")),
    ],
)
def test_times_of_failures_are_counted(name, note):
    assert describe_misleading_times(RUNS, name) == note


@pytest.mark.slow
def test_all_outputs_of_steps_count_the_runs_without_agreement():
    # on a ring, trimming one opinion on each side leaves the parties apart
    networks = ["complete(n=8)", "ring(n=8)"]
    result = accord.sweep("averaging", network=networks, rule="w-msr(f=1)", replicates=3, seed=1, workers=1)
    summary = result.summary("steps")
    assert list(summary.columns[2:5]) == ["failed", "no_agreement", "steps"]
    assert summary["no_agreement"].tolist() == [0, 3]
    assert str(summary).split()[:3] == ["network", "no_agreement", "steps"]

    changes = result.summary("steps", against={"network": networks[0]})
    for output in (
        summary,
        changes,
        build_short_summary(result)[1],
        result.latex("steps"),
        by_setting(result.runs, "steps", ["network"]).note,
    ):
        assert "3 runs that ended without agreement" in " ".join(str(output).split())
    assert "agreement" not in str(result.select(network=networks[0]).summary("steps"))
    assert "no_agreement" not in result.summary()


def test_a_stalled_quorum_is_not_a_fast_agreement():
    result = accord.sweep(
        "price-ledger", network=["complete(n=20)", "ring(n=20)"], replicates=3, seed=1, workers=1
    )
    assert set(result.runs["agreement"]) == {"held"}
    assert result.summary("rounds")["no_agreement"].tolist() == [0, 3]


@pytest.mark.slow
def test_a_blocked_protocol_is_counted_once():
    result = accord.sweep(
        "generals", network="ring(n=7)", traitors=[0, 1], conduct="silent", replicates=3, seed=1, workers=1
    )
    assert result.summary("steps")["no_agreement"].tolist() == [0, 3]
    decisions = result.summary("last_decision")
    assert decisions["last_decision_unfinished"].tolist() == [0, 3]
    assert "no_agreement" not in decisions


def test_only_the_unfinished_durations_in_a_mean_make_it_a_lower_bound():
    table = pd.DataFrame({"runs": [7, 7], "x": [4.0, None], "x_unfinished": [2, 5]})
    assert describe_endings(table, "x") == (
        "Of 14 runs, 5 ended before this result was known. Means with unfinished durations (2 runs) are lower bounds."
    )
