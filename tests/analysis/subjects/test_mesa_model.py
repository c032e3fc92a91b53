from accord.analysis.subjects.mesa_model import agents_in, space_of, traits
from mesa.examples import BoltzmannWealth, Schelling


def test_agents_have_places_and_traits() -> None:
    model = Schelling()
    assert space_of(model) is model.grid
    placed = agents_in(model)
    assert len(placed) == len(model.agents)
    assert {*traits(model, [agent for agent, _ in placed])} <= {0, 1}
    economy = BoltzmannWealth()
    assert len({*traits(economy, economy.agents)}) == 1  # all begin with the same wealth
