"""Clearing: the losses and the knowledge of honest traders, with servers written by hand."""

from dataclasses import dataclass, field, replace
from typing import Any

import numpy as np
import pytest
from accord.agents.messages.keys import Keys
from accord.agents.settlement.evidence import convicted
from accord.models.deals.deal import Catch
from accord.models.settlement.book import Book
from accord.models.settlement.clearing import Clearing
from accord.models.settlement.endowments import Endowments
from accord.models.settlement.lies import Lies
from accord.models.settlement.trading import Agreed

pytestmark = pytest.mark.quick

# buyers 0 and 1 with one unit each, and seller 2
BUYS = np.array([True, True, False])
DEALS = [Agreed(0, 2, 30), Agreed(1, 2, 40)]


PROPOSED, FORGED, REPEATED = 0, 1, 1  # places in the list of the proposed block and the lies


@dataclass
class Servers:
    """Servers that enter the given blocks, and always or never lie to traders."""

    entered: list[int | None]
    lie: bool = False
    votes: bool = True
    expelled: list[int] = field(default_factory=list)
    lying: int = 1  # number of the servers that lie, if any do
    asked: int = 0  # the server that answers all questions

    @property
    def liars(self) -> frozenset[int]:
        return frozenset(range(self.lying) if self.lie else ())

    @property
    def may_lie(self) -> bool:
        return self.lie

    @property
    def alone(self) -> int | None:
        return None if self.votes else 0

    def commit(self, proposed: int, lies: Any) -> int | None:
        assert len(set(lies) - {proposed}) == len(lies) == (2 if self.lie else 0)
        choice = self.entered.pop(0)
        return None if choice is None else [proposed, *lies][choice]

    def draw(self, questions: int) -> list[int]:
        return [self.asked] * questions

    def expel(self, server: int) -> None:
        self.expelled.append(server)


class Played:
    """A clearing after some periods, in which all traders make the same deals."""

    def __init__(
        self,
        servers: Servers,
        traitors: Any = (),
        *,
        units: int = 2,
        proofs: bool = True,
        breaker: Any = (),
        deals: Any = DEALS,
    ) -> None:
        endowments = Endowments([(100.0,), (100.0,), (1.0,) * units], BUYS, tick=1)
        self.book, self.lies, self.caught = Book(endowments, b"run", servers=3), Lies(), dict[int, Catch]()
        committee: Any = servers
        self.clearing = Clearing(self.book, committee, self.lies, proofs, traitors, self.caught.__setitem__)
        for period in range(1, len(servers.entered) + 1):
            self.book.open()
            self.clearing.settle(period, deals[len(breaker) :], [(deals[0], [node]) for node in breaker])


@pytest.mark.parametrize("proofs", [True, False])
def test_honest_traders_and_servers_settle_all_deals(proofs: bool) -> None:
    played = Played(Servers([PROPOSED] * 2), proofs=proofs)
    clearing = played.clearing
    assert (clearing.trades, clearing.settled, clearing.stolen, clearing.apart) == (4, 8, [0, 0], set())
    assert (played.lies.told, clearing.undone) == (0, 0)


def test_a_buyer_of_a_unit_that_was_sold_twice_keeps_its_money() -> None:
    played = Played(Servers([PROPOSED]), traitors=[2], units=1, proofs=False)
    assert (played.clearing.trades, played.clearing.stolen, played.clearing.undone) == (1, [0], 1)
    assert played.book.accounts.balances[1].tolist() == [70, 100, 30]
    assert played.caught == {2: Catch.SETTLEMENT}
    # nobody checks signatures, so only the victim avoids the seller
    assert (played.clearing.evidence, played.clearing.apart) == ({}, {(1, 2)})


def test_evidence_against_a_trader_that_breaks_a_deal_convinces_everybody() -> None:
    clearing = Played(Servers([PROPOSED]), traitors=[2], breaker=[2]).clearing
    assert (clearing.trades, clearing.stolen, clearing.repeated) == (1, [0], 1)
    first, second = clearing.evidence[2]
    assert convicted(first, second, Keys((), b"run")) == 2
    # it kept the unit that it had sold to buyer 0
    assert (first.content[0][1], second.content[1][1]) == (2, 0)


def test_a_lying_server_protects_the_seller_unless_receipts_are_checked() -> None:
    played = Played(Servers([PROPOSED], lie=True), traitors=[2], units=1, proofs=False)
    assert played.caught == {}
    assert played.clearing.apart == {(0, 2)}  # buyer 0 was not cheated, but the server says so
    checked = Played(Servers([PROPOSED], lie=True), traitors=[2], units=1)
    assert checked.caught == {2: Catch.SETTLEMENT}


def test_a_missing_block_settles_nothing() -> None:
    played = Played(Servers([None, PROPOSED]))
    assert (played.clearing.missing, played.clearing.trades, played.clearing.stolen) == ([1], 2, [0, 0])


def test_a_repeated_block_settles_nothing_twice() -> None:
    # without traitors among the traders, lying servers have nothing to forge
    clearing = Played(Servers([PROPOSED, REPEATED], lie=True)).clearing
    assert (clearing.trades, clearing.repeated, clearing.doubled, clearing.created) == (2, 4, [], [])
    assert clearing.apart == set()  # the servers are to blame


@pytest.mark.parametrize(("proofs", "stolen"), [(True, 0), (False, 1)])
def test_a_traitor_can_only_get_a_unit_for_nothing_if_nobody_checks_signatures(
    proofs: bool, stolen: int
) -> None:
    played = Played(Servers([FORGED], lie=True), traitors=[0], proofs=proofs, deals=DEALS[:1])
    assert played.clearing.stolen == [stolen]
    assert played.book.accounts.balances[:, 0].tolist() == [stolen, 100]
    assert len(played.clearing.halved) == stolen
    assert played.clearing.undone == 1
    assert played.lies.believed


@pytest.mark.parametrize("lie", [True, False])
def test_only_a_server_that_signs_two_blocks_for_one_place_is_convicted(lie: bool) -> None:
    servers = Servers([FORGED if lie else PROPOSED], lie=lie, votes=False)
    played = Played(servers, traitors=[0])
    assert servers.expelled == ([0] if lie else [])
    assert list(played.clearing.evidence) == ([3] if lie else [])  # the ids 0 to 2 belong to the traders
    for first, second in played.clearing.evidence.values():
        assert (first.kind, first.number) == ("block", 0)
        assert convicted(first, second, Keys((), b"run")) == 3


BOTH = {(0, 2), (1, 2)}
ALONE, HONEST = {"lie": True, "votes": False}, {"asked": 2}  # server 2 never lies


@pytest.mark.parametrize(
    ("servers", "options", "counts", "caught_lies", "believed", "apart", "caught"),
    [
        # counts: trades, stolen units, questions, lies. Two false votes and four false answers, each asked again:
        (Servers([PROPOSED], lie=True, lying=2), {}, (2, 0, 8, 6), {"quorum": 2, "receipt": 4}, [], set(), []),
        (Servers([None], lie=True, lying=2), {}, (0, 0, 0, 2), {"quorum": 2}, [], set(), []),
        (Servers([PROPOSED], **ALONE), {}, (2, 0, 8, 4), {"receipt": 4}, [], set(), []),
        (Servers([PROPOSED], **ALONE), {"proofs": False}, (2, 0, 4, 4), {}, [(0,), (2,), (1,), (2,)], BOTH, []),
        # a hash that belongs to no block
        (Servers([2], **ALONE), {}, (0, 0, 0, 1), {}, [()], set(), []),
        # buyer 0 does not pay: two false votes and half of a deal
        (Servers([FORGED], lie=True, lying=2, **HONEST), {"traitors": [0], "proofs": False},
         (1, 1, 3, 3), {}, [(), (0,)], {(0, 2)}, [0]),
        # seller 2 does not deliver: a false block and two halves of deals
        (Servers([FORGED], **ALONE, **HONEST), {"traitors": [2], "proofs": False},
         (0, 2, 2, 3), {}, [(), (2,), (2,)], BOTH, [2]),
        # the ledger rejects the delivery to buyer 1, but the seller is shown the proposed block
        (Servers([FORGED], **ALONE), {"traitors": [1]}, (1, 0, 3, 3), {"ledger": 1}, [(), (2,)], set(), []),
        (Servers([FORGED], lie=True), {"traitors": [1]}, (1, 0, 6, 5), {"ledger": 1, "receipt": 3}, [()], set(), []),
        (Servers([PROPOSED]), {"traitors": [0], "breaker": [0]}, (1, 0, 2, 1), {"partner": 1}, [], {(0, 2)}, []),
        # buyer 0 promises 130, and has 100
        (Servers([PROPOSED]), {"traitors": [0], "deals": [Agreed(0, 2, 130), DEALS[1]]},
         (1, 0, 3, 1), {"ledger": 1}, [], {(0, 2)}, [0]),
    ],
)  # fmt: skip
def test_every_count_of_a_period(
    servers: Servers, options: Any, counts: Any, caught_lies: Any, believed: Any, apart: Any, caught: Any
) -> None:
    played = Played(replace(servers, entered=[*servers.entered], expelled=[]), **options)
    clearing, lies = played.clearing, played.lies
    assert (clearing.trades, *clearing.stolen, clearing.questions, lies.told) == counts
    assert {check: count for check, count in lies.caught.items() if count} == caught_lies
    assert [nodes for _, nodes, _ in lies.believed] == believed
    assert (clearing.apart, list(played.caught), clearing.created, clearing.doubled) == (
        apart,
        caught,
        [],
        [],
    )


def test_a_false_receipt_costs_hashes_only_if_the_old_block_has_its_place() -> None:
    played = Played(Servers([PROPOSED], lie=True), traitors=[1], breaker=[1], deals=DEALS[1:])
    assert played.book.hashes == 2  # the root of one transfer, from trader 1 to itself, and the header
    servers: Any = Servers([PROPOSED], lie=True)
    played.book.open()
    Clearing(played.book, servers, Lies(), True, [1], played.caught.__setitem__).settle(2, DEALS[:1])
    assert played.book.hashes == 2 + 4 + 1  # the new block, and a receipt for place 0 but none for place 1
