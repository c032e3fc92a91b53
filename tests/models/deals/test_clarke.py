"""Clarke's payments, from whatever finds what is best for some parties."""

import numpy as np
import pytest
from accord.models.deals.clarke import clarke

pytestmark = pytest.mark.quick


def test_any_way_to_find_what_is_best_will_do() -> None:
    costs = np.array([4.0, 6.0])  # who of two does a job; it can be bought for 9

    def cheapest(without: int | None) -> tuple[str, list[float]]:
        offered = [9.0 if each == without else cost for each, cost in enumerate(costs)]
        chosen = int(np.argmin(offered))
        return f"party {chosen}", [-costs[each] if each == chosen else 0.0 for each in range(2)]

    done = clarke(cheapest)
    assert done.choice == "party 0"
    assert done.payments.tolist() == [-6, 0]  # it is paid what the other would have cost


def test_the_value_that_a_party_would_have_had_is_not_looked_at() -> None:
    # a bridge that costs each 18 and is worth 30, 20 and 5: without either of the first two it is not built
    worth = np.array([12.0, 2.0, -13.0])

    def built(without: int | None) -> tuple[bool, list[float]]:
        others = worth.sum() if without is None else worth.sum() - worth[without]
        told = worth * (others > 0)
        if without is not None:
            told[without] = np.nan
        return bool(others > 0), told.tolist()

    assert clarke(built).payments.tolist() == [11, 1, 0]
