"""Accounts: known results of valid and invalid transfers, and totals that no sequence of transfers can change."""

from typing import Any

import numpy as np
import pytest
from accord.agents.settlement.accounts import Accounts, Asset, Result, transfers
from accord.core.errors import InputError
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

GOODS, MONEY = Asset


def settle(accounts: Accounts, *rows: Any, **options: Any) -> list[Result]:
    return [Result(each) for each in accounts.settle(transfers(rows), **options).tolist()]


@pytest.mark.parametrize(
    ("row", "result"),
    [
        ((0, 1, MONEY, 100, 0), Result.SETTLED),
        ((0, 1, MONEY, 0, 0), Result.SETTLED),
        ((0, 0, MONEY, 100, 0), Result.SETTLED),
        ((0, 1, MONEY, 101, 0), Result.OVERDRAFT),
        ((0, 1, GOODS, 1, 0), Result.OVERDRAFT),
        ((0, 1, MONEY, -1, 0), Result.MALFORMED),
        ((0, 1, MONEY, 2**63, 0), Result.MALFORMED),
        ((0, 1, MONEY, 2**63 - 1, 0), Result.OVERDRAFT),
        ((2**80, 1, MONEY, 1, 0), Result.MALFORMED),
        ((0, 2, MONEY, 1, 0), Result.MALFORMED),
        ((-1, 1, MONEY, 1, 0), Result.MALFORMED),
        ((0, 1, 2, 1, 0), Result.MALFORMED),
        ((0, 1, MONEY, 1, -1), Result.REPLAYED),
        ((0, 1, MONEY, 1, 1), Result.EARLY),
    ],
)
def test_each_invalid_transfer_has_a_reason_and_changes_nothing(row: Any, result: Result) -> None:
    accounts = Accounts(goods=[0, 2], money=[100, 0])
    before = accounts.balances.copy()
    assert settle(accounts, row) == [result]
    if result is not Result.SETTLED:
        assert (accounts.balances == before).all()
        assert accounts.numbers.tolist() == [0, 0]


def test_a_transfer_that_is_sent_again_is_rejected() -> None:
    accounts = Accounts(goods=[0, 0], money=[100, 0])
    row = (0, 1, MONEY, 10, 0)
    assert settle(accounts, row, row) == [Result.SETTLED, Result.REPLAYED]
    accounts.reopen([0, 0], [100, 0])
    assert settle(accounts, row) == [Result.REPLAYED]  # also in a later period


def test_the_same_unit_cannot_be_sold_twice() -> None:
    accounts = Accounts(goods=[5, 0, 0], money=[0, 0, 0])
    assert settle(accounts, (0, 1, GOODS, 1, 0), (0, 2, GOODS, 1, 0)) == [Result.SETTLED, Result.REPLAYED]
    assert accounts.balances[GOODS].tolist() == [4, 1, 0]


def test_a_transfer_without_a_signature_is_rejected() -> None:
    accounts = Accounts(goods=[1, 0], money=[0, 0])
    assert settle(accounts, (0, 1, GOODS, 1, 0), genuine=[False]) == [Result.FORGED]
    assert accounts.totals == (1, 0)


def test_nobody_pays_without_delivery() -> None:
    accounts = Accounts(goods=[0, 1, 0], money=[100, 0, 100])
    deals = [(0, 1, MONEY, 30, 0), (1, 0, GOODS, 1, 0), (2, 1, MONEY, 40, 0), (1, 2, GOODS, 1, 1)]
    linked = [False, True, False, True]
    results = settle(accounts, *deals, linked=linked)
    assert results == [Result.SETTLED, Result.SETTLED, Result.CANCELLED, Result.OVERDRAFT]
    assert accounts.balances.tolist() == [[1, 0, 0], [70, 30, 100]]


def test_a_partner_that_breaks_a_deal_does_not_block_the_next_one() -> None:
    accounts = Accounts(goods=[0, 0, 1], money=[100, 0, 0])
    broken = [(0, 1, MONEY, 30, 0), (1, 0, GOODS, 1, 0)]
    kept = [(0, 2, MONEY, 30, 1), (2, 0, GOODS, 1, 0)]
    results = settle(accounts, *broken, *kept, linked=[False, True, False, True])
    assert results == [Result.CANCELLED, Result.OVERDRAFT, Result.SETTLED, Result.SETTLED]
    assert settle(accounts, *broken, linked=[False, True])[0] == Result.REPLAYED


ROWS = st.lists(
    st.tuples(
        st.integers(-1, 4), st.integers(-1, 4), st.integers(0, 2), st.integers(-2, 9), st.integers(0, 3)
    ),
    max_size=30,
)


@pytest.mark.heavy
@settings(deadline=None)
@given(
    ROWS,
    st.lists(st.integers(0, 20), min_size=8, max_size=8),
    st.lists(st.booleans(), min_size=30, max_size=30),
)
@pytest.mark.slow
def test_no_transfers_change_the_totals_or_make_debts(
    rows: Any, balances: list[int], linked: list[bool]
) -> None:
    accounts = Accounts(balances[:4], balances[4:])
    before = accounts.totals
    results = settle(accounts, *rows, linked=linked[: len(rows)])
    assert accounts.totals == before
    assert (accounts.balances >= 0).all()
    for place in range(1, len(rows)):
        if linked[place]:
            assert (results[place] == Result.SETTLED) == (results[place - 1] == Result.SETTLED)


@pytest.mark.slow
@settings(max_examples=25, deadline=None)
@given(st.integers(0, 2**32), st.integers(1, 60), st.booleans())
def test_many_transfers_at_once_have_the_results_of_single_ones(seed: int, most: int, broken: bool) -> None:
    rng = np.random.default_rng(seed)
    payers = rng.integers(5, size=200)
    numbers = [int((payers[:place] == payer).sum()) for place, payer in enumerate(payers)]
    rows = np.stack(
        [payers, rng.integers(5, size=200), rng.integers(2, size=200), rng.integers(most, size=200), numbers]
    )
    given = rows.T.astype(np.int64)
    if broken:
        given[rng.integers(200), rng.integers(5)] = rng.integers(-3, 9)
    together, single = (Accounts([1000] * 5, [1000] * 5) for _ in range(2))
    results = together.settle(given)
    assert results.tolist() == [int(single.settle(row[None])[0]) for row in given]
    assert (together.balances == single.balances).all()
    assert (together.numbers == single.numbers).all()


def test_sums_that_would_overflow_are_rejected() -> None:
    accounts = Accounts([0, 0], [2**62, 0])
    rows = [(0, 1, MONEY, 2**62, number) for number in range(100)]
    assert settle(accounts, *rows)[:2] == [Result.SETTLED, Result.OVERDRAFT]
    assert accounts.totals == (0, 2**62)


@pytest.mark.parametrize(
    ("goods", "money"), [([-1], [0]), ([0.5], [0]), ([2**62, 2**62], [0, 0]), ([[1]], [[1]]), (1, 1)]
)
def test_invalid_balances_are_rejected(goods: Any, money: Any) -> None:
    with pytest.raises(InputError, match="balances"):
        Accounts(goods, money)


@pytest.mark.parametrize("row", [(0, 1, MONEY, 1.5, 0), (0, 1, MONEY, 1), (0, 1, MONEY, 1, 0, 0)])
def test_a_transfer_needs_five_integers(row: Any) -> None:
    with pytest.raises(InputError, match="must be five integers"):
        transfers([row])


@pytest.mark.parametrize(
    ("last", "genuine", "result"),
    [
        ((1, 2, GOODS, 2, 0), True, Result.SETTLED),
        ((1, 2, GOODS, 2, 0), False, Result.FORGED),
        ((1, 2, GOODS, 3, 0), True, Result.OVERDRAFT),
        ((0, 2, MONEY, 21, 80), True, Result.OVERDRAFT),  # 100 - 80 are left
        ((1, 2, GOODS, -1, 0), True, Result.MALFORMED),
        ((1, 2, GOODS, 1, 1), True, Result.EARLY),
        ((0, 2, MONEY, 1, 79), True, Result.REPLAYED),
        *(
            ((*ids, 0, 0), True, Result.MALFORMED)
            for ids in [(3, 0, 0), (1, 3, 0), (1, 0, 2), (1, -1, 0), (1, 0, -1)]
        ),
    ],
)
def test_the_last_of_many_transfers_is_checked(last: Any, genuine: bool, result: Result) -> None:
    accounts = Accounts(goods=[5, 2, 7], money=[100, 9, 4])
    rows = [(0, 1, MONEY, 1, number) for number in range(80)]
    assert settle(accounts, *rows, last, genuine=[True] * 80 + [genuine]) == [Result.SETTLED] * 80 + [result]
    goods = [5, 0, 9] if result is Result.SETTLED else [5, 2, 7]
    assert accounts.balances.tolist() == [goods, [20, 89, 4]]


def test_numbers_can_fill_eight_bytes() -> None:
    most = 2**63 - 1
    rows = [(-most, most, 1, 5, 0), (most + 1, most, -most, 5, -most - 1)]
    assert transfers(rows).tolist() == [[-most, most, 1, 5, 0], [-1, most, -most, -1, -1]]
    assert Accounts([most - 1, 1], [0, 3]).totals == (most, 3)


def test_results_have_the_codes_that_settle_returns() -> None:
    names = ["SETTLED", "MALFORMED", "FORGED", "REPLAYED", "EARLY", "OVERDRAFT", "CANCELLED"]
    assert [Result(code).name for code in range(7)] == names


def test_the_first_transfer_has_nothing_to_be_linked_to() -> None:
    rows = (0, 1, MONEY, 3, 0), (1, 0, GOODS, 1, 0)
    assert settle(Accounts([0, 0], [5, 0]), *rows, linked=True) == [Result.CANCELLED, Result.OVERDRAFT]


@pytest.mark.parametrize("step", [0, -1])
def test_many_transfers_need_rising_numbers(step: int) -> None:
    rows = [(0, 1, MONEY, 1, step * place) for place in range(80)]
    assert settle(Accounts([0, 0], [100, 0]), *rows) == [Result.SETTLED] + [Result.REPLAYED] * 79
