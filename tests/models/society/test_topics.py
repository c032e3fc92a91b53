"""What a conduct knows in `hear`, and how its number becomes a statement."""

from contextlib import nullcontext
from math import inf, nan

import mesa
import numpy as np
import pytest
from accord import InputError, Says, Society, Traitor
from accord.agents import Conduct, SettingWarning
from accord.models.society.says import Choices

from .test_says import VOTES, build_society, hear_traitor

pytestmark = pytest.mark.quick


class Revealing(Conduct):
    fact: str

    def quote(self, view):
        return getattr(view, self.fact)


class Reciting(Traitor):
    def quote(self, listener):
        return self.lie


@pytest.mark.parametrize("space", [None, (2, 20)])
@pytest.mark.parametrize(
    ("fact", "said"), [("own", 13), ("opening", 11), ("listener", 3), ("honest_mean", 5)]
)
def test_a_conduct_knows_present_and_initial_values(space, fact, said):
    society = build_society(space, [3, 7, 11], Revealing(fact=fact))
    hear_traitor(society)
    society.at[2].x = 13
    assert hear_traitor(society) == said


@pytest.mark.parametrize("first", [None, [1], [None, None], [1, 2, 3]])
def test_an_initial_value_that_does_not_fit_is_replaced(first):
    society = build_society(range(9), [first] * 3, Revealing(fact="opening"))
    hear_traitor(society)
    for value in ([4, 7], [5, 8]):
        society.at[2].x = value
        assert hear_traitor(society) == [4, 7]


@pytest.mark.parametrize("first", [None, [1]])
def test_a_constant_lie_grows_with_its_vector(first):
    society = build_society(range(9), [first] * 3, "stubborn(value=6)")
    hear_traitor(society)
    society.at[2].x = [1, 2]
    assert hear_traitor(society) == [6, 6]


@pytest.mark.parametrize(
    ("space", "values", "conduct", "said"),
    [
        (range(9), [[7], [2, 4, 3], [0, 0, 0]], "plausible", [7, 4, 3]),
        (range(9), [[]] * 3, "extreme", []),
        (range(9), [[1, 2]] * 3, "silent", None),
        (["1", "2", "3"], ["1"] * 3, "stubborn(value=2)", "2"),
        ([(1, 2), (3, 4)], [(1, 2)] * 3, "extreme", (3, 4)),
        ((False, True), [False] * 3, "extreme", True),
        (VOTES, [np.array(["no", "no"])] * 3, "stubborn(value=yes)", np.array(["yes", "yes"])),
        (None, [1, 2, 3], "stubborn(value=2.5)", 2.5),
        (None, [1, 2.0, 3], "stubborn(value=4)", 4.0),
        (None, [True, 2, True], "stubborn(value=4)", 4),
        (None, [True, False, 0], "stubborn(value=4)", True),
        (None, [True, False, 1], "stubborn(value=0.5)", True),
        (None, [True, False, 1], "stubborn(value=0.4)", False),
        (None, [True, False, 1.0], "stubborn(value=4)", 4.0),
    ],
)
def test_a_lie_has_the_form_of_the_truth(space, values, conduct, said):
    assert repr(hear_traitor(build_society(space, values, conduct))) == repr(said)


def test_a_value_that_suits_another_attribute_leaves_the_truth():
    society = build_society(None, [1, 2, 3], "stubborn(value=no)")
    society.says = Says(x=[1, 2], vote=VOTES)
    assert hear_traitor(society) == 3


def test_each_part_of_a_conduct_must_name_a_choice():
    with pytest.raises(InputError, match="nothing that can be said"):
        hear_traitor(build_society(VOTES, VOTES, "drift + stubborn(value=nay)"))


@pytest.mark.parametrize(("truth", "lie"), [([1, 2], [3]), ([1, 2], [3, 4, 5]), (1, [3])])
def test_a_traitor_can_state_a_whole_vector_only_of_the_right_size(truth, lie):
    society = build_society(range(9), [[1, 2]] * 3, Reciting)
    society.at[2].lie = (30, None)
    assert hear_traitor(society) == [8, None]
    society.at[2].x, society.at[2].lie = truth, lie
    with pytest.raises(InputError, match="cannot be said"):
        hear_traitor(society)


@pytest.mark.parametrize(
    ("value", "warns"), [(-300 - 2e-7, False), (-300 - 4e-7, True), (20 + 2e-7, False), (20 + 4e-7, True)]
)
def test_a_step_warns_if_a_value_leaves_the_range_by_more_than_rounding(value, warns):
    society = build_society(None, [-300, 20, 900], "extreme")
    hear_traitor(society)
    society.at[2].conduct = None  # a former traitor does not count as honest
    society.at[1].x = value
    with pytest.warns(SettingWarning, match="range that was guessed") if warns else nullcontext():
        society.step()
    assert society._topics["x"].checks_honest != warns


def test_a_range_of_zero_contains_zero():
    assert hear_traitor(build_society(None, [0, 0, 5], "extreme(reach=3)")) == 3


@pytest.mark.parametrize(("size", "turns"), [(2, [0]), (5, [0, 1 / 3, 2 / 3, 1])])
def test_neighbours_have_even_turns_and_an_observer_has_the_first(size, turns):
    star = Society(network=f"star(n={size})", conduct={0: Revealing(fact="turn")}, rng=1)
    observer = mesa.Agent(star)
    assert [star.hear(agent, star.at[0], "gain") for agent in (observer, *star.at[1:])] == [0, *turns]


@pytest.mark.parametrize("values", [[13, 3, 8], range(3, 14, 5), range(13, 2, -5)])
def test_the_nearest_choice_is_the_higher_one_in_a_tie(values):
    choices = Choices(values)
    assert choices.ends == (3, 13)
    assert [*map(choices.decode, [-9, 3, 5.4, 5.5, 10.4, 10.5, 99])] == [3, 3, 3, 8, 8, 13, 13]
    assert [*map(choices.select_number, [-1, 0.33, 0.34, 0.66, 0.67, 1])] == [3, 3, 8, 8, 13, 13]


@pytest.mark.parametrize("values", [[4], [0, 2], [1, 2], [-1, 0], [-2, 1], [-1, 0, 1]])
def test_numbers_other_than_yes_and_no_are_amounts(values):
    assert Choices(values).are_amounts


@pytest.mark.parametrize("space", [(1,), (1, 2, 3), (2, 2), (-inf, 1), (1, inf), [1, nan], "ab", range(0)])
def test_invalid_statements_cannot_be_declared(space):
    with pytest.raises(InputError, match="Says: x="):
        Says(x=space)
