"""Drafts: a transfer is intact only together with the other half of its deal."""

import numpy as np
import pytest
from accord.models.settlement.book import Book
from accord.models.settlement.draft import Draft
from accord.models.settlement.endowments import Endowments
from accord.models.settlement.trading import Agreed

pytestmark = pytest.mark.quick


@pytest.fixture
def draft() -> Draft:
    """Return the payments and deliveries of buyers 0 and 1, who each buy a unit from seller 2."""
    endowments = Endowments([(100.0,), (100.0,), (1.0, 2.0)], np.array([True, True, False]), tick=1)
    return Book(endowments, b"run").draft([Agreed(0, 2, 30), Agreed(1, 2, 40)])


def test_each_payment_is_linked_to_its_delivery(draft: Draft) -> None:
    assert draft.transfers[:, 0].tolist() == [0, 2, 1, 2]
    assert draft.linked.tolist() == [False, True, False, True]
    assert (draft.places.tolist(), draft.intact) == ([0, 2], [True] * 4)


def test_half_of_a_deal_is_not_intact(draft: Draft) -> None:
    halved = draft.without({0})
    assert halved.transfers[:, 0].tolist() == [2, 1, 2]
    assert halved.linked.tolist() == [False, False, True]
    assert (halved.places.tolist(), halved.intact) == ([-1, 1], [False, True, True])


def test_a_draft_without_a_whole_deal_has_only_intact_transfers(draft: Draft) -> None:
    rest = draft.only([2, 3])
    assert (rest.places.tolist(), rest.intact) == ([-1, 0], [True, True])


def test_a_payment_without_its_delivery_is_no_deal(draft: Draft) -> None:
    rest = draft.only([0, 2, 3])
    assert (rest.places.tolist(), rest.intact, rest.broken) == ([-1, 1], [False, True, True], 0)
    assert draft.only([0, 1, 3]).linked.tolist() == [False, True, False]
