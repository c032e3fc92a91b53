"""Lookup: entries are found by other forms of their names and by the names that the literature uses."""

import sys
from pathlib import Path

import pytest
from accord.core.catalogue import Catalogue
from accord.core.name_search import also_known_as, listed_words, named_like, summary

ENTRY = '''"""Move to the centre
of the others.

**Rule.** Not a mean.
**Names.** Centrist rule, Erdős averaging;
tilted mediation (ABC).
{after}
"""

raise RuntimeError("imported")
'''


@pytest.fixture
def entries(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
    """Return the modules of a catalogue whose entries cannot be imported."""
    folder = tmp_path / "rules_of_lookup"
    folder.mkdir()
    (folder / "__init__.py").touch()
    (folder / "two_words.py").write_text(ENTRY.format(after="**Cost.** Tokens."), encoding="utf-8")
    (folder / "twin.py").write_text(ENTRY.format(after="\nSecret paragraph."), encoding="utf-8")
    (folder / "plain.py").write_text("raise RuntimeError")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "rules_of_lookup", raising=False)
    monkeypatch.setattr("accord.core.catalogue._CATALOGUES", [])  # other tests import the entries of all
    return Catalogue("rules_of_lookup", "rule").modules


@pytest.mark.parametrize("text", ["two-words", "Two_Words", "two word", "TWO-WORDS"])
def test_the_form_of_a_name_does_not_matter(entries: dict[str, str], text: str) -> None:
    assert list(named_like(entries, text)) == ["two-words"]


@pytest.mark.parametrize("text", ["", "-", "two", "words"])
def test_a_part_of_a_name_is_not_the_name(entries: dict[str, str], text: str) -> None:
    assert list(named_like(entries, text)) == []


@pytest.mark.parametrize(
    "text", ["centrist", "Centrist-Rules", "erdos", "averaging tilted", "mediator", "abc"]
)
def test_names_from_the_literature_are_found(entries: dict[str, str], text: str) -> None:
    assert list(also_known_as(entries, text)) == ["twin", "two-words"]


@pytest.mark.parametrize("text", ["", "of", "mean", "tokens", "secret", "erdos centrist", "centr"])
def test_only_whole_words_of_the_names_count(entries: dict[str, str], text: str) -> None:
    assert list(also_known_as(entries, text)) == []


def test_every_word_of_the_lists_is_found(entries: dict[str, str]) -> None:
    words = listed_words(entries)
    assert words == {"centrist", "rule", "erdos", "averaging", "tilted", "mediation"}
    assert all(list(also_known_as(entries, word)) == ["twin", "two-words"] for word in words)


def test_the_summary_is_one_line(entries: dict[str, str]) -> None:
    assert summary(entries, "twin") == "Move to the centre of the others."
    assert summary(entries, "plain") == ""
