"""Societies with several classes of agents."""

import pickle

import accord
import mesa
import pandas as pd
import pytest
from accord import InputError, Society

pytestmark = pytest.mark.quick


class Clerk(accord.Server):
    pass


class Dealer(accord.Negotiator):
    def __init__(self, model):
        super().__init__(model)
        self.price = 10 * self.node


class Doubler(accord.Traitor):
    def quote(self, listener):
        return 2 * self.opinion


class FalseClerk(Doubler, Clerk):
    pass


def choose_class(node, data):
    return Clerk if node < 2 else Dealer


class Firm(Society):
    def __init__(self, **settings):
        super().__init__(lambda node, data: {"clerk": Clerk, "dealer": Dealer}[data["role"]], **settings)

    def step(self):
        for clerk in self.agents.select(agent_type=Clerk):
            for dealer in self.agents.select(agent_type=Dealer):
                clerk.gain += self.hear(clerk, dealer, "price")


def test_a_traitor_keeps_the_class_of_its_node():
    society = Society(
        choose_class, network="path(n=5)", traitors=3, placement="first", conduct=Doubler, rng=1
    )
    for copy in (society, pickle.loads(pickle.dumps(society))):
        assert copy.agents.select(agent_type=Clerk).get("node") == [0, 1]
        assert copy.agents.select(agent_type=Dealer).get("node") == [2, 3, 4]
        assert [copy.hear(copy.at[0], dealer, "price") for dealer in copy.at[2:]] == [40, 30, 40]


@pytest.mark.heavy
def test_a_table_of_people_chooses_the_classes_with_two_workers_and_in_a_replay():
    people = pd.DataFrame({"name": [*"abcd"], "role": ["dealer", "clerk", "dealer", "dealer"]})
    factors = {"parties": people, "traitors": [0, 1], "placement": "last", "conduct": Doubler}
    result = accord.sweep(Firm, factors, max_steps=1, replicates=1, seed=1, workers=2)
    assert result.runs["honest_gain"].tolist() == pytest.approx([50 / 4, 80 / 3])
    assert result.replay(1).mesa_model.agents.get("gain") == [0, 80, 0, 0]


@pytest.mark.parametrize("conduct", ["plausible", "extreme", "stubborn"])
def test_lies_ignore_a_class_without_the_attribute(conduct):
    settings = {"traitors": 1, "placement": "last", "conduct": conduct, "rng": 1}
    mixed = Society(choose_class, network="complete(n=6)", **settings)
    alone = Society(Dealer, network="complete(n=4)", **settings)
    for dealer in alone.at:
        dealer.price += 20
    assert mixed.hear(*mixed.at[-2:], "price") == alone.hear(*alone.at[-2:], "price")


def test_a_lie_needs_the_attribute_of_all_agents_of_a_class():
    society = Society(choose_class, rng=1)
    del society.at[4].price
    with pytest.raises(InputError, match="agent 4 has no price"):
        society.hear(society.at[0], society.at[4], "price")
    society.at[2].conduct = "extreme"
    with pytest.raises(InputError, match="some agents had none"):
        society.hear(society.at[0], society.at[2], "price")


def test_the_traitor_must_be_the_first_base():
    class Reversed(Clerk, Doubler):
        pass

    with pytest.raises(InputError, match=r"put accord\.Traitor first"):
        Society(choose_class, traitors=1, conduct=Reversed)


def test_a_traitor_cannot_belong_to_two_classes():
    assert type(Society(choose_class, traitors=2, placement="first", conduct=FalseClerk).at[1]) is FalseClerk
    with pytest.raises(InputError, match="FalseClerk derives from Clerk, but is placed on a node of Dealer"):
        Society(choose_class, traitors=3, placement="first", conduct=FalseClerk)


@pytest.mark.parametrize(
    ("kind", "problem"),
    [
        ([Clerk, Dealer], "a list is not a class"),
        ({Clerk: 3, Dealer: 7}, "a dict is not a class"),
        (int, "is not a class of agents"),
        (lambda node: Clerk, "must take a node and its attributes"),
        (lambda node, data: mesa.Agent if node < 3 else None, "returned None for node 3"),
    ],
)
def test_an_invalid_kind_gets_the_function_as_a_hint(kind, problem):
    with pytest.raises(InputError, match=f"{problem}.*lambda node, data: "):
        Society(kind)
