"""Blocks: receipts prove exactly the transfers of their block, and a changed chain is detected."""

from hashlib import sha256
from typing import Any

import pytest
from accord.agents.merkle.proofs import InclusionProof
from accord.agents.settlement.accounts import transfers
from accord.agents.settlement.blocks import Block, Receipt, broken_link, leaves
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

ROWS = [(0, 1, 1, 30, 0), (1, 0, 0, 1, 0), (2, 0, 1, 7, 0)]


def chain() -> list[Block]:
    blocks = [Block.after(None, transfers(ROWS))]
    for number in (1, 2):
        blocks.append(Block.after(blocks[-1].header, transfers([(0, 1, 1, 30, number)] * 3)))
    return blocks


def test_a_leaf_has_the_five_numbers_of_a_transfer() -> None:
    assert leaves(transfers([(1, 2, 0, -1, 256)])) == [
        b"".join(each.to_bytes(8, "little", signed=True) for each in (1, 2, 0, -1, 256))
    ]


def test_each_transfer_has_a_valid_receipt() -> None:
    block = chain()[0]
    assert [block.receipt(index).failure(block.header) for index in range(3)] == [""] * 3


def test_a_receipt_is_valid_for_its_own_block_only() -> None:
    first, second, _ = chain()
    old = first.receipt(0)
    assert old.failure(second.header) == "the receipt is for block 0, not for block 1"
    assert "lead to the root" in Receipt(1, old.leaf, old.proof).failure(second.header)


@pytest.mark.parametrize(
    "change",
    [
        lambda receipt: Receipt(receipt.height, receipt.leaf[:-1] + b"\x01", receipt.proof),
        lambda receipt: Receipt(receipt.height, receipt.leaf, InclusionProof(1, 3, receipt.proof.audit_path)),
        lambda receipt: Receipt(receipt.height, receipt.leaf, InclusionProof(0, 4, receipt.proof.audit_path)),
        lambda receipt: Receipt(receipt.height, receipt.leaf, InclusionProof(0, 3, ())),
    ],
)
def test_a_changed_receipt_proves_nothing(change: Any) -> None:
    block = chain()[0]
    assert change(block.receipt(0)).failure(block.header)


def test_an_intact_chain_has_no_broken_link() -> None:
    assert broken_link([block.header for block in chain()]) is None


@settings(deadline=None)
@given(st.integers(0, 1), st.integers(0, 2), st.integers(0, 4))
def test_a_change_in_an_old_block_breaks_the_chain(height: int, row: int, column: int) -> None:
    blocks = chain()
    changed = blocks[height].transfers.copy()
    changed[row, column] += 1
    blocks[height] = Block(changed, height, blocks[height].previous)
    assert broken_link([block.header for block in blocks]) == height + 1


def test_exchanged_or_missing_blocks_break_the_chain() -> None:
    first, second, third = (block.header for block in chain())
    assert broken_link([second, first, third]) == 0
    assert broken_link([first, third]) == 1


def test_a_header_is_hashed_as_a_leaf_of_rfc_6962() -> None:
    first, second, _ = (block.header for block in chain())
    assert (first.height, first.previous, second.height, second.previous) == (0, bytes(32), 1, first.digest)
    fields = b"\x01" + bytes(7) + first.digest + second.root + b"\x03" + bytes(7)
    assert second.digest == sha256(b"\x00" + fields).digest()


def test_a_receipt_must_name_the_height_and_the_size_of_its_block() -> None:
    block = chain()[1]
    for change in ({"height": 0}, {"height": 2}, {"size": 2}, {"size": 4}):
        assert block.receipt(0).failure(block.header._replace(**change))
