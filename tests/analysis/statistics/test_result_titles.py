"""The titles of results."""

import pandas as pd
import pytest
from accord.analysis.statistics.result_titles import find_result_title
from accord.experiments.user_code.loading import get_model_address
from accord.models import Matching, Negotiation, PriceLedger

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("model", "title"), [(Negotiation, "Deals kept"), (Matching, "Deals kept"), (PriceLedger, "Deals")]
)
def test_the_title_says_if_broken_deals_are_not_counted(model, title):
    assert (
        find_result_title(
            "deals", pd.DataFrame(columns=list(model.outcomes)).assign(model=[get_model_address(model)])
        )
        == title
    )
