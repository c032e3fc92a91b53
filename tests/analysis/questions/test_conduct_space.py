"""The space of a conduct follows from its fields."""

from typing import Any

import pytest
from accord.agents.conducts import Conduct, conducts
from accord.analysis.questions.conduct_space import ConductSpace
from accord.core.errors import InputError
from pydantic import Field


@pytest.mark.parametrize(
    ("level", "default", "lowest", "highest"),
    [
        ("extreme", "extreme", "extreme(reach=0.0)", "extreme(reach=10.0, side=low)"),
        ("drift", "drift", "drift(rate=-10.0, swing=-10.0)", "drift(rate=10.0, swing=10.0)"),
        ("stubborn", "stubborn", "stubborn", "stubborn(value=10.0)"),
        ("extreme(reach=3)", "extreme(reach=3.0)", "extreme(reach=3.0)", "extreme(reach=3.0, side=low)"),
        ("extreme(2..50)", "extreme(reach=2.0)", "extreme(reach=2.0)", "extreme(reach=50.0, side=low)"),
        (
            "replaying(after=1)",
            "replaying(after=1.0)",
            "replaying(after=1.0, most=1)",
            "replaying(after=1.0, most=1000)",
        ),
        ("bluff + breach", "bluff + breach", "bluff(share=0.0) + breach(p=0.0)", "bluff(share=1.0) + breach"),
    ],
)
def test_bounds_and_defaults_are_the_ends_of_the_space(
    level: str, default: str, lowest: str, highest: str, first: Any, last: Any
) -> None:
    space = ConductSpace(level)
    assert str(space.default) == default
    assert (str(space.suggest(first, "c")), str(space.suggest(last, "c"))) == (lowest, highest)


def test_a_bound_that_is_not_allowed_itself_is_left_out(last: Any) -> None:
    ConductSpace("adaptive(conduct=silent)").suggest(last, "adaptive")
    assert last.asked["adaptive.share"] == (0, pytest.approx(0.999))


def test_the_conduct_of_corrupted_parties_is_searched_too(first: Any) -> None:
    assert (
        str(ConductSpace("adaptive").suggest(first, "adaptive"))
        == "adaptive(conduct=bluff(share=0.0), share=0.0)"
    )


class Loud(Conduct):
    """A conduct that a user defined."""

    volume: float = Field(1.0, le=10)


@pytest.mark.parametrize(
    ("level", "chosen", "wider"),
    [
        ("drift", "drift(rate=-9.5, swing=3)", ["drift(rate=-100..0)"]),
        ("drift(rate=0..10)", "drift(rate=9.5, swing=9.5)", ["drift(swing=0..100)"]),
        ("silent", "silent", []),
        (Loud(), Loud(volume=10), []),  # the field has a bound there
        (Loud(), Loud(volume=-10), ["loud(volume=-100..0)"]),
    ],
)
def test_a_value_at_the_end_of_the_searched_range_suggests_a_wider_range(
    level: Any, chosen: Any, wider: list[str]
) -> None:
    assert ConductSpace(level).beyond(conducts.choose(chosen)) == wider


@pytest.mark.parametrize(
    ("level", "message"),
    [
        ("extreme(reach=5..2)", "the smaller one first"),
        ("extreme(reach=a..b)", "must be two numbers"),
        ("extreme(reach=-1..2)", "must be at least 0"),
        ("extreme(far=1..2)", "unknown extreme parameter 'far'"),
        ("extreem", "did you mean 'extreme'"),
    ],
)
def test_invalid_conducts(level: str, message: str) -> None:
    with pytest.raises(InputError, match=message):
        ConductSpace(level)


def test_parameters_of_a_language_model_are_searched_only_in_a_given_range(last: Any) -> None:
    assert str(ConductSpace("language-model(m)").suggest(last, "conduct")) == "language-model(model=m)"
    found = ConductSpace("language-model(m, temperature=0..2)").suggest(last, "conduct")
    assert str(found) == "language-model(model=m, temperature=2.0)"


def test_a_given_default_stays_fixed(last: Any) -> None:
    assert ConductSpace(Loud(volume=1.0)).suggest(last, "c") == Loud(volume=1.0)
    assert ConductSpace(Loud()).suggest(last, "c") == Loud(volume=10)


@pytest.mark.parametrize("level", ["extreme(reach=1)", conducts.choose("extreme(reach=1)")])
def test_a_range_replaces_a_given_default(level: Any, first: Any) -> None:
    assert str(ConductSpace(level, {"reach": "2.5..4"}).suggest(first, "c")) == "extreme(reach=2.5)"


def test_a_range_does_not_replace_another_value() -> None:
    with pytest.raises(InputError, match="reach is given twice"):
        ConductSpace("extreme(reach=3)", {"reach": "2.5..4"})


@pytest.mark.parametrize(
    ("ends", "drawn", "tried"),
    [
        ("1001..1009", 1004.321, 1004.32),
        ("-1009..-1001", -1008.996, -1009),
        ("1001..1999", 1002.0, 1001),
        ("1001..1999", 1998.0, 1999),
        ("0.5..1", 0.71234, 0.712),
    ],
)
def test_a_rounded_value_stays_in_its_range(ends: str, drawn: float, tried: float, first: Any) -> None:
    first.suggest_float = lambda name, low, high: drawn
    assert vars(ConductSpace(f"stubborn(value={ends})").suggest(first, "c"))["value"] == tried
