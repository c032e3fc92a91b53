"""What the name of a column says about its entries. A name that is not known here says nothing."""

import re
from collections.abc import Sequence
from typing import Final

from .header import is_measure, is_time, names_friends

__all__ = ["names_attribute", "names_list", "names_party", "names_quantity"]

_QUANTITIES: Final = re.compile(
    r"(?:second|minute|hour|day|week|month|year|time|call|message|email|visit|trip|flight|passenger|unit|point)s"
    r"|secs?|mins?|kg|kilos?|grams|tons|tonnes|lit(?:re|er)s|km|miles|met(?:re|er)s|[kmg]wh"
    r"|usd|eur|gbp|chf|dollars|euros|percent|pct"
    r"|quantity|qty|size|length|capacity|flow|freq|total|sum|rate|share|probability|intensity|sign|trust"
    r"|offer|bid|payoff|profit|payment|transfer|loan|debt|exposure|wage|income|revenue|sales|exports|imports|fee"
    r"|delay|latency|bandwidth|similarity|correlation|closeness|since|quarter|gewicht|anzahl|betrag|menge|preis"
)
_GROUPINGS: Final = re.compile(
    r"session|treatment|condition|experiment|trial|run|replicate|step|game|match|market|group|cohort|class|grade"
    r"|school|room|village|district|region|sector|industry|category|type|kind|layer|relation|gender|sex"
)
_PARTIES: Final = re.compile(
    r"(?:id|name|node|ego|person|subject|participant|respondent|player|agent|user|student|pupil|member|household"
    r"|partner|opponent|counterparty|caller|callee|sender|receiver|recipient|proposer|responder|buyer|seller"
    r"|lender|borrower|farmer|trader|broker|dealer|firm|company|bank|supplier|customer|client|worker|employer)s?"
)
_ID_ENDINGS: Final = ("id", "no", "nr", "number", "code", "name")


def names_quantity(name: str) -> bool:
    """Return whether a name stands for a weight, another measure or a time. Its last word decides.

    >>> [names_quantity(name) for name in ("Loan (USD)", "n_partners", "price_setter")]
    [True, True, False]
    """
    words = _split_words(name)
    is_count = len(words) > 1 and words[0] in ("n", "num", "number")
    last_word = words[-1]
    return is_count or is_time(last_word) or is_measure(last_word) or bool(_QUANTITIES.fullmatch(last_word))


def names_attribute(name: str) -> bool:
    """Return whether a name stands for a quantity or a grouping, and so not for an end of links.

    >>> [names_attribute(name) for name in ("Session ID", "round_number", "kg", "home_village")]
    [True, True, True, False]
    """
    subject = " ".join(_drop_id_ending(_split_words(name)))
    return names_quantity(name) or is_time(subject) or bool(_GROUPINGS.fullmatch(subject))


def names_party(name: str) -> bool:
    """Return whether a name stands for persons or firms.

    >>> [names_party(name) for name in ("partnerID", "main bank", "bank_size")]
    [True, True, False]
    """
    last_word = _drop_id_ending(_split_words(name))[-1]
    return not names_quantity(name) and (names_friends(name) or bool(_PARTIES.fullmatch(last_word)))


def names_list(header: Sequence[str]) -> bool:
    """Return whether a header names both parties and attributes, as lists of links do, and matrices do not.

    >>> names_list(["caller", "callee", "minutes"]), names_list(["firm", "bank", "household"])
    (True, False)
    """
    words = [name for name in header if len(name) > 1]  # w can be a node beside x, y and z
    return any(map(names_party, words)) and any(map(names_attribute, words))


def _split_words(name: str) -> list[str]:
    """Return the words of a name such as loanSize or loan_size, in lower case; one empty word if it has none."""
    spaced = re.sub(r"(?<=[a-z]{2})(?=[A-Z])", " ", name)
    return re.findall(r"[^\W\d_]+", spaced.lower()) or [""]


def _drop_id_ending(words: list[str]) -> list[str]:
    return words[:-1] if len(words) > 1 and words[-1] in _ID_ENDINGS else words
