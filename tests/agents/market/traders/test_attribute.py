"""Trading strategies from an attribute of the nodes."""

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Market

pytestmark = pytest.mark.quick

NAMES = [f"{side} {number}" for side in ("seller", "buyer") for number in range(1, 12)]
TABLE = pd.DataFrame({"name": NAMES, "trader": ["zip"] * 8 + ["truthful"] * 14})


@pytest.mark.parametrize("network", [None, "complete(n=22)"])
def test_each_trader_has_the_strategy_in_its_row(network: str | None) -> None:
    model = Market(parties=TABLE, network=network, trader="attribute(name=trader)", periods=1, rng=1).run()
    used = {model.label(node): str(model._chosen[kind]) for node, kind in enumerate(model._types)}
    assert used == dict(TABLE.to_numpy())
    assert model.seats.tolist() == [*range(22)]  # "buyer 1" is the first buyer


def test_other_strategies_would_have_no_effect() -> None:
    with pytest.raises(InputError, match="omit sellers"):
        Market(parties=TABLE, trader="attribute(name=trader)", sellers="zip")
