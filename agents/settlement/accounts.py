"""Accounts of goods and money, whose amounts are integers and which only valid transfers can change.

A transfer moves one amount from a payer to a payee. The payer numbers its transfers from 0 without gaps. An old
transfer is therefore rejected if it is sent again, and so is the second of two transfers with the same number, with
which a payer spends the same unit twice. A rejected transfer changes nothing. All accounts together keep their totals.

The payment and the delivery of a deal are two linked transfers. Either both are settled, or neither is, so nobody pays
without delivery.
"""

from collections.abc import Iterable, Sequence
from copy import copy
from enum import IntEnum
from itertools import pairwise
from typing import Self

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.array_types import Flags
from ...core.errors import InputError, quote_value

__all__ = ["Accounts", "Asset", "Result", "Transfers", "transfers"]

Transfers = NDArray[np.int64]
"""Transfers as an array with the shape (k, 5). The columns are payer, payee, asset, amount and number."""

_MAX_INT64 = int(np.iinfo(np.int64).max)
_MAX_LOOP_TRANSFERS = 64  # up to this number of transfers, a loop is faster than array arithmetic


class Asset(IntEnum):
    """The two assets of an account."""

    GOODS = 0
    MONEY = 1


class Result(IntEnum):
    """The result of a transfer: settled, or the reason for its rejection."""

    SETTLED = 0
    MALFORMED = 1  # an account or asset does not exist, or the amount is negative or too large
    FORGED = 2  # the payer did not sign the transfer
    REPLAYED = 3  # the ledger already contains a transfer of the payer with this number
    EARLY = 4  # an earlier transfer of the payer is missing
    OVERDRAFT = 5  # the payer has less than the amount
    CANCELLED = 6  # valid, but a linked transfer was rejected


def transfers(rows: Iterable[Sequence[int]]) -> Transfers:
    """Return transfers as an array, given one row with payer, payee, asset, amount and number for each.

    If a number does not fit into eight bytes, the amount becomes -1. `Accounts.settle` then rejects the transfer as
    malformed.

    Raises
    ------
    InputError
        If a row does not consist of five integers.

    Examples
    --------
    >>> transfers([(0, 1, Asset.MONEY, 30, 0), (0, 1, Asset.MONEY, 2**70, 1)]).tolist()
    [[0, 1, 1, 30, 0], [0, 1, 1, -1, 1]]
    """
    checked = []
    for row in rows:
        values = list(row)
        if len(values) != 5 or not all(isinstance(value, int | np.integer) for value in values):
            raise InputError(
                f"the transfer {quote_value(tuple(values))} must be five integers: "
                "payer, payee, asset, amount and number"
            )
        if not all(-_MAX_INT64 <= value <= _MAX_INT64 for value in values):
            # Each oversized value becomes -1, so that it fits. So does the amount, which makes the transfer malformed.
            fitting = [value if -_MAX_INT64 <= value <= _MAX_INT64 else -1 for value in values]
            payer, payee, asset, _, number = fitting
            values = [payer, payee, asset, -1, number]
        checked.append(values)
    return np.array(checked, dtype=np.int64).reshape(-1, 5)


class Accounts:
    """Accounts of goods and money.

    Parameters
    ----------
    goods, money : (n,)
        The initial balances.

    Attributes
    ----------
    balances : (2, n)
        The goods and the money of each account.
    numbers : (n,)
        For each account, the number that its next transfer must have.

    Raises
    ------
    InputError
        If a balance is negative, or all balances of an asset together do not fit into eight bytes.

    Examples
    --------
    >>> accounts = Accounts(goods=[0, 2], money=[100, 0])
    >>> [result.name for result in map(Result, accounts.settle(transfers([(0, 1, 1, 60, 0), (0, 1, 1, 60, 1)])))]
    ['SETTLED', 'OVERDRAFT']
    >>> accounts.balances.tolist(), accounts.totals
    ([[0, 2], [40, 60]], (2, 100))
    """

    def __init__(self, goods: ArrayLike, money: ArrayLike) -> None:
        balances = np.array([goods, money])
        if balances.dtype.kind != "i" or balances.ndim != 2 or (balances < 0).any():
            raise InputError("balances must be non-negative integers, one of each asset for each account")
        if any(sum(row) > _MAX_INT64 for row in balances.tolist()):
            raise InputError("all balances of an asset together must be less than 2**63", "use a larger unit")
        self.balances: NDArray[np.int64] = balances.astype(np.int64)
        self.numbers = np.zeros(balances.shape[1], dtype=np.int64)

    @property
    def totals(self) -> tuple[int, int]:
        """The total of goods, and the total of money."""
        goods, money = self.balances.sum(axis=1).tolist()
        return goods, money

    def reopen(self, goods: ArrayLike, money: ArrayLike) -> None:
        """Replace all balances at the start of a period. The numbers of transfers continue."""
        self.balances = Accounts(goods, money).balances

    def copy(self) -> Self:
        """Return a copy, which changes independently."""
        copied = copy(self)
        copied.balances = self.balances.copy()
        copied.numbers = self.numbers.copy()
        return copied

    def settle(
        self, given: Transfers, genuine: ArrayLike = True, linked: ArrayLike = False
    ) -> NDArray[np.int8]:
        """Execute transfers in their order, and return the `Result` of each, (k,).

        Parameters
        ----------
        given : (k, 5)
            The transfers.
        genuine : (k,) of bool
            Whether the payer signed the transfer.
        linked : (k,) of bool
            Whether the transfer is linked to the one before it. If a transfer is rejected, all transfers that are
            linked to it are cancelled. A cancelled transfer moves nothing, but uses its number. Otherwise, a partner
            that breaks a deal could also block the payer's next transfers.

        Examples
        --------
        Account 0 pays for a unit that account 1 does not have:

        >>> accounts = Accounts(goods=[0, 0], money=[100, 0])
        >>> deal = transfers([(0, 1, Asset.MONEY, 60, 0), (1, 0, Asset.GOODS, 1, 0)])
        >>> [Result(result).name for result in accounts.settle(deal, linked=[False, True])]
        ['CANCELLED', 'OVERDRAFT']
        >>> accounts.balances.tolist()
        [[0, 0], [100, 0]]
        """
        signed = np.broadcast_to(np.asarray(genuine, dtype=np.bool_), len(given))
        is_linked = np.broadcast_to(np.asarray(linked, dtype=np.bool_), len(given))
        if len(given) > _MAX_LOOP_TRANSFERS and signed.all() and self._try_to_settle_at_once(given):
            return np.full(len(given), Result.SETTLED, dtype=np.int8)
        return self._settle_one_by_one(given, signed, is_linked)

    def _try_to_settle_at_once(self, batch: Transfers) -> bool:
        """Execute all transfers with array arithmetic, and return True.

        If a transfer is invalid, or its validity can depend on the order of the payers, change nothing and return
        False.
        """
        payer, payee, asset, amount, number = np.ascontiguousarray(batch.T)
        n = self.balances.shape[1]
        columns_and_limits = ((payer, n), (payee, n), (asset, len(Asset)))
        is_unknown = any(column.min() < 0 or column.max() >= limit for column, limit in columns_and_limits)
        if amount.min() < 0 or is_unknown:
            return False
        if float(amount.max()) * len(amount) > _MAX_INT64 / 2:  # a sum could overflow
            return False

        # The transfers of each payer must have consecutive numbers, from the next number of its account. `rank` counts
        # the earlier transfers of the same payer in this batch.
        order = np.argsort(payer, kind="stable")
        sorted_payers = payer[order]
        first_index_of_payer = np.searchsorted(sorted_payers, sorted_payers)
        rank = np.arange(len(sorted_payers)) - first_index_of_payer
        expected_numbers = self.numbers[sorted_payers] + rank
        if (number[order] != expected_numbers).any():
            return False

        # These sums are indexed like the flattened balances: the goods of all accounts, and then their money. Each
        # payer must afford its transfers without what it receives in this batch.
        spent, received = np.zeros((2, 2 * n), dtype=np.int64)
        np.add.at(spent, asset * n + payer, amount)
        if (spent > self.balances.ravel()).any():
            return False
        np.add.at(received, asset * n + payee, amount)
        self.balances += (received - spent).reshape(2, n)
        self.numbers += np.bincount(payer, minlength=n)
        return True

    def _settle_one_by_one(self, batch: Transfers, signed: Flags, linked: Flags) -> NDArray[np.int8]:
        """Execute transfers one by one, and return the `Result` of each. `settle` explains the arguments."""
        balances = self.balances.tolist()
        next_numbers = self.numbers.tolist()
        n = len(next_numbers)
        rows = batch.tolist()
        signed_flags = signed.tolist()

        # A chain is a transfer with all those that are linked to it. The first transfer starts a chain, and so does
        # each later one that is not linked.
        later_starts = [index for index, is_linked in enumerate(linked.tolist()[1:], 1) if not is_linked]
        results: list[Result] = []
        for start, end in pairwise([0, *later_starts, len(rows)]):
            chain = rows[start:end]
            chain_results = []
            for row, is_signed in zip(chain, signed_flags[start:end], strict=True):
                payer, payee, asset, amount, number = row
                if not (0 <= payer < n and 0 <= payee < n and 0 <= asset < len(Asset) and amount >= 0):
                    chain_results.append(Result.MALFORMED)
                elif number < next_numbers[payer]:
                    chain_results.append(Result.REPLAYED)
                elif not is_signed:
                    chain_results.append(Result.FORGED)
                elif number > next_numbers[payer]:
                    chain_results.append(Result.EARLY)
                elif balances[asset][payer] < amount:
                    chain_results.append(Result.OVERDRAFT)
                else:
                    balances[asset][payer] -= amount
                    balances[asset][payee] += amount
                    next_numbers[payer] += 1
                    chain_results.append(Result.SETTLED)

            # If a transfer of the chain was rejected, the others are undone, but their numbers stay used.
            has_rejection = any(chain_results)  # SETTLED is the only result that is 0
            if has_rejection:
                for index, (payer, payee, asset, amount, _) in enumerate(chain):
                    if chain_results[index] is Result.SETTLED:
                        balances[asset][payer] += amount
                        balances[asset][payee] -= amount
                        chain_results[index] = Result.CANCELLED
            results += chain_results

        self.balances = np.array(balances, dtype=np.int64)
        self.numbers = np.array(next_numbers, dtype=np.int64)
        return np.array(results, dtype=np.int8)
