"""Markets whose equilibrium price is 200 (D. Cliff, technical report HPL-97-91, 1997; schedules are reconstructed)."""

import pytest
from accord.models.market.supply_demand import equilibrium
from accord.models.market.valuations.cliff import Cliff

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("kind", "quantity"),
    [("symmetric", 13), ("flat-supply", 13), ("excess-demand", 12), ("excess-supply", 12)],
)
def test_the_equilibrium_price_is_200_in_all(kind: str, quantity: int) -> None:
    found = equilibrium(Cliff(kind=kind).build())
    assert (found.low, found.high, found.quantity) == (200, 200, quantity)


LINE = list(range(296, 111, -8))


@pytest.mark.parametrize(
    ("kind", "demand", "supply"),
    [
        ("symmetric", LINE, list(range(104, 289, 8))),
        ("flat-supply", LINE, [200] * 24),
        ("excess-demand", [200] * 24, [50] * 12),
        ("excess-supply", [320] * 12, [200] * 24),
    ],
)
def test_the_documented_values_and_costs(kind: str, demand: list[int], supply: list[int]) -> None:
    built = Cliff(kind=kind).build()
    assert (built.demand.tolist(), built.supply.tolist(), built.low, built.high) == (demand, supply, 0, 400)
