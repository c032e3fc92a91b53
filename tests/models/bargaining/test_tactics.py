"""Tactics of single parties: their text form, and the names that are accepted."""

from typing import Any

import pytest
from accord.agents.bargaining.tactics import tactics
from accord.core.errors import InputError
from accord.models import Negotiation
from accord.models.bargaining.tactics import OwnTactics

pytestmark = pytest.mark.quick

LINEAR = "time-dependent(beta=1.0)"


def test_the_text_form_is_read_as_it_was_written() -> None:
    own = OwnTactics.given({"ann": "micro", "New York": LINEAR, 2: "stubborn"})
    assert str(own) == f"{{ann: micro, 'New York': {LINEAR}, 2: stubborn}}"
    assert OwnTactics.given(str(own)) == own == OwnTactics.given(own.canonical())
    assert own != own.but(ann="stubborn")


def test_the_first_known_name_counts() -> None:
    own, other = OwnTactics(ann="micro", buyer="stubborn"), tactics.choose("random")
    assert str(own.of(("ann", "buyer"), other)) == "micro"
    assert str(own.of(("bob", "buyer"), other)) == "stubborn"
    assert own.of(("bob", "seller"), other) is other


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"tactics": {"ann": "micro"}}, "unknown party in tactics 'ann'; known: 0, 1"),
        ({"tactics": "micro"}, "tactics: 'micro' must name parties and their tactics; write {NAME: micro}"),
        ({"tactics": {0: "mikro"}}, "tactics: 0: unknown tactic 'mikro'; did you mean 'micro'"),
        ({"tactics": {0: "zeuthen"}}, "tactics.0=zeuthen needs the other party's preferences"),
        ({"tactics": {0: "micro"}, "tactics.0": "stubborn"}, "tactics.0 is given twice"),
        ({"tactics": "{0: micro}", "tactics.0": "stubborn"}, "tactics.0 is given twice"),
    ],
)
def test_wrong_names_and_tactics_are_refused(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError) as refusal:
        Negotiation(**settings)
    assert message in str(refusal.value)
