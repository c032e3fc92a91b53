"""The judge of replicated ledgers, tested with entries and answers written by hand."""

from typing import Any

import pytest
from accord.agents.stores.command import Command
from accord.models.stores.histories import Access, Operation
from accord.models.stores.judge import Account as Answers
from accord.models.stores.ledgers.judge import PROPERTIES, Account, judge
from accord.models.verdict import Verdict

WRITE, READ = Command(2, 0, key=0, value=7), Command(3, 0, key=0)
ENTERED = [(1.5, 0, WRITE), (2.5, 1, READ)]


def verdict(
    one: list[tuple[float, int, Command | None]],
    other: list[tuple[float, int, Command | None]],
    read: int = 7,
    **changes: Any,
) -> Verdict:
    """Return the verdict on two servers and two clients. One client writes 7, and then the other reads."""
    account = {
        "answers": Answers({WRITE: (2.0, 5, None), READ: (3.5, 9, read)}, (), True, ""),
        "history": [
            Operation(2, Access.WRITE, 0, value=7, invoked=1, returned=5),
            Operation(3, Access.READ, 0, result=read, invoked=6, returned=9),
        ],
        "asked": {WRITE, READ},
        "liars": (),
        "entered": [one, other],
        "ledgers": {0: [each[2] for each in one], 1: [each[2] for each in other]},
    }
    return Verdict(PROPERTIES, tuple(judge(Account(**{**account, **changes}))))


def test_all_is_well() -> None:
    told = verdict(ENTERED, ENTERED[:1])
    assert [(each.status, each.vacuous) for each in told.values()] == [("held", False)] * 6


def test_servers_with_another_order_are_the_witnesses() -> None:
    swapped = [(1.5, 0, READ), (2.5, 1, WRITE)]
    found = verdict(ENTERED, swapped)["agreement"]
    assert (found.witnesses, found.step) == ((1, 0), 2)


def test_an_entry_that_nobody_asked_for_is_not_valid() -> None:
    invented = Command(2, 1, key=0, value=9)
    entered = [*ENTERED, (3.2, 2, invented)]
    found = verdict(ENTERED, entered)["validity"]
    assert (found.status, found.step, found.witnesses) == ("violated", 4, (1,))
    assert found.reason == "no client asked for a write of 9 to key 0 (command 1 from node 2)"
    assert verdict(ENTERED, entered, liars=(2,)).validity == "held"  # a liar may have asked anybody
    assert verdict(ENTERED, entered, ledgers={0: [WRITE, READ]}).validity == "held"  # server 1 lies
    assert verdict(ENTERED, [*ENTERED, (3.2, 2, None)]).validity == "held"


def test_the_earliest_violation_is_reported() -> None:
    invented = Command(2, 1, key=0, value=9)
    found = verdict([(8.0, 5, invented)], [(3.0, 5, invented)])  # both entries follow a gap
    for name in ("validity", "integrity"):
        assert (found[name].step, found[name].witnesses) == (3, (1,))


@pytest.mark.parametrize(
    ("entry", "reason"),
    [
        ((4.0, 3, WRITE), "entry 3 was made while entry 2 was still missing"),
        (
            (4.0, 0, READ),
            "entry 0 was a write of 7 to key 0 (command 0 from node 2), "
            "and was replaced by a read of key 0 (command 0 from node 3)",
        ),
        ((4.0, 0, WRITE), ""),  # a server that comes back may enter the same again
    ],
)
def test_a_ledger_has_no_gaps_and_nothing_is_replaced(entry: Any, reason: str) -> None:
    found = verdict(ENTERED, [*ENTERED, entry])["integrity"]
    assert (found.status, found.reason) == ("violated" if reason else "held", reason)


def test_a_stale_answer_is_told_with_its_round() -> None:
    found = verdict(ENTERED, ENTERED, read=0)["linearizability"]
    assert (found.status, found.step) == ("violated", 4)


def test_an_answered_command_in_no_ledger_is_lost() -> None:
    found = verdict(ENTERED[:1], ENTERED[:1])["durability"]
    assert (found.status, found.step, found.witnesses) == ("violated", 4, (3,))
    assert found.reason == "no ledger has these answered commands: a read of key 0 (command 0 from node 3)"


def test_where_nothing_was_entered_nothing_was_tested() -> None:
    told = verdict([], [], answers=Answers({}, (2, 3), False, ""), history=[])
    assert [name for name, each in told.items() if each.vacuous] == [each.name for each in PROPERTIES[:-1]]
    assert not verdict(ENTERED, [], ledgers={1: []})["validity"].vacuous  # a liar's entries are some


OTHER = Command(2, 1, key=0, value=9)


@pytest.mark.parametrize(
    ("early_copies", "durability"),
    [
        ([], "violated"),
        ([[None, WRITE], [None, WRITE, None, READ]], "held"),
        ([[None, WRITE, READ], [None, WRITE, OTHER]], "violated"),  # another command has its place
        ([[None, WRITE, None, READ], [None, WRITE, OTHER]], "violated"),  # one copy must lose its rest
        ([[None, OTHER, READ]], "violated"),  # the copy contradicts a ledger
        ([[None, WRITE, READ], [None, OTHER]], "held"),  # an outdated copy does not reach its place
        ([[None, WRITE, READ], [None, OTHER, None]], "violated"),
    ],
)
def test_an_early_copy_makes_an_answer_durable_unless_it_is_disputed(
    early_copies: list[list[Command | None]], durability: str
) -> None:
    entered: list[tuple[float, int, Command | None]] = [(1.0, 0, None), (1.5, 1, WRITE)]
    assert verdict(entered, entered[:1], early_copies=early_copies).durability == durability
