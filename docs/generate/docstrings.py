"""Convert docstrings in the style of NumPy to Markdown that GitHub and MyST show in the same way."""

import re
from collections.abc import Iterable, Iterator
from inspect import cleandoc
from textwrap import dedent
from urllib.parse import quote

__all__ = ["inline", "markdown", "table"]

_LISTS = {"Parameters", "Attributes", "Returns", "Yields", "Raises", "Warns", "See Also"}


def markdown(docstring: str) -> str:
    """Return a docstring as Markdown. The titles of its sections become bold text, and not headings."""
    text, *sections = re.split(r"^(\w[\w ]*)\n-{3,}\n", cleandoc(docstring), flags=re.MULTILINE)
    blocks = [*_blocks(text)]
    for title, body in zip(sections[::2], sections[1::2], strict=True):
        blocks += [f"**{title}**", *(_definitions(body) if title in _LISTS else _blocks(body))]
    return "\n\n".join(blocks)


def inline(text: str) -> str:
    """Return prose on one line. DOIs become links, and signs in formulas are escaped."""
    text = re.sub(r"(\[\d+\])_", r"\1", " ".join(text.split()))
    code_or_emphasis = r"``.+?``|`[^`]+`|\*\*\w[^*]*\*\*|(?<![\w)])\*\w[\w -]*\*(?![\w(])"
    return re.sub(rf"{code_or_emphasis}|doi:\S*[^\s.,;:]|(?<! )\*|\*(?! )|<(?=\w)|[$\\]", _converted, text)


def table(header: str, rows: Iterable[Iterable[str]]) -> str:
    """Return a table. Commas separate the titles in `header`."""
    cells = [header.split(", "), ["---"] * len(header.split(", ")), *rows]
    return "\n".join("| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in cells)


def _converted(match: re.Match[str]) -> str:
    text = match[0]
    if text.startswith("doi:"):
        return f"[{text}](https://doi.org/{quote(text[4:])})"
    if len(text) == 1:
        return f"\\{text}"
    return text[1:-1] if text.startswith("``") and text.count("`") == 4 else text


def _blocks(text: str) -> Iterator[str]:
    """Yield the paragraphs, lists, references and code blocks of a text."""
    # a blank line ends a block, except between indented lines; a bold heading begins one
    text = re.sub(r"^( {4}.*)\n\n(?= {4})", "\\1\n \n", text.strip("\n"), flags=re.MULTILINE)
    for block in filter(None, re.split(r"\n\n+|\n(?=\*\*[^*\n]+\.\*\*)", text)):
        prose, prompt, doctest = block.partition(">>> ")
        if prose.startswith("    "):
            yield f"```text\n{dedent(prose)}\n```"
        elif prose.startswith(".. ["):
            yield "\n".join(f"- {inline(reference)}" for reference in re.split(r"(?m)^\.\. ", prose)[1:])
        elif prose:
            # a wrapped formula can also begin with a minus, but it follows no colon and no full stop
            items = re.split(r"(?<=[:.;,])\n(?=[-*] |\d\. )", prose)
            yield "\n".join(inline(item).replace("::", ":") for item in items)
        if prompt:
            yield f"```pycon\n{prompt}{doctest}\n```"


def _definitions(text: str) -> Iterator[str]:
    """Yield a list of the names in a section such as Parameters, and then any text that follows them."""
    definitions, *others = re.split(r"\n\n(?=\S)", text.strip("\n"), maxsplit=1)
    items = []
    for definition in re.split(r"\n(?=\S)", definitions):
        head, _, meaning = definition.partition("\n")
        name, _, kind = head.partition(" : ")
        form = f" ({inline(kind)})" if kind and meaning else ""
        items.append(f"- `{name}`{form}: {inline(meaning or kind)}".removesuffix(": "))
    yield "\n".join(items)
    yield from _blocks("".join(others))
