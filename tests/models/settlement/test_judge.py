"""The judge of a settlement, with facts written by hand."""

from typing import Any

import numpy as np
import pytest
from accord.models.market.supply_demand import Equilibrium
from accord.models.settlement.judge import PROPERTIES, Account, judge
from accord.models.verdict import Judgement

pytestmark = pytest.mark.quick

FOUND = Equilibrium(low=5.0, high=6.0, quantity=2, gainful=2, surplus=6.0)


def judgement(name: str, last: Any = (5.5, 5.5, 5.5), **changes: Any) -> Judgement:
    facts: dict[str, Any] = {
        "prices": [np.array([1.0, 2.0, 9.0]), np.array(last, dtype=float)],
        "honest": np.array([0, 1]),
        "equilibrium": FOUND,
        "tolerance": 0.1,
        "running": False,
        "settled": 4,
        "repeated": 1,
        "undone": 1,
        "lies": 1,
        "imbalances": [2, 1],
        "lying_units": 2,
        "unbounded": "",
        **dict.fromkeys(("created", "doubled", "halved", "believed", "missing"), ()),
        "unguaranteed": "",
    }
    found = judge(Account(**{**facts, **changes}))
    return dict(zip((each.name for each in PROPERTIES), found, strict=True))[name]


@pytest.mark.parametrize("name", [each.name for each in PROPERTIES])
def test_all_properties_hold_in_a_good_run(name: str) -> None:
    assert (judgement(name).status, judgement(name).vacuous) == ("held", False)


def test_honest_traders_must_hold_the_same_price() -> None:
    assert judgement("agreement", (5.5, 5.5, 9)).status == "held"  # trader 2 lies
    assert judgement("agreement", (5.0, 5.3, 5)).witnesses == (0, 1)
    assert judgement("agreement", (5.0, 5.3, 5), running=True).status == "inconclusive"


@pytest.mark.parametrize(
    ("price", "status"), [(4.89, "violated"), (4.91, "held"), (6.09, "held"), (6.11, "violated")]
)
def test_supply_must_meet_demand(price: float, status: str) -> None:
    assert judgement("validity", [price] * 3).status == status


def test_honest_demand_and_supply_differ_by_at_most_the_units_of_the_liars() -> None:
    found = judgement("balance", imbalances=[0, 3])
    assert (found.status, found.step) == ("violated", 2)
    assert "not guaranteed: too many" in judgement("balance", lying_units=1, unbounded="too many").reason
    assert judgement("balance", imbalances=[0, 0], lying_units=0).vacuous


@pytest.mark.parametrize(
    ("name", "violations"),
    [
        ("conservation", "created"),
        ("uniqueness", "doubled"),
        ("atomicity", "halved"),
        ("soundness", "believed"),
    ],
)
def test_the_first_violation_is_named(name: str, violations: str) -> None:
    found = judgement(name, **{violations: [(2, (1,), "first"), (3, (0,), "second")]})
    assert (found.status, found.step, found.witnesses, found.reason) == ("violated", 2, (1,), "first")


def test_missing_blocks_violate_termination_only_if_the_protocol_guarantees_them() -> None:
    assert judgement("termination", missing=[3, 4]).step == 3
    assert judgement("termination", missing=[3], unguaranteed="messages may be lost").status == "inconclusive"
    assert judgement("termination", running=True).status == "inconclusive"


@pytest.mark.parametrize(
    ("name", "prices", "expected"),
    [
        # traders 0 to 2 are honest; they may differ by 2 * 0.375, and the median may lie from 4.625 to 6.375
        ("agreement", [(1, 1.75, 1, 9), (0, 9, 0, 0), (5, 5.75, 5, 0)], ("held", 2, (), True)),
        ("agreement", [(1, 1.875, 1, 1), (5, 5, 5, 5), (5, 5, 5, 0)], ("held", 2, (), False)),
        ("agreement", [(1, 1, 1, 1), (5, 5.375, 5.875, 0)], ("violated", 1, (2,), False)),
        ("validity", [(6.375,) * 4, (0,) * 4, (0, 4.5, 4.75, 9)], ("held", 2, (), True)),
        ("validity", [(4.625,) * 4, (6.375,) * 4], ("held", 1, (), True)),
        ("validity", [(5.5,) * 4, (5.5,) * 4], ("held", 1, (), True)),
        ("validity", [(6.5,) * 4, (5.5,) * 4, (5.5,) * 4], ("held", 2, (), False)),
        ("termination", [(5,) * 4] * 4, ("held", 3, (), False)),
    ],
)
def test_prices_at_the_edge_of_the_tolerance(name: str, prices: Any, expected: Any) -> None:
    found = judgement(name, prices=np.array(prices, dtype=float), honest=np.arange(3), tolerance=0.375)
    assert (found.status, found.step, found.witnesses, found.vacuous) == expected
