"""The citation of accord, from the file CITATION.cff, which is part of the package."""

import re
from pathlib import Path

__all__ = ["bibtex", "citation"]

_FILE = Path(__file__).resolve().parents[2] / "CITATION.cff"


def citation() -> str:
    """Return the reference for accord, in the form in which docstrings cite other works.

    >>> citation()
    'accord maintainers, "accord: agent-based models of agreement", version 0.6.0 (...).'
    """
    field = _fields()
    address = f", {field['url']}" if "url" in field else ""
    return f'{field["name"]}, "{field["title"]}", version {field["version"]} ({field["year"]}){address}.'


def bibtex() -> str:
    """Return the reference for accord in BibTeX."""
    field = _fields()
    lines = {
        "author": f"{{{field['name']}}}",  # a group, which has no first name
        "title": f"{{{field['title']}}}",
        "howpublished": f"version {field['version']}",
        "year": field["year"],
        **({"url": field["url"]} if "url" in field else {}),
    }
    return "@misc{accord,\n" + ",\n".join(f"  {name} = {{{each}}}" for name, each in lines.items()) + "\n}"


def _fields() -> dict[str, str]:
    """Return the values in the file by their keys. `name` is that of the authors."""
    text = _FILE.read_text(encoding="utf-8")
    found = dict(re.findall(r'^(?:  - )?([\w-]+): "?(.+?)"?$', text, re.MULTILINE))
    return {**found, "year": found["date-released"][:4]}
