"""Outcomes as numbers: failed runs have no value, and texts are rejected."""

import pytest
from accord.core.errors import InputError
from accord.experiments.frames.outcomes import has_status, outcome_values
from pandas import NA, DataFrame

RUNS = DataFrame(
    {
        "status": ["ok", "ok", "failed"],
        "agreement": ["inconclusive", "held", None],
        "agreement_step": [None, 5, None],
        "steps": [3, 5, 7],
    }
)


def test_a_failed_run_has_no_verdict() -> None:
    assert outcome_values(RUNS, "agreement").tolist() == [NA, True, NA]  # an inconclusive run is no failure
    assert has_status(RUNS["agreement"], "inconclusive", "held").tolist() == [True, True, NA]


def test_numbers_are_unchanged() -> None:
    assert outcome_values(RUNS, "steps").tolist() == [3, 5, 7]


@pytest.mark.parametrize(
    ("outcome", "message"), [("status", "status is not a number"), ("step", "did you mean 'steps'")]
)
def test_other_columns_are_rejected(outcome: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        outcome_values(RUNS, outcome)
