"""Events of XML files, with the line of each element. Both GraphML and GEXF use XML.

The parser gets the bytes of a file, so the byte-order mark or the XML declaration determines the encoding.
"""

import codecs
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final
from unicodedata import normalize
from xml.parsers import expat

from ....core.errors import InputError
from ....core.text_form import written
from ... import files
from ...files.unpacking import unpack_file

__all__ = ["parse"]

_NESTING: Final = 100
_MARKS: Final = {codecs.BOM_UTF8: "utf-8", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
_DECLARATION_ERRORS: Final = (
    expat.errors.XML_ERROR_INCORRECT_ENCODING,
    expat.errors.XML_ERROR_UNKNOWN_ENCODING,
)


def parse(
    file: Path, start: Callable[[str, Mapping[str, str], int], None], end: Callable[[str, str], None]
) -> None:
    """Read an XML file and report its elements.

    `start` gets the name, the attributes and the line of each element. Names have no prefix. At the end of the element,
    `end` gets its name and its own text. Values and texts have composed accents.

    Raises InputError if the file is not valid XML, is not in its declared encoding, declares entities, or nests more
    than 100 elements.
    """
    if files.get_named_encoding():
        content = files.text(file).encode()
        encoding: str | None = "utf-8"
    else:
        content = bytes(unpack_file(file, files.MOST_UNPACKED))
        # The mark overrides the declaration, which editors leave unchanged when they save a file in another encoding.
        encoding = next((name for mark, name in _MARKS.items() if content.startswith(mark)), None)
    _Parser(file, encoding, start, end).read(content)


class _Parser:
    """A parser that refuses dangerous XML, and explains its errors. An `encoding` overrides the declared one."""

    def __init__(
        self,
        file: Path,
        encoding: str | None,
        start: Callable[[str, Mapping[str, str], int], None],
        end: Callable[[str, str], None],
    ) -> None:
        self._file = file
        self._follows_declaration = encoding is None
        self._start = start
        self._end = end
        self._declared_encoding = "utf-8"  # the default of XML
        self._texts: list[str] = []  # the pieces of text in all open elements
        self._open_elements: list[tuple[str, int]] = []  # the name of each, and the index of its first piece

        self._expat = expat.ParserCreate(encoding)
        self._expat.buffer_text = True
        self._expat.XmlDeclHandler = self._keep_encoding
        self._expat.EntityDeclHandler = self._refuse_entity
        self._expat.StartElementHandler = self._start_element
        self._expat.EndElementHandler = self._end_element
        self._expat.CharacterDataHandler = self._texts.append

    def read(self, content: bytes) -> None:
        """Read the whole content of the file."""
        try:
            self._expat.Parse(content, True)
        except InputError:
            raise
        # Python raises the last two errors for encodings that it cannot pass to expat, such as Shift JIS.
        except expat.ExpatError, LookupError, ValueError:
            problem = expat.errors.messages[self._expat.ErrorCode]
            if self._follows_declaration:
                self._refuse_encoding(content, problem)
            raise self._build_error(
                f"not a valid {self._file.suffix} file ({problem}); correct the XML, or export the file again"
            ) from None

    def _refuse_encoding(self, content: bytes, problem: str) -> None:
        """Raise an InputError if the parser has failed because of the encoding."""
        likely_encoding = _suggest_encoding(content, self._declared_encoding)
        place = self._expat.ErrorByteIndex
        is_at_ascii = content[place : place + 1].isascii()
        has_wrong_byte = not is_at_ascii and likely_encoding != self._declared_encoding
        if has_wrong_byte or problem in _DECLARATION_ERRORS:
            example = f"file(path={written(self._file.as_posix())}, encoding={likely_encoding})"
            raise self._build_error(
                f"the XML parser cannot read this text as {self._declared_encoding:.40}; name the encoding of the "
                f'file, as in "{example}"'
            ) from None

    def _build_error(self, message: str) -> InputError:
        return InputError(f"{self._file}, line {self._expat.CurrentLineNumber}: {message}")

    def _keep_encoding(self, _version: str, encoding: str | None, _standalone: int) -> None:
        if encoding:
            self._declared_encoding = encoding.lower()

    def _refuse_entity(self, *_: object) -> None:
        raise self._build_error("the file declares an XML entity; write the text itself")

    def _start_element(self, name: str, attributes: dict[str, str]) -> None:
        if ":" in name:
            name = name.rpartition(":")[2]
        self._open_elements.append((name, len(self._texts)))
        if len(self._open_elements) >= _NESTING:
            raise self._build_error(f"more than {_NESTING} elements are nested; use fewer levels")
        if not "".join(attributes.values()).isascii():
            attributes = {key: normalize("NFC", value) for key, value in attributes.items()}
        self._start(name, attributes, self._expat.CurrentLineNumber)

    def _end_element(self, _: str) -> None:
        name, first_piece = self._open_elements.pop()
        text = ""
        if first_piece < len(self._texts):
            text = normalize("NFC", "".join(self._texts[first_piece:]).strip())
            del self._texts[first_piece:]
        self._end(name, text)


def _suggest_encoding(content: bytes, declared: str) -> str:
    """Return the encoding that an error message offers for a file that the parser cannot decode."""
    for encoding in ("utf-8", declared):
        with suppress(UnicodeError, LookupError):
            content.decode(encoding)
            return encoding
    return "cp1252"
