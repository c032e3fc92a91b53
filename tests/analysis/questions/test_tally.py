"""Tallies count the runs that did not end normally, and advise longer runs only if they would help."""

import pandas as pd
from accord.analysis.questions.tally import count_undecided, describe_tally, has_gaps, marks_of, tally_of
from accord.analysis.statistics.endings import read_outcome

RUNS = pd.DataFrame(
    {
        "status": ["ok", "ok", "ok", "failed"],
        "agreement": ["held", "held", "inconclusive", None],
        "validity": ["held", "held", "held", None],
        "termination": ["held", "held", "inconclusive", None],
        "vacuous": ["", "agreement", "", None],
    }
)


def test_each_ending_is_counted() -> None:
    tally = tally_of(marks_of(RUNS, read_outcome(RUNS, "agreement")))
    assert tally == {"ok": 3, "failed": 1, "cut": 1, "untested": 1, "inconclusive": 1, "too_short": 1}
    assert count_undecided(tally) == 2
    assert (
        describe_tally(tally)
        == f"{describe_tally(tally, advice=False)} Use a greater max_steps, so that more runs end."
    )


def test_a_cut_run_with_a_result_needs_no_advice() -> None:
    tally = tally_of(marks_of(RUNS, read_outcome(RUNS, "validity")))
    assert not has_gaps(tally)
    assert describe_tally(tally) == "Of 4 runs, 1 failed, and 1 hit the step or event limit."
    assert not describe_tally({"ok": 4})
