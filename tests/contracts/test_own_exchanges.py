"""A user's exchange rule or conduct sees the encounters that take place, in their order."""

import numpy as np
from accord.agents import Conduct
from accord.agents.exchange.exchanges import ExchangeRule
from accord.models import Exchange


class Counting(ExchangeRule):
    """The first party gives a share that depends on the number of the encounter."""

    _calls: int = 0

    def transfer(self, pairs):
        self._calls += 1
        return pairs.first[0] // (2 + self._calls % 5)


def list_encounters(model, steps=4):
    encounters = []
    for _ in range(steps):
        model.step()
        encounters += zip(model._latest.first.tolist(), model._latest.second.tolist(), strict=True)
    return encounters


def check_gifts(model):
    money = model.units[0].tolist()
    encounters = [pair for pair in list_encounters(model) if not {*pair} & {*model.liars.tolist()}]
    for number, (first, second) in enumerate(encounters, start=1):
        gift = money[first] // (2 + number % 5)
        money[first] -= gift
        money[second] += gift
    assert model.units[0].tolist() == money
    assert len(set(money)) > 3


def test_a_rule_with_state_sees_the_encounters_in_order():
    check_gifts(Exchange(exchange=Counting(), network="complete(n=13)", rng=2))


def test_a_rule_does_not_see_encounters_with_a_silent_party():
    check_gifts(Exchange(exchange=Counting(), network="complete(n=13)", traitors=3, conduct="silent", rng=2))


def test_traitors_quote_in_the_order_of_their_encounters():
    speakers = []

    class Logging(Conduct):
        def quote(self, view):
            speakers.append(view.opening.item())
            return view.own

    model = Exchange(exchange="barter", network="complete(n=13)", traitors=6, conduct=Logging(), rng=2)
    rates = model.opinions
    expected = [rates[node] for pair in list_encounters(model) for node in pair if node in model.liars]
    np.testing.assert_allclose(speakers, expected)
