"""Parse XML as Genius does: the parser accepts several errors that real files of the competitions contain.

Genius has its own parser, which is more tolerant than the XML standard. For example, it accepts the character & in a
value, an attribute that occurs twice (the last one counts), values without quotes, and text after the last element.
This parser accepts them as well, and all valid XML.

**Hostile files.** Entities can expand without limit, or read files and internet addresses. This parser does not know
entities, and it refuses a file that declares them. Nesting is harmless, because neither the parser nor `Element.nested`
uses recursion. A file can have at most 16 MiB and 200,000 elements.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from html import unescape
from math import isfinite
from pathlib import Path
from typing import NoReturn
from xml.parsers import expat

from ...core.errors import InputError
from .. import files
from ..files import unpacking

__all__ = ["Element", "parsed"]

_ELEMENTS = 200_000  # maximum for a file; each element takes about 500 bytes
_PART = re.compile(
    r"""<(?: !--.*?(?:-->|\Z)
      | [?!] (?> (?: [^<>]++ | <[^<>]*> )* )    # a declaration, such as <?xml ...> or <!DOCTYPE ...>
      | / \s* (?P<closed> [^\s<>]+ )
      | (?P<opened> [^\s<>/="']+ ) (?P<attributes> (?> (?: [^>"']++ | "[^"]*" | '[^']*' )* ) ) (?P<end> >? )
      )""",
    re.VERBOSE | re.DOTALL,
)
_ATTRIBUTE = re.compile(r"""([^\s=/"']+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"']\S*?)(?=\s|/?\Z)))?""")
_REFERENCE = re.compile(r"&(?:amp|lt|gt|quot|apos|#\d{1,7}|#x[0-9a-fA-F]{1,6});")


@dataclass(slots=True)
class Element:
    """An XML element, with its position in the file."""

    tag: str
    attributes: dict[str, str]
    file: Path
    line: int
    children: list[Element] = field(default_factory=list)

    def direct(self, *tags: str) -> list[Element]:
        """Return the children with one of these tags, but not their children."""
        return [child for child in self.children if child.tag in tags]

    def nested(self) -> Iterator[Element]:
        """Yield the element itself and everything in it, in the order of the file."""
        pending = [self]
        while pending:
            element = pending.pop()
            yield element
            pending.extend(reversed(element.children))

    def text(self, name: str) -> str:
        """Return the value of an attribute, or raise an error if it is missing."""
        if name not in self.attributes:
            self.wrong(f"<{self.tag:.40}> has no {name}; write {name}=...")
        return self.attributes[name]

    def number(self, name: str, default: float | None = None) -> float:
        """Return the value of an attribute as a finite number. Without a default, the attribute is required."""
        if default is not None and name not in self.attributes:
            return default
        text = self.text(name)
        try:
            number = float(text)
        except ValueError:
            self.wrong(f'{name}="{text:.40}" is not a number; write a number such as 0.5')
        if not isfinite(number):
            self.wrong(f'{name}="{text:.40}" is not finite; write a finite number')
        return number

    def wrong(self, message: str) -> NoReturn:
        """Raise an `InputError` that names the file and the element's line."""
        raise InputError(f"{self.file}, line {self.line}: {message}")


def parsed(file: Path) -> Element:
    """Parse a file and return its first element, which contains all others.

    Raises
    ------
    InputError
        If an element is not closed, the file declares entities, or it has no element or too many.
    """
    content = files.text(file, code_page=_read_declared_code_page(file))
    opened: list[Element] = []
    elements, line, position = 0, 1, 0
    for part in _PART.finditer(content):
        line += content.count("\n", position, part.start())
        position = part.start()
        if part["opened"]:
            elements += 1
            element = Element(part["opened"], _attributes(part["attributes"]), file, line)
            if elements > _ELEMENTS:
                raise InputError(f"{file}: more than {_ELEMENTS:,} elements", "use fewer issues or levels")
            if not part["end"]:
                element.wrong(f"<{element.tag:.40}> has no end; add > or the missing quotation mark")
            if opened:
                opened[-1].children.append(element)
            if not part["attributes"].rstrip().endswith("/"):
                opened.append(element)
            elif not opened:
                return element
        elif part["closed"]:
            if not opened or opened[-1].tag != part["closed"]:
                raise InputError(
                    f"{file}, line {line}: </{part['closed']:.40}> is not expected; {_missing(opened)}"
                )
            element = opened.pop()
            if not opened:
                return element
        elif "!ENTITY" in part[0] and not part[0].startswith("<!--"):
            raise InputError(
                f"{file}, line {line}: entities are not allowed", "remove <!ENTITY ...> and its uses"
            )
    raise InputError(f"{file}, line {line}: not valid XML; {_missing(opened)}")


def _read_declared_code_page(file: Path) -> str | None:
    """Return the encoding in the XML declaration, unless it is one of Unicode, which needs no declaration."""
    declaration: dict[str, str] = {}
    parser = expat.ParserCreate("utf-8")  # expat need not know the declared encoding
    parser.XmlDeclHandler = lambda _version, name, _standalone: declaration.update(encoding=name or "")
    # The rest of the file may break the standard, so expat gets only the first tag.
    first_tag = unpacking.beginning(file, 256).lstrip().partition(b">")[0] + b">"
    with suppress(expat.ExpatError):
        parser.Parse(first_tag)
    encoding = declaration.get("encoding")
    return encoding if encoding and not encoding.lower().startswith("utf") else None


def _missing(opened: list[Element]) -> str:
    if not opened:
        return "begin the file with an element such as <negotiation_template>"
    return f"write </{opened[-1].tag:.40}> to close the element in line {opened[-1].line}"


def _attributes(text: str) -> dict[str, str]:
    """Return the attributes of an element. If a name occurs twice, its last value counts."""
    return {
        name: _REFERENCE.sub(lambda found: unescape(found[0]), quoted or single or bare)
        for name, quoted, single, bare in _ATTRIBUTE.findall(" ".join(re.split(r"[\t\n]", text)))
    }
