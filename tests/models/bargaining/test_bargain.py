"""Bargains: a space and who wants what of it."""

import pickle

import pytest
from accord.agents.bargaining.outcomes import Integer, Space
from accord.agents.bargaining.profile import Profile
from accord.core.errors import InputError
from accord.models.bargaining.bargain import Bargain

pytestmark = pytest.mark.quick

SPACE = Space([Integer("price", 0, 2)])


def bargain(**changes: object) -> Bargain:
    profiles = [Profile([2, 1, 0], name="Ada"), Profile([0, 1, 2], reservation=0.5, name="Bob")]
    return Bargain(**{"space": SPACE, "profiles": profiles, **changes})  # type: ignore[arg-type]


def test_a_bargain_has_the_arrays_that_solutions_need() -> None:
    one = bargain()
    assert one.utilities.tolist() == [[2, 0], [1, 1], [0, 2]]
    assert one.disagreement.tolist() == [0, 0.5]
    with pytest.raises(ValueError, match="read-only"):
        one.utilities[0, 0] = 1


def test_a_price_is_the_only_issue_and_is_never_best_in_between() -> None:
    assert bargain().is_about_price
    assert not bargain(profiles=[Profile([2, 1, 0]), Profile([0, 2, 1])]).is_about_price
    assert bargain(profiles=[Profile([0.5, 0.5, 0]), Profile([0, 0, 0.5])]).is_about_price
    assert not bargain(profiles=[Profile([2, 1, 0]), Profile([0, 0.5, 0.2])]).is_about_price
    two_issues = Space([Integer("price", 0, 2), Integer("weeks", 1, 1)])
    assert not bargain(space=two_issues).is_about_price


def test_digest_and_pickle() -> None:
    one = bargain(name="a", notes=("b",))
    again = pickle.loads(pickle.dumps(one))
    assert (again.digest, again.name, again.notes) == (one.digest, "a", ("b",))
    assert bargain(space=Space([Integer("price", 1, 3)])).digest != one.digest
    assert bargain(profiles=[Profile([2, 1, 0]), Profile([0, 1, 2])]).digest != one.digest


@pytest.mark.parametrize(
    ("changes", "told"),
    [
        ({"profiles": [Profile([1, 2, 3])]}, r"too few profiles \(1\)"),
        (
            {"profiles": [Profile([1, 2]), Profile([1, 2, 3])]},
            "profile 0 has 2 utilities, but the space has 3",
        ),
        ({"profiles": [Profile([1, 2, 3], name="A"), Profile([1], name="B")]}, "profile B has 1 utilities"),
        ({"profiles": [Profile([1, 2, 3], name="A")] * 2}, "two parties are called 'A'"),
    ],
)
def test_an_invalid_bargain_is_refused(changes: dict[str, object], told: str) -> None:
    with pytest.raises(InputError, match=told):
        bargain(**changes)
