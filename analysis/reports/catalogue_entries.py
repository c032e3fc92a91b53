"""The search for models, rules, networks and everything else that users choose by name.

Such a thing, like "w-msr", is an *entry*. Each *kind* of entry, such as "rule" or "network", has a *catalogue* that
maps the names to the entries. A search also knows names from the literature: "degroot" finds the rule "linear".

The catalogues are imported only when they are needed. Help and tab completion are therefore fast.
"""

from collections.abc import Iterable, Iterator
from importlib import import_module
from typing import Any, NamedTuple

from ...core.errors import UnknownNameError
from ...core.hints import find_similar_names
from ...core.name_search import also_known_as, listed_words, named_like
lazy from ...core.catalogue import Catalogue

__all__ = [
    "CORE_MODELS",
    "KINDS",
    "MODEL_SPECIFIC_KINDS",
    "Matches",
    "find_entries",
    "is_kind",
    "list_accepting_models",
    "list_names",
    "load_catalogue",
    "parse_kind",
    "suggest_names",
]

KINDS = {
    "study": "accord.experiments.studies:studies",
    "model": "accord.models.catalogue:models",
    "network": "accord.models.networks.topologies:topologies",
    "weights": "accord.models.networks.schemes:schemes",
    "mechanism": "accord.agents.mechanisms:mechanisms",
    "rule": "accord.agents.opinions.rules:rules",
    "protocol": "accord.agents.messages.protocols:protocols",
    "conduct": "accord.agents.conducts:conducts",
    "placement": "accord.models.placements:placements",
    "channel": "accord.models.messages.channels:channels",
    "scheduler": "accord.models.messages.schedulers:schedulers",
    "opening": "accord.models.openings:openings",
    "domain": "accord.models.bargaining.domains:domains",
    "valuation": "accord.models.market.valuations:valuations",
    "institution": "accord.models.market.institutions:institutions",
    "trader": "accord.agents.market.traders:traders",
    "reputation": "accord.agents.reputation.rules:reputations",
    "case": "accord.models.dispatch.cases:cases",
    "exchange": "accord.agents.exchange.exchanges:exchanges",
    "endowment": "accord.models.exchange.endowments:endowments",
    "procedure": "accord.models.bargaining.procedures:procedures",
    "matching": "accord.models.matching.matchings:matchings",
    "tactic": "accord.agents.bargaining.tactics:tactics",
    "acceptance": "accord.agents.bargaining.acceptances:acceptances",
    "opponent": "accord.agents.bargaining.opponents:opponents",
    "preference": "accord.agents.bargaining.preferences:preferences",
    "lock": "accord.agents.locks:locks",
    "recovery": "accord.agents.deadlock:recoveries",
    "algorithm": "accord.agents.optimisation.algorithms:algorithms",
    "loss": "accord.agents.optimisation.losses:losses",
    "data": "accord.models.optimisation.data_sets:data_sets",
    "behaviour": "accord.agents.swarm.behaviours:behaviours",
    "controller": "accord.agents.regulation.controllers:controllers",
    "measure": "accord.analysis.measures:measures",
    "figure": "accord.analysis.figures:figures",
    "view": "accord.analysis.browser.views:views",
}
"""For each kind of entry, the module and the name of its catalogue."""


# users can name a kind directly ("network") or by its catalogue ("topologies"); a final s is ignored
_KIND_BY_WORD = {
    word.removesuffix("s"): kind
    for kind, address in KINDS.items()
    for word in (kind, address.partition(":")[2])
}

CORE_MODELS = "price-ledger", "negotiation", "market", "averaging", "generals", "servers"
"""The models with which a new user should start."""

MODEL_SPECIFIC_KINDS = "conduct", "protocol"
"""The kinds whose entries fit only some models."""


class Matches(NamedTuple):
    """The entries that a search has found."""

    entries: list[tuple[str, str]]
    """The kind and the name of each entry."""
    is_from_literature: bool
    """Whether no entry has such a name itself, so that the search used the names from the literature."""


def load_catalogue(kind: str) -> Catalogue[Any]:
    """Return the catalogue of the given kind, which is one of `KINDS`."""
    if kind not in KINDS:
        raise UnknownNameError("kind", kind, KINDS)
    module, _, name = KINDS[kind].partition(":")
    found: Catalogue[Any] = getattr(import_module(module), name)
    return found


def list_names(kind: str) -> list[str]:
    """Return the names of the entries of a kind. The core models come before the others."""
    names = list(load_catalogue(kind))
    if kind != "model":
        return names
    others = [name for name in names if name not in CORE_MODELS]
    return [*CORE_MODELS, *others]


def is_kind(text: str) -> bool:
    """Return whether a text names a kind. Plurals and capital letters are accepted.

    The name of the kind's catalogue also counts, such as "topologies" for "network". Only a final "s" is optional.

    >>> is_kind("Conducts"), is_kind("topology"), is_kind("median")
    (True, False, False)
    """
    return _normalise_kind(text) in _KIND_BY_WORD


def parse_kind(text: str) -> str:
    """Return the kind that a text names. Plurals and capital letters are accepted.

    >>> parse_kind("Conducts"), parse_kind("topologies")
    ('conduct', 'network')
    """
    if not is_kind(text):
        raise UnknownNameError("kind", text, KINDS)
    return _KIND_BY_WORD[_normalise_kind(text)]


def _normalise_kind(text: str) -> str:
    return text.strip().lower().removesuffix("s")


def list_accepting_models(kind: str, name: str) -> Iterator[str]:
    """Yield the models whose parameter `kind` accepts the entry `name`."""
    for model_name, model in load_catalogue("model").items():
        if kind in model.Scenario.model_fields and name in model.Scenario.choices(kind):
            yield model_name


def find_entries(kinds: Iterable[str], text: str) -> Matches:
    """Return the entries with exactly this name, or else with a similar one, or else with this name in the literature.

    >>> find_entries(["rule", "network"], "Median")
    Matches(entries=[('rule', 'median')], is_from_literature=False)
    >>> find_entries(["rule", "network"], "degroot")
    Matches(entries=[('rule', 'linear')], is_from_literature=True)
    """
    catalogues = {kind: load_catalogue(kind) for kind in kinds}
    # a catalogue also accepts aliases, which `listed_name` turns into the entry's own name
    exact = [(kind, catalogues[kind].listed_name(text)) for kind in catalogues if text in catalogues[kind]]
    if exact:
        return Matches(exact, is_from_literature=False)

    similar = [(kind, name) for kind in catalogues for name in named_like(catalogues[kind].modules, text)]
    if similar:
        return Matches(similar, is_from_literature=False)

    # the docstring of each entry's module lists its names in the literature
    from_literature = [
        (kind, name) for kind in catalogues for name in also_known_as(catalogues[kind].modules, text)
    ]
    return Matches(from_literature, is_from_literature=True)


def suggest_names(kinds: Iterable[str], text: str) -> list[str]:
    """Return up to three names of which a text can be a misspelling. At most one comes from the literature.

    >>> suggest_names(["rule"], "medain")[0]
    'median'
    """
    names: set[str] = set()
    literature_names: set[str] = set()
    for kind in kinds:
        catalogue = load_catalogue(kind)
        names.update(catalogue, catalogue.shorthands)
        if kind == "network":  # the aliases of networks include common terms, such as "small-world"
            names.update(catalogue.synonyms)
        literature_names.update(listed_words(catalogue.modules))

    from_literature = find_similar_names(text, literature_names, cutoff=0.8)[:1]
    return find_similar_names(text, [*names, *from_literature])[:3]
