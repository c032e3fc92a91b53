"""The journal: complete entries survive any interruption."""

import errno
import os
from pathlib import Path
from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments.folders.journal import Journal, entry, examined, read_journal

ENTRIES = [b"first", b"", b"third" * 100]


def written(path: Path) -> bytes:
    journal = Journal(path)
    for each in ENTRIES:
        journal.append(each)
    journal.close()
    return path.read_bytes()


def test_entries_keep_their_order(tmp_path: Path) -> None:
    written(tmp_path / "j")
    assert list(read_journal(tmp_path / "j")) == ENTRIES
    assert list(read_journal(tmp_path / "nothing")) == []


def test_a_tail_cut_at_any_byte_costs_only_its_own_entry(tmp_path: Path) -> None:
    path = tmp_path / "j"
    whole = written(path)
    ends = [16 + 5, 2 * 16 + 5, 3 * 16 + 505]
    assert len(whole) == ends[-1]
    for cut in range(len(whole) + 1):
        path.unlink()  # to overwrite a file takes longer, because it waits for the disk
        path.write_bytes(whole[:cut])
        assert list(read_journal(path)) == ENTRIES[: sum(end <= cut for end in ends)]


@pytest.mark.parametrize("number", range(3))
def test_one_flipped_bit_costs_only_its_own_entry(tmp_path: Path, number: int) -> None:
    path = tmp_path / "j"
    whole = written(path)
    start = [0, 16 + 5, 2 * 16 + 5][number]
    others = ENTRIES[:number] + ENTRIES[number + 1 :]
    for place in range(8 * start, 8 * (start + 16 + min(len(ENTRIES[number]), 10))):
        damaged = bytearray(whole)
        damaged[place // 8] ^= 1 << place % 8
        for end in (b"", b"acc1", entry(b"cut" * 9)[:-1]):  # a kill can leave an incomplete entry
            path.unlink()
            path.write_bytes(damaged + end)
            found = list(examined(path))
            assert [payload for payload, is_intact in found if is_intact] == others
            assert [is_intact for _, is_intact in found].count(False) == 1
            with pytest.raises(InputError, match=r"j is damaged; accord resume .* keeps all other runs"):
                list(read_journal(path))
    with pytest.raises(InputError, match="is damaged"):
        Journal(path)  # which would cut the file
    assert path.read_bytes() == damaged + end


def test_a_cut_journal_is_gone_on_with_where_it_was_whole(tmp_path: Path) -> None:
    path = tmp_path / "j"
    path.write_bytes(written(path)[:-1])
    journal = Journal(path)
    journal.append(b"again")
    journal.close()
    assert list(read_journal(path)) == [b"first", b"", b"again"]


def test_a_disk_that_fills_up_leaves_the_journal_as_it_was(tmp_path: Path, monkeypatch: Any) -> None:
    journal = Journal(tmp_path / "j")
    journal.append(b"kept")
    real = os.write

    def half(file: int, data: Any) -> int:
        if len(data) < 20:
            raise OSError(errno.ENOSPC, "No space left on device")
        return real(file, data[:20])

    monkeypatch.setattr(os, "write", half)
    with pytest.raises(OSError, match="No space"):
        journal.append(b"lost" * 10)
    monkeypatch.undo()
    assert (tmp_path / "j").stat().st_size == journal.size
    journal.append(b"after")
    journal.close()
    journal.close()
    assert list(read_journal(tmp_path / "j")) == [b"kept", b"after"]


@pytest.mark.skipif(os.name == "nt", reason="Windows cannot delete an open file")
@pytest.mark.parametrize(("is_open", "payloads"), [(False, []), (True, [b"run"])])
def test_a_sweep_can_delete_its_journal_while_it_is_read(tmp_path, monkeypatch, is_open, payloads):
    path = tmp_path / "journal"
    path.write_bytes(entry(b"run"))
    open_file = Path.open

    def open_and_delete(self, mode):
        if not is_open:
            self.unlink()
        file = open_file(self, mode)
        self.unlink()
        return file

    monkeypatch.setattr(Path, "open", open_and_delete)
    assert list(read_journal(path)) == payloads
