"""Evidence: only two different genuine statements of one signer with the same number convict it."""

from typing import Any

import pytest
from accord.agents.messages.keys import Keys
from accord.agents.settlement.evidence import Evidence, Statement, contradictions, convicted
from accord.core.errors import InputError

pytestmark = pytest.mark.quick

MINE, YOURS, ANYBODY = Keys((1,), b"run"), Keys((2,), b"run"), Keys((), b"run")
SOLD = Statement.signed(MINE, 1, "transfer", 3, ("unit", "to 5"))


def test_two_transfers_with_the_same_number_convict_the_signer() -> None:
    again = Statement.signed(MINE, 1, "transfer", 3, ("unit", "to 6"))
    assert convicted(SOLD, again, ANYBODY) == convicted(again, SOLD, ANYBODY) == 1


@pytest.mark.parametrize(
    "other",
    [
        SOLD,
        Statement.signed(MINE, 1, "transfer", 4, ("unit", "to 6")),
        Statement.signed(MINE, 1, "block", 3, ("unit", "to 6")),
        Statement.signed(YOURS, 2, "transfer", 3, ("unit", "to 6")),
        SOLD._replace(content=("unit", "to 6")),  # an invented statement with a copied signature
        Statement.signed(Keys((1,), b"another run"), 1, "transfer", 3, ("unit", "to 6")),
    ],
)
def test_nothing_else_convicts_anybody(other: Statement) -> None:
    assert convicted(SOLD, other, ANYBODY) is None


def test_evidence_can_be_stored_and_read_again() -> None:
    evidence = Evidence(SOLD, Statement.signed(MINE, 1, "transfer", 3, ("unit", "to 6")))
    stored = {**evidence.row(), "run": 7}
    assert Evidence.from_row(stored) == evidence
    assert convicted(*Evidence.from_row(stored), ANYBODY) == 1
    changed = Evidence.from_row({**stored, "second": "('unit', 'to 8')"})
    assert convicted(*changed, ANYBODY) is None


@pytest.mark.parametrize("change", [{"first": "f(x)"}, {"party": None}, {"second_signature": "xyz"}])
def test_a_row_without_evidence_is_refused(change: Any) -> None:
    row = Evidence(SOLD, SOLD).row() | change
    with pytest.raises(InputError, match=r"contains no evidence .* use a row of the frame 'evidence'"):
        Evidence.from_row(row)


def test_nobody_can_sign_for_another_party() -> None:
    with pytest.raises(PermissionError):
        Statement.signed(YOURS, 1, "transfer", 3, ())


def test_an_invented_statement_does_not_hide_a_contradiction() -> None:
    again = Statement.signed(MINE, 1, "transfer", 3, ("unit", "to 6"))
    invented = SOLD._replace(content=("unit", "to 7"))
    assert contradictions([invented, SOLD, again], ANYBODY) == {1: (SOLD, again)}


def test_the_first_contradiction_of_every_signer_is_kept() -> None:
    second, third = (Statement.signed(MINE, 1, "transfer", 3, payee) for payee in (6, 7))
    yours = [Statement.signed(YOURS, 2, "transfer", 3, payee) for payee in (4, 4, 5)]
    found = contradictions([SOLD, second, third, *yours], ANYBODY)
    assert found == {1: (SOLD, second), 2: (yours[0], yours[2])}
    assert convicted(yours[0], SOLD, ANYBODY) is None
    assert convicted(SOLD._replace(content=9), SOLD, ANYBODY) is None
