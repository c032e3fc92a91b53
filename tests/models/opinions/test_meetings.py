"""Random meetings, compared with a loop over all meetings."""

from copy import deepcopy

import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.opinions.rules import Contact, Rule, rules
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.networks import network
from accord.models.networks.network import Network
from accord.models.networks.schemes import schemes
from accord.models.opinions.engine import Opinions
from accord.models.opinions.layout import Layout
from accord.models.opinions.meetings import Meetings, group_independent_meetings
from accord.models.opinions.setup import Setting
from hypothesis import given, settings
from hypothesis import strategies as st
from hypothesis.extra import numpy as hnp

RULES = [rules.choose(name) for name in rules if rules[name].contact is not Contact.ALL]
ONE_BY_ONE = [rule for rule in RULES if rule.contact not in (Contact.SAMPLE, Contact.PUSH)]
HARARY = network("harary(k=3, n=9)")


def started(graph: Network, traitors: int = 0) -> Setting:
    rng = np.random.default_rng(4)
    matrix = schemes.choose("metropolis").matrix(graph)
    opinions = rng.integers(3, size=graph.n).astype(float)
    return Setting(
        graph, matrix, opinions, np.arange(traitors), np.random.default_rng(5), np.random.default_rng(6)
    )


@pytest.mark.parametrize("rule", ONE_BY_ONE, ids=str)
@pytest.mark.parametrize("traitors", [0, 2])
def test_a_step_is_a_loop_over_its_meetings(rule: Rule, traitors: int) -> None:
    start = started(HARARY, traitors)
    x, chance = start.opinions.copy(), deepcopy(start.chance)
    assert chance is not None
    engine = Opinions([start], rule, conducts.choose("extreme"))
    for step in range(1, 9):
        engine.step(step)
        said = {
            (speaker, listener): quote
            for speaker, listener, quote in zip(
                engine.speakers.tolist(), engine.listeners.tolist(), engine.quotes.tolist(), strict=True
            )
        }
        drawn = Meetings.draw(rule, Layout([HARARY]), [chance])
        for listeners, speakers, told, luck in zip(
            drawn.listeners, drawn.speakers, drawn.told, drawn.luck, strict=True
        ):
            after = []
            for i, heard, to, number in zip(listeners, speakers, told, luck, strict=True):
                addressees = np.where(to < traitors, i, to)  # two traitors both lie to the listener
                opinions = np.array([said.get((j, k), x[j]) for j, k in zip(heard, addressees, strict=True)])
                more = {"luck": number} if "luck" in rule.needs() else {}
                after.append(rule(x[i], opinions, np.full(len(opinions), 0.5), **more))
            x[listeners] = after
        assert np.array_equal(engine.now[:, 0], x)


@settings(deadline=None, max_examples=200)
@given(st.data())
def test_groups_respect_the_order_of_meetings(data: st.DataObject) -> None:
    parties, m = data.draw(st.integers(2, 8)), data.draw(st.integers(0, 30))
    pairs = data.draw(hnp.arrays(np.intp, (m, 2), elements=st.integers(0, parties - 1)))
    pairs = pairs[pairs[:, 0] != pairs[:, 1]]
    listeners, speakers = pairs[:, :1], pairs[:, 1:]
    one, other = np.arange(parties), np.arange(parties)
    for i, j in pairs:
        one[i] = 7 * one[i] + 3 * one[j]
    order = []
    for group in group_independent_meetings(listeners, speakers, parties):
        i, j = pairs[group].T
        assert len(set(i)) == len(i)
        other[i] = 7 * other[i] + 3 * other[j]
        order.extend(group.tolist())
    assert sorted(order) == list(range(len(pairs)))
    assert np.array_equal(one, other)


@pytest.mark.parametrize("rule", RULES, ids=str)
def test_parties_hear_their_neighbours(rule: Rule) -> None:
    drawn = Meetings.draw(rule, Layout([HARARY]), [np.random.default_rng(1)])
    heard = 0
    for listeners, speakers, told in zip(drawn.listeners, drawn.speakers, drawn.told, strict=True):
        for party, others, to in zip(listeners, speakers, told, strict=True):
            for j, k in zip(others, to, strict=True):
                assert j in HARARY.neighbours(k) or (rule.contact is Contact.PUSH and j == k)
                heard += 1
            if rule.contact is Contact.CHAIN:
                assert to.tolist() == [party, others[0]]
                assert others[1] != party
    assert heard


def test_all_neighbours_are_equally_likely() -> None:
    star, rule = network("star(n=5)"), rules.choose("voter(meetings=40000)")
    drawn = Meetings.draw(rule, Layout([star]), [np.random.default_rng(1)])
    by_hub = drawn.speakers[drawn.listeners[:, 0] == 0].ravel()
    counts = np.bincount(by_hub, minlength=5)[1:]
    # a correct draw fails with a probability of less than 1e-4 for each neighbour
    assert counts == pytest.approx([2000] * 4, abs=3.9 * np.sqrt(40000 * 0.05 * 0.95))


def test_parties_without_neighbours_do_not_meet() -> None:
    graph = Network.from_edges(4, [0], [1])
    for rule in RULES:
        drawn = Meetings.draw(rule, Layout([graph]), [np.random.default_rng(1)])
        spoken = drawn.listeners[:, :, None] != drawn.speakers
        assert not np.isin(drawn.speakers[spoken], [2, 3]).any()
        assert not np.isin(drawn.listeners[spoken.all(axis=2)], [2, 3]).any()


def test_messages_are_counted() -> None:
    for rule, each in (("voter", 1), ("q-voter(q=3)", 3), ("pairwise-gossip", 2), ("sznajd", 2)):
        model = Averaging(network="ring(n=20)", rule=rule, max_steps=3, rng=1).run()
        assert model.outcome()["messages"] == model.clock * 20 * each


def test_pairs_need_links_in_both_directions() -> None:
    with pytest.raises(InputError, match=r"neighbours that hear each other.*rule=push-sum"):
        Averaging(network="circulant(n=5, offsets=[1], directed=true)", rule="deffuant", rng=1)


@pytest.mark.parametrize(
    ("network", "name", "value"),
    [
        ({"name": "circulant", "n": 5, "offsets": [1]}, "directed", False),
        ({"name": "erdos-renyi", "n": 9, "p": 0.6}, "directed", False),
        ({"name": "given", "network": [(0, 1), (1, 2)]}, "undirected", "either"),
    ],
)
def test_the_advice_to_drop_directions_works(network: dict[str, object], name: str, value: object) -> None:
    directed = {**network, "directed": True}
    with pytest.raises(InputError, match=f"or {name}={str(value).lower()} as a parameter of the network"):
        Averaging(network=directed, rule="deffuant", rng=1)
    Averaging(network={**directed, name: value}, rule="deffuant", rng=1).step()
