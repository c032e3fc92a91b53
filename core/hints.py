"""Hints: the names that a user may have meant by a misspelling, or by a term from the literature.

The terms here stand for parameters and results. An entry of a catalogue lists its other names in its own docstring,
which `name_search.py` reads.
"""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher
from typing import NamedTuple

__all__ = ["Term", "find_similar_names", "find_terms"]


class Term(NamedTuple):
    """An idea that has other names in the literature than in accord."""

    words: str  # the words of the literature, separated by spaces
    names: tuple[str, ...]  # the parameters or results that together express the idea
    model: str  # the model to which the advice refers
    advice: str


_TERMS = (
    Term(
        words="patience discount discount_factor",
        names=("discount",),
        model="negotiation",
        advice='the domain sets the discount factor, as in domain="pie(discount=0.9)"',
    ),
    Term(
        words="outside_option batna reservation reservation_value reservation_utility reserved_value "
        "disagreement_point disagreement_payoff threat_point",
        names=("reservation",),
        model="negotiation",
        advice='most domains set the utility of no deal, as in domain="pie(reservation=0.2)"; '
        "trade has the buyer's value and the seller's cost instead",
    ),
    Term(
        words="reserve reserve_price reservation_price minimum_bid min_bid",
        names=("reserve",),
        model="market",
        advice='a one-sided auction can have a reserve price, as in institution="english(reserve=50)", '
        'valuation="private-values"',
    ),
    Term(
        words="reserve_price reservation_price",
        names=("value", "cost"),
        model="negotiation",
        advice="the reservation prices are the buyer's value and the seller's cost, "
        'as in domain="trade(value=80, cost=20)"',
    ),
    Term(
        words="availability available uptime",
        names=("served_share",),
        model="servers",
        advice="the result served_share is the share of commands that were served within the limit",
    ),
    Term(
        words="unavailability downtime",
        names=("unanswered",),
        model="servers",
        advice="the result unanswered is the share of commands without an answer",
    ),
    Term(
        words="converged converge convergence",
        names=("agreement", "termination"),
        model="averaging",
        advice="the result agreement says whether the opinions met, and termination whether they came to rest",
    ),
)
_MIN_SIMILARITY = 0.8
_MIN_SIMILARITY_OF_VARIANTS = 0.6
_STEM_LENGTH = 6  # letters


def find_terms(word: str) -> list[Term]:
    """Return the meanings of a word from the literature. Capitals, hyphens and a plural make no difference.

    >>> find_terms("Outside options")[0].names
    ('reservation',)
    """
    singular = _normalise_name(word).removesuffix("s")
    return [term for term in _TERMS if singular in term.words.split()]


def find_similar_names(name: str, known: Iterable[str], cutoff: float = 0) -> list[str]:
    """Return the known names of which a name can be a misspelling, the most similar one first.

    A `cutoff` between 0 and 1 demands at least this similarity, as in `difflib`.

    >>> find_similar_names("coalitoin", ["coalition"]), find_similar_names("auction", ["coalition"])
    (['coalition'], [])
    """
    typed = _normalise_name(name)
    # a term is spelt correctly, so "converged" can mean "convergence", but not "covered"
    stem = typed[:_STEM_LENGTH] if find_terms(name) else ""

    ranked = []
    for candidate in {*known}:
        plain = _normalise_name(candidate)
        similarity = SequenceMatcher(None, plain, typed).ratio()
        is_variant = _are_variants(typed, plain) or _are_variants(typed, f"{plain}s")
        needed = _MIN_SIMILARITY_OF_VARIANTS if is_variant else _MIN_SIMILARITY
        if similarity >= max(needed, cutoff) and stem in plain:
            has_same_initial = candidate[:1] == name[:1]  # tells the class Market from the module market
            ranked.append((similarity, has_same_initial, candidate))
    return [candidate for _, _, candidate in sorted(ranked, reverse=True)]


def _are_variants(first: str, second: str) -> bool:
    """Return whether one name abbreviates the other, or they differ only in one letter or by a swap of two."""
    shorter, longer = sorted((first, second), key=len)
    if len(shorter) < len(longer):
        return f"_{shorter}" in f"_{longer}"
    differences = [pair for pair in zip(first, second, strict=True) if pair[0] != pair[1]]
    return len(differences) == 1 or (len(differences) == 2 and sorted(first) == sorted(second))


def _normalise_name(name: str) -> str:
    return re.sub("[- ]", "_", name.lower())
