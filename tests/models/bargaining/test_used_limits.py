"""A trade reads only the values of buyers and the costs of sellers."""

import pandas as pd
import pytest
from accord import InputError
from accord.models import Negotiation

pytestmark = pytest.mark.quick

ROLES = "attribute(name=role)"
TWO_COLUMNS = "trade(value=attribute(name=value), cost=attribute(name=cost))"


def build_people(**columns):
    return pd.DataFrame({"name": [*"ABCD"], "role": ["buyer", "seller"] * 2, **columns})


@pytest.mark.parametrize("outsiders", [(1000, 1100), (500, 2000)])
def test_parties_that_cannot_trade_do_not_move_the_price(outsiders):
    domain = "trade(value=attribute(name=limit), cost=attribute(name=limit))"
    settings = {"parties": build_people(limit=[1200, 900, *outsiders]), "roles": ROLES, "domain": domain}
    with pytest.raises(InputError, match=r"domain\.low=600 and domain\.high=1500,"):
        Negotiation(**settings)
    model = Negotiation(**settings, **{"domain.low": 900, "domain.high": 1200}, rng=1)
    assert model.run().tables[0].gains().tolist() == [1200 - 1053, 1053 - 900]


@pytest.mark.parametrize("unused", [None, 5000])
def test_unused_cells_can_be_empty_and_change_nothing(unused):
    people = build_people(value=[80, unused, 62, unused], cost=[unused, 30, unused, 45])
    full = build_people(value=[80, 30, 62, 45], cost=[80, 30, 62, 45])
    one, other = (
        Negotiation(parties=table, roles=ROLES, domain=TWO_COLUMNS, rng=1).run() for table in (people, full)
    )
    assert one.deals == other.deals
    assert one.gains().sum() == (80 - 30) + (80 - 45) + (62 - 30) + (62 - 45)


def test_a_real_gap_names_only_the_party_that_needs_the_cell():
    people = build_people(value=[80, None, None, None], cost=[None, 30, None, 45])
    with pytest.raises(InputError, match="no value for C in the column 'value'; add the values"):
        Negotiation(parties=people, roles=ROLES, domain=TWO_COLUMNS)
    filled = Negotiation(parties=people, roles=ROLES, domain=TWO_COLUMNS, **{"parties.missing": 70})
    assert filled.scenario.domain.value.by_name["C"] == 70


def test_advice_on_the_range_says_that_it_suits_one_setting():
    (caution,) = Negotiation.Scenario(domain="trade(value=120, cost=30)").cautions()
    assert "domain.low=" in caution
    assert "each value or cost needs its own range" in caution
