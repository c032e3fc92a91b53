"""The book: proofs of ownership, blocks of deals, and the transfers that lying servers would like to enter."""

import numpy as np
import pytest
from accord.agents.settlement.accounts import Asset, Result
from accord.agents.settlement.evidence import contradictions
from accord.models.settlement.book import Book
from accord.models.settlement.endowments import Endowments
from accord.models.settlement.trading import Agreed

pytestmark = pytest.mark.quick

ENDOWMENTS = Endowments([(100.0,), (100.0,), (1.0, 2.0)], np.array([True, True, False]), tick=1)
DEALS = [Agreed(0, 2, 30), Agreed(1, 2, 40)]
ONCE = np.ones(3, dtype=np.int64)


@pytest.fixture
def book() -> Book:
    return Book(ENDOWMENTS, b"run")


def test_true_claims_are_proven_and_false_ones_are_not(book: Book) -> None:
    assert book.proven(np.array([1, 1, 2]), ONCE).all()
    assert book.proven(np.array([2, 1, 3]), ONCE).tolist() == [False, True, False]


def test_unchanged_claims_need_no_new_hashes(book: Book) -> None:
    book.proven(np.array([1, 1, 2]), ONCE)
    # 5 nodes of the tree; then each leaf and its path of 2, 2 and 1 hashes
    assert book.hashes == 5 + 3 + 3 + 2
    book.proven(np.array([1, 1, 2]), ONCE)
    assert book.hashes == 13


def test_deals_move_goods_and_money(book: Book) -> None:
    entry = book.execute(book.draft(DEALS), checked=True)
    assert entry.results.tolist() == [Result.SETTLED] * 4
    # not before the servers commit the block
    assert book.accounts.balances.tolist() == [[0, 0, 2], [100, 100, 0]]
    book.add(entry)
    assert book.accounts.balances.tolist() == [[1, 1, 0], [70, 60, 70]]
    assert [book.proves(index) for index in range(5)] == [True] * 4 + [False]


def test_a_unit_that_is_sold_twice_convicts_the_seller_and_costs_nobody_money() -> None:
    book = Book(Endowments([(100.0,), (100.0,), (1.0,)], np.array([True, True, False]), tick=1), b"run")
    entry = book.execute(book.draft(DEALS), checked=True)
    assert entry.results.tolist() == [0, 0, Result.CANCELLED, Result.REPLAYED]
    book.add(entry)
    assert book.accounts.balances.tolist() == [[1, 0, 0], [70, 100, 30]]
    payment, delivery = (1, 2, Asset.MONEY, 40, 0), (2, 1, Asset.GOODS, 1, 0)
    assert book.rejected == [(0, payment, Result.CANCELLED), (0, delivery, Result.REPLAYED)]
    assert contradictions(entry.draft.statements, book.keys).keys() == {2}


def test_a_broken_deal_is_an_attempt_to_spend_twice(book: Book) -> None:
    draft = book.draft(DEALS[:1], broken=[(DEALS[1], [1])])
    assert draft.transfers[2:4].tolist() == [[1, 1, Asset.MONEY, 40, 0], [1, 2, Asset.MONEY, 40, 0]]
    entry = book.execute(draft, checked=True)
    assert entry.results.tolist() == [0, 0, 0, Result.REPLAYED, Result.CANCELLED]
    assert entry.accounts.balances.tolist() == [[1, 0, 1], [70, 100, 30]]
    assert contradictions(draft.statements, book.keys).keys() == {1}


def test_a_deal_that_both_parties_break_convicts_both(book: Book) -> None:
    draft = book.draft([], broken=[(DEALS[0], [0, 2])])
    assert (len(draft.transfers), draft.broken) == (4, 2)
    assert contradictions(draft.statements, book.keys).keys() == {0, 2}


def test_honest_traders_do_not_contradict_themselves_after_a_missing_block(book: Book) -> None:
    book.open()
    missed = book.draft(DEALS)
    book.open()
    again = book.draft([Agreed(0, 2, 35)])
    assert not contradictions([*missed.statements, *again.statements], book.keys)
    # a transfer of the missing block cannot be settled later
    assert set(book.execute(missed, checked=True).results.tolist()) == {int(Result.FORGED)}


def test_an_old_block_proves_nothing_about_the_latest_one(book: Book) -> None:
    for _ in range(2):
        book.open()
        book.add(book.execute(book.draft(DEALS), checked=True))
    assert book.proves(0)
    assert not book.proves(0, behind=1)


@pytest.mark.parametrize("checked", [True, False])
def test_half_of_a_deal_needs_servers_that_do_not_check_signatures(book: Book, checked: bool) -> None:
    halved = book.draft(DEALS).without({0})  # trader 0 does not pay
    entry = book.execute(halved, checked)
    # seller 2 signed its second delivery as the next one, so it is not valid without the first one
    assert entry.results.tolist() == (
        [Result.FORGED, Result.CANCELLED, Result.EARLY] if checked else [0, 0, 0]
    )
    assert entry.accounts.balances[0].tolist() == ([0, 0, 2] if checked else [1, 1, 0])


def test_a_block_that_is_entered_again_changes_nothing(book: Book) -> None:
    book.add(book.execute(book.draft(DEALS), checked=True))
    again = book.execute(book.repeated(deals=2), checked=True)
    assert set(again.results.tolist()) == {int(Result.REPLAYED)}
    assert (again.accounts.balances == book.accounts.balances).all()


def test_the_name_of_a_block_depends_on_all_its_transfers(book: Book) -> None:
    drafts = (
        book.draft(DEALS),
        book.draft(DEALS[:1]),
        book.draft([DEALS[0], Agreed(1, 2, 41)]),
        book.draft([]),
    )
    names = {book.execute(draft, checked=True).name for draft in drafts}
    assert len(names) == 4
    assert max(names) < 2**53  # frames store numbers as float64


def test_a_trader_with_too_many_deals_repeats_the_number_of_its_last_unit(book: Book) -> None:
    book.add(book.execute(book.draft(DEALS[:1]), checked=True))  # traders 0 and 2 have used the number 0
    book.open()
    assert book.draft([*DEALS, DEALS[0]]).transfers[:, 4].tolist() == [1, 1, 0, 2, 1, 2]


def test_a_transfer_needs_the_genuine_signature_of_its_payer(book: Book) -> None:
    draft = book.draft(DEALS[:1])
    payment, delivery = draft.statements
    for false in (delivery, payment._replace(number=5)):
        results = book.execute(draft._replace(statements=(false, delivery)), checked=True).results
        assert results.tolist() == [Result.FORGED, Result.CANCELLED]


def test_an_empty_block_needs_two_hashes_and_proves_nothing(book: Book) -> None:
    assert not book.proves(0)
    book.add(book.execute(book.draft([]), checked=True))
    assert (book.proves(0), book.hashes, len(book.servers)) == (False, 2, 0)  # the root and the header
    assert (book.repeated(2).places.tolist(), book.repeated(2).broken) == ([-1, -1], 0)
