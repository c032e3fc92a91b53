"""Games in a society whose payoffs are known."""

import accord
import mesa
import networkx as nx
import pytest


class Trade(accord.Society):
    """A liar gains 1 if it is the only one, and otherwise loses `penalty`."""

    def __init__(self, penalty=3, **settings):
        super().__init__(mesa.Agent, **settings)
        self.penalty = penalty
        self.agents.set("claim", 0)

    def step(self):
        claims = [self.hear(agent.neighbours[0], agent, "claim") for agent in self.at]
        for agent, claim in zip(self.at, claims, strict=True):
            agent.gain = claim * (1 if sum(claims) == 1 else -self.penalty)


def solve_trade(names, penalty):
    graph = nx.complete_graph(names)
    nx.set_node_attributes(graph, dict(zip(names, ["supplier", "supplier", "customer"], strict=True)), "role")
    settings = {"network": graph, "penalty": penalty, "max_steps": 1}
    menu = {"supplier": ["honest", "stubborn(value=1)"]}
    return accord.incentives(Trade, settings, menu=menu, budget=0, replicates=2, checks=2)


@pytest.mark.heavy
@pytest.mark.parametrize("names", [("supplier", "mill", "shop"), ("customer", "mill", "supplier")])
def test_a_party_can_be_named_like_a_role(names):
    found = solve_trade(names, 3).equilibria
    assert found.query("strategy != 'honest'")["share"].tolist() == pytest.approx([0.25])


def test_a_payoff_of_zero_is_exact():
    assert "e-30" not in str(solve_trade(("farm", "mill", "shop"), 0))


def test_the_tactic_of_a_party_that_is_named_like_a_role_is_refused():
    roles = {"farm": "seller", "buyer": "buyer", "shop": "buyer"}
    settings = {"network": nx.star_graph([*roles]), "roles": roles, "domain": "trade", "deadline": 2}
    menu = {"buyer": ["honest", {"tactic": "stubborn"}]}
    with pytest.raises(accord.InputError, match="its tactic would also apply to shop; rename the party"):
        accord.incentives("negotiation", settings, menu=menu, budget=0, replicates=4, checks=2, seed=1)
