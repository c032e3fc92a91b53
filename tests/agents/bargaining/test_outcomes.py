"""Outcome spaces: numbering, values, grids, and what cannot be."""

import pickle

import numpy as np
import pytest
from accord.agents.bargaining.outcomes import (
    MOST_OUTCOMES,
    Categorical,
    Continuous,
    Integer,
    Issue,
    Ordinal,
    Space,
)
from accord.core.errors import InputError, UnknownNameError
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick


def issues() -> st.SearchStrategy[list[Issue]]:
    sizes = st.lists(st.tuples(st.sampled_from("cois"), st.integers(2, 4)), min_size=1, max_size=4)

    def made(kinds: list[tuple[str, int]]) -> list[Issue]:
        found: list[Issue] = []
        for number, (kind, size) in enumerate(kinds):
            name = f"issue {number}"
            words = [f"{kind}{k}" for k in range(size)]
            if kind == "c":
                found.append(Categorical(name, words))
            elif kind == "o":
                found.append(Ordinal(name, words))
            elif kind == "i":
                found.append(Integer(name, -1, size - 2))
            else:
                found.append(Continuous(name, -0.3, 0.7, levels=size))
        return found

    return sizes.map(made)


@settings(deadline=None, max_examples=40)
@given(issues())
def test_numbers_and_outcomes_are_the_same_thing(given: list[Issue]) -> None:
    space = Space(given)
    for index in range(space.size):
        outcome = space.outcome(index)
        assert space.index(outcome) == index
        assert space.index(tuple(outcome.values())) == index
        assert space.levels(index) == tuple(column[index] for column in space.columns)
    assert (np.ravel_multi_index(space.columns, space.shape) == np.arange(space.size)).all()


@settings(deadline=None, max_examples=20)
@given(issues())
def test_a_space_survives_pickling_without_its_columns(given: list[Issue]) -> None:
    space = Space(given)
    bare = len(pickle.dumps(space))
    assert space.columns[0].flags.writeable is False
    assert len(pickle.dumps(space)) == bare
    assert pickle.loads(pickle.dumps(space)) == space


def test_values_of_each_kind() -> None:
    assert Categorical("colour", ["red", "green"]).value(1) == "green"
    assert not Categorical("colour", ["red"]).is_ordered
    assert Ordinal("size", [1, 2.5]).quantities.tolist() == [1, 2.5]
    assert Integer("price", -2, 2).quantities.tolist() == [-2, -1, 0, 1, 2]
    assert Integer("price", -2, 2).level(np.int64(-1)) == 1
    share = Continuous("share", 0, 10, levels=101)
    assert share.value(67) == pytest.approx(6.7, abs=1e-15)
    assert share.level(6.7) == 67
    assert share.quantities[67] == share.value(67)
    assert Continuous("share").size is None
    assert Space([Continuous("share", 1, 3), Integer("n", 0, 1)]).gridded(3).shape == (3, 2)


def test_a_description_goes_to_text_and_back_to_pickle() -> None:
    assert str(Categorical("colour", ["red", "green"])) == "categorical(name=colour, values=[red, green])"
    assert hash(Integer("n", 1, 2)) == hash(Integer("n", 1, 2))
    assert pickle.loads(pickle.dumps(Continuous("x", 1, 2))) == Continuous("x", 1, 2)


@pytest.mark.parametrize(
    ("make", "told"),
    [
        (lambda: Space([]), "at least one issue"),
        (lambda: Space([Integer("n"), Integer("n")]), "two issues are called 'n'"),
        (lambda: Categorical("c", []), "0 entries and must have at least 1"),
        (lambda: Categorical("c", ["a", "a"]), "'a' twice"),
        (lambda: Categorical("c", [1, True]), "twice"),
        (lambda: Categorical("", ["a"]), "name"),
        (lambda: Integer("n", 2, 1), "low=2 must be at most high=1"),
        (lambda: Continuous("x", 1, 1), "low=1 must be less than high=1"),
        (lambda: Continuous("x", 0, float("nan")), "finite"),
        (lambda: Continuous("x", -1e308, 1e308), "issue 'x': the interval from .* is too wide"),
        (lambda: Continuous("x", 0, 1, levels=1), "at least 2"),
        (lambda: Continuous("x").value(0), "space.gridded"),
        (lambda: Space([Continuous("x")]).size, "'x' is continuous; use space.gridded"),
        (lambda: Categorical("c", [1, 2]).quantities, "'c': its values are not quantities"),
        (lambda: Ordinal("c", ["a"]).quantities, "'c': its values are not quantities"),
        (lambda: Integer("n").level(3.5), "whole numbers from 0 to 10"),
        (lambda: Integer("n", 3, 5).level(2), "from 3 to 5"),
        (lambda: Continuous("x", 2, 1), "must be less than"),
        (lambda: Space([Integer("n")]).outcome(-1), "no outcome -1.* 0 to 10$"),
        (lambda: Space([Integer("n"), Integer("m")]).index([1]), "1 values for 2 issues"),
        (lambda: Integer("n").level("3"), "no value '3'"),
        (lambda: Integer("n").level(float("inf")), "no value inf"),
        (lambda: Continuous("x", 0, 1, levels=3).level(0.4), r"the nearest is 0\.5"),
        (lambda: Continuous("x", 0, 1, levels=3).level(2), "3 evenly spaced numbers from 0 to 1"),
        (lambda: Space([Integer("n")]).outcome(11), "no outcome 11"),
        (lambda: Space([Integer("n")]).index({}), "no value for 'n'"),
        (lambda: Space([Integer("n")]).index([1, 2]), "2 values for 1 issues"),
    ],
)
def test_invalid_input_is_refused(make: object, told: str) -> None:
    with pytest.raises(InputError, match=told):
        make()  # type: ignore[operator]


def test_errors_suggest_the_nearest_known_name() -> None:
    space = Space([Categorical("colour", ["red", "green"])])
    with pytest.raises(UnknownNameError, match="did you mean 'green'"):
        space.index({"colour": "grean"})
    with pytest.raises(UnknownNameError, match="did you mean 'colour'"):
        space.index({"color": "red"})


def test_hostile_sizes_take_no_memory() -> None:
    space = Space([Integer(f"n{k}", 1, 1000) for k in range(4)])
    assert space.size == 10**12
    assert space.outcome(10**12 - 1) == {f"n{k}": 1000 for k in range(4)}
    with pytest.raises(InputError, match=r"about 1e12 outcomes \(1000 x 1000 x 1000 x 1000\) are more than"):
        space.columns  # noqa: B018
    with pytest.raises(InputError, match="more than"):
        Space([Integer("n", 0, 10**400)]).require_room()
    assert Space([Integer("n", 1, MOST_OUTCOMES)]).require_room().size == MOST_OUTCOMES
    with pytest.raises(InputError, match=r"50,000,001 outcomes"):
        Space([Integer("n", 0, MOST_OUTCOMES)]).require_room()


def test_a_grid_that_does_not_start_at_0() -> None:
    issue, values = Continuous("x", 200, 800, levels=5), [200, 350, 500, 650, 800]
    assert issue.quantities.tolist() == [issue.value(level) for level in range(5)] == values
    assert [issue.level(value) for value in (*values, 350 + 5e-7)] == [0, 1, 2, 3, 4, 1]  # within 600e-9
    for wrong in (50, 350 + 7e-7, 950):
        with pytest.raises(InputError, match="its values are 5 evenly"):
            issue.level(wrong)
