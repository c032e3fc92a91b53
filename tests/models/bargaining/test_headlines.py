"""The default summary does not mislead about outside options and patience."""

import pytest
from accord import sweep
from accord.analysis.runs.headlines import find_headlines

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    "factors",
    [{"domain.reservation": [(0, 0), (0.8, 0)]}, {"domain": ["random", "random(reservation=[0.8, 0])"]}],
)
def test_the_first_result_rises_with_the_outside_option(factors):
    result = sweep("negotiation", factors, replicates=5, seed=1)
    assert find_headlines(result).names[:2] == ("utility", "rival_utility")

    without, with_option = result.summary().to_pandas().to_dict("records")
    assert with_option["utility"] > without["utility"]
    assert with_option["first_party_gain"] < without["first_party_gain"]


def test_a_fixed_outside_option_keeps_the_usual_results():
    result = sweep("negotiation", {"domain.reservation": 0.2, "deadline": [50, 60]}, seed=1)
    assert find_headlines(result).names[0] == "realised_efficiency"


@pytest.mark.slow
@pytest.mark.parametrize(("discounts", "is_said"), [([1.0, (0.5, 0.9)], True), ([0.9], True), ([1.0], False)])
def test_a_summary_says_that_the_default_tactic_ignores_discounting(discounts, is_said):
    result = sweep("negotiation", {"domain.discount": discounts}, seed=1)
    assert result.runs["round"].nunique() == 1
    assert ("offers ignore discounting" in " ".join(str(result.summary()).split())) == is_said


def test_different_domains_with_one_outside_option_each_keep_the_usual_results():
    result = sweep("negotiation", {"domain": ["items", "random(reservation=0.2)"]}, seed=1)
    assert find_headlines(result).names[0] == "realised_efficiency"
