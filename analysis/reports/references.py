"""References: the works that docstrings cite, as a numbered list and as BibTeX.

Docstrings cite in the form of numpydoc. The file references.bib has a checked entry for every DOI in accord's
docstrings. For all other works, such as those that a user's own docstrings cite, the entry is made from the reference.
"""

import re
from functools import cache
from inspect import cleandoc
from pathlib import Path
from unicodedata import normalize

from ..styles.latex_text import escape_latex

__all__ = ["References", "cut_at_next_heading", "list_cited_works", "make_bibtex_key", "read_bibtex_entries"]

_DOI = re.compile(r"doi:(10\.\d{4,9}/[^\s,;]*[^\s,;.:])", re.IGNORECASE)
_YEAR = re.compile(r" \(?((?:1[89]|20)\d\d)\b\)?")  # such as " 1950" or " (1950)"
_REFERENCES_HEADING = re.compile(r"^References\n-+\n", re.MULTILINE)
_REFERENCE_MARK = re.compile(r"^\.\. \[\d+\] ", re.MULTILINE)  # such as ".. [1] "


class References:
    """The numbered references of a text. A work that several docstrings cite has one number.

    >>> references = References()
    >>> references.cite('A. Turing, "Computing machinery and intelligence", Mind 59 (1950) 433-460.')
    1
    >>> print(references.format_bibtex())
    @misc{turing1950computing,
      author = {A. Turing},
      title = {{Computing machinery and intelligence}},
      howpublished = {Mind 59 433-460},
      year = {1950}
    }
    """

    def __init__(self) -> None:
        self._text_by_key: dict[str, str] = {}
        self._given_bibtex_by_key: dict[str, str] = {}

    def cite(self, reference: str, entry: str = "") -> int:
        """Add a reference unless it is already listed, and return its number, counted from 1.

        `entry` is its BibTeX entry. By default, this entry is in references.bib, or is made from the reference.
        """
        key = self._choose_key(reference)
        self._text_by_key.setdefault(key, reference)
        if entry:
            self._given_bibtex_by_key[key] = entry
        return list(self._text_by_key).index(key) + 1

    def _choose_key(self, reference: str) -> str:
        """Return the key of a reference. It gets a number, as in "li2020the-2", if another title has the usual key."""
        usual_key = make_bibtex_key(reference)
        if _DOI.search(reference):  # the key is then the DOI, which no other work has
            return usual_key

        key = usual_key
        number = 1
        while key in self._text_by_key and _find_title(self._text_by_key[key]) != _find_title(reference):
            number += 1
            key = f"{usual_key}-{number}"
        return key

    def format_list(self) -> list[str]:
        """Return the references as lines of a numbered list in Markdown."""
        return [f"{number}. {text}" for number, text in enumerate(self._text_by_key.values(), start=1)]

    def format_bibtex(self) -> str:
        """Return the references in BibTeX."""
        entries = []
        for key, text in self._text_by_key.items():
            known_entry = self._given_bibtex_by_key.get(key) or read_bibtex_entries().get(key)
            entries.append(known_entry or _build_entry(key, text))
        return "\n\n".join(entries)


def list_cited_works(doc: str | None) -> list[str]:
    r"""Return the references of a docstring, in order, each in one line.

    >>> doc = "Add.\n\nReferences\n----------\n.. [1] A. Turing, \"Computing machinery\n       and intelligence\".\n"
    >>> list_cited_works(doc)
    ['A. Turing, "Computing machinery and intelligence".']
    """
    docstring = cleandoc(doc or "")
    heading = _REFERENCES_HEADING.search(docstring)
    if heading is None:
        return []
    section = cut_at_next_heading(docstring[heading.end() :])
    references = _REFERENCE_MARK.split(section)[1:]
    return [" ".join(reference.split()) for reference in references]


def cut_at_next_heading(text: str) -> str:
    """Return a part of a docstring up to its first underlined heading, such as "Examples"."""
    return re.split(r"\n\n[A-Z][\w ]*\n---", text)[0]


def make_bibtex_key(reference: str) -> str:
    """Return the BibTeX key of a reference.

    The key is the DOI, with hyphens in place of parentheses, which biber does not accept in keys. Without a DOI, the
    key consists of the first author, the year and the first word of the title.

    >>> make_bibtex_key('D. Dolev, "The Byzantine generals strike again", doi:10.1016/0196-6774(82)90004-9.')
    '10.1016/0196-6774-82-90004-9'
    """
    if doi := _DOI.search(reference):
        return re.sub(r"[()]", "-", doi[1])

    author, _, rest = reference.partition(",")
    surname = author.split()[-1] if author.strip() else ""
    title = rest.partition('"')[2] or rest
    word = re.search(r"\w+", title)
    first_word = word[0] if word else ""

    key = surname + _find_year(rest) + first_word
    without_accents = normalize("NFKD", key).encode("ascii", "ignore").decode()
    return re.sub(r"\W", "", without_accents).lower()


@cache
def read_bibtex_entries() -> dict[str, str]:
    """Return the entries of references.bib by their keys."""
    text = Path(__file__).with_name("references.bib").read_text(encoding="utf-8")
    matches = re.finditer(r"^@\w+\{(?P<key>.+),\n(?:  .*\n)+\}", text, re.MULTILINE)
    return {match["key"]: match.group() for match in matches}


def _find_title(reference: str) -> str:
    """Return the quoted title in lower case, or the whole reference if it has none."""
    quoted = re.search(r'"([^"]+)"', reference)
    return (quoted[1] if quoted else reference).lower()


def _find_year(text: str) -> str:
    year = _YEAR.search(text)
    return year[1] if year else ""


def _build_entry(key: str, reference: str) -> str:
    """Return a BibTeX entry for a text like ``A. Author, "Title", Journal (1950)``. Other forms become a note."""
    parts = re.fullmatch(r'([^"]+), "([^"]+)",? ?(.*)', reference)
    if parts:
        authors, title, rest = parts.groups()
        authors = authors.replace(" et al.", ", others").replace(", ", " and ")
        publication = _YEAR.sub("", rest, count=1).rstrip(" .,")
        fields = {
            "author": escape_latex(authors),
            "title": f"{{{escape_latex(title)}}}",  # extra braces make BibTeX keep the capitals
            "howpublished": escape_latex(publication),
            "year": _find_year(rest),
        }
    else:
        fields = {"note": escape_latex(reference)}

    lines = [f"  {field} = {{{text}}}" for field, text in fields.items() if text]
    return f"@misc{{{key},\n" + ",\n".join(lines) + "\n}"
