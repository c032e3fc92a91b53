"""The titles of results."""

import pytest
from accord.analysis.statistics.result_titles import find_result_title
from accord.models import Matching, Negotiation, PriceLedger


@pytest.mark.parametrize(
    ("model", "title"), [(Negotiation, "Deals kept"), (Matching, "Deals kept"), (PriceLedger, "Deals")]
)
def test_the_title_says_if_broken_deals_are_not_counted(model, title):
    assert find_result_title("deals", list(model.outcomes)) == title
