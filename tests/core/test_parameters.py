"""Parameters and their text form."""

import pytest
from accord.agents.opinions.rules import rules
from accord.core.errors import InputError
from accord.core.parameters import Parameters, also_checked, get_public_name
from accord.core.text_form import parse_text_form, text_to_value, written
from accord.models import Averaging
from hypothesis import given, settings
from hypothesis import strategies as st
from pydantic import Field


class SmallWorld(Parameters):
    n: int = Field(description="size")
    p: float = Field(0.1, description="chance")
    labels: tuple[str, ...] = Field((), description="names")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("ring", ("ring", [], {})),
        (" ring ( ) ", ("ring", [], {})),
        ("ring(20)", ("ring", [20], {})),
        ("given(nodes=[0, 33])", ("given", [], {"nodes": [0, 33]})),
        ("file(path='a, b(1).csv', weighted=True)", ("file", [], {"path": "a, b(1).csv", "weighted": True})),
        ("worst(of=given(nodes=[1, 2]), draws=3)", ("worst", [], {"of": "given(nodes=[1, 2])", "draws": 3})),
        ("x(a=none, b=false, c=-1e-3)", ("x", [], {"a": None, "b": False, "c": -0.001})),
    ],
)
def test_parse(text: str, expected: tuple[str, list[object], dict[str, object]]) -> None:
    assert parse_text_form(text) == expected


@pytest.mark.parametrize(
    "text", ["", "ring(", "ring)", "ring(n=1))", "ring(a,,b)", "ring(n=1, 2)", "ring(n=1, n=2)", "a b", "'"]
)
def test_unreadable_texts_are_refused(text: str) -> None:
    with pytest.raises(InputError, match="cannot read"):
        parse_text_form(text)


def test_a_closing_bracket_too_many_is_named() -> None:
    with pytest.raises(InputError, match=r"'\)' closes no bracket; remove it"):
        parse_text_form("ring(n=1))")


def test_an_empty_text_has_no_missing_part() -> None:
    with pytest.raises(InputError, match=r"cannot read '': write name or name\("):
        rules.choose("")


@pytest.mark.parametrize(
    "value", [{"name": "ring", "n": 5}, {"a": ["ring", "two words", None], "b: c": {1: "true"}}, {}]
)
def test_a_mapping_is_read_as_it_was_written(value: dict[object, object]) -> None:
    assert text_to_value(written(value)) == value


@pytest.mark.parametrize("text", ["{a}", "{a: }", "{[1]: 2}", "{[1]}", "{a: b: c}"])
def test_a_text_that_is_no_mapping_stays_text(text: str) -> None:
    assert text_to_value(text) == text


def test_positional_values_fill_fields_in_order() -> None:
    assert SmallWorld(5, 0.2) == SmallWorld(n=5, p=0.2)
    with pytest.raises(InputError, match="n is given twice"):
        SmallWorld(5, n=5)
    with pytest.raises(InputError, match=r"takes at most 3 parameters .*, 4 given; remove the last one"):
        SmallWorld(1, 2, 3, 4)


def test_text_shows_what_differs_from_the_defaults() -> None:
    assert str(SmallWorld(5)) == "small-world(n=5)"
    assert str(SmallWorld(5, p=0.5, labels=("a b", "c"))) == "small-world(n=5, p=0.5, labels=['a b', c])"


def test_but_validates_anew() -> None:
    assert SmallWorld(5).but(p=0.7) == SmallWorld(5, 0.7)
    with pytest.raises(InputError, match="unknown small-world parameter 'q'"):
        SmallWorld(5).but(q=1)
    with pytest.raises(InputError, match="n='x'"):
        SmallWorld(5).but(n="x")


def test_canonical_tells_everything() -> None:
    assert SmallWorld(5).canonical() == {"name": "small-world", "n": 5, "p": 0.1, "labels": []}


def test_names_in_kebab_case() -> None:
    assert get_public_name(SmallWorld) == "small-world"
    assert get_public_name(type("WMSRRule", (), {})) == "wmsr-rule"


@pytest.mark.heavy
@settings(deadline=None, max_examples=400)
@given(
    st.integers(),
    st.floats(allow_nan=False, allow_infinity=False),
    st.lists(st.text(st.characters(exclude_categories=("C",)), max_size=8), max_size=3),
)
def test_text_form_round_trips(n: int, p: float, labels: list[str]) -> None:
    made = SmallWorld(n, p=p, labels=tuple(labels))
    name, values, named = parse_text_form(str(made))
    assert name == "small-world"
    assert SmallWorld(*values, **named) == made


def test_a_built_object_can_be_checked_against_one_more_rule() -> None:
    assert Averaging.Scenario(network="ring(n=11)")  # that it was made before is no excuse

    def small(made: Parameters) -> None:
        if getattr(made, "n", 0) > 10:
            raise InputError(f"{made} is too large")

    with also_checked(small):
        assert Averaging.Scenario(network="ring(n=10)")
        for network in ("ring(n=11)", {"name": "ring", "n": 11}):
            with pytest.raises(InputError, match=r"ring\(n=11\) is too large"):
                Averaging.Scenario(network=network)
        with pytest.raises(InputError, match=r"ring\(n=11\) is too large"):
            Averaging.Scenario(**{"network": "ring", "network.n": 11})
    assert Averaging.Scenario(network="ring(n=11)")


def test_a_state_does_not_count_for_equality() -> None:
    class Counting(Parameters):
        step: int = 1
        _count: int = 0

    one, other = Counting(), Counting()
    other._count = 3
    assert one == other
    assert hash(one) == hash(other)
    assert one != Counting(step=2)


PIECES = [*"()[]{},=:+'\" \n", "ring", "n", "1e999", "-1", "None", "\x1b[1m", "x" * 5_000, "[" * 500]


@pytest.mark.heavy
@settings(deadline=None, max_examples=300)
@given(st.lists(st.sampled_from(PIECES)).map("".join))
def test_any_text_is_read_or_refused(text: str) -> None:
    try:
        parse_text_form(text)
    except InputError as error:
        message = str(error)
        assert message.isprintable()
        assert len(message) < 300


def test_a_derived_parameter_reads_as_the_value_that_applies() -> None:
    from accord.agents.bargaining.tactics.chatterjee_samuelson import ChatterjeeSamuelson
    from accord.models.bargaining.domains.trade import Trade

    class Mine(Trade):
        pass

    assert (Trade().low, Mine().high, Trade(high=7).high, ChatterjeeSamuelson().k) == (0, 100, 7, 0.5)
    house = Trade(value=9000, cost=4000, low=None)
    assert (house.low, house.high, str(house)) == (4000, 9000, "trade(value=9000.0, cost=4000.0)")
    assert house.but(cost=5000).low == 5000  # a copy derives the range again
    assert house.canonical()["low"] is None
    assert house != house.but(low=4000, high=9000)
