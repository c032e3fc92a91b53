"""The form of an XML element: its text, with holes in place of its values.

Programs write thousands of nodes or edges with the same form, such as ``<edge source="…" target="…"/>``. A regular
expression finds the values of such elements much faster than a parser that reports each element to Python. The holes
match only values that XML takes literally. If one element of a form is valid XML, all of them are therefore valid.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Final

__all__ = ["Form", "Hole", "form_at"]

_SPECIAL: Final = r"<&\x00-\x1f\ud800-\udfff\ufffe\uffff"  # XML forbids or replaces these characters
# The pattern of a hole for the value of an attribute, by the kind of quotes around the value.
_VALUE_HOLES: Final = {quote: f"([^{quote}{_SPECIAL}]++)" for quote in "\"'"}
# The pattern of a hole for the text of an element. It has no blanks at its ends, because the parser would strip them.
_TEXT_HOLE: Final = rf"(?!\s)([^>{_SPECIAL}]++)(?<!\s)"
# White space, and then key="value" or key='value'. The groups are the key, and the value with its quotes.
_ATTRIBUTE: Final = re.compile(rf"""[ \t\n]+([\w:.-]+)=("[^"{_SPECIAL}]*"|'[^'{_SPECIAL}]*')""")
# The next tag, with the text before it. `closing` is the slash in </a>, and `empty` is the slash in <a/>.
_TAG: Final = re.compile(
    r"(?P<text>[^<]*)"
    r"<(?P<closing>/?)(?P<name>[\w:.-]+)"
    rf"(?P<attributes>(?:{_ATTRIBUTE.pattern})*)"
    r"[ \t\n]*(?P<empty>/?)>"
)
_MAX_ELEMENT_LENGTH: Final = 2**13  # an element with more characters has no form


class Hole(str):
    """A text that stands for a value. Its `number` counts the holes of a form from 0."""

    __slots__ = ("number",)
    number: int


@dataclass(frozen=True)
class Form:
    """The form of an element, which begins with the white space before the element.

    `pattern` has one group for each of the `holes`. `events` are what a parser would report: a name with attributes for
    each start, and a name with a text for each end. The form has `breaks` line breaks, of which `breaks_before` are
    before the element.
    """

    pattern: str
    holes: int
    events: tuple[tuple[str, dict[str, str] | str], ...]
    breaks_before: int
    breaks: int


def form_at(text: str, position: int, known: Mapping[str, Collection[str]]) -> Form | None:
    """Return the form of the next element in a text; None if it has none. A parser must check that it is valid.

    `known` names the elements that a form may contain, each with the attributes that do not become holes.

    Examples
    --------
    >>> form = form_at('<edge source="a" type="arc"/>', 0, {"edge": ["type"]})
    >>> re.findall(form.pattern, '<edge source="b" type="arc"/><edge source="c" type="line"/>')
    ['b']
    """
    events: list[tuple[str, dict[str, str] | str]] = []
    holes: list[tuple[int, int, str]] = []  # the start, the end and the pattern of each

    def add_hole(start: int, end: int, pattern: str) -> Hole:
        new_hole = Hole("…")
        new_hole.number = len(holes)
        holes.append((start, end, pattern))
        return new_hole

    # Read one tag after the other, until the first element is closed.
    end = position
    depth = 0
    follows_start = False  # whether the previous tag opened an element and left it open
    while depth > 0 or not events:
        tag = _TAG.match(text, end, position + _MAX_ELEMENT_LENGTH)
        if tag is None:
            return None
        name = tag["name"].rpartition(":")[2]  # without the prefix of a namespace
        if name not in known:
            return None

        content = ""
        if tag["text"].strip(" \t\n"):
            # A text must be the whole content of an element, directly between its start and its end.
            has_only_text = tag["closing"] and follows_start
            if not (has_only_text and re.fullmatch(_TEXT_HOLE, tag["text"])):
                return None
            content = add_hole(*tag.span("text"), _TEXT_HOLE)

        if not tag["closing"]:
            if events and name in ("node", "edge"):  # a form stands for only one node or edge
                return None
            attributes = {}
            for match in _ATTRIBUTE.finditer(text, *tag.span("attributes")):
                key, quoted = match[1], match[2]
                value = quoted[1:-1]
                if key in known[name] or not value:
                    attributes[key] = value
                else:
                    quote = quoted[0]
                    quoted_start, quoted_end = match.span(2)  # the hole lies between the quotes
                    attributes[key] = add_hole(quoted_start + 1, quoted_end - 1, _VALUE_HOLES[quote])
            events.append((name, attributes))
            depth += 1
        if tag["closing"] or tag["empty"]:
            events.append((name, content))
            depth -= 1
        follows_start = not (tag["closing"] or tag["empty"])
        end = tag.end()
    if not holes:
        return None

    pattern = _build_pattern(text, position, end, holes)
    breaks_before = text.count("\n", position, text.index("<", position))
    return Form(pattern, len(holes), tuple(events), breaks_before, text.count("\n", position, end))


def _build_pattern(text: str, start: int, end: int, holes: list[tuple[int, int, str]]) -> str:
    """Return a regular expression that matches `text[start:end]` literally, with a group in place of each hole."""
    pattern = ""
    copied_until = start
    for hole_start, hole_end, hole_pattern in holes:
        pattern += re.escape(text[copied_until:hole_start]) + hole_pattern
        copied_until = hole_end
    return pattern + re.escape(text[copied_until:end])
