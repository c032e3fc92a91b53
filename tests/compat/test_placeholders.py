"""Each kind of entry, on a small module."""

import inspect
import pydoc
import warnings
from dataclasses import dataclass
from types import ModuleType
from typing import NamedTuple

import pytest
from accord.compat import calls, members, modules
from accord.compat.entries import Alias, Arguments, Keywords, Removed, Wrapper
from accord.models.verdict import Verdict

WRAPPERS = {
    "shop:doubled": lambda price: 2 * price,
    "shop:with_tax": property(lambda shop: shop.quote(1) * 1.25),
    "shop:margin": lambda margin, price, cost=None, *rest, costs=(): margin(
        price, sum([cost or 0, *rest, *costs])
    ),
}


@pytest.fixture
def module(monkeypatch):
    class Shop:
        def __init__(self):
            self.stock = [1]

        def quote(self, units):
            return 8 * units

        def bill(self, units):
            return self.quote(units) + 1

        @classmethod
        def opened(cls, hour):
            return cls, hour

    class Order(NamedTuple):
        price: int
        units: int = 1

    @dataclass(frozen=True)
    class Receipt:
        paid: int

    def margin(price, cost):
        return price - cost

    found = ModuleType("accord.shop")
    vars(found).update(Shop=Shop, Order=Order, Receipt=Receipt, margin=margin)
    for user in (calls, members, modules):
        monkeypatch.setattr(user, "wrapper", WRAPPERS.get)
    modules.add_old_names(
        found,
        {
            "Judgement": Alias("models.verdict:Verdict"),
            "doubled": Wrapper("shop:doubled", "2 * price"),
            "Till": Removed("Shop"),
            "Shop.ask": Alias("quote"),
            "Shop.goods": Alias("stock"),
            "Shop.started": Alias("opened"),
            "Shop.with_tax": Wrapper("shop:with_tax", "Shop.quote"),
            "Shop.ledger": Removed("Shop.bill"),
            "Shop.bill": Keywords({"amount": "units"}),
            "Shop.opened": Keywords({"time": "hour"}),
            "Order": Keywords({"amount": "units"}),
            "Receipt": Arguments("owed", None, "Receipt(paid)"),
            "margin": Arguments("costs", "shop:margin", "margin(price, cost)"),
        },
    )
    return found


@pytest.mark.parametrize(
    ("use", "result", "successor"),
    [
        (lambda module: module.Judgement, Verdict, "accord.models.verdict.Verdict"),
        (lambda module: module.doubled(7), 14, "2 * price"),
        (lambda module: module.Shop().ask(3), 24, "Shop.quote"),
        (lambda module: module.Shop.ask(module.Shop(), 3), 24, "Shop.quote"),
        (lambda module: module.Shop.started(9)[1], 9, "Shop.opened"),
        (lambda module: module.Shop().with_tax, 10, "Shop.quote"),
        (lambda module: module.Shop().bill(amount=3), 25, "units"),
        (lambda module: module.Shop.opened(time=9)[1], 9, "hour"),
        (lambda module: module.Order(5, amount=3), (5, 3), "units"),
        (lambda module: module.margin(10, costs=[1, 2]), 7, "margin(price, cost)"),
        (lambda module: module.margin(10, 1, 3), 6, "margin(price, cost)"),
    ],
)
def test_an_old_name_works_and_warns_at_the_line_of_the_user(module, use, result, successor):
    with pytest.warns(DeprecationWarning, match="is deprecated") as told:
        assert use(module) == result
    assert [(str(one.message).partition("; use ")[2], one.filename) for one in told] == [
        (successor, __file__)
    ]


def test_current_calls_and_help_give_no_warning(module):
    assert module.Shop().bill(units=3) == 25
    assert module.Order(5, units=3) == (5, 3)
    assert module.Receipt(4).paid == 4
    assert module.margin(10, cost=3) == 7
    assert "use Shop.quote" in pydoc.render_doc(module.Shop)
    assert str(inspect.signature(module.margin)) == "(price, cost, *, costs=<deprecated>)"
    assert not hasattr(module, "other")


def test_a_removed_name_says_what_to_use(module):
    with pytest.raises(ImportError, match=r"accord\.shop\.Till was removed; use Shop instead"):
        _ = module.Till
    with pytest.raises(AttributeError, match=r"use Shop\.bill instead"):
        _ = module.Shop().ledger
    with pytest.raises(TypeError, match=r"use Receipt\(paid\) instead"):
        module.Receipt(owed=3)


def test_both_names_of_a_keyword_are_refused(module):
    with pytest.raises(TypeError, match="give only units"):
        module.Shop().bill(units=2, amount=3)


def test_an_instance_can_use_an_old_name_for_its_own_attribute(module):
    shop = module.Shop()
    shop.ledger = [3]
    shop.goods = "bread"
    assert (shop.ledger, shop.goods, shop.stock) == ([3], "bread", [1])


def test_an_assignment_to_an_old_attribute_changes_its_successor(module):
    shop = module.Shop()
    with pytest.warns(DeprecationWarning, match=r"use Shop\.stock"):
        shop.goods = [2, 3]
    assert shop.stock == [2, 3]


def test_overrides_of_a_renamed_method_are_called_and_can_call_their_base(module):
    class Wholesale(module.Shop):
        def quote(self, units):
            return 6 * units

    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):

        class Dear(Wholesale):
            def ask(self, units):
                return super().ask(units) + 100

        class Dearer(Dear):
            def ask(self, units):
                return 2 * super().ask(units)

        assert (Dear().bill(3), Dearer().bill(3)) == (119, 237)


def test_an_override_that_is_no_longer_called_gives_a_warning_that_python_shows(module):
    with pytest.warns(FutureWarning, match=r"no longer calls Mine\.with_tax.* Shop\.quote"):
        type("Mine", (module.Shop,), {"with_tax": 3, "__module__": "mine"})
