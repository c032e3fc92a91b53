"""A table whose amounts fill little of the default price range needs a range of its own."""

import pandas as pd
import pytest
from accord import observed_deals
from accord.agents import InputError, SettingWarning
from accord.models import Market

pytestmark = pytest.mark.quick

FAR = pd.DataFrame(
    {
        "trader": [*"ABCDEFGH"],
        "side": ["buyer"] * 4 + ["seller"] * 4,
        "value": [1090, 1080, 1070, 1060, 1010, 1020, 1030, 1040],
    }
)


def test_the_suggested_range_has_equal_margins_and_restores_trade():
    with pytest.raises(
        InputError, match=r"3\.7 % .* 0 to 2180.* valuation\.low=1000 and valuation\.high=1100$"
    ):
        Market(valuation=FAR)
    model = Market(valuation=FAR, **{"valuation.low": 1000, "valuation.high": 1100}, rng=1)
    assert model.run().outcome()["efficiency"] == 1


@pytest.mark.parametrize(
    ("form", "told"),
    [
        ("{}", "valuation.low=1000 and valuation.high=1100"),
        ("shift({}, supply=-25)", "low=975, high=1100"),
        ("shocks([{0}, shift({0}, demand=7)])", "low=1000, high=1107"),
    ],
)
def test_files_are_asked_inside_other_valuations(form, told, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    FAR.to_csv("far.csv", index=False)
    with pytest.raises(InputError, match=told):
        Market.Scenario(valuation=form.format("file(far.csv)"))


def test_the_amounts_must_fill_a_fifth_of_the_range():
    Market.Scenario(valuation=FAR.assign(value=FAR["value"] - 890))  # 120 to 200
    with pytest.raises(InputError, match="low="):
        Market.Scenario(valuation=FAR.assign(value=FAR["value"] - 889))


@pytest.mark.parametrize("settings", [{"trader": "truthful"}, {"floor": 1000, "ceiling": 1100}])
def test_a_range_that_cannot_decide_is_not_asked_for(settings):
    assert Market.Scenario(valuation=FAR, **settings).cautions() == []


def test_observed_deals_need_no_range():
    deals = pd.DataFrame({"period": [1], "buyer": "A", "seller": "E", "price": 1050})
    assert observed_deals("market", deals, valuation=FAR).runs["efficiency"].tolist() == [0.4]


@pytest.mark.parametrize("step", [{"valuation.low": 0}, {"valuation.low": 0, "valuation.high": 2180}])
def test_the_old_range_restores_the_runs_of_0_14_0_with_a_caution(step):
    with pytest.warns(SettingWarning, match="use valuation.low=1010 and valuation.high=1090"):
        model = Market(valuation=FAR, shouts=200, **step, rng=7)
    assert model.run().outcome()["revenue"] == pytest.approx(11584.35)
