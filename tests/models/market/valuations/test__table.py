"""Supply and demand in a table."""

from pathlib import Path

import pytest
from accord.models.market.valuations import valuations

pytestmark = pytest.mark.quick


def test_names_stay_and_values_are_numbers(tmp_path: Path) -> None:
    text = "Period;Trader;Side;Value;note;note\n1;1,5;Buyer;1.250;a;b\n1,0;007;seller;980,5;c;d\n"
    (file := tmp_path / "market.dat").write_text(text)
    valuation = valuations.choose(file)
    market = valuation.build()
    assert (market.labels, market.values, market.costs) == (("1,5", "007"), ((1250,),), ((980.5,),))
    assert valuation.notes[-1] == "columns not used: note (1), note (2)"
