"""The study `double-spending`: its results match theory."""

import pytest
from accord.analysis.measures.double_spending import double_spending
from accord.experiments.studies import studies


@pytest.mark.slow
def test_its_small_size_matches_theory() -> None:
    result = studies["double-spending"].at_small_size().run()
    assert set(result.runs["status"]) == {"ok"}
    assert double_spending.of(result)["within"].all()
