"""The study of deterrence: a ban by q accusers leaves q thefts, and a deposit at each accusation takes their gain."""

import pytest
from accord.analysis.measures.deterrence import deterrence
from accord.experiments.studies import studies
from accord.experiments.studies._deterrence_search import worst


def test_a_deposit_takes_the_gain_of_three_late_thefts() -> None:
    study = studies["deterrence"].at_small_size()
    table = deterrence.of(study.but(factors={"conduct": "breach(start=28, lure=true)"}).run()).set_index(
        "rule"
    )
    ban = "Ban by 3 accusers, 2 accusations each"
    profit = table["profit"]
    assert 4 < profit[ban] < 6
    assert profit[ban] - profit[f"{ban}, deposit of 1.6 lost at a ban"] == pytest.approx(1.6)
    assert profit[ban] - profit[f"{ban}, deposit of 1.6 lost at each accusation"] == pytest.approx(3 * 1.6)
    large = profit["Ban by 3 accusers, no limit, deposit of 3.25 lost at each accusation"]
    assert profit[ban] - large == pytest.approx(3 * 3.25)
    assert 0.9 < table.loc[ban, "peace"] < 1.05


def test_the_search_finds_the_published_lie() -> None:
    assert (
        worst("own", False, "call-auction(price_rule=pairs)", "first", 1)[1] == "breach(start=21, lure=true)"
    )
