"""Titles: the words and the unit of a result or a factor."""

import re
from typing import NamedTuple

__all__ = ["Title", "begins_with_proper_name", "lower_first_word", "read_title", "write_own_name"]

_WITH_UNIT = re.compile(r"(.*) \(([^()]*)\)")
# the names that keep their capital within a sentence, and those with a second capital, such as "Ben-Or"
_PROPER_NAME = re.compile(
    r"(Boyd|Bracha|Byzantine|Cliff|Davis|Deffuant|Dutch|English|Florentine|Galam|Gini|Harary|Huber|Kalai|Les"
    r"|Merkle|Metropolis|Nash|Pareto|Paxos|Petersen|Q-learning|Raft|Smith|Sznajd|Vicsek|Zeuthen)\b|\w+-?[A-Z]"
)


class Title(NamedTuple):
    """The name of a result or a factor for readers. As a string, it is the label of an axis.

    >>> title = Title("Median latency", "rounds")
    >>> str(title), title.phrase
    ('Median latency (rounds)', 'median latency')
    """

    words: str
    unit: str = ""
    is_own: bool = False  # whether the user has chosen the words
    kind_of_runs: str = ""  # for a share of runs, the words that follow these in a sentence

    def __str__(self) -> str:
        return f"{self.words} ({self.unit})" if self.unit else self.words

    @property
    def phrase(self) -> str:
        """The words within a sentence. The capitals of a user's name stay."""
        return self.words if self.is_own else lower_first_word(self.words)


def read_title(declared: str) -> Title:
    """Separate the words of a declared title from its unit.

    >>> read_title("Deadline (rounds)")[:2], read_title("Network")[:2]
    (('Deadline', 'rounds'), ('Network', ''))
    """
    match = _WITH_UNIT.fullmatch(declared)
    return Title(match[1], match[2]) if match else Title(declared)


def write_own_name(name: str) -> Title:
    """Return the name of a user's parameter or reporter. An identifier gets blanks, and a plain first word a capital.

    >>> [write_own_name(name).words for name in ("infection_rate", "pH", "zip", "k", "anti-trust", "settings.tax")]
    ['Infection rate', 'pH', 'Zip', 'k', 'anti-trust', 'Settings tax']
    """
    if not all(part.isidentifier() for part in name.split(".")):
        return Title(name, is_own=True)
    words = re.sub(r"(?<=[^_])[_.](?=[^_])", " ", name)
    first_word, _, _ = words.partition(" ")
    if first_word.islower() and first_word.isalpha() and len(first_word) > 1:
        return Title(words[0].upper() + words[1:])
    return Title(words, is_own=True)


def begins_with_proper_name(words: str) -> bool:
    """Return whether the first word is a proper name or an acronym."""
    return _PROPER_NAME.match(words) is not None


def lower_first_word(words: str) -> str:
    """Return a title for use within a sentence. Abbreviations and proper nouns keep their capitals.

    >>> [lower_first_word(words) for words in ("Number of nodes", "Nash product", "PBFT", "Les Misérables")]
    ['number of nodes', 'Nash product', 'PBFT', 'Les Misérables']
    """
    is_plain_word = re.match(r"[A-Z][a-z]*( |$)|[A-Z][a-z]+[-'/,:]", words) is not None
    if not is_plain_word or begins_with_proper_name(words):
        return words
    return words[0].lower() + words[1:]
