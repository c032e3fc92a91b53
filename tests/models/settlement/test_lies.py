"""The record of lies."""

import pytest
from accord.models.settlement.lies import Check, Lies

pytestmark = pytest.mark.quick


def test_caught_and_missed_lies_are_counted() -> None:
    lies = Lies()
    lies.note(Check.LEDGER, 2, 1)
    lies.note(Check.LEDGER, 1)
    lies.note(Check.QUORUM, 0, 4)
    assert (lies.told, dict(lies.caught)) == (8, {Check.LEDGER: 3, Check.QUORUM: 0})


def test_believed_lies_are_listed() -> None:
    lies = Lies()
    lies.believe(3, (1,), "because")
    assert lies.believed == [(3, (1,), "because")]
