"""References: every DOI in a docstring has an entry in references.bib, and the entry agrees with the docstring."""

import ast
import re
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from unicodedata import normalize

import accord
import pytest
from accord.analysis.reports.references import (
    References,
    list_cited_works,
    make_bibtex_key,
    read_bibtex_entries,
)

ROOT = Path(accord.__file__).resolve().parent
DOCUMENTED = ast.Module | ast.ClassDef | ast.FunctionDef


def documented(node: ast.AST) -> Iterator[DOCUMENTED]:
    """Yield a node and all nodes inside it that can have docstrings."""
    if isinstance(node, DOCUMENTED):
        yield node
    for each in ast.iter_child_nodes(node):
        if not isinstance(each, ast.expr):  # expressions are most of the nodes, and have no docstrings
            yield from documented(each)


@cache
def docstrings() -> list[str]:
    return [
        ast.get_docstring(node) or ""
        for layer in ("core", "agents", "models", "experiments", "analysis")
        for file in sorted((ROOT / layer).rglob("*.py"))
        for node in documented(ast.parse(file.read_text(encoding="utf-8")))
    ]


def field(entry: str, name: str) -> str:
    found = re.search(rf"^  {name} = {{(.*?)}}(?:,\n  \w|\n}})", entry, re.MULTILINE | re.DOTALL)
    return found[1] if found else ""


def letters(text: str) -> str:
    """Return only the letters and digits, without accents and TeX commands."""
    plain = normalize("NFKD", re.sub(r"\\([a-zA-Z]+|.)", "", text)).encode("ascii", "ignore").decode()
    return re.sub(r"\W", "", plain).lower()


@pytest.mark.heavy
def test_every_doi_in_a_docstring_has_an_entry() -> None:
    dois = {doi for doc in docstrings() for doi in re.findall(r"doi:\s*([^\s'\"]+)", doc)}
    assert {make_bibtex_key(f"doi:{doi}") for doi in dois} == set(read_bibtex_entries())


def test_entries_agree_with_the_docstrings() -> None:
    references = [each for doc in docstrings() for each in list_cited_works(doc) if "doi:" in each]
    assert len(references) > len(read_bibtex_entries())
    wrong = []
    for reference in references:
        entry = read_bibtex_entries()[make_bibtex_key(reference)]
        authors, title, _ = reference.split('"', maxsplit=2)
        same = (
            letters(field(entry, "author").split(",")[0]) in letters(authors)
            and letters(field(entry, "title")).startswith(letters(title))
            and all(
                letters(field(entry, name)) in letters(reference)
                for name in ("volume", "pages", "year", "doi")
            )
        )
        wrong += [] if same else [(reference, entry)]
    assert not wrong


def test_entries_are_complete() -> None:
    for name, entry in read_bibtex_entries().items():
        assert entry.count("{") == entry.count("}"), name
        assert name == make_bibtex_key(f"doi:{field(entry, 'doi')}")
        assert all(field(entry, each) for each in ("author", "title", "year")), name
    text = (ROOT / "analysis" / "reports" / "references.bib").read_text(encoding="utf-8")
    assert len(read_bibtex_entries()) == len(re.findall("^@", text, re.MULTILINE))


def test_the_entries_are_part_of_the_package() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    assert "analysis/reports/references.bib" in project["tool"]["setuptools"]["package-data"]["accord"]


def test_a_work_has_one_number_and_one_entry() -> None:
    references = References()
    byzantine = (
        'L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", doi:10.1145/357172.357176'
    )
    castro = 'M. Castro, B. Liskov, "Practical Byzantine fault tolerance", OSDI 1999, 173-186.'
    assert [references.cite(each) for each in (byzantine, castro, f"{byzantine}, section 3.")] == [1, 2, 1]
    assert references.format_list() == [f"1. {byzantine}", f"2. {castro}"]
    first, second = references.format_bibtex().split("\n\n")
    assert first == read_bibtex_entries()["10.1145/357172.357176"]
    assert second == (
        "@misc{castro1999practical,\n"
        "  author = {M. Castro and B. Liskov},\n"
        "  title = {{Practical Byzantine fault tolerance}},\n"
        "  howpublished = {OSDI, 173-186},\n"
        "  year = {1999}\n"
        "}"
    )


def test_an_unusual_reference_keeps_its_text() -> None:
    references = References()
    references.cite("A. J. Wood & others, Power Generation, 3rd ed., Wiley 2013.")
    assert (
        "  note = {A. J. Wood \\& others, Power Generation, 3rd ed., Wiley 2013.}"
        in references.format_bibtex()
    )


def test_different_works_with_the_same_usual_key_are_both_cited() -> None:
    references = References()
    texts = [
        'A. Author, "The price" (2020).',
        'B. Author, "The vote" (2020).',
        'B. Author, "The Vote", 2020, p. 3.',
    ]
    assert [references.cite(text) for text in texts] == [1, 2, 2]
    assert "@misc{author2020the-2," in references.format_bibtex()
