"""Runs that a proof covers: they confirm it, break it, or do not test it."""

import pandas as pd
from accord.analysis.runs.verdicts import JUDGED
from accord.analysis.subjects.guarantees import guarantee_counts, guarantee_in_words

RUNS = pd.DataFrame(
    {
        "protocol": "bracha",
        "status": ["ok", "ok", "ok", "timeout"],
        "covered": [True, True, False, True],
        "vacuous": ["", "agreement", "agreement", ""],
        **dict.fromkeys(JUDGED, "held"),
    }
)


def test_only_finished_and_covered_runs_count() -> None:
    table = pd.DataFrame(guarantee_counts(RUNS, ["protocol"]))
    assert table.to_dict("records") == [{"covered": 2, "covered_untested": 1, "broken": 0}]
    assert guarantee_in_words(table).startswith("Safety held in 1 of the 2 runs within the proven bounds.")


def test_a_run_without_its_guaranteed_decisions_breaks_the_guarantee() -> None:
    table = pd.DataFrame(guarantee_counts(RUNS.assign(termination="violated"), ["protocol"]))
    assert table.to_dict("records") == [{"covered": 2, "broken": 2}]
