"""The bridge to Mesa. `tests/contracts/test_mesa_habits.py` checks what holds for all models."""

import pickle
from collections.abc import Callable
from typing import Any

import mesa
import numpy as np
import pytest
from accord.agents import Buyer, Dealer, Negotiator, Seller
from accord.core.errors import InputError, NoEffectWarning
from accord.models import AgreementModel, Averaging, Chain, Generals, Market, Scenario
from accord.models.networks import network


class Ring(AgreementModel):
    """A model of a user, with a network and without agents."""

    class Scenario(Scenario):
        pass

    def setup(self) -> None:
        self.network = network("ring(n=4)")

    def advance(self) -> None:
        self.running = self.clock < 3

    def judge(self) -> list[Any]:
        return []

    def outcome(self) -> dict[str, Any]:
        return {}


class Walker(mesa.Agent):
    calls = 0

    def step(self) -> None:
        self.calls += 1


class Walkers(Ring):
    def setup(self) -> None:
        super().setup()
        Walker.create_agents(self, 2)


def test_a_party_is_found_by_its_node() -> None:
    model = Averaging(network="ring(n=10)", rng=1)
    model.agents.shuffle(inplace=True)
    assert [model.party(node).node for node in range(10)] == list(range(10))
    assert [party.node for party in model.party(0).neighbours] == [1, 9]
    with pytest.raises(InputError, match="node=10 has no party"):
        model.party(10)


def test_sellers_are_no_buyers() -> None:
    agents = Market(valuation="smith", rng=1).agents
    assert [len(agents.select(agent_type=kind)) for kind in (Buyer, Seller, Dealer)] == [11, 11, 22]


def test_each_node_has_an_agent_unless_the_model_creates_agents() -> None:
    class Late(Ring):
        def setup(self) -> None:
            assert not self.agents
            super().setup()
            assert len(self.agents) == 4
            Walker(self)

    class Counting(Ring):
        def setup(self) -> None:
            super().setup()
            for _ in range(4):
                Negotiator(self, len(self.agents))

    assert Counting(rng=1).agents.get("node") == [0, 1, 2, 3]
    model = Ring(rng=1)
    assert [party.node for party in model.party(0).neighbours] == [1, 3]
    with pytest.raises(InputError, match="cannot leave"):
        model.party(0).remove()
    with pytest.raises(InputError, match="records no data of its parties; define party_columns"):
        model.datacollector.get_agent_vars_dataframe()
    assert Walkers(rng=1).agents.get("unique_id") == [1, 2]
    assert Late(rng=1).agents.get("unique_id") == [1]


@pytest.mark.parametrize(
    ("move", "calls"),
    [
        (lambda model: model.agents.do("step"), 3),
        (lambda model: [agent.step() for agent in model.agents], 3),
        (lambda model: model.agents.do(Walker.step), 3),
        (lambda model: model.clock == 3 and model.agents.shuffle_do("step"), 1),
    ],
)
def test_a_model_can_call_its_agents_in_any_way(move: Callable[[Any], Any], calls: int) -> None:
    model = type("Mine", (Walkers,), {"advance": move})(rng=1, max_steps=3)
    assert model.run().agents.get("calls") == [calls, calls]


def test_a_step_is_named_after_the_first_step_or_else_at_the_end() -> None:
    class Logging(Walkers):
        def advance(self) -> None:
            self.log = {"step": self.clock}

    told = r"does not call Walker\.step; call self\.agents\.shuffle_do\('step'\)"
    with pytest.warns(NoEffectWarning, match=told):
        pickle.loads(pickle.dumps(Walkers(rng=1))).run_for(1)
    with pytest.warns(NoEffectWarning, match=told):
        Logging(rng=1, max_steps=2).run()


def test_agents_of_a_users_model_are_born_and_die() -> None:
    class Generations(Walkers):
        def advance(self) -> None:
            self.agents.do("step")
            self.agents[0].remove()
            Walker(self)

    assert Generations(rng=1, max_steps=3).run().agents.get("unique_id") == [4, 5]


def test_a_second_agent_of_a_node_only_shows_its_state() -> None:
    model = Averaging(rng=1)
    with pytest.warns(NoEffectWarning, match="only shows the state of node 0"):
        second = Negotiator(model, 0)
    assert model.party(0) is not second
    second.remove()


def test_other_agents_stay_when_parties_turn_into_traitors() -> None:
    model = Generals(network="complete(n=7)", traitors=2, conduct="adaptive", rng=1)
    observer = mesa.Agent(model)
    assert observer in model.run().agents
    assert sorted(model.agents.get("unique_id")) == list(range(1, 9))


def test_a_step_that_replaces_the_models_step_is_named() -> None:
    class Still(Walkers):
        def step(self) -> None:
            self.agents.do("step")

    class Idle(Averaging):
        def advance(self) -> None:
            self.agents.do("step")

    with pytest.warns(NoEffectWarning, match="the clock stands still; name the method advance"):
        Still(rng=1).step()
    with pytest.warns(NoEffectWarning, match="have no step of their own"):
        Idle(rng=1).step()


def test_stated_opinions_follow_a_subclass() -> None:
    class Pinned(Averaging):
        def advance(self) -> None:
            self.opinions[0] = 7
            super().advance()

    model = Pinned(rng=1, max_steps=4)
    assert np.array_equal(model.stated_opinions()[-1], model.run().opinions)


def test_no_fast_path_skips_an_event() -> None:
    model = Chain(rng=1, max_steps=5)
    clocks = []

    def note() -> None:
        clocks.append(model.clock)

    model.schedule_event(note, at=2.5)
    model.run()
    assert clocks == [2]
