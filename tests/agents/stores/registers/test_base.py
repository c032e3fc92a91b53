"""What protocols for registers have in common: quorums by default and given, and what they promise."""

from collections.abc import Callable
from itertools import combinations
from typing import Any

import pytest
from accord.agents.messages.keys import Keys
from accord.agents.messages.machine import Seat
from accord.agents.messages.protocols import protocols
from accord.agents.stores.registers.base import Consistency, QuorumProtocol, RegisterProtocol
from accord.agents.stores.registers.quorums import Listed, Threshold
from accord.agents.stores.registers.register import Answer, Query, Write, Written
from accord.core.errors import InputError
from accord.models import Registers

BY_QUORUMS = ["abd", "dissemination", "masking"]
each_protocol = pytest.mark.parametrize("name", BY_QUORUMS)


def test_promises_include_each_other() -> None:
    assert Consistency.SAFE < Consistency.REGULAR < Consistency.ATOMIC
    promised = {
        "abd": "atomic", "abd(repair=false)": "regular", "read-one": "regular", "read-one(repair=true)": "atomic",
        "dissemination": "atomic", "dissemination(repair=false)": "regular",
        "masking": "safe", "masking(repair=true)": "safe",
    }  # fmt: skip
    assert {name: protocols.choose(name).promise.name.lower() for name in promised} == promised


@each_protocol
def test_quorums_are_as_few_as_share_what_they_have_to(name: str) -> None:
    # by brute force: of sets of a size, any two share so many, and one is left without any f servers
    protocol: QuorumProtocol = protocols.choose(name)
    for f in range(4):
        least = None
        for n in range(1, 14):
            good = [
                size for size in range(1, n - f + 1) if max(0, 2 * size - n) >= protocol.purpose.shared(f)
            ]
            if n <= 9 and good:
                sets = list(combinations(range(n), good[0]))
                assert min(len({*one} & {*sets[-1]}) for one in sets) >= protocol.purpose.shared(f)
            least = n if good and least is None else least
            if good:
                assert protocol.system(n, f) == Threshold(n, good[0])
                protocol.system(n, f).check(f, protocol.purpose)
        assert least == protocol.least(f)


@each_protocol
def test_with_too_few_servers_it_goes_on_with_those_that_are_not_faulty(name: str) -> None:
    protocol = protocols.choose(name)
    assert protocol.system(3, 2) == Threshold(3, 1)
    assert protocol.system(2, 2) == Threshold(2, 1)


def test_the_formulas_of_the_paper() -> None:
    for n in range(1, 30):
        for b in range(n):
            for name, bears, size in [
                ("abd", n > 2 * b, n // 2 + 1),
                ("dissemination", n > 3 * b, (n + b + 1 + 1) // 2),
                ("masking", n > 4 * b, (n + 2 * b + 1 + 1) // 2),
            ]:
                if bears:
                    assert protocols.choose(name).system(n, b) == Threshold(n, size)


def test_quorums_one_by_one_replace_the_default(grid: Callable[..., Listed]) -> None:
    protocol = protocols.choose("abd(quorums=[[0, 1], [1, 2], [2, 0]])")
    assert isinstance(protocol.system(3, 1), Listed)
    assert protocol.unproven(3, 1) == ""
    assert protocol.system(3, 1) is protocol.system(3, 1)  # made once for all clients
    masking = protocols.choose("masking").but(quorums=grid(4, 4, 2).sets)
    assert masking.unproven(16, 1) == ""
    assert masking.unproven(16, 2).startswith("not proven with such quorums: quorums {")


@pytest.mark.parametrize(
    ("protocol", "n", "f", "sizes"),
    [
        ("abd(read_quorum=2)", 5, 1, (2, 4)),
        ("abd(write_quorum=2)", 5, 1, (4, 2)),
        ("abd(read_quorum=1)", 5, 0, (1, 5)),
        ("abd(read_quorum=3, write_quorum=4)", 5, 1, (3, 4)),
        ("dissemination(read_quorum=4)", 7, 1, (4, 5)),  # they share f + 1 servers
        ("masking(read_quorum=5)", 9, 1, (5, 7)),  # they share 2f + 1 servers
    ],
)
def test_reads_and_writes_can_have_different_quorums(
    protocol: str, n: int, f: int, sizes: tuple[int, int]
) -> None:
    chosen = protocols.choose(protocol)
    assert chosen.systems(n, f) == tuple(Threshold(n, size) for size in sizes)
    assert chosen.unproven(n, f) == ""
    model = Registers(network=f"complete(n={n})", protocol=protocol, channel="exponential", rng=1).run()
    assert model.outcome()["f"] == f
    assert model.outcome()["covered"]
    assert model.verdict.violated == ()


SCENARIOS: list[tuple[dict[str, Any], str]] = [
    (
        {"protocol": "abd(quorums=[[0, 1], [2, 3]])"},
        r"\{0, 1\} and \{2, 3\} share 0 .* any 3 of the 4 parties",
    ),
    (
        {
            "protocol": "masking(quorums=[[0, 1, 2], [1, 2, 3]])",
            "traitors": 0,
            "f": 0,
            "network": "complete(n=5)",
        },
        None,
    ),
    (
        {"protocol": "abd(quorums=[[0, 1], [1, 2]])", "traitors": 1},
        r"every quorum has one of the parties \{1\}",
    ),
    (
        {"protocol": "abd(quorums=[[0, 4]])"},
        r"sets\[0\] has party 4, which does not exist; use parties 0 to 3",
    ),
    ({"protocol": "abd(quorums=[])"}, r"sets=\[\]: there is no quorum"),
    ({"protocol": "abd(quorums=[[]])"}, "is empty: a quorum must share a party with every other"),
    ({"protocol": "abd(quorums=[[0, x]])"}, r"quorums"),
    ({"protocol": "abd", "network": "complete(n=2)", "f": 1}, r"f=1, n=2: abd needs n >= 3"),
    ({"protocol": "masking", "traitors": 1}, r"masking needs n >= 5 to tolerate 1 traitor; use n >= 5 or"),
    ({"protocol": "abd", "traitors": 2}, r"abd needs n >= 5 to tolerate 2 traitors"),
    ({"protocol": "abd(quorum=9)"}, "quorum=9, n=4: there are only 4 servers; use quorum <= 4"),
    (
        {"protocol": "abd(read_quorum=2, write_quorum=2)"},
        r"share 0 servers, and must share at least 1; use read_quorum \+ write_quorum >= 5, with at most n - f = 4",
    ),
    (
        {"protocol": "abd(read_quorum=1)", "traitors": 1},
        r"read_quorum=1, write_quorum=3: .* at most n - f = 3 servers",
    ),
    (
        {"protocol": "abd(read_quorum=9)"},
        "read_quorum=9, n=4: there are only 4 servers; use read_quorum <= 4",
    ),
    ({"protocol": "abd(read_quorum=2, quorum=3)"}, "`quorum` is given too, .* leave out quorum"),
    ({"protocol": "raft"}, "raft is not for this model; use one of abd, dissemination, masking, read-one"),
]


@pytest.mark.parametrize(("given", "message"), SCENARIOS)
def test_intolerable_faults_are_refused_with_a_suggestion(given: dict[str, Any], message: str | None) -> None:
    if message is None:
        Registers.Scenario(**{"network": "complete(n=4)", "allow_below_bound": False, **given})
        return
    with pytest.raises(InputError, match=message) as refusal:
        Registers.Scenario(**{"network": "complete(n=4)", "allow_below_bound": False, **given})
    assert "\n" not in str(refusal.value)


def test_on_purpose_it_is_run_and_not_covered() -> None:
    model = Registers(
        network="complete(n=4)", protocol="abd(quorums=[[0, 1], [2, 3]])", allow_below_bound=True, rng=1
    )
    uncovered = "abd is not proven with such quorums: quorums {0, 1} and {2, 3} share 0 of the parties"
    assert model.outcome()["uncovered"].startswith(uncovered)
    # what does not exist cannot be run at all
    for quorums in ("[[0, 9]]", "[]", "[[]]"):
        with pytest.raises(InputError):
            Registers(network="complete(n=4)", protocol=f"abd(quorums={quorums})", allow_below_bound=True)


def test_an_even_cluster_of_two_works_and_bears_nothing() -> None:
    for name in BY_QUORUMS:
        model = Registers(network="complete(n=2)", protocol=name, rng=1).run()
        assert model.verdict.violated == ()
        assert protocols.choose(name).system(2, 0) == Threshold(2, 2)
        assert protocols.choose(name).least(1) > 2


@pytest.mark.parametrize("name", [*BY_QUORUMS, "read-one"])
def test_a_liar_can_make_up_every_kind_of_message(name: str) -> None:
    protocol: RegisterProtocol = protocols.choose(name)
    seat = Seat(0, 6, 1, keys=Keys((0, 1), b"run"), servers=4)
    made = protocol.alphabet(seat, (0, 1))
    assert {type(each) for each in made} == {Query, Answer, Write, Written}
    for each in made:
        if isinstance(each, Write) and protocol.signed:
            assert not each.version.is_genuine(seat.keys, 4)
    # a client signs for itself
    mine = protocol.alphabet(Seat(5, 6, 1, keys=Keys((5,), b"run"), servers=4), (0, 1))
    assert (
        all(each.version.is_genuine(seat.keys, 4) for each in mine if isinstance(each, Write))
        == protocol.signed
    )
    assert protocol.alphabet(seat.but(keys=Keys()), (0,))
