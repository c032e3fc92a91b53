"""The Vickrey-Clarke-Groves (VCG) mechanism: the best alternative, and payments that make honest reports optimal.

Each party reports its value for every alternative. The mechanism chooses the alternative with the greatest total value.
Each party pays the loss that its participation causes to the others. This loss is the greatest total value that the
others could have without this party, minus their total value for the chosen alternative [1]_. The gain of a party is
then the total value of all parties, minus an amount that the party cannot change. An honest report is therefore
optimal, whatever the others report. For a single good, this is the second-price auction. The payments need not sum to
zero. If buyers and sellers trade, the sellers can get more than the buyers pay [2]_.

References
----------
.. [1] E. H. Clarke, "Multipart pricing of public goods", Public Choice 11 (1971) 17-33, doi:10.1007/BF01726210.
.. [2] R. B. Myerson, M. A. Satterthwaite, "Efficient mechanisms for bilateral trading", Journal of Economic Theory 29
       (1983) 265-281, doi:10.1016/0022-0531(83)90048-0.
"""

from collections.abc import Sequence
from itertools import pairwise
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.errors import InputError
from ...models.deals.clarke import Outcome, clarke
from ...models.market.supply_demand import Schedules

__all__ = ["Outcome", "best_alternative", "clarke", "double_auction", "units_auction"]

Values = NDArray[np.float64]


def best_alternative(values: ArrayLike) -> Outcome:
    """Return the number of the best alternative and Clarke's payments.

    If several alternatives are equally good, the first one is chosen.

    Parameters
    ----------
    values : (alternatives, n)
        The value of each alternative to each party, as reported.

    Raises
    ------
    InputError
        If there are no alternatives or no parties, or a value is not finite.

    Examples
    --------
    A bridge is worth 30, 20 and 5 to three parties, and each party pays 18 of the cost. Without the first or without
    the second party, the bridge would not be built:

    >>> best_alternative([[0, 0, 0], [12, 2, -13]])
    Outcome(choice=1, values=array([ 12.,   2., -13.]), payments=array([11.,  1.,  0.]))
    """
    table = np.asarray(values, dtype=np.float64)
    if table.ndim != 2 or not table.size or not np.isfinite(table).all():
        raise InputError(
            f"values of shape {table.shape}: give finite numbers for at least one alternative and one party"
        )

    def find_best(without: int | None) -> tuple[int, Values]:
        """Return the best alternative if the party `without` is absent, and its value to each party."""
        values_of_present = table if without is None else np.delete(table, without, axis=1)
        choice = int(values_of_present.sum(axis=1).argmax())
        return choice, table[choice]

    return clarke(find_best)


def units_auction(bids: Sequence[Sequence[float]], units: int) -> Outcome:
    """Return the number of identical units that each bidder wins, and its payment: the sum of the bids it displaces.

    Parameters
    ----------
    bids
        For each bidder, its value for each additional unit, in descending order.
    units
        Number of units for sale. Some of them may remain unsold.

    Returns
    -------
    Outcome
        `choice` is the number of units of each bidder, (n,).

    Raises
    ------
    InputError
        If there are no bidders or no units, or the bids of a bidder are not in descending order.

    Examples
    --------
    >>> units_auction([[9, 4], [7, 6], [5]], units=2).payments.tolist()
    [6.0, 5.0, 0.0]
    """
    if not bids or units < 1:
        raise InputError(f"{len(bids)} bidders, units={units}: use at least one bidder and one unit")
    for bidder, unit_bids in enumerate(bids):
        if any(later > before for before, later in pairwise(unit_bids)):
            raise InputError(
                f"bidder {bidder} bids more for a later unit", "give its bids in descending order"
            )

    all_bids = np.array([bid for unit_bids in bids for bid in unit_bids], dtype=np.float64)
    bidder_of_bid = np.repeat(np.arange(len(bids)), [len(unit_bids) for unit_bids in bids])

    def find_best(without: int | None) -> tuple[Any, ArrayLike]:
        """Return the units that each bidder wins if the bidder `without` is absent, and their value to it."""
        eligible = np.flatnonzero((bidder_of_bid != without) & (all_bids > 0))
        highest_first = np.argsort(-all_bids[eligible], kind="stable")
        winning = eligible[highest_first[:units]]
        units_won = np.bincount(bidder_of_bid[winning], minlength=len(bids))
        values_won = np.bincount(bidder_of_bid[winning], weights=all_bids[winning], minlength=len(bids))
        return units_won, values_won

    return clarke(find_best)


def double_auction(schedules: Schedules) -> Outcome:
    """Return the number of units that each party of a market trades, and its payment, which is negative for sellers.

    The payments sum to zero or less. If the sum is negative, the market needs a subsidy.

    Examples
    --------
    The buyer pays the seller's cost, and the seller gets the buyer's value:

    >>> double_auction(Schedules(values=((8,),), costs=((3,),), low=0, high=10)).payments.tolist()
    [3.0, -8.0]
    """
    # The buyers come first. For a seller, the value of trading a unit is minus its cost.
    seller_values = [tuple(-cost for cost in costs) for costs in schedules.costs]
    values_by_party = [*schedules.values, *seller_values]
    unit_values = np.array([value for values in values_by_party for value in values])
    party_of_unit = np.repeat(np.arange(schedules.n), [len(values) for values in values_by_party])
    is_of_buyer = party_of_unit < schedules.buyers  # `buyers` is their number

    def find_best(without: int | None) -> tuple[Any, ArrayLike]:
        """Return the units that each party trades if the party `without` is absent, and their value to it."""
        is_present = party_of_unit != without
        demand = np.flatnonzero(is_present & is_of_buyer)
        supply = np.flatnonzero(is_present & ~is_of_buyer)
        # pair the highest values with the lowest costs
        pairs = min(len(demand), len(supply))
        demand = demand[np.argsort(-unit_values[demand], kind="stable")[:pairs]]
        supply = supply[np.argsort(-unit_values[supply], kind="stable")[:pairs]]
        has_surplus = unit_values[demand] + unit_values[supply] > 0
        traded = np.concatenate([demand[has_surplus], supply[has_surplus]])
        return (
            np.bincount(party_of_unit[traded], minlength=schedules.n),
            np.bincount(party_of_unit[traded], weights=unit_values[traded], minlength=schedules.n),
        )

    return clarke(find_best)
