"""The tolerant XML parser: what it accepts, and files that are damaged or dangerous."""

import re
import time
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.bargaining import genius_xml
from accord.models.bargaining.genius_xml import parsed

from ...waiting import PATIENCE

pytestmark = pytest.mark.quick

BOMB = '<?xml version="1.0"?>\n<!DOCTYPE b [<!ENTITY a "ha">' + "".join(
    f'<!ENTITY {new} "{f"&{old};" * 10}">' for old, new in zip("abcdefgh", "bcdefghi", strict=True)
)


def test_elements_and_attributes(tmp_path: Path) -> None:
    file = tmp_path / "a.xml"
    file.write_text(
        """<?xml version="1.0"?> <!-- <a> -- > <!ENTITY x> --> <!DOCTYPE a SYSTEM "a.dtd">
        <a b="1 > 0 &amp; R&D &#233;&lt;" c='"' d=e/f g = "1" g="2"
           h>text<i j="k"/><l></l ></a> the end </a>"""
    )
    root = parsed(file)
    assert root.attributes == {"b": "1 > 0 & R&D é<", "c": '"', "d": "e/f", "g": "2", "h": ""}
    assert [(each.tag, each.attributes, each.line) for each in root.children] == [
        ("i", {"j": "k"}, 3),
        ("l", {}, 3),
    ]


@pytest.mark.parametrize(
    ("declared", "encoding", "name"),
    [
        ("ISO-8859-2", "iso-8859-2", "Łódź"),
        ("windows-1251", "cp1251", "Иван"),
        ("windows-1252", "cp1252", "€5"),
        ("Shift_JIS", "shift_jis", "田中"),
        ("ISO-8859-1", "utf-8", "Zoë"),
        ("UTF-16", "utf-16", "Zoë"),
    ],
)
def test_a_declared_encoding_is_no_guess(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, declared: str, encoding: str, name: str
) -> None:
    file = tmp_path / "a.xml"
    file.write_bytes(f'\n<?xml version="1.0" encoding="{declared}"?><a b="{name} & co"/>'.encode(encoding))
    assert parsed(file).attributes == {"b": f"{name} & co"}
    assert not caplog.messages


def test_a_western_file_may_claim_to_be_utf8(tmp_path: Path) -> None:
    file = tmp_path / "a.xml"
    file.write_bytes('<?xml version="1.0" encoding="UTF-8"?><a b="Zoë"/>'.encode("cp1252"))
    assert parsed(file).attributes == {"b": "Zoë"}


@pytest.mark.slow
def test_nesting_is_harmless(tmp_path: Path) -> None:
    file = tmp_path / "deep.xml"
    file.write_text("<a>" * 50_000 + "</a>" * 50_000)
    assert sum(1 for _ in parsed(file).nested()) == 50_000


@pytest.mark.parametrize(
    "text",
    [
        BOMB + "]>\n<utility_space>&i;</utility_space>",
        '<!DOCTYPE a [<!ENTITY x SYSTEM "other.txt">]><a>&x;</a>',
        '<!DOCTYPE a [<!ENTITY % p SYSTEM "other.dtd"> %p;]><a/>',
        f'<!DOCTYPE a [<!ENTITY x "{"x" * 100_000}">]><a>{"&x;" * 100_000}</a>',
        '<!DOCTYPE a [<!ENTITY x "<b>">]><a>&x;</a>',
    ],
    ids=["billion laughs", "a file", "parameter entity", "quadratic blow-up", "an element"],
)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_entities_are_refused(tmp_path: Path, text: str, encoding: str) -> None:
    file = tmp_path / "hostile.xml"
    file.write_bytes(text.encode(encoding))
    with pytest.raises(InputError, match=r"hostile.xml, line \d: entities are not allowed"):
        parsed(file)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (b"<a>" * 5_000, "line 1: not valid XML; write </a> to close the element in line 1"),
        (b"<" * 100_000, "line 1: not valid XML; begin the file with an element"),
        (b"<a " + b"b" * 1_000_000, "line 1: <a> has no end"),
        (b"<a " + b"b='" * 100_000 + b">", "line 1: "),
        (b"<!--" * 100_000, "line 1: not valid XML"),
        (b"\x00\x01\x02", "line 1: the line has a NUL byte"),
        (b"\xff\xfe<", "line 1: "),
        (b"PK\x03\x04 not XML", "line 1: not valid XML"),
        (b"</a>", "line 1: </a> is not expected; begin the file with an element"),
    ],
)
def test_broken_files(tmp_path: Path, text: bytes, message: str) -> None:
    file = tmp_path / "broken.xml"
    file.write_bytes(text)
    start = time.process_time()
    with pytest.raises(InputError, match=re.escape(message)) as error:
        parsed(file)
    assert time.process_time() - start < PATIENCE
    assert "\n" not in str(error.value)


def test_a_file_has_a_limited_number_of_elements(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert genius_xml._ELEMENTS == 200_000
    monkeypatch.setattr(genius_xml, "_ELEMENTS", 1_000)
    file = tmp_path / "long.xml"
    file.write_bytes(b"<a>" + b"<b/>" * 999 + b"</a>")
    assert len(parsed(file).children) == 999
    file.write_bytes(b"<a>" + b"<b/>" * 1_000 + b"</a>")
    with pytest.raises(InputError, match="more than 1,000 elements; use fewer issues or levels"):
        parsed(file)
