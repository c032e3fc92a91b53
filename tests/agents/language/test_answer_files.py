"""Answers as files: the first answer wins, damage is named, and links are not followed."""

import errno
import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Barrier

import pytest
from accord.agents.language.answer_files import AnswerFiles
from accord.core.errors import InputError

from ...waiting import PATIENCE

pytestmark = pytest.mark.quick

ONE, TWO = "1" * 64, "2" * 64
YES, NO = {"text": "yes\nü", "tokens": 1}, {"text": "no", "tokens": 2}


def test_the_first_answer_wins_before_and_after_packing(tmp_path: Path) -> None:
    mine, theirs = AnswerFiles(tmp_path), AnswerFiles(tmp_path)
    assert mine.find(ONE) is None
    assert mine.add(ONE, YES) == theirs.add(ONE, NO) == YES
    assert mine.pack() == 1
    assert theirs.add(ONE, NO) == YES
    assert theirs.add(TWO, NO) == NO
    assert mine.pack() == 2
    assert (theirs.find(ONE), theirs.find(TWO)) == (YES, NO)
    assert [each.name for each in mine.path.iterdir()] == ["packed.txt"]


def test_parts_agree_through_a_shared_folder_and_keep_copies(tmp_path: Path) -> None:
    AnswerFiles(tmp_path / "a", tmp_path).add(ONE, YES)
    assert AnswerFiles(tmp_path / "b", tmp_path).add(ONE, NO) == YES
    assert AnswerFiles(tmp_path / "c", tmp_path).find(ONE) == YES
    assert [AnswerFiles(tmp_path / each).find(ONE) for each in "abc"] == [YES] * 3


@pytest.mark.parametrize("is_packed", [False, True])
def test_a_changed_answer_is_named_and_others_stay(tmp_path: Path, is_packed: bool) -> None:
    files = AnswerFiles(tmp_path)
    files.add(ONE, YES)
    files.add(TWO, NO)
    if is_packed:
        files.pack()
    file = files.path / ("packed.txt" if is_packed else f"{ONE}.txt")
    file.write_text(file.read_text().replace("yes", "yet"))
    with pytest.raises(InputError, match=f"{file.name} is damaged"):
        files.find(ONE)
    assert files.find(TWO) == NO


def test_links_are_not_followed(tmp_path: Path) -> None:
    (tmp_path / "elsewhere").mkdir()
    try:
        (tmp_path / "answers").symlink_to(tmp_path / "elsewhere")
    except OSError as error:
        if getattr(error, "winerror", None) != 1314:  # a privilege is missing
            raise
        pytest.skip("Windows allows symbolic links only in the Developer Mode")
    with pytest.raises(InputError, match="is a link"):
        AnswerFiles(tmp_path).add(ONE, YES)
    assert not [*(tmp_path / "elsewhere").iterdir()]


def test_the_first_answer_wins_without_hard_links(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    together = Barrier(4)

    def refuse(*_: object, **__: object) -> None:
        together.wait(PATIENCE)
        raise OSError(errno.EPERM, "Operation not permitted")

    monkeypatch.setattr(os, "link", refuse)
    answers = [{"text": str(number), "tokens": 1} for number in range(4)]
    with ThreadPoolExecutor(4) as pool:
        found = list(pool.map(lambda answer: AnswerFiles(tmp_path).add(ONE, answer), answers))
    assert found[0] in answers
    assert found == [AnswerFiles(tmp_path).find(ONE)] * 4


def test_damaged_and_second_answers_are_set_aside(tmp_path: Path) -> None:
    files, whole = AnswerFiles(tmp_path / "part"), AnswerFiles(tmp_path)
    files.add(ONE, YES)
    files.pack()
    other = AnswerFiles(tmp_path / "other")
    other.add(ONE, NO)
    (other.path / f"{ONE}.txt").replace(files.path / f"{ONE}.txt")  # as a merge of two branches in git can
    files.add(TWO, YES)
    second, single = (files.path / f"{ONE}.txt").read_bytes(), files.path / f"{TWO}.txt"
    damaged = single.read_bytes().replace(b"yes", b"\xffes")
    single.write_bytes(damaged)
    assert files.pack() == files.pack() == whole.pack([files]) == 1
    for each in (files, whole):
        assert [file.read_bytes() for file in each.path.glob("set-aside-*.txt")] == [second + damaged]
        assert (each.find(ONE), each.find(TWO)) == (YES, None)
