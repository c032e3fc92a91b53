import pytest
from accord.agents.merkle.tree import MerkleTree
from accord.agents.messages.keys import Keys
from accord.agents.reputation.record import Entry, PublicRecord, proves_ban
from accord.agents.reputation.tally import Accusation, Dealt
from accord.agents.settlement.evidence import Statement

pytestmark = pytest.mark.quick

ACCUSATIONS = [Accusation(1, 0, 7), Accusation(1, 3, 8), Accusation(1, 1, 7), Accusation(2, 2, 7)]


@pytest.fixture
def record():
    record = PublicRecord(b"run")
    for each in ACCUSATIONS:
        record.write(each, Dealt(each.period, each.accuser, each.accused, 1.5))
    for period in (1, 2, 3):
        record.close(period)
    return record


def test_a_ban_is_q_accusations_with_proofs(record):
    entries = [record.entry(each) for each in ACCUSATIONS]
    assert [size for _, size in record.roots.values()] == [3, 1]
    proven = [
        (who, q)
        for who in (7, 8)
        for q in (1, 3, 4)
        if proves_ban(entries, who, q, record.roots, record.keys)
    ]
    assert proven == [(7, 1), (7, 3), (8, 1)]
    assert not proves_ban(entries[:1] * 3, 7, 2, record.roots, record.keys)


def test_a_changed_entry_proves_nothing(record):
    entry = record.entry(ACCUSATIONS[0])
    changed = [
        entry._replace(position=1),
        entry._replace(path=entry.path[:1]),
        entry._replace(statement=entry.statement._replace(number=2)),
    ]
    assert not proves_ban(changed, 7, 1, record.roots, record.keys)
    assert not proves_ban([entry], 7, 1, {}, record.keys)
    assert not proves_ban([entry], 7, 1, record.roots, Keys((), b"another run"))


@pytest.mark.parametrize(
    ("change", "proves"),
    [
        ({}, True),
        ({"named": 6}, False),
        ({"named": 8}, False),
        ({"accuser": 3}, False),  # it had no part in the deal
        ({"signers": (7, 0)}, False),
        ({"signers": (0, 3), "terms": (0, 3, 1.5)}, False),  # a deal with somebody else
        ({"signers": (0, 8), "terms": (0, 8, 1.5)}, False),
        ({"period": 1}, False),
        ({"period": 3}, False),
        ({"kind": "bid"}, False),
        ({"second": (0, 7, 1.0)}, False),
        ({"second": (0, 7, 2.0)}, False),
        ({"secret": b"another run"}, False),
    ],
)
def test_a_published_accusation_needs_a_deal_of_its_period_that_both_signed(change, proves):
    given = {
        "named": 7,
        "accuser": 0,
        "signers": (0, 7),
        "terms": (0, 7, 1.5),
        "period": 2,
        "kind": "deal",
    } | change
    contents = given["terms"], given.get("second", given["terms"])
    deal = [
        Statement.signed(
            Keys((signer,), given.get("secret", b"run")), signer, given["kind"], given["period"], terms
        )
        for signer, terms in zip(given["signers"], contents, strict=True)
    ]
    keys = Keys((0, 3), b"run")
    statement = Statement.signed(keys, given["accuser"], "accusation", 2, (given["named"], *deal))
    roots = {2: (MerkleTree([repr(statement).encode()]).root(), 1)}
    assert proves_ban([Entry(statement, 0, ())], 7, 1, roots, keys) == proves
