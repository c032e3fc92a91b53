"""The docstring of a model, a rule or another class, as Markdown for a report.

Each docstring numbers its references from 1. A report has a single list of references, so the citations are renumbered.
"""

import re
import sys
from inspect import cleandoc
from typing import NamedTuple

from .references import References, cut_at_next_heading, list_cited_works

__all__ = ["Description", "describe_class"]


class Description(NamedTuple):
    """The description of a class in Markdown, and its citations, such as "[2], [5]"."""

    text: str
    citations: str


def describe_class(kind: type, references: References) -> Description:
    """Return the description of the class `kind`, and add the works that it cites to `references`.

    A class with a file of its own is described by the docstring of this file. Both docstrings can cite works.
    """
    docstrings = _list_docstrings(kind)
    text = _remove_sections(docstrings[0]) if docstrings else ""

    works = [work for docstring in docstrings for work in list_cited_works(docstring)]
    report_numbers = [references.cite(work) for work in works]
    citations = ", ".join(f"[{number}]" for number in dict.fromkeys(report_numbers))

    # the text comes from the first docstring, so its "[1]_" means the first of all works
    for docstring_number, report_number in enumerate(report_numbers, start=1):
        text = text.replace(f"[{docstring_number}]_", f"[{report_number}]")

    # in Markdown, each bold heading, such as "**Rule.**", needs its own paragraph
    text = re.sub(r"(?<!\n)\n(?=\*\*[A-Z])", "\n\n", text)
    return Description(text.strip(), citations)


def _list_docstrings(cls: type) -> list[str]:
    """Return the docstrings of the file and of the class. The file counts only if it exports just this class."""
    module = sys.modules.get(cls.__module__)
    docstrings = [cls.__doc__]
    if getattr(module, "__all__", None) == [cls.__name__]:
        docstrings.insert(0, module.__doc__)
    return [cleandoc(docstring) for docstring in docstrings if docstring]


def _remove_sections(docstring: str) -> str:
    """Remove the list of parameters. Then cut the text at its first underlined heading, such as "References"."""
    text = re.sub(r"\n\nParameters\n-+\n.*?(?=\n\n|\Z)", "", docstring, flags=re.DOTALL)
    return cut_at_next_heading(text)
