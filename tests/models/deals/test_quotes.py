"""Quotes: who hears what of whom, and which lies can be seen."""

from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import Conduct, conducts
from accord.models.deals.quotes import Quotes, average_quotes
from accord.models.networks import network

pytestmark = pytest.mark.quick

PRICES = np.array([1.0, 2.0, 3.0, 4.0])


def quotes(topology: str, traitors: list[int], conduct: str = "misreport") -> Quotes:
    chosen: Conduct = conducts.choose(conduct)
    return Quotes(
        network(topology), np.array(traitors, dtype=int), chosen, (0.0, 8.0), np.random.default_rng(1)
    )


def test_the_honest_quote_what_they_hold() -> None:
    said = quotes("path(n=4)", [2])  # who misreports costs is honest about prices
    assert said.say(1, PRICES, PRICES) is PRICES
    assert said.heard(PRICES)[:, 1:3].T.tolist() == [[1, 3], [2, 4]]
    assert np.isnan(said.heard(PRICES)[1, [0, 3]]).all()
    assert said.of(2) == {}


def test_a_liar_holds_what_it_says() -> None:
    said = quotes("ring(n=4)", [1, 2], "stubborn(value=9)")
    held = said.say(1, PRICES, PRICES)
    assert held.tolist() == [1, 9, 9, 4]
    assert said.heard(held).tolist() == [[9, 1, 9, 1], [4, 9, 4, 9]]
    assert said.of(2) == {1: 9, 3: 9}


def test_an_equivocating_party_holds_the_mean_of_its_quotes() -> None:
    said = quotes("star(n=4)", [0], "equivocating")
    held = said.say(1, PRICES, PRICES)
    assert said.of(0) == {1: 0, 2: 4, 3: 8}
    assert held.tolist() == [4, 2, 3, 4]
    assert said.heard(held)[0, 1:].tolist() == [0, 4, 8]


def test_silence_is_heard_as_nothing() -> None:
    said = quotes("complete(n=4)", [3], "silent")
    held = said.say(1, PRICES, PRICES)
    assert held.tolist() == PRICES.tolist()
    assert np.isnan(said.heard(held)[2, :3]).all()
    assert said.lies.silent == [3]


@pytest.mark.parametrize(
    ("topology", "traitors", "conduct", "exposed"),
    [
        ("complete(n=4)", [3], "equivocating", {3}),
        ("ring(n=4)", [3], "equivocating", set()),  # its neighbours cannot talk to each other
        ("complete(n=4)", [3], "stubborn", set()),
        ("complete(n=4)", [3], "silent", set()),
        ("complete(n=3)", [1, 2], "equivocating", set()),  # the one that hears both lies is alone
        ("complete(n=4)", [0, 2], "random", {0, 2}),
    ],
)
def test_quotes_that_honest_parties_can_compare(
    topology: str, traitors: list[int], conduct: str, exposed: set[int]
) -> None:
    n = network(topology).n
    made = quotes(topology, traitors, conduct)
    made.say(1, PRICES[:n], PRICES[:n])
    assert made.lies.exposed == exposed


def test_a_view_is_of_everybody() -> None:
    seen: dict[str, Any] = {}

    class Watching(Conduct):
        def quote(self, view: Any) -> Any:
            seen["view"] = view
            return view.own

    made = Quotes(network("ring(n=4)"), np.array([2]), Watching(), (0.0, 8.0), np.random.default_rng(1))
    made.say(7, PRICES, PRICES + 10)
    view = seen["view"]
    assert (view.step, view.own.tolist(), view.opening.tolist()) == (7, [3, 3], [13, 13])
    assert (view.listener.tolist(), view.turn.tolist()) == ([2, 4], [0, 1])
    assert (view.low.tolist(), view.high.tolist()) == ([0, 0], [8, 8])
    assert (view.honest_low.tolist(), view.honest_high.tolist()) == ([1, 1], [4, 4])
    assert view.honest_mean == pytest.approx([7 / 3, 7 / 3])


def test_a_liar_with_one_neighbour_quotes_the_lowest_price() -> None:
    said = quotes("path(n=4)", [0, 2], "equivocating")
    held = said.say(1, PRICES, PRICES)
    assert (said.of(0), said.of(2), held.tolist()) == ({1: 0}, {1: 0, 3: 8}, [0, 2, 4, 4])
    heard = np.concatenate([held, said.lies.quoted])[said.sources]
    assert heard[~said.silent].tolist() == said.heard(held)[~said.silent].tolist() == [2, 0, 2, 8, 0, 4]


def test_quotes_in_advance_are_those_of_their_steps() -> None:
    steps = np.array([2, 5, 6])
    found = quotes("path(n=4)", [1], "drift(rate=0.5)").in_advance(steps, PRICES)
    assert found.tolist() == [[3, 3], [4.5, 4.5], [5, 5]]  # 2 + step / 2
    assert quotes("path(n=4)", [1]).in_advance(steps, PRICES).shape == (3, 0)


def test_traitors_are_exposed_one_by_one_when_their_quotes_differ_by_more_than_can_be_seen() -> None:
    lies = quotes("complete(n=4)", [1, 3], "stubborn").lies  # trader 1 tells 0, 2, 3; trader 3 tells 0, 1, 2
    for told, exposed, silent in [
        ([2, 2.5, 9, np.nan, np.nan, np.nan], set(), [3]),
        ([2, 2, 2, 1, 1, 1.75], {3}, []),
        ([2.75, 2, 2, 1, 1, 1], {1, 3}, []),
    ]:
        lies.note(np.array(told), seen=0.5)
        assert (lies.exposed, lies.silent) == (exposed, silent)


def test_a_partly_silent_liar_holds_the_mean_of_what_it_says() -> None:
    class Shy(Conduct):
        def quote(self, view: Any) -> Any:
            return np.where(view.listener == 2, np.nan, 10 * view.listener)

    for topology, traitors, held in [
        ("complete(n=4)", [0], [35, 2, 3, 4]),
        ("path(n=4)", [0, 2], [1, 2, 40, 4]),
    ]:
        said = Quotes(network(topology), np.array(traitors), Shy(), (0.0, 8.0), np.random.default_rng(1))
        assert said.say(1, PRICES, PRICES).tolist() == held
    spoken = np.array([2, 5, np.nan, 7, np.nan])
    np.testing.assert_array_equal(
        average_quotes(PRICES, np.array([0, 0, 0, 2, 3]), spoken), [3.5, 2, 7, np.nan]
    )


def test_without_honest_parties_a_view_has_zeros() -> None:
    class Summing(Conduct):
        def quote(self, view: Any) -> Any:
            return view.honest_low + view.honest_high + view.honest_mean

    said = Quotes(network("path(n=4)"), np.arange(4), Summing(), (1.0, 8.0), np.random.default_rng(1))
    assert said.say(1, PRICES, PRICES).tolist() == [0] * 4
