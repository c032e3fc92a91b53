"""accord replaces only the files that it wrote, and that nobody has edited since."""

from pathlib import Path

import pytest
from accord.core import whole_files
from accord.core.errors import InputError
from accord.core.file_record import RECORD
from accord.core.own_files import OwnFiles

OLD = {"report.md": b"old\ntext\n", "tables/means.csv": b"a\n1\n"}
NEW = {"report.md": b"new\ntext\n", "tables/means.csv": b"a\n2\n"}


def read_files(folder: Path) -> dict[str, bytes]:
    files = [path for path in folder.rglob("*") if path.is_file() and path.name != RECORD]
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in files}


def test_own_files_are_replaced_even_with_other_line_ends(tmp_path: Path) -> None:
    OwnFiles(tmp_path).write_files(OLD)
    for name in (*OLD, RECORD):
        (tmp_path / name).write_bytes((tmp_path / name).read_bytes().replace(b"\n", b"\r\n"))
    OwnFiles(tmp_path).write_files(NEW)
    assert read_files(tmp_path) == NEW


def test_an_edited_file_is_refused_before_anything_is_written(tmp_path: Path) -> None:
    OwnFiles(tmp_path).write_files(OLD)
    (tmp_path / "tables/means.csv").write_bytes(b"edited")
    with pytest.raises(
        InputError, match=r"^accord does not replace \S+means.csv, which .*; move or rename it, or"
    ):
        OwnFiles(tmp_path).write_files(NEW)
    assert read_files(tmp_path) == {**OLD, "tables/means.csv": b"edited"}


def test_an_unrecorded_file_with_the_new_content_is_no_obstacle(tmp_path: Path) -> None:
    (tmp_path / "report.md").write_bytes(OLD["report.md"])
    OwnFiles(tmp_path).write_files(OLD)
    OwnFiles(tmp_path).write_files(NEW)
    assert read_files(tmp_path) == NEW


def test_the_record_does_not_grow_if_nothing_changes(tmp_path: Path) -> None:
    for _ in range(3):
        OwnFiles(tmp_path).write_files(OLD)
    assert len((tmp_path / RECORD).read_text().splitlines()) == 2


def test_two_writers_keep_each_others_entries(tmp_path: Path) -> None:
    first, second = OwnFiles(tmp_path), OwnFiles(tmp_path)
    first.write_files({"1.json": b"1"})
    second.write_files({"2.json": b"2"})
    OwnFiles(tmp_path).write_files({"1.json": b"3", "2.json": b"4"})
    assert read_files(tmp_path) == {"1.json": b"3", "2.json": b"4"}


def test_an_interrupted_write_can_be_repeated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    OwnFiles(tmp_path).write_files(OLD)

    def stop_at_table(action, *arguments):
        if arguments[0].name == "means.csv":
            raise KeyboardInterrupt
        return action(*arguments)

    with monkeypatch.context() as patch:
        patch.setattr(whole_files, "retry_while_in_use", stop_at_table)
        with pytest.raises(KeyboardInterrupt):
            OwnFiles(tmp_path).write_files(NEW)
    assert read_files(tmp_path) == {**OLD, "report.md": NEW["report.md"]}

    third = dict.fromkeys(NEW, b"third")
    OwnFiles(tmp_path).write_files(third)
    assert read_files(tmp_path) == third


@pytest.mark.parametrize("damage", [b'{"file": "rep', b"\xff\x00\n[1]\n", b'{"file": [], "sha256": 1}\n'])
def test_damaged_lines_of_the_record_are_ignored(tmp_path: Path, damage: bytes) -> None:
    (tmp_path / RECORD).write_bytes(damage)
    OwnFiles(tmp_path).write_files(OLD)
    OwnFiles(tmp_path).write_files(NEW)
    assert read_files(tmp_path) == NEW


def test_a_link_is_not_replaced_or_followed(tmp_path: Path) -> None:
    OwnFiles(tmp_path).write_files(OLD)
    (tmp_path / "report.md").rename(tmp_path / "shared.md")
    (tmp_path / "report.md").symlink_to("shared.md")
    with pytest.raises(InputError, match=r"report\.md"):
        OwnFiles(tmp_path).write_files(NEW)


def test_a_results_folder_moves_all_obstacles_to_a_new_folder(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    folder = tmp_path / "sub"
    (folder / "report.md").mkdir(parents=True)
    (folder / "report.md" / "notes").write_bytes(b"in a folder")
    (folder / "tables").write_bytes(b"no folder")
    (tmp_path / "set-aside-1").write_bytes(b"taken")

    OwnFiles(folder, tmp_path).write_files(NEW)

    assert read_files(folder) == NEW
    assert read_files(tmp_path / "set-aside-2") == {
        "sub/report.md/notes": b"in a folder",
        "sub/tables": b"no folder",
    }
    assert (tmp_path / "set-aside-1").read_bytes() == b"taken"
    assert list(tmp_path.rglob(RECORD)) == [tmp_path / RECORD]
    (note,) = caplog.messages
    assert note.startswith(f"accord has moved report.md, tables to {tmp_path / 'set-aside-2'}, because")


def test_a_file_aside_is_never_replaced(tmp_path: Path) -> None:
    for name, text in [("report.md", b"first"), ("tables/means.csv", b"second"), ("report.md", b"third")]:
        (tmp_path / name).write_bytes(text)
        OwnFiles(tmp_path, tmp_path).write_files(NEW)
    assert read_files(tmp_path) == {
        **NEW,
        "set-aside-1/report.md": b"first",
        "set-aside-1/tables/means.csv": b"second",
        "set-aside-2/report.md": b"third",
    }
