"""The columns `issue_NAME` of the frames `deals` and `runs`."""

import numpy as np
import pandas as pd
import pytest
from accord import Negotiator, sweep
from accord.agents.bargaining.outcomes import Categorical, Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.analysis.reports.short_summary import build_short_summary
from accord.models import Negotiation
from accord.models.bargaining.bargain import Bargain
from accord.models.bargaining.domains import Domain
from matplotlib.figure import Figure

pytestmark = pytest.mark.quick


def agreeing(*issues, reservation=0.0):
    """Return a bargain in which both parties like the last value of each issue best."""
    space = Space(issues)
    return Bargain(space, [Profile(np.arange(space.size), reservation), Profile(np.arange(space.size) ** 2)])


def issues_of(deals):
    found = deals.filter(regex="^issue_").astype(object)
    return found.where(found.notna(), None).to_dict("list")


def test_numbers_are_numbers_and_other_values_are_texts():
    listed = {"car": ["no", "yes"], "days": [3, 7.5], "desk": [False, True], "bonus": ["none", 5]}
    domain = agreeing(Integer("wage", 54, 56), *(Categorical(*issue) for issue in listed.items()))
    deals = Negotiation(domain=domain, rng=1).run().frame_columns("deals")
    assert issues_of(pd.DataFrame(deals)) == {
        "issue_bonus": ["5"],
        "issue_car": ["yes"],
        "issue_days": [7.5],
        "issue_desk": ["True"],
        "issue_wage": [56.0],
    }


def test_each_session_has_its_own_price():
    model = Negotiation(network="star(n=6)", domain="trade", deadline=10, rng=2).run()
    prices = [np.nan if deal.outcome is None else deal.outcome for deal in model.deals]
    assert len({*prices}) > 2
    np.testing.assert_array_equal(model.frame_columns("deals")["issue_price"], prices)


def test_a_sweep_has_the_issues_of_all_domains():
    awkward = 'a=b, "c".d\n€'
    domains = [
        agreeing(Integer("wage", 1, 3), Integer("term", 1, 2)),
        agreeing(Categorical("term", ["short", "long"]), Categorical(awkward, ["x", "y=z, w"])),
        agreeing(Categorical("car", ["no", "yes"]), Integer("wage", 1, 3), reservation=9),
    ]
    result = sweep("negotiation", {"domain": domains, "deadline": 2}, record=["deals"])
    assert issues_of(result.deals) == {
        f"issue_{awkward}": [None, "y=z, w", None],
        "issue_car": [None] * 3,
        "issue_term": ["2", "long", None],
        "issue_wage": [3.0, None, None],
    }
    assert result.deals["issue_wage"].dtype == float
    assert issues_of(result.runs) == {"issue_term": [2.0, None, None], "issue_wage": [3.0, None, None]}


class Changing(Domain):
    @property
    def is_random(self):
        return True

    def build(self, rng=None):
        return agreeing(Integer("wage", 1, 3) if rng.random() < 0.5 else Categorical("car", ["no", "yes"]))


@pytest.mark.parametrize("network", ["path(n=2)", "path(n=3)"])
@pytest.mark.slow
def test_a_random_domain_can_have_other_issues_in_each_session(network):
    factors = {"domain": Changing(), "network": network, "deadline": 2}
    deals = sweep("negotiation", factors, replicates=6, record=["deals"]).deals
    assert {*zip(deals["outcome"], *issues_of(deals).values(), strict=True)} == {
        ("car=yes", "yes", None),
        ("wage=3", None, 3.0),
    }


def test_the_price_of_a_run_is_the_mean_of_its_unbroken_deals():
    factors = {
        "network": "complete(n=6)",
        "domain": "trade",
        "deadline": 30,
        "traitors": 1,
        "conduct": "breach",
    }
    result = sweep("negotiation", factors, replicates=3, seed=2, record=["deals"])
    deals, prices = result.deals, result.runs["issue_price"].tolist()
    assert prices == pytest.approx(
        deals.query("ending == 'agreed'").groupby("run")["issue_price"].mean().tolist()
    )
    assert prices != pytest.approx(deals.groupby("run")["issue_price"].mean().tolist())
    assert prices[2] == Negotiation(**factors, rng=2, replicate=2).run().outcome()["issue_price"]


@pytest.mark.slow
def test_summaries_and_plots_show_the_price_and_the_split():
    result = sweep("negotiation", {"domain": "trade(value=80, cost=30)", "deadline": [10, 11]}, seed=1)
    assert result.summary("price")["price"].tolist() == [59, 49]
    shown = build_short_summary(result)[0][["Price", "First party gain", "Other parties gain"]]
    assert shown.astype(float).to_numpy().tolist() == [[59, 21, 29], [49, 31, 19]]
    for name, label in (("price", "Agreed price"), ("round", "Number of rounds before the deal")):
        assert result.plot(name, ax=Figure().add_subplot()).get_ylabel().startswith(label)


class Reporting(Negotiator):
    reporters = ("price",)
    price = 7

    def answer_offer(self, turn):
        return "accept" if turn.offer else {"price": 44}


@pytest.mark.slow
def test_a_reporter_keeps_the_name_of_an_issue():
    result = sweep(
        "negotiation", {"domain": "trade(value=80, cost=30)", "tactic": Reporting, "rivals": Reporting}
    )
    assert result.summary("price", "issue_price").loc[0, ["price", "issue_price"]].tolist() == [7, 44]


@pytest.mark.parametrize(
    ("domain", "issue"), [("flat", "rent in euros"), ("supply-contract", "euros per unit")]
)
@pytest.mark.slow
def test_the_examples_have_a_price_under_another_name(domain, issue):
    result = sweep("negotiation", {"domain": domain}, seed=1, record=["deals"])
    shown = float(build_short_summary(result)[0][issue.capitalize()][0])
    assert result.summary("price")["price"][0] == shown == result.deals[f"issue_{issue}"][0]
