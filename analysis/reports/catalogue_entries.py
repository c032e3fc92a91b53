"""Functions that find and explain the entries of all catalogues. Users choose these entries by name.

The catalogues are imported only when they are needed. Help and tab completion are therefore fast.

An *entry* is something that users choose by name, such as "w-msr". Each *kind* of entry, such as "rule" or "network",
has a *catalogue* that maps the names to the entries. A search also knows names from the literature: "degroot" finds the
rule "linear".
"""

import re
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from importlib import import_module
from inspect import cleandoc
from textwrap import wrap
from typing import TYPE_CHECKING, Any, NamedTuple

from ...core.errors import UnknownNameError
from ...core.name_search import also_known_as, listed_words, named_like

if TYPE_CHECKING:
    from ...core.catalogue import Catalogue
    from ...models.agreement import AgreementModel
    from ...models.mesa_model import MesaModel

__all__ = [
    "CORE_MODELS",
    "KINDS",
    "PARTIAL",
    "Matches",
    "explain_entry",
    "explain_own_class",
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

PARTIAL = "conduct", "protocol"
"""The kinds whose entries fit only some models."""


class Matches(NamedTuple):
    """The entries that a search has found."""

    entries: list[tuple[str, str]]
    """The kind and the name of each entry."""
    is_from_literature: bool
    """Whether no entry has such a name itself, so that the search used the names from the literature."""


def load_catalogue(kind: str) -> "Catalogue[Any]":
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
    exact = [(kind, entries.listed_name(text)) for kind, entries in catalogues.items() if text in entries]
    if exact:
        return Matches(exact, is_from_literature=False)

    similar = [(kind, name) for kind in catalogues for name in named_like(catalogues[kind].modules, text)]
    if similar:
        return Matches(similar, is_from_literature=False)

    synonyms = [(kind, name) for kind in catalogues for name in also_known_as(catalogues[kind].modules, text)]
    return Matches(synonyms, is_from_literature=True)


def suggest_names(kinds: Iterable[str], text: str) -> list[str]:
    """Return the three names that are most similar to a text. At most one comes from the literature.

    >>> suggest_names(["rule"], "medain")[0]
    'median'
    """
    names: set[str] = set()
    literature_names: set[str] = set()
    for kind in kinds:
        entries = load_catalogue(kind)
        names.update(entries)
        if kind == "network":
            names.update(entries.synonyms)
        literature_names.update(listed_words(entries.modules))

    suggestions = get_close_matches(text.lower(), sorted(literature_names), n=1, cutoff=0.75)
    suggestions += get_close_matches(text.lower(), sorted(names), n=3, cutoff=0)
    return list(dict.fromkeys(suggestions))[:3]


def explain_entry(kind: str, name: str) -> Iterator[str]:
    """Yield the lines that explain an entry: its docstring, its parameters and its properties."""
    entry = load_catalogue(kind)[name]
    yield f"{name} ({kind})"
    yield ""
    yield _read_description(kind, name)

    if kind == "study":
        yield from _list_study_fields(entry)
        return
    if kind == "measure":
        yield from _list_measure_inputs(entry)
        return

    if kind in PARTIAL:
        yield ""
        yield f"Models: {', '.join(list_accepting_models(kind, name))}"
    yield from _list_parameters(entry)
    yield from _list_properties(entry)
    if kind == "model":
        yield from _list_columns(entry)


def explain_own_class(name: str | type) -> Iterator[str]:
    """Yield the lines that explain a class of the user, such as "mine.py:MyRule" or "mine.py:MyModel"."""
    from ...experiments.user_code.loading import imported, load_model
    from ...models.mesa_model import MesaModel, adapted

    given = imported(name) if isinstance(name, str) else name
    is_model = adapted(given) is not None  # true for accord's models and for plain Mesa models
    entry: Any = load_model(given) if is_model else given
    if not is_model and isinstance(name, str):
        _remember_as_trusted(name, given)

    yield name if isinstance(name, str) else name.__name__
    yield ""
    yield cleandoc(given.__doc__ or "").partition("\n\nParameters\n")[0]
    yield from _list_parameters(entry)
    if isinstance(entry, type) and issubclass(entry, MesaModel):
        yield from _list_reporters(entry)
    elif is_model:
        yield from _list_columns(entry)


def _remember_as_trusted(address: str, user_class: object) -> None:
    """Import a class as a sweep would. accord then remembers that the user trusts this code."""
    from ...experiments.user_code.own_parts import (
        import_classes_and_rename_levels,
        import_named_negmas_negotiators,
        is_guest,
    )

    imported_name = import_classes_and_rename_levels(address)
    if is_guest(user_class):  # a negotiator from the library NegMAS
        import_named_negmas_negotiators("tactic.agent", [imported_name])


def _read_description(kind: str, name: str) -> str:
    """Return the docstring of an entry's file, without the markup of bold text and of code."""
    entries = load_catalogue(kind)
    text = (entries.file(name).__doc__ or "").strip()
    if kind == "measure":  # the file has only a summary, and the function describes the table
        measure = entries[name]
        text += f"\n\n{cleandoc(measure.__doc__ or '')}"
        # built-in measures share two columns, which are explained here unless the docstring does so
        if measure.__module__.startswith("accord.") and "`failed`" not in text:
            text += (
                "\n\nThe column `runs` is the number of finished runs, and `failed` the number of all others."
            )

    text = re.sub(r"\*\*([^*\n]+\.)\*\*", r"\1", text)
    return re.sub(r"``([^`]+)``", r"\1", text)


def _list_study_fields(study: Any) -> Iterator[str]:
    """Yield the fields of a study as a table with two columns."""
    yield ""
    for field, value in _collect_study_fields(study).items():
        first, *others = _format_study_field(value)
        yield f"{field:<11} {first}"
        yield from (f"{'':<11} {line}" for line in others)


def _collect_study_fields(study: Any) -> dict[str, Any]:
    """Return the fields of a study (a predefined sweep) that are known before it runs."""
    fields = dict(study)
    del fields["answer"], fields["preview"]

    # `small` has the factors and the replicates that differ in the quick version of the study
    small = {**study.small.factors, "replicates": study.small.replicates or study.replicates}
    has_small_version = study.small.factors or study.small.replicates
    fields["small"] = small if has_small_version else None

    if study.design == "paired":
        fields |= _shorten_paired_design(study.factors, small)
    return fields


def _shorten_paired_design(factors: dict[str, Any], small: dict[str, Any]) -> dict[str, Any]:
    """Return shorter fields for a study that zips its lists of levels. They show each level once.

    >>> _shorten_paired_design({"a": [1, 1, 2], "b": [3, 4, 4]}, small={})
    {'factors': {'a': ['1', '2'], 'b': ['3', '4']}, 'design': '3 chosen combinations of these levels'}
    """
    varied = {factor: levels for factor, levels in factors.items() if isinstance(levels, list)}
    distinct = {factor: list(dict.fromkeys(map(str, levels))) for factor, levels in varied.items()}
    points = max(map(len, varied.values()), default=1)
    fields: dict[str, Any] = {
        "factors": factors | distinct,
        "design": f"{points} chosen combinations of these levels",
    }

    if varied and all(factor in small for factor in varied):
        any_factor = min(varied)  # all lists have the same length
        fields["small"] = {"replicates": small["replicates"], "points": len(small[any_factor])}
    return fields


def _format_study_field(value: Any) -> list[str]:
    """Return a field of a study as lines, with one line for each factor."""
    if isinstance(value, dict) and value:
        return [f"{factor} = {', '.join(_format_study_field(levels))}" for factor, levels in value.items()]
    if isinstance(value, list | tuple | range):
        return [", ".join(map(str, value)) or "none"]
    return ["none" if value is None else str(value)]


def _list_measure_inputs(measure: Any) -> Iterator[str]:
    """Yield the lines that name the frames and columns that a measure reads."""
    columns = {"runs": measure.needs, "steps": measure.needs_steps, "parties": measure.needs_parties}
    frames = ["runs", measure.beside] if measure.beside else ["runs"]  # `beside` names a second frame
    inputs = []
    for frame in frames:
        if columns.get(frame):
            inputs.append(f"{', '.join(columns[frame])} of the frame {frame}")
        else:
            inputs.append(f"the frame {frame}")
    yield ""
    yield f"Input columns: {'; '.join(inputs)}"


def _list_properties(entry: Any) -> Iterator[str]:
    """Yield the lines that list what a model checks in each run, such as agreement."""
    properties = getattr(entry, "properties", ())
    if properties:
        yield ""
        yield "Properties that the verdict judges"
    for judged in properties:
        yield f"  {judged.name} ({judged.kind.value}): {judged.meaning}"


def _list_reporters(model: "type[MesaModel]") -> Iterator[str]:
    """Yield the lines that list the reporters of a Mesa model. They are known only after a model was created."""
    try:
        collector = getattr(model(rng=0).mesa_model, "datacollector", None)
    except Exception as error:  # the constructor is code of the user
        yield ""
        yield f"The reporters are not known, because the model has no default settings: {error}"
        return

    sections = [
        ("Model reporters (columns of the frames runs and steps)", getattr(collector, "model_reporters", ())),
        ("Agent reporters (columns of the frame parties)", getattr(collector, "agent_reporters", ())),
    ]
    for agent_class, reporters in getattr(collector, "agenttype_reporters", {}).items():
        sections.append((f"Reporters of {agent_class.__name__} (columns of the frame parties)", reporters))

    for title, names in sections:
        if names:
            yield ""
            yield title
            yield from (f"  {name}" for name in names)


def _list_parameters(entry: Any) -> Iterator[str]:
    """Yield the lines that list the parameters of an entry."""
    from ...core.fields import explained  # imports pydantic, which tab completion does not need

    # a model declares its parameters in its class `Scenario`; other entries declare them directly
    scenario_class: Any = getattr(entry, "Scenario", None)
    fields = getattr(scenario_class or entry, "model_fields", {})
    if fields:
        yield ""
        yield "Parameters"

    for field, type_and_default, meaning in explained(fields):
        yield f"  {field}: {type_and_default}"
        yield f"      {meaning}"
        choices = scenario_class.choices(field) if hasattr(scenario_class, "choices") else ()
        if choices:
            listed = f"one of {', '.join(choices)}"
            yield from (f"      {line}" for line in wrap(listed, 100, break_on_hyphens=False))


def _list_columns(model: type["AgreementModel"]) -> Iterator[str]:
    """Yield the lines that list a model's columns with their units. Skip those that `_list_properties` lists."""
    # this module imports pandas and pyarrow, which other entries do not need
    from ...experiments.frames.columns import listed

    property_names = {judged.name for judged in model.properties}
    for frame, columns in listed(model).items():
        yield ""
        yield f"Columns of the frame {frame} (texts and plain numbers have no unit)"
        for name, column in columns.items():
            if name not in property_names:
                unit = "" if column.unit == "1" else f" ({column.unit})"
                yield f"  {name}{unit}: {column.meaning}"
