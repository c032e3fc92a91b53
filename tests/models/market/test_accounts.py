"""The accounts: who gets what from a deal and from a payment."""

import pytest
from accord.models.market.accounts import Accounts, Payment

pytestmark = pytest.mark.quick


def test_the_seller_pays_the_tax_out_of_the_price() -> None:
    accounts = Accounts(2, tick=0.5, tax=2)
    accounts.settle(0, 1, price=10, value=8, cost=3)
    assert (accounts.money, accounts.taxes, accounts.goods) == ([-10, 8], 2, [1, -1])
    assert accounts.gains.tolist() == [3, 1]


def test_a_payment_moves_no_unit_and_has_no_tax() -> None:
    accounts = Accounts(2, tick=0.5, tax=2)
    accounts.pay(Payment(1, 0, 1, 3))
    assert (accounts.money, accounts.taxes, accounts.goods) == ([-3, 3], 0, [0, 0])
    assert accounts.gains.tolist() == [-1.5, 1.5]
