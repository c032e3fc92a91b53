"""The citation of accord, from the file CITATION.cff, which is part of the package."""

import re
from pathlib import Path

__all__ = ["format_bibtex", "format_citation"]

_FILE = Path(__file__).resolve().parents[2] / "CITATION.cff"


def format_citation() -> str:
    """Return the reference for accord, in the form in which docstrings cite other works.

    >>> format_citation()
    'accord maintainers, "accord: agent-based models of agreement", version ... (...).'
    """
    fields = _read_fields()
    address = f", {fields['url']}" if "url" in fields else ""
    return f'{fields["name"]}, "{fields["title"]}", version {fields["version"]} ({fields["year"]}){address}.'


def format_bibtex() -> str:
    """Return the reference for accord in BibTeX."""
    fields = _read_fields()
    entry = {
        "author": f"{{{fields['name']}}}",  # extra braces keep BibTeX from looking for a first name
        "title": f"{{{fields['title']}}}",
        "howpublished": f"version {fields['version']}",
        "year": fields["year"],
    }
    if "url" in fields:
        entry["url"] = fields["url"]
    lines = [f"  {name} = {{{text}}}" for name, text in entry.items()]
    return "@misc{accord,\n" + ",\n".join(lines) + "\n}"


def _read_fields() -> dict[str, str]:
    """Return the values in the file by their keys. `name` is that of the authors."""
    text = _FILE.read_text(encoding="utf-8")
    # a line is `key: value`; the value may be quoted, and the line may begin a list item
    fields = dict(re.findall(r'^(?:  - )?([\w-]+): "?(.+?)"?$', text, re.MULTILINE))
    return {**fields, "year": fields["date-released"][:4]}
