"""The honest values after single changes, and the number of times that all agents are read for them."""

from math import nan
from unittest.mock import Mock

import numpy as np
import pytest
from accord.models.society.honest_values import Assignments, HonestValues

pytestmark = pytest.mark.quick


class Person:
    _conduct_of_accord = None


class Computing(Person):
    _conduct_of_accord = property(lambda self: None)


class Intercepting(Person):
    def __setattr__(self, name, value):
        vars(self)[name] = value


@pytest.fixture
def step():
    assignments = Assignments()
    with assignments.allow_watching_assignments():
        yield assignments


def watch_prices(assignments, kind=Person, size=200, encode=None, reads=25, number=float):
    """Return agents with the prices 10, 11, ..., of which the first two lie, and the values after some reads."""
    agents = [kind() for _ in range(size)]
    for node, agent in enumerate(agents):
        vars(agent).update(price=number(10 + node), _conduct_of_accord="plausible" if node < 2 else None)
    values = HonestValues("price", agents, assignments, encode)
    values._read_all = Mock(wraps=values._read_all)
    for _ in range(reads):
        values.read_range()
    return agents, values


@pytest.mark.parametrize(
    ("settings", "full_reads"),
    [
        ({}, 25),
        ({"size": 201}, 25),
        ({"size": 199}, 28),
        ({"kind": Computing}, 28),
        ({"kind": Intercepting}, 28),
        ({"number": np.array}, 28),
    ],
)
def test_only_many_plain_agents_are_watched(step, settings, full_reads):
    _, values = watch_prices(step, reads=28, **settings)
    assert values._read_all.call_count == full_reads


@pytest.mark.parametrize(
    ("earlier", "present", "is_watched"), [(10, 10, False), (10, 30, True), (30, 10, True)]
)
def test_steps_with_few_lies_leave_the_class_alone(earlier, present, is_watched):
    assignments = Assignments()
    with assignments.allow_watching_assignments():
        _, values = watch_prices(assignments, reads=earlier)
    with assignments.allow_watching_assignments():
        for _ in range(present):
            values.read_range()
        assert ("__setattr__" in vars(Person)) == is_watched


def test_nothing_is_watched_outside_a_step():
    watch_prices(Assignments(), reads=7)
    assert "__setattr__" not in vars(Person)


@pytest.mark.parametrize(
    ("node", "name", "value", "ends", "full_reads"),
    [
        (50, "price", 3, [3, 209], 0),
        (50, "price", 300, [12, 300], 0),
        (50, "price", 70, [12, 209], 0),
        (2, "price", 70, [13, 209], 0),
        (199, "price", 70, [12, 208], 0),
        (0, "price", 300, [12, 209], 0),
        (1, "_conduct_of_accord", None, [11, 209], 6),
        (199, "_conduct_of_accord", "silent", [12, 208], 6),
        (50, "price", np.array(3), [3, 209], 8),
    ],
)
def test_the_range_follows_an_assignment(step, node, name, value, ends, full_reads):
    agents, values = watch_prices(step)
    values._read_all.reset_mock()
    setattr(agents[node], name, value)
    assert [values.read_range().tolist() for _ in range(8)] == [ends] * 8
    assert values._read_all.call_count == full_reads


def test_changes_of_strangers_hide_no_other_change(step):
    agents, values = watch_prices(step)
    strangers = [Person() for _ in range(50)]
    for agent in strangers + agents:
        agent.price = 7
    assert values.read_stated().tolist() == [7] * 198


def test_an_early_change_without_an_assignment_ends_the_watch(step):
    agents, values = watch_prices(step, reads=6)
    for price in range(300, 350):
        vars(agents[50])["price"] = price
        assert values.read_range().tolist() == [12, price]


def test_silence_is_left_out(step):
    agents, values = watch_prices(step, encode=lambda price: nan if price is None else -price)
    agents[2].price = None
    agents[3].price = 5
    assert values.read_range().tolist() == [-209, -5]
    assert values.read_stated()[:2].tolist() == [-5, -14]
    for agent in agents:
        agent.price = None
    assert np.isnan(values.read_range()).all()


def test_liars_alone_have_no_range(step):
    assert watch_prices(step, size=2)[1].read_range().size == 0
