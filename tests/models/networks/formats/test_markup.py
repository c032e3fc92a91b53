import gzip
from pathlib import Path

import pytest
from accord.core.errors import InputError
from accord.models.networks import network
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
        ("c", ""),
        ("b", "one  two"),
        ("a", ""),
    ]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "iso-8859-2", "windows-1250"])
def test_the_declared_encoding(tmp_path: Path, encoding: str) -> None:
    text = f'<?xml version="1.0" encoding="{encoding}"?><a>Łódź</a>'
    assert events(tmp_path, text.encode(encoding))[-1] == ("a", "Łódź")


@pytest.mark.parametrize(
    ("content", "told"),
    [
        (b"no xml", r"a.xml, line 1: not a valid .xml file \(syntax error\)"),
        (b"<a>\n<b></a>", r"line 2: not a valid .xml file \(mismatched tag\)"),
        ("<a b=“c”/>".encode(), r"line 1: not a valid .xml file \(not well-formed"),
        (b'<?xml version="1.0" encoding="latin1"?><a>\xe9</b>', r"\(mismatched tag\)"),
        (b"<a>" * 200, "line 1: more than 100 elements are nested"),
        (b'<!DOCTYPE a [<!ENTITY b "bbbb">]><a>&b;</a>', "line 1: the file declares an XML entity"),
    ],
)
def test_invalid_markup_is_refused(tmp_path: Path, content: bytes, told: str) -> None:
    with pytest.raises(InputError, match=told):
        events(tmp_path, content)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_byte_order_mark_overrides_the_declaration(tmp_path: Path, encoding: str) -> None:
    text = '<?xml version="1.0" encoding="iso-8859-1"?><a>Łódź</a>'
    assert events(tmp_path, gzip.compress(text.encode(encoding)))[-1] == ("a", "Łódź")


def test_accents_are_composed(tmp_path: Path) -> None:
    content = '<a b="Zoe\u0308">Rene\u0301</a>'.encode()
    assert events(tmp_path, content) == [("a", {"b": "Zo\xeb"}, 1), ("a", "Ren\xe9")]


@pytest.mark.parametrize("root", ["graphml", "gexf"])
@pytest.mark.parametrize(
    ("declared", "actual", "name"),
    [
        (None, "cp1252", "Zoë"),
        ("UTF-8", "cp1252", "Šárka"),
        ("UTF-16", "utf-8", "Zoë"),
        ("US-ASCII", "utf-8", "Zoë"),
        ("ANSI", "cp1252", "Zoë"),
        ("Shift_JIS", "shift_jis", "花子"),
    ],
)
def test_the_advice_on_an_encoding_gives_the_right_names(
    tmp_path: Path, root: str, declared: str | None, actual: str, name: str
) -> None:
    declaration = f'<?xml version="1.0" encoding="{declared}"?>' if declared else ""
    graph = f'<graph><node id="{name}"/><node id="Bob"/><edge source="{name}" target="Bob"/></graph>'
    file = tmp_path / f"a.{root}"
    file.write_bytes(f"{declaration}<{root}>{graph}</{root}>".encode(actual))
    with pytest.raises(InputError, match="line 1: the XML parser cannot read this text as") as error:
        network(str(file))
    advice = str(error.value).partition(' as in "')[2].removesuffix('"')
    assert network(advice).labels == (name, "Bob")
