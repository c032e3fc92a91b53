"""The array engine, compared with a loop over parties, and with itself for other batches."""

from collections.abc import Sequence
from functools import cache
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import Conduct, View, conducts
from accord.agents.opinions.rules import Contact, Coordinates, Rule, rules
from accord.core.compiled import is_fast
from accord.models.networks.network import Network
from accord.models.networks.schemes import schemes
from accord.models.opinions.engine import Opinions
from accord.models.opinions.setup import Setting

# in a rule for vectors, the columns of the state are coordinates, not runs
RULES = [
    rules.choose(name).facing(2) for name in rules if rules[name].coordinates is not Coordinates.TOGETHER
]
KARATE = Network.from_networkx(nx.Graph(nx.karate_club_graph().edges))


@cache
def random_network(seed: int) -> Network:
    # of unlike density, so that neighbourhoods are padded more in company than alone
    return Network.from_networkx(nx.gnp_random_graph(40, 0.4 + 0.1 * (seed % 5), seed=seed))


MATRICES: dict[int, tuple[Network, Any]] = {}  # by the identity of the network, which is kept alive


def setting(network: Network, seed: int, traitors: int) -> Setting:
    rng = np.random.default_rng(seed)
    if id(network) not in MATRICES:
        MATRICES[id(network)] = network, schemes.choose("metropolis").matrix(network)
    matrix = MATRICES[id(network)][1].copy()
    nodes = rng.permutation(network.n)[:traitors]
    luck, chance = np.random.default_rng(100 + seed), np.random.default_rng(200 + seed)
    return Setting(network, matrix, rng.random(network.n), nodes, luck, chance)


def looped(start: Setting, rule: Rule, conduct: str, steps: int) -> np.ndarray:
    """Make a step with a loop over parties, from the definitions of the rule and the conduct."""
    lie = conducts.choose(conduct)
    engine = Opinions([start], rule, lie)  # only for the order in which luck is drawn
    x, traitors = start.opinions.copy(), set(start.traitors.tolist())
    previous = x
    for clock in range(1, steps + 1):
        engine.step(clock)
        quoted = dict(
            zip(
                zip(engine.speakers.tolist(), engine.listeners.tolist(), strict=True),
                engine.quotes,
                strict=True,
            )
        )
        after = x.copy()
        for i in range(len(x)):
            neighbours = start.network.neighbours(i).tolist()
            heard = [quoted.get((j, i), x[j]) if j in traitors else x[j] for j in neighbours]
            known = {"first": start.opinions[i], "previous": previous[i], "node": i}
            more = {name: known[name] for name in rule.needs()}
            after[i] = rule(x[i], np.array(heard), start.matrix.toarray()[i, neighbours], **more)
        previous, x = x, after
    return x


@pytest.mark.heavy_except(
    "colluding-friedkin-johnsen", "drift-median", "honest-friedkin-johnsen", "random-median"
)
@pytest.mark.parametrize("rule", [rule for rule in RULES if rule.contact is Contact.ALL], ids=str)
@pytest.mark.parametrize("conduct", [name for name in conducts if conducts[name].works_on("opinions")])
def test_arrays_do_what_a_loop_over_parties_does(rule: Rule, conduct: str) -> None:
    start = setting(random_network(1), 3, traitors=3)
    engine = Opinions([setting(random_network(1), 3, traitors=3)], rule, conducts.choose(conduct))
    for clock in range(1, 6):
        engine.step(clock)
    assert np.allclose(engine.now[:, 0], looped(start, rule, conduct, 5), rtol=0, atol=1e-13)


def finals(starts: Sequence[Setting], rule: Rule, conduct: str, steps: int = 12) -> list[np.ndarray]:
    engine = Opinions(starts, rule, conducts.choose(conduct))
    for clock in range(1, steps + 1):
        engine.step(clock)
        if clock == 6 and len(starts) > 2:  # some runs are over
            engine.keep_runs(np.arange(0, len(starts), 2))
    return [
        np.concatenate([engine.now[:, run], [engine.mean[run], engine.disagreement[run]]])
        for run in range(engine.now.shape[1])
    ]


def member(run: int, shared: bool) -> Setting:
    return setting(KARATE if shared else random_network(run), run, 2 * (run % 4))


@cache
def final(run: int, shared: bool, rule: Rule, conduct: str) -> np.ndarray:
    return finals([member(run, shared)], rule, conduct)[0]


@pytest.mark.heavy_except(
    "networks of their own-colluding-broadcast-gossip",
    "networks of their own-random-min",
    "one network-colluding-broadcast-gossip",
    "one network-random-min",
)
@pytest.mark.parametrize("rule", RULES, ids=str)
@pytest.mark.parametrize("conduct", ["random", "equivocating", "silent", "colluding", "stubborn(value=2)"])
@pytest.mark.parametrize("shared", [True, False], ids=["one network", "networks of their own"])
def test_a_run_is_the_same_to_the_last_bit_in_any_company(rule: Rule, conduct: str, shared: bool) -> None:
    together = finals([member(run, shared) for run in range(7)], rule, conduct)
    # runs 0 and 4 have no traitors, so one run alone serves all conducts
    alone = [final(run, shared, rule, conduct if run % 4 else "silent") for run in range(0, 7, 2)]
    assert all(np.array_equal(one, two) for one, two in zip(together, alone, strict=True))


@pytest.mark.heavy
def test_a_star_has_one_hub_and_its_sum_is_in_the_same_order_too() -> None:
    star = Network.from_edges(40, [0] * 39, range(1, 40))
    for rule in RULES:
        together = finals([setting(star, run, 2) for run in range(2)], rule, "random")
        assert np.array_equal(together[1], finals([setting(star, 1, 2)], rule, "random")[0])


def test_the_view_tells_the_truth() -> None:
    start = setting(KARATE, 5, traitors=4)
    engine = Opinions([start], rules.choose("linear"), conducts.choose("drift"))
    engine.step(1)
    pairs = set(zip(engine.speakers.tolist(), engine.listeners.tolist(), strict=True))
    traitors = set(start.traitors.tolist())
    expected = {(i, j) for i in traitors for j in KARATE.neighbours(i).tolist() if j not in traitors}
    assert pairs == expected
    assert np.array_equal(engine.honest_quotes, start.opinions[engine.speakers])


def test_a_million_nodes_of_one_kind_are_not_gathered_without_need() -> None:
    # a linear rule without traitors holds nothing per edge beyond the matrix
    engine = Opinions([setting(KARATE, 1, 0)], rules.choose("linear"), conducts.choose("silent"))
    held = sum(value.nbytes for value in vars(engine).values() if isinstance(value, np.ndarray))
    assert held <= 40 * KARATE.n + 200


def test_turns_count_honest_listeners_and_the_range_is_that_of_now() -> None:
    seen: list[View] = []

    class Watching(Conduct):
        def quote(self, view: View) -> np.ndarray:
            seen.append(view)
            return view.own

    star = Network.from_edges(6, [0] * 5, range(1, 6))
    rng = np.random.default_rng(1)
    start = Setting(star, schemes.choose("metropolis").matrix(star), np.arange(6.0), np.array([0, 3]), rng)
    engine = Opinions([start], rules.choose("linear"), Watching())
    engine.step(1)
    engine.step(2)
    # the hub speaks to the honest leaves 1, 2, 4, 5; leaf 3 has nobody honest to speak to
    assert seen[0].turn == pytest.approx([0, 1 / 3, 2 / 3, 1])
    assert seen[0].listener.tolist() == [1, 2, 4, 5]
    assert (seen[0].honest_low[0], seen[0].honest_high[0], seen[0].honest_mean[0]) == (1, 5, 3)
    assert (seen[1].low[0], seen[1].high[0]) == (1, 5)
    assert 0 < seen[1].honest_low[0] < 1 < 4 < seen[1].honest_high[0] < 5


def test_changing_the_opinions_does_not_change_the_openings() -> None:
    engine = Opinions([setting(KARATE, 1, 2)], rules.choose("linear"), conducts.choose("stubborn"))
    opening = engine.now[engine.speakers[0], 0]
    engine.now[engine.speakers[0], 0] = 9.0
    engine.step(1)
    assert engine.quotes[0] == opening


# Several steps at once, and compiled loops -------------------------------------------------------------

LEAPING = [rule for rule in RULES if rule.contact is Contact.ALL and not rule.needs()]


def use_loops(monkeypatch: pytest.MonkeyPatch, yes: bool) -> None:
    monkeypatch.setattr("accord.models.opinions.engine.is_worthwhile", lambda *_: yes)


def starts(shared: bool) -> list[Setting]:
    return [setting(KARATE if shared else random_network(run), run, run) for run in range(4)]


@pytest.mark.heavy_except(
    "compiled-networks of their own-colluding-hegselmann-krause",
    "compiled-one network-colluding-min",
    "numpy-networks of their own-colluding-majority",
    "numpy-one network-colluding-median",
)
@pytest.mark.parametrize("rule", LEAPING, ids=str)
@pytest.mark.parametrize(
    "conduct",
    ["silent", "stubborn(value=2)", "equivocating(reach=0.3)", "colluding", "drift(swing=0.2)", "random"],
)
@pytest.mark.parametrize("shared", [True, False], ids=["one network", "networks of their own"])
@pytest.mark.parametrize("loops", [False, True], ids=["numpy", "compiled"])
def test_several_steps_at_once_are_the_same_to_the_last_bit(
    rule: Rule, conduct: str, shared: bool, loops: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    if loops and not is_fast():
        pytest.skip("numba is not available")
    use_loops(monkeypatch, False)
    slow, fast = (Opinions(starts(shared), rule, conducts.choose(conduct)) for _ in range(2))
    assert fast.can_leap
    runs, found = np.arange(4), []
    for clock in range(1, 41):  # some runs end in a cycle
        slow.step(clock)
        moves = slow.measure_moves(np.zeros(4, dtype=int), runs)
        found.append(
            [*slow.measures[:, 0], moves, slow.restless[0], *(each[0] for each in slow.measure_lies())]
        )
    use_loops(monkeypatch, loops)
    fast.leap(1, 40)
    steps, columns = (each.ravel() for each in np.indices((40, 4)))
    moves = fast.measure_moves(steps, columns).reshape(40, 4)
    expected = np.stack([*fast.measures, moves, fast.restless, *fast.measure_lies()], axis=1)
    assert np.array_equal(np.array(found, dtype=float), expected)
    assert np.array_equal(slow.now, fast.now)
    assert np.array_equal(slow.honest_quotes, fast.honest_quotes)
    assert np.array_equal(slow.last_steps_with_new_lie, fast.last_steps_with_new_lie)


@pytest.mark.parametrize("name", ["equivocating", *(name for name in conducts if conducts[name].is_constant)])
def test_constant_conducts_always_quote_the_same(name: str) -> None:
    engine = Opinions(starts(shared=True), rules.choose("linear"), conducts.choose(name))
    engine.step(1)
    first = engine.quotes
    engine.step(2)
    assert np.array_equal(first, engine.quotes, equal_nan=True)
