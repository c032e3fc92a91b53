"""What all environments share: seeds, pools, warnings, truncation and the form for Gymnasium."""

import pickle
from collections import Counter
from functools import partial
from typing import Any

import accord
import networkx as nx
import numpy as np
import pytest
from accord.agents import InputError
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import any_valid, scripted_server
from accord.core.errors import NoEffectWarning
from accord.models.market.supply_demand import Schedules

pytest.importorskip("pettingzoo")
checker = pytest.importorskip("gymnasium.utils.env_checker")
BIDDERS = Schedules(values=((8,), (5,)), costs=((1,),), low=0, high=10)
SPEAKER = "language-model(model=scripted, tries=1)"
negotiation = partial(accord.environment, "negotiation", deadline=10)
market = partial(
    accord.environment, "market", valuation=BIDDERS, institution="second-price", tick=1, periods=2
)


def drawn(env: Any, seed: int | None, episodes: int) -> list[tuple[str, str]]:
    found = []
    for episode in range(episodes):
        env.reset(seed=None if episode else seed)
        found.append((str(env.model.scenario.rivals), str(env.model.scenario.domain)))
    return found


@pytest.mark.parametrize("make", [negotiation, market, partial(market, gymnasium=True)])
def test_copies_without_a_seed_play_different_episodes(make: Any) -> None:
    env = make(render_mode=None)
    first, second = (pickle.loads(pickle.dumps(env)) for _ in range(2))
    first.reset()
    second.reset()
    seed = first.model.seed
    assert seed.number != second.model.seed.number
    first.reset()
    assert (first.model.seed.number, first.model.seed.replicate) == (seed.number, 1)


def test_the_seed_draws_from_each_pool() -> None:
    rivals, domains = ["micro", "stubborn"], ("pie(steps=4)", "pie(steps=5)")
    episodes = drawn(negotiation(rivals=rivals, domain=domains), 3, 80)
    counts = Counter(episodes)
    assert counts.keys() == {(rival, domain) for rival in rivals for domain in domains}
    assert min(counts.values()) >= 10
    assert drawn(negotiation(domain=domains, rivals=rivals), 3, 10) == episodes[:10]


def test_rows_of_numbers_are_one_domain_and_a_list_of_tables_is_a_pool() -> None:
    rows, others = [[1, 0], [0.6, 0.5], [0, 1]], [[1, 0], [0.3, 0.9], [0, 1]]
    assert len(set(drawn(negotiation(domain=rows), 1, 8))) == 1
    assert len(set(drawn(negotiation(domain=[rows, np.array(others)]), 1, 8))) == 2


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({"rivals": []}, "is not a valid tactic"),
        ({"rivals": ["micro", "mikro"]}, "mikro"),
        ({"render_mode": "human"}, "env.model.plot"),
        ({"gymnasium": True, "seats": [0, 1]}, "omit gymnasium"),
    ],
    ids=str,
)
def test_invalid_settings_are_refused_before_the_first_episode(settings: dict[str, Any], words: str) -> None:
    with pytest.raises(InputError, match=words):
        negotiation(**settings)


@pytest.mark.parametrize(
    ("make", "seats", "settings", "replaced"),
    [
        (negotiation, [1], {"rivals": "micro", "tactic": "stubborn"}, ["rivals=micro"]),
        (negotiation, [0], {"rivals": ["micro", "random"], "tactic": "stubborn"}, ["tactic=stubborn"]),
        (negotiation, [0, 1], {"rivals": "micro", "tactic": "micro"}, ["tactic=micro", "rivals=micro"]),
        (negotiation, [1], {"tactics": {"0": "random", "1": "micro"}}, ["tactics.1=micro"]),
        (
            negotiation,
            [0],
            {"domain": "trade", "roles": {"0": "seller", "1": "buyer"}, "tactics": {"seller": "micro"}},
            ["tactics.seller=micro"],
        ),
        (
            negotiation,
            [1],
            {"rivals": "micro", "domain": "random(parties=3)", "network": "complete(n=3)"},
            [],
        ),
        (negotiation, [0], {"tactic": "micro", "capacity": 1}, []),
        (market, [2], {"sellers": "truthful"}, ["sellers=truthful"]),
        (market, [0, 1], {"trader": "truthful", "sellers": "zip"}, ["trader=truthful"]),
        (market, [0, 1], {"trader": "truthful"}, []),
        (market, [0], {"traders": {"buyer 1": "zip", "buyer 2": "zip"}}, ["traders.buyer 1=zip"]),
        (market, [0, 1], {"mix": {"zip": 0.5}, "mix_side": "buyers"}, ["mix={zip: 0.5}"]),
    ],
)
def test_each_setting_that_a_seat_replaces_gets_a_warning(
    make: Any, seats: list[int], settings: dict[str, Any], replaced: list[str], recwarn: Any
) -> None:
    make(seats, **settings)
    assert [str(said.message).partition(" has no effect")[0] for said in recwarn] == replaced
    assert all(said.category is NoEffectWarning and said.filename == __file__ for said in recwarn)


def test_the_rival_lies_also_if_the_names_of_the_nodes_are_numbers() -> None:
    env = negotiation(network=nx.Graph([(1, 2)]), traitors=1, conduct="bluff")
    env.reset(seed=1)
    assert env.model.traitors.tolist() == [1]


def test_the_form_for_gymnasium_has_the_placement_for_a_sweep() -> None:
    env = negotiation(gymnasium=True, traitors=1, conduct="bluff")
    assert list(env.scenario.placement.nodes) == [1]


@pytest.mark.parametrize(
    "make",
    [
        partial(negotiation, rivals=["micro", "tit-for-tat"]),
        partial(negotiation, seats=[1], traitors=1, conduct="bluff"),
        market,
        partial(market, valuation="gode-sunder", institution="call-auction", tax=3),
    ],
)
def test_it_passes_the_checks_of_gymnasium(make: Any) -> None:
    checker.check_env(make(gymnasium=True))


def test_the_form_for_gymnasium_has_the_rewards_and_observations_of_the_seat() -> None:
    env = negotiation(gymnasium=True, seats=[1], domain=[[1, 0], [0.6, 0.3], [0, 1]], tactic="stubborn")
    assert env.reset(seed=1)[0].tolist() == pytest.approx([0.1, 0, 1])
    assert env.step(11)[1:] == (0, False, False, {})
    assert env.step(0)[1:] == (0, True, False, {"ending": "agreed"})
    with pytest.raises(InputError, match="reset"):
        env.step(0)
    env = market(gymnasium=True, trader="truthful", tax=2)
    assert env.reset(seed=1)[0].tolist() == [0, 1, 0, 0, 1, 8]
    assert env.step(7)[1:] == (3, False, False, {})
    assert env.observation_space.low.tolist() == [0, 0, 0, -1, 0, -1]
    assert env.observation_space.high.tolist() == [1, 1, 1, 13, 1, 13]


@pytest.mark.parametrize(
    "make",
    [
        partial(negotiation, rivals=SPEAKER),
        partial(negotiation, seats=[1], tactic=SPEAKER),
        partial(market, trader=SPEAKER, periods=1),
        partial(market, traitors=1, conduct=SPEAKER),
    ],
)
def test_an_episode_without_a_valid_answer_is_truncated(make: Any) -> None:
    with kept_in({}), scripted_server(lambda request: "no move"):
        env = make(gymnasium=True)
        env.reset(seed=1)
        observation, *rest = env.step(11)
    assert observation in env.observation_space
    assert rest == [0, False, True, {"ending": "invalid"}]
    with kept_in({}), scripted_server(any_valid):
        env.reset(seed=1)
        assert not env.step(11)[3]
