"""All domains state their prices, and warn if these prevent a deal."""

import inspect

import pytest
from accord.models.bargaining.domains import domains

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("name", "prices"),
    [
        ("flat", "rent in euros from 800 to 1,200 in steps of 20"),
        ("job-offer", "salary in euros from 44,000 to 60,000 in steps of 1,000"),
        ("job-points", "salary in euros from 45,000 to 55,000 in steps of 1,000"),
        ("supply-contract", "euros per unit from 7 to 14 in steps of 1"),
        ("pie", "share from 0 to 1 in steps of 0.01"),
        ("trade", "prices from 0 to 100 in steps of 1"),
    ],
)
def test_a_domain_and_its_page_state_the_same_prices(name: str, prices: str) -> None:
    domain = domains.choose(name)
    assert (domain.price_ranges(), domain.cautions()) == ([prices], [])
    page = inspect.getdoc(inspect.getmodule(domain)) or ""
    assert prices.partition(" from ")[2] in page.replace(" euros in steps", " in steps")


@pytest.mark.parametrize("domain", ["random", [[2, -1], [-1, 2]]])
def test_numbers_of_levels_and_outcomes_are_no_prices(domain: object) -> None:
    chosen = domains.choose(domain)
    assert chosen.price_ranges() == chosen.cautions() == []


@pytest.mark.parametrize(
    ("domain", "warns"),
    [
        ("pie(reservation=[0.333, 0.664])", True),
        ("pie(reservation=[0.33, 0.664])", False),  # there is a deal
        ("pie(reservation=[0.333, 0.668])", False),  # no share would help
        ("flat(reservation=[125, 142])", True),
        ("flat(reservation=[139, 142])", False),
    ],
)
def test_a_domain_warns_if_only_its_prices_prevent_a_deal(domain: str, warns: bool) -> None:
    assert ["permits no deal" in sentence for sentence in domains.choose(domain).cautions()] == [True] * warns
