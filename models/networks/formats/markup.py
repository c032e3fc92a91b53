"""Events of XML files, with the line of each element. Both GraphML and GEXF use XML."""

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final
from xml.parsers import expat

from ....core.errors import InputError
from ... import files

__all__ = ["parse"]

_NESTING: Final = 100
_PORTION: Final = 2**12  # characters that the parser reads after a shortcut was of little use
_LARGEST: Final = 2**20  # the portions grow up to this size
_BEFORE_RECORD: Final = re.compile(r">(?=[ \t\n]*<(?:node|edge)[ \t\n])")


def parse(
    file: Path,
    start: Callable[[str, Mapping[str, str], int], None],
    end: Callable[[str, str, int], None],
    shortcut: Callable[[str, int, int, str], tuple[int, int]] | None = None,
) -> None:
    """Read an XML file and report its elements.

    `start` gets the name, the attributes and the line of each element. Names have no prefix. At the end of the element,
    `end` gets its name, its own text and its line.

    `shortcut` is called before some nodes and edges. It gets the text of the file, the position and the line, and the
    open elements below the root, such as "graph/edges". It may read complete and valid elements itself, which are then
    not reported. It returns the position and the line at which the parser continues.

    Raises InputError if the file is not valid XML, declares entities, or nests more than 100 elements.
    """
    text = files.text(file)
    parser = _Parser(file, start, end)
    position, portion = 0, _PORTION
    while shortcut and (found := _BEFORE_RECORD.search(text, position + portion)):
        parser.read(text[position : found.end()])
        position = reached = found.end()
        if parser.is_between_elements:
            line = parser.line
            reached, last = shortcut(text, position, line, "/".join(parser.names[1:]))
            parser.skipped += last - line
        # Each attempt takes time. Attempts therefore become rare in files in which they fail.
        portion = 0 if reached - position > _PORTION else min(max(2 * portion, _PORTION), _LARGEST)
        position = reached
    for first in range(position, len(text), _LARGEST):
        parser.read(text[first : first + _LARGEST])
    parser.read("", is_last=True)


class _Parser:
    """A parser that reads a file in portions, and refuses dangerous XML."""

    def __init__(
        self,
        file: Path,
        start: Callable[[str, Mapping[str, str], int], None],
        end: Callable[[str, str, int], None],
    ) -> None:
        self._file, self._start, self._end = file, start, end
        self.names: list[str] = []  # of the open elements
        self.skipped = 0  # lines that the parser has not seen
        self._texts: list[list[str]] = [[]]  # the text of each open element
        self._bytes = 0
        self._has_doctype = self._is_in_cdata = False
        # the text is already decoded, so the declared encoding no longer applies
        parser = self._expat = expat.ParserCreate("utf-8")
        parser.buffer_text = True
        parser.StartElementHandler, parser.EndElementHandler = self._started, self._ended
        parser.CharacterDataHandler = lambda text: self._texts[-1].append(text)
        parser.EntityDeclHandler = self._declared
        parser.StartDoctypeDeclHandler = lambda *_: setattr(self, "_has_doctype", True)
        parser.StartCdataSectionHandler = lambda: setattr(self, "_is_in_cdata", True)
        parser.EndCdataSectionHandler = lambda: setattr(self, "_is_in_cdata", False)

    @property
    def line(self) -> int:
        """The present line of the file."""
        return self._expat.CurrentLineNumber + self.skipped

    @property
    def is_between_elements(self) -> bool:
        """Whether a tag at this position would mean exactly what it says.

        It would not inside a comment or another incomplete token, whose bytes expat has not counted yet. It would not
        after a document type either, which can add attributes to elements.
        """
        return self._expat.CurrentByteIndex == self._bytes and not (self._is_in_cdata or self._has_doctype)

    def read(self, text: str, *, is_last: bool = False) -> None:
        """Read the next portion of the file."""
        portion = text.encode()
        self._bytes += len(portion)
        try:
            self._expat.Parse(portion, is_last)
        except expat.ExpatError as error:
            raise InputError(
                f"{self._file}, line {error.lineno + self.skipped}: not a valid {self._file.suffix} file "
                f"({expat.errors.messages[error.code]}); correct the XML, or export the file again"
            ) from None

    def _started(self, name: str, attributes: dict[str, str]) -> None:
        self._texts.append([])
        if len(self._texts) > _NESTING:
            raise InputError(
                f"{self._file}, line {self.line}: more than {_NESTING} elements are nested; use fewer levels"
            )
        self.names.append(name.rpartition(":")[2])
        self._start(self.names[-1], attributes, self.line)

    def _ended(self, _: str) -> None:
        self._end(self.names.pop(), "".join(self._texts.pop()).strip(), self.line)

    def _declared(self, *_: object) -> None:
        raise InputError(
            f"{self._file}, line {self.line}: the file declares an XML entity; write the text itself"
        )
