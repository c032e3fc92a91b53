"""Known answers for the changes of the parties' gains, and for the placement that maximises their loss."""

import mesa
import pytest
from accord import Society, sweep
from accord.core.errors import SettingWarning
from accord.models import Market, Negotiation, Schedules

pytestmark = pytest.mark.quick

TRADE = {"domain": "trade(value=80, cost=30)", "conduct": "bluff(share=0.4)"}
AUCTION = {
    "valuation": Schedules(values=((100,), (60,)), costs=((20,), (40,)), low=0, high=100),
    "institution": "call-auction",
    "trader": "truthful",
    "periods": 1,
}
TOWN = {"network": "complete(n=4)", "conduct": "stubborn(value=55)", "max_steps": 1}


class Town(Society):
    """Three agents pay the price that they hear from a fourth one."""

    def __init__(self, incomes=(150, 60, 60), without_traitors="", **settings):
        super().__init__(mesa.Agent, **settings)
        self.incomes = incomes
        self.agents.set("price", 50.0)
        if not any(agent.is_traitor for agent in self.at):
            if without_traitors == "fail":
                raise ValueError("no traitor")
            if without_traitors == "rewire":
                self.rewire(self.at[0], self.at[1], None)

    def step(self):
        for agent, income in zip(self.at, self.incomes, strict=False):
            agent.gain += income - self.hear(agent, self.at[3], "price")


def test_the_leaves_of_a_star_lose_what_the_bluffing_hub_wins():
    runs = sweep("negotiation", TRADE, network="star(n=5)", placement="first", traitors=[0, 1]).runs
    assert runs["honest_gain"].tolist() == [40, 10]
    assert runs["honest_change"].tolist() == [0, -12]
    assert runs["traitor_change"].fillna(99).tolist() == [99, 48]
    assert [*runs.columns[-3:]] == ["traceback", "honest_change", "traitor_change"]


def test_a_silent_buyer_helps_the_other_buyer_and_harms_the_sellers():
    runs = sweep("market", AUCTION, conduct="silent", placement="given(nodes=[1])", traitors=[0, 1]).runs
    assert runs["honest_gain"][1] > runs["honest_gain"][0]
    assert runs.loc[0, "honest_change":].dropna().to_dict() == dict.fromkeys(
        ["honest_change", "honest_change_buyer", "honest_change_seller"], 0
    )
    assert runs.loc[1, "honest_change":].dropna().to_dict() == pytest.approx(
        {
            "honest_change": -10 / 3,
            "traitor_change": -10,
            "honest_change_buyer": 20,
            "honest_change_seller": -15,
            "traitor_change_buyer": -10,
        }
    )


@pytest.mark.slow
def test_worst_chooses_the_agent_whose_lie_does_harm_and_not_the_best_earner():
    runs = sweep(Town, TOWN, placement="worst(draws=40)", traitors=[0, 1], seed=1, workers=1).runs
    assert runs.loc[1, ["traitor_nodes", "honest_change", "traitor_change"]].tolist() == ["3", -5, 0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "settings"),
    [
        (Negotiation, TRADE | {"network": "ring(n=5)"}),
        (Market, AUCTION | {"conduct": "bluff(share=0.3)", "institution": "call-auction(k=0.2)"}),
    ],
)
def test_worst_finds_the_greatest_loss_of_all_nodes(model, settings):
    before = model(**settings | {"conduct": "honest"}, traitors=1, rng=1).run().gains()

    def sum_losses(placement):
        run = model(**settings, traitors=1, placement=placement, rng=1).run()
        return (before - run.gains())[run.honest].sum()

    losses = [sum_losses(f"given(nodes=[{node}])") for node in range(len(before))]
    assert sum_losses("worst(draws=25)") == max(losses) > min(losses)


@pytest.mark.filterwarnings("ignore:conduct=stubborn did not act")
@pytest.mark.parametrize(("fault", "reason"), [("fail", "failed"), ("rewire", "has other nodes, links")])
def test_worst_warns_and_takes_the_lowest_gain_without_a_comparable_run(fault, reason):
    with pytest.warns(SettingWarning, match=f"the run without traitors {reason}"):
        result = sweep(Town, TOWN, placement="worst(draws=12)", traitors=1, without_traitors=fault, seed=1)
    assert result.runs["traitor_nodes"].tolist() == ["0"]


def test_worst_does_not_ask_for_gains_if_the_lie_has_taken_all_of_them():
    result = sweep(Town, TOWN, placement="worst(draws=12)", traitors=1, incomes=[(55, 55, 55)], seed=1)
    assert result.runs.loc[0, ["traitor_nodes", "honest_gain"]].tolist() == ["3", 0]
    assert not result.cautions
