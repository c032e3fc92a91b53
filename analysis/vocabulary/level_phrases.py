"""A level within a sentence about results, such as "with 9 traitors" or "on the torus"."""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

import pandas as pd

from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names, number, share
from .clauses import name_part
from .factor_labels import find_level_label
from .factors import list_catalogue_names, name_factor
from .levels import name_levels_in_words
from .plain_values import add_article
from .title import Title

__all__ = ["write_level_phrase", "write_setting_phrase"]

_SHAPES = ("balanced-tree", "gnm", "grid", "hypercube", "path", "ring", "star", "torus", "wheel")
# by factor, or by factor and level
_TEMPLATES = {
    "conduct": ("under", "the attack “{Name}”"),
    "conduct=honest": ("with", "traitors that act honestly"),
    "institution": ("in", "the {name}"),
    "institution=posted-prices": ("with", "{name}"),
    "mechanism": ("with", "{name}"),
    **{f"mechanism={name}": ("with", "a {name}") for name in ("quorum", "signed-median", "signed-quorum")},
    "network": ("on", "the {name} network"),
    **{f"network={name}": ("on", "the {name}") for name in _SHAPES},
    **{f"placement={name}": ("with", f"{name} placement") for name in ("highest-degree", "local", "random")},
    **{f"placement={name}": ("with", f"placement among the {name}s") for name in ("buyer", "seller")},
    **{f"placement={name}": ("with", f"placement on the {name} nodes") for name in ("first", "last")},
    "placement=cut": ("with", "placement on a cut"),
    "placement=witnesses": ("with", "placement among the witnesses"),
    "placement=worst": ("with", "the worst placement"),
    "procedure": ("with", "{name}"),
    "protocol": ("with", "{name}"),
    "rule": ("with", "the {name} rule"),
    "tactic": ("with", "the {name} tactic"),
    "trader": ("with", "the {name} strategy"),
}


class _Phrase(NamedTuple):
    """A level with its preposition, such as "with" and "9 traitors"."""

    preposition: str
    rest: str

    def __str__(self) -> str:
        return f"{self.preposition} {self.rest}"


def write_setting_phrase(result: Result, levels: Mapping[Any, Any], *, has_parameters: bool = False) -> str:
    """Return the levels of several factors, such as "with 9 traitors and a quorum on the torus".

    Unless it `has_parameters`, a part has them only if another level has the same name.
    """
    ordered = sorted(levels, key=lambda factor: factor not in ("traitors", SHARE))
    phrases = [
        _build_phrase(result, factor, levels[factor], has_parameters=has_parameters) for factor in ordered
    ]
    things = [phrase.rest for phrase in phrases if phrase.preposition == "with"]
    joined = [f"with {join_names(things)}"] if things else []
    absent = [str(phrase) for phrase in phrases if phrase.preposition == "without"]
    places = [str(phrase) for phrase in phrases if phrase.preposition not in ("with", "without")]
    return " ".join(filter(None, [" and ".join([*joined, *absent]), *places]))


def write_level_phrase(result: Result, factor: str, level: object) -> str:
    """Return a level with its preposition. It has parameters only if another level has the same name.

    >>> from accord import sweep
    >>> result = sweep("price-ledger", network=["torus", "petersen"], traitors=[0, 1])
    >>> [write_level_phrase(result, *setting) for setting in [("network", "torus"), ("traitors", 0), ("traitors", 1)]]
    ['on the torus', 'without traitors', 'with 1 traitor']
    """
    return str(_build_phrase(result, factor, level))


def _build_phrase(result: Result, factor: str, level: object, *, has_parameters: bool = False) -> _Phrase:
    title = name_factor(result.runs, factor)
    labels = name_levels_in_words(result, factor)
    words = find_level_label(level, labels)
    name, _, _ = str(level).partition("(")
    template = _TEMPLATES.get(f"{factor}={name}") or _TEMPLATES.get(factor)
    is_built_in = name in list_catalogue_names(result.runs, factor) and name not in ("file", "given")
    if template and is_built_in and not result._levels.get_names(factor) and " + " not in words:
        short, bracket, parameters = words.partition(" (")
        has_namesake = sum(label.partition(" (")[0] == short for label in labels.values()) > 1
        preposition, rest = template
        rest = rest.format(name=name_part(name), Name=short)
        return _Phrase(preposition, rest + bracket + parameters if has_namesake or has_parameters else rest)
    if factor == "network":
        return _Phrase("on", f"the network “{words}”")
    if factor in ("traitors", SHARE):
        amount = pd.to_numeric(str(level), errors="coerce")
        if pd.isna(amount) or factor == "traitors":
            words = "0" if pd.isna(amount) else number(amount)
            noun = title.phrase.removeprefix("number of ") if factor == "traitors" else "traitors"
            return _build_number_phrase(Title(f"Number of {noun}"), words)
        return _Phrase("with", f"{share(amount)} traitors") if amount else _Phrase("without", "traitors")
    if result._levels.get_names(factor):
        return _Phrase("with", f"the {title.phrase} “{words}”")
    if re.fullmatch(r"-?[\d.]+(e[+-]\d+)?", words):
        return _build_number_phrase(title, words)
    return _build_word_phrase(title, words)


def _build_word_phrase(title: Title, words: str) -> _Phrase:
    if words in ("Yes", "No") and not title.is_own:
        return _Phrase("with" if words == "Yes" else "without", title.phrase)
    if words in ("None", "none"):
        return _Phrase("with", f"no {title.phrase}")
    if words == "Unlimited":
        return _Phrase("with", f"an unlimited {title.phrase}")
    if words == "Default":
        return _Phrase("with", f"the default {title.phrase}")
    return _Phrase("with", f"the {title.phrase} “{words}”")


def _build_number_phrase(title: Title, words: str) -> _Phrase:
    if title.is_own or len(title.words) == 1:
        return _Phrase("with", f"{title.words} = {words}")

    counted = title.phrase.removeprefix("number of ")
    if counted != title.phrase or re.fullmatch(r"[a-z]+[^su]s", counted):
        if words == "0":
            return _Phrase("without", counted)
        singular = re.sub(r"(?<=[^s])s\b", "", counted.replace("ies", "ys"), count=1)
        return _Phrase("with", f"{words} {singular if words == '1' else counted}")
    if " that " in title.words:
        return _Phrase("if", f"the {title.phrase} is {words}")
    if re.fullmatch(r"[a-z]+ [a-z]+[^su]s", title.phrase):  # "max steps" takes no article
        return _Phrase("with", f"{title.phrase} = {words}")
    unit = f" {title.unit}" if title.unit.isalpha() and words != "1" else ""
    return _Phrase("with", f"{add_article(title.phrase)} of {words}{unit}")
