from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks.formats.markup import parse


def events(folder: Path, content: bytes) -> list[tuple[object, ...]]:
    found: list[tuple[object, ...]] = []
    (folder / "a.xml").write_bytes(content)
    parse(folder / "a.xml", lambda *event: found.append(event), lambda *event: found.append(event))
    return found


def test_names_texts_and_lines(tmp_path: Path) -> None:
    content = b'<y:a xmlns:y="http://x.org">\n<b k="1"> one <c/> two </b></y:a>'
    assert events(tmp_path, content) == [
        ("a", {"xmlns:y": "http://x.org"}, 1),
        ("b", {"k": "1"}, 2),
        ("c", {}, 2),
        ("c", "", 2),
        ("b", "one  two", 2),
        ("a", "", 2),
    ]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "iso-8859-2"])
def test_the_declared_encoding(tmp_path: Path, encoding: str) -> None:
    text = f'<?xml version="1.0" encoding="{encoding}"?><a>Łódź</a>'
    assert events(tmp_path, text.encode(encoding))[-1] == ("a", "Łódź", 1)


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (b"no xml", r"a.xml, line 1: not a valid .xml file \(syntax error\)"),
        (b"<a>\n<b></a>", r"line 2: not a valid .xml file \(mismatched tag\)"),
        (b"<a>" * 200, "line 1: more than 100 elements are nested"),
        (b'<!DOCTYPE a [<!ENTITY b "bbbb">]><a>&b;</a>', "line 1: the file declares an XML entity"),
    ],
)
def test_invalid_markup_is_refused(tmp_path: Path, content: bytes, told: str) -> None:
    with pytest.raises(InputError, match=told):
        events(tmp_path, content)
