"""Explaining: the texts of `accord list` and `accord show`. In Python, they are `accord.catalogue` and `accord.show`.

An *entry* is something that users choose by name, such as "w-msr". Each *kind* of entry, such as "rule" or "network",
has a *catalogue* that maps the names to the entries. `show` also explains users' classes and input files.

>>> import accord
>>> accord.show("w-msr")
w-msr (rule)
...
>>> "karate" in accord.catalogue("network")
True
"""

from collections.abc import Iterable, Iterator
from html import escape
from importlib.util import find_spec
from inspect import getdoc
from pathlib import Path
from textwrap import wrap
from typing import Any

from ...core.errors import InputError, quote_value
from ...core.hints import find_similar_names, find_terms
from ...core.name_search import summary
from ...core.printing import escape_unprintable_text
from ...core.shell import format_shell_command
from ...core.standard_attacks import SHORTHANDS, is_shorthand
from ...core.text_form import has_address_colon
from .catalogue_entries import (
    CORE_MODELS,
    KINDS,
    MODEL_SPECIFIC_KINDS,
    Matches,
    find_entries,
    is_kind,
    list_accepting_models,
    list_names,
    load_catalogue,
    parse_kind,
    suggest_names,
)
from .entry_texts import explain_entry, explain_own_class
lazy from ... import agents
lazy from ...core.permissions import is_existing_permitted_file
lazy from ...experiments.studies._run_counts import RUN_COUNTS
lazy from ...models.networks import network
lazy from ...models.networks.files import SUFFIXES
lazy from ...models.parties.tables import tables

__all__ = ["Text", "catalogue", "show"]

_AGENT_CLASSES = ("Negotiator", "Server", "Client", "General", "Traitor")


@escape_unprintable_text
class Text(str):
    """A text that consoles and notebooks show with its line breaks."""

    __slots__ = ()

    def __str__(self) -> str:
        return super().__str__()

    __repr__ = __str__

    def _repr_html_(self) -> str:
        return f"<pre>{escape(self)}</pre>"


def catalogue(kind: str | None = None) -> Text:
    """Return the names that users can choose: the models and all kinds, or one kind with a sentence for each name.

    Parameters
    ----------
    kind
        The kind of entries, such as "network" or "conduct". With "all", the text has the names of all entries.

    Raises
    ------
    InputError
        If there is no such kind. The message suggests known kinds.
    """
    if kind is None:
        lines = _list_models_and_kinds()
    elif kind == "all":
        lines = _list_all_names()
    elif not is_kind(kind) and _is_entry(kind):
        command = format_shell_command("accord", "show", kind)
        raise InputError(f"{kind} is an entry, not a kind", f"use {command}")
    else:
        lines = _summarise_entries(parse_kind(kind))
    return Text("\n".join(lines))


def show(name: str | type) -> Text:
    """Return the explanation of a model, a rule, a protocol or another entry, with its parameters and references.

    Parameters
    ----------
    name
        A name from a catalogue or from the literature, "kind:name", the path of a network, the class of a model, or the
        address of your own class, such as "mine.py:MyModel".

    Raises
    ------
    InputError
        If there is no such entry. The message suggests known names.
    """
    if not isinstance(name, str | type):
        raise InputError(
            f"{quote_value(name)} is not a name or a class", 'call accord.show("w-msr"), for example'
        )
    if isinstance(name, type) or _is_class_address(name):
        return Text("\n".join(explain_own_class(name)))
    return Text(_explain_name(name))


def _is_entry(name: str) -> bool:
    return any(name in load_catalogue(kind) for kind in KINDS)


def _list_models_and_kinds() -> Iterator[str]:
    """Yield the models, the kinds and the way to see more. The lines fit on a screen of 80 columns."""
    # an underscore stands for a space at which `wrap` must not break the line
    kinds = [f"{kind}_({len(load_catalogue(kind))})" for kind in KINDS]
    others = [name for name in load_catalogue("model") if name not in CORE_MODELS]
    sections = {
        "Core models": [*CORE_MODELS],
        "Other models": others,
        "Kinds of entries, with their numbers": kinds,
    }
    for title, names in sections.items():
        yield title
        lines = wrap(", ".join(names), 77, break_on_hyphens=False)
        yield from (f"  {line.replace('_', ' ')}" for line in lines)
        yield ""
    yield "See more"
    yield "  accord list KIND   the entries of one kind, as in: accord list studies"
    yield "  accord list all    the names of all entries"
    yield "  accord show NAME   one entry with its parameters, as in: accord show market"


def _list_all_names() -> Iterator[str]:
    """Yield a line for each kind, with the names of its entries."""
    width = max(map(len, KINDS))
    for kind in KINDS:
        yield f"{kind:<{width}}  {', '.join(list_names(kind))}"


def _summarise_entries(kind: str) -> Iterator[str]:
    """Yield each name of one kind with a sentence about it."""
    entries = load_catalogue(kind)
    width = max(map(len, entries), default=0)
    for name in list_names(kind):
        size = f"{_describe_study_size(name):>12}  " if kind == "study" else ""
        yield f"{name:<{width}}  {size}{summary(entries.modules, name)}"
        if kind in MODEL_SPECIFIC_KINDS:
            yield f"{'':<{width}}  models: {', '.join(list_accepting_models(kind, name))}"


def _describe_study_size(name: str) -> str:
    """Return words such as "6,000 runs". They are empty for a study that is not part of accord."""
    if name not in RUN_COUNTS:
        return ""
    runs_of_full_study, _ = RUN_COUNTS[name]
    return f"{runs_of_full_study:,} runs"


def _is_class_address(name: str) -> bool:
    """Return whether a name has the form "file.py:Class" or "module:Class", and not "kind:entry".

    >>> _is_class_address("mine.py:MyRule"), _is_class_address("rule:median")
    (True, False)
    """
    prefix, _, class_name = name.rpartition(":")
    if "." in prefix:  # "mine.py:MyRule" or "package.module:MyRule"
        return True
    if is_kind(prefix) or prefix == "parties":  # "rule:median" or "parties:people.csv"
        return False
    if prefix == "__main__":  # `find_spec` raises an error for the running script
        return False
    # "mine:MyRule" is an address only if Python can find the module `mine`
    return prefix.isidentifier() and class_name[:1].isupper() and find_spec(prefix) is not None


def _explain_name(name: str) -> str:
    """Explain a base class of agents, a file, a kind or an entry. Each case imports only what it needs."""
    prefix, _, entry = name.partition(":")
    if name in _AGENT_CLASSES:  # a search for "Negotiator" would find the model `negotiation`
        return f"accord.{name} (base class of your own agents)\n\n{getdoc(getattr(agents, name))}"
    if name.startswith("parties:"):  # a table of parties, as in "parties:people.csv"
        return str(tables.choose(entry).summary)
    if _is_network_file(name):
        return _summarise_network(name)
    if has_address_colon(name):
        return _explain_name_of_kind(parse_kind(prefix), entry)
    return _explain_name_of_any_kind(name)


def _explain_name_of_kind(kind: str, name: str) -> str:
    """Explain an entry of one catalogue, or a file that this catalogue reads."""
    if is_shorthand(kind, name):
        return _explain_shorthand(kind)
    entries = load_catalogue(kind)
    is_file = bool(Path(name).suffix) or (name not in entries and is_existing_permitted_file(name))
    if is_file:  # as in "domain:issues.csv"
        file_entry: Any = entries.choose(name)
        if hasattr(file_entry, "summary"):
            return str(file_entry.summary)
        return str(file_entry.build().summary)  # this entry reads its file only when it is built

    matches = find_entries([kind], name)
    if matches.entries:
        return _explain_matches(matches)
    raise InputError(
        f"unknown {kind} {quote_value(name)}; {_format_hint([kind], name)}accord list {kind} shows all names"
    )


def _explain_name_of_any_kind(name: str) -> str:
    """Explain a kind, or else the matching entries of all catalogues, or else a file."""
    if is_kind(name):
        return _explain_kind(name)

    matches = find_entries(KINDS, name)
    for factor, word in SHORTHANDS.items():
        if find_similar_names(name, [word], cutoff=0.9):
            related = f"\n\nRelated entries\n{_explain_matches(matches)}" if matches.entries else ""
            return _explain_shorthand(factor) + related
    if matches.entries:
        # A term from the literature, such as "BATNA", can match an entry that merely mentions it. So first say how
        # the models express the term itself.
        terms = find_terms(name) if matches.is_from_literature else []
        notes = [f"In the model {term.model}, {term.advice}." for term in terms]
        return "\n\n".join([*notes, _explain_matches(matches)])
    if is_existing_permitted_file(name):
        return _summarise_file_as_network(name)
    raise InputError(
        f"unknown name {quote_value(name)}; {_format_hint(KINDS, name)}accord list all shows all names"
    )


def _explain_shorthand(factor: str) -> str:
    """List the levels for which the shorthand of a factor stands in each model."""
    models_by_levels: dict[tuple[str, ...], list[str]] = {}
    for name, model in load_catalogue("model").items():
        if levels := model.Scenario._get_standard_levels(factor):
            models_by_levels.setdefault(levels, []).append(name)

    word = SHORTHANDS[factor]
    lines = [f"{word} (several {factor}s)", "", f'In a sweep, {factor}="{word}" stands for:']
    for levels, names in models_by_levels.items():
        lines += [f"  {', '.join(levels)}", f"    models: {', '.join(names)}"]
    return "\n".join(lines)


def _format_hint(kinds: Iterable[str], name: str) -> str:
    """Return the clauses that lead from an unknown name to known ones; empty if none is likely."""
    if terms := find_terms(name):
        return "".join(f"in the model {term.model}, {term.advice}; " for term in terms)

    similar = suggest_names(kinds, name)
    if len(similar) > 1:
        return f"the closest names are {', '.join(similar)}; "
    return f"the closest name is {similar[0]}; " if similar else ""


def _explain_matches(matches: Matches) -> str:
    """Explain the entries in full. If a name from the literature fits several entries, give each only one line."""
    if matches.is_from_literature and len(matches.entries) > 1:
        summaries = {
            f"{kind}:{name}": summary(load_catalogue(kind).modules, name) for kind, name in matches.entries
        }
        width = max(map(len, summaries))
        return "\n".join(f"{full_name:<{width}}  {sentence}" for full_name, sentence in summaries.items())
    return "\n\n".join("\n".join(explain_entry(kind, name)) for kind, name in matches.entries)


def _explain_kind(word: str) -> str:
    """List the entries of a kind, and explain any entries with the same name.

    For example, "exchange" is both a kind and a model. A model comes before the list, and other entries after it.
    """
    namesakes = ["\n".join(explain_entry(kind, word)) for kind in KINDS if word in load_catalogue(kind)]
    listing = "\n".join(_summarise_entries(parse_kind(word)))
    if namesakes:
        listing = f"{parse_kind(word)} (kind of entries)\n\n{listing}"

    if word in load_catalogue("model"):
        return "\n\n".join([*namesakes, listing])
    return "\n\n".join([listing, *namesakes])


def _is_network_file(name: str) -> bool:
    """Return whether a name stands for the file of a network, as "links.csv" and "file(path=links.csv)" do."""
    if name.startswith("file("):
        return True
    if is_kind(name.partition(":")[0]):  # "domain:issues.csv" is left to the catalogue that it names
        return False

    suffix = Path(name).suffix.lower()
    if not suffix:  # a plain name, such as "median", does not need the import below
        return False
    return suffix in SUFFIXES


def _summarise_network(name: str) -> str:
    return network(name, connected="any").summary


def _summarise_file_as_network(name: str) -> str:
    """Return what a file with an unusual name contains. It can be a network in any format that accord recognises."""
    try:
        return _summarise_network(name)
    except InputError as error:
        raise error.add_fix(
            f"if the file has another content than a network, name its kind, as in domain:{name}"
        ) from None
