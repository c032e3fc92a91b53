"""Sealed offers and linear bids compute with prices, and not with their positions in a list."""

import pytest
from accord.models import Negotiation

pytestmark = pytest.mark.quick

UNEVEN = [*range(20), *range(20, 101, 10)]


def play(folder, prices, buyer, seller, k, tactic):
    """Return the bid, the ask and the price. `buyer` and `seller` are their lines in a domain file."""
    path = folder / "sale.toml"
    issues = f"[issues]\nprice = {{ ordered = {prices} }}"
    path.write_text(f"{issues}\n[parties.buyer]\n{buyer}\n[parties.seller]\n{seller}")
    model = Negotiation(
        domain=str(path), procedure=f"sealed-offers(k={k})", tactic=tactic, rivals=tactic, rng=1
    )
    (table,) = model.run().tables
    return [prices[table.mine[0][0]], prices[table.mine[1][0]], prices[table.agreed]]


def write_limits(value, cost):
    return [
        f'utility = "quasi-linear(side={side}, worth={limit})"'
        for side, limit in (("buyer", value), ("seller", cost))
    ]


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(("k", "price"), [(0, 10), (0.2, 12), (0.3, 50), (0.7, 50), (0.8, 90)])
def test_the_price_is_the_nearest_to_the_weighted_mean(tmp_path, k, price, order):
    """The bid is 90 and the ask 10, so the mean is 10 + 80 k."""
    prices = [10, 11, 12, 50, 90][::order]
    assert play(tmp_path, prices, *write_limits(95, 5), k, "time-dependent(k=1)") == [90, 10, price]


@pytest.mark.parametrize(("k", "offers"), [(0.5, [60, 40, 50]), (0.2, [80, 50, 60])])
def test_linear_bids_follow_their_formula(tmp_path, k, offers):
    """The formulas give the bid 68.3 and the ask 31.7 for k = 0.5, and 81.7 and 45.6 for k = 0.2."""
    assert play(tmp_path, UNEVEN, *write_limits(90, 10), k, "chatterjee-samuelson") == offers


def test_linear_bids_find_the_limit_if_utilities_have_equal_steps(tmp_path):
    """The 29 levels give the buyer the value 72 (level 25.2), and the seller the cost 8.4."""
    buyer = 'utility = "additive(values=[[1, 0]])"\nreservation = 0.1'
    seller = 'utility = "additive(values=[[0, 1]])"\nreservation = 0.3'
    *offers, _ = play(tmp_path, UNEVEN, buyer, seller, 0.5, "chatterjee-samuelson")
    assert offers == [50, 40]  # from 56.3 and 30.6
