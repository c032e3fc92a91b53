"""Bytes become text in the right encoding, or the user is asked for one."""

import gzip
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.files import read_first_characters, text, use_encoding


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_text_in_every_usual_encoding(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "names.txt"
    file.write_bytes("Müller\r\nÉmile\r".encode(encoding))
    assert text(file) == "Müller\nÉmile\n"


def test_a_guessed_encoding_is_told_once(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    for name, encoding in (("a.txt", "utf-8"), ("b.txt", "cp1252"), ("b.txt", "cp1252")):
        (tmp_path / name).write_bytes("Müller".encode(encoding))
        text(tmp_path / name)
    assert caplog.messages == [
        f"{tmp_path / 'b.txt'} is not UTF-8, so accord guessed the encoding Windows-1252; if 'Müller' is wrong, "
        "save the file as UTF-8"
    ]


def test_accents_are_composed(tmp_path: Path) -> None:
    (tmp_path / "names.txt").write_text("Mu\u0308ller", encoding="utf-8")
    assert text(tmp_path / "names.txt") == "Müller"


def test_damaged_utf8_is_not_taken_for_another_encoding(tmp_path: Path) -> None:
    file = tmp_path / "names.csv"
    file.write_bytes("Zoë\nÅsa\nJosé".encode() + b"\nNo\xebl")
    with pytest.raises(InputError, match="line 4: byte 3 is not UTF-8 text"):
        text(file)
    file.write_bytes("«CAFÉ» Noël".encode("cp1252"))  # É» would also be a valid letter of UTF-8
    assert text(file) == "«CAFÉ» Noël"


def test_bytes_that_are_no_text(tmp_path: Path) -> None:
    (tmp_path / "names.txt").write_bytes(b"a\n\0\xff")
    with pytest.raises(InputError, match="line 2"):
        text(tmp_path / "names.txt")


@pytest.mark.parametrize(
    "mark_and_encoding",
    [("", "utf-8"), ("\ufeff", "utf-8"), ("\ufeff", "utf-16-le"), ("\ufeff", "utf-16-be")],
)
@pytest.mark.parametrize(
    "content",
    ["", "12", "-.,;!?" * 9, "+/v8,a", "\x1b\x1a", "# coding: cp1252\né", "Иван,王伟\nعلي,😀", "ÄÖÜ,½,龘"],
)
def test_unicode_is_never_a_guess(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, content: str, mark_and_encoding: tuple[str, str]
) -> None:
    mark, encoding = mark_and_encoding
    file = tmp_path / "names.txt"
    file.write_bytes((mark + content).encode(encoding))
    assert text(file) == content
    assert not caplog.messages


@pytest.mark.parametrize("content", ["é", "Åsa,Zoë\n", "ÄÖÜ,Þórður\n€5,½\n", "Ñ,é\n" * 900])
def test_western_names_need_not_look_like_prose(tmp_path: Path, content: str) -> None:
    file = tmp_path / "names.txt"
    file.write_bytes(content.encode("cp1252"))
    assert text(file) == content


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_one_accent_at_the_end_of_a_large_file(tmp_path: Path, encoding: str) -> None:
    content = "ann,bob\n" * 1_300_000 + "Zoë"  # from 10 MB on, the library decodes in another way
    file = tmp_path / "names.txt"
    file.write_bytes(content.encode(encoding))
    decoded = text(file)
    assert (decoded[:3], decoded[-3:], len(decoded)) == ("ann", "Zoë", len(content))


def test_another_code_page_must_be_named(tmp_path: Path) -> None:
    file = tmp_path / "names.csv.gz"
    file.write_bytes(gzip.compress("a,b\nc,田中、\n".encode("shift_jis")))
    with (
        use_encoding(None),
        pytest.raises(InputError, match=r"line 2: byte 3 is not UTF-8 .* name its encoding"),
    ):
        text(file)
    with use_encoding("shift_jis"):
        assert text(file) == "a,b\nc,田中、\n"


def test_a_mark_of_utf8_excludes_a_guess(tmp_path: Path) -> None:
    file = tmp_path / "names.csv"
    file.write_bytes("name\n".encode("utf-8-sig") + b"No\xebl")
    with pytest.raises(InputError, match="line 2: byte 3 is not UTF-8 text"):
        text(file)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("size", range(20, 24))
def test_the_beginning_may_end_within_a_character(tmp_path: Path, encoding: str, size: int) -> None:
    file = tmp_path / "names.txt"
    file.write_bytes(("graph\r" + "😀" * 9).encode(encoding))
    assert read_first_characters(file, size).startswith("graph\n😀")
