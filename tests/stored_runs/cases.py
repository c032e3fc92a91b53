"""The runs that are stored: each model with its defaults and with traitors, and a spread over the catalogues."""

import warnings
from collections.abc import Iterator
from typing import Any, Literal, get_args, get_origin

import mesa
from accord import InputError, Society, bargain
from accord.analysis.reports.catalogue_entries import CORE_MODELS
from accord.core.catalogue import Catalogue
from accord.experiments.user_code.loading import load_model
from accord.models.catalogue import models

Settings = dict[str, Any]
Outcome = dict[str, Any]

SEED = 3
# A short run is fast, and gives the rounding errors of another machine no time to grow.
SHORT = {"max_steps": 101}
# These need a server, a person or an optional package.
_LEFT_OUT = {"language-model", "human", "negmas"}
_MAX_TEXT_LENGTH = 30  # a longer text is a sentence, whose wording may change


class Village(Society):
    """A model of a user, whose agents hear each other, bargain and spread a price."""

    def __init__(self, network="ring(n=8)", **settings):
        super().__init__(mesa.Agent, network=network, **settings)
        for agent in self.at:
            agent.price = self.random.uniform(40, 60)
        self.known = self.paid = 0.0
        self.datacollector = mesa.DataCollector({"known": "known", "paid": "paid"}, {"price": "price"})

    def step(self):
        for speaker, listener in self.meetings():
            listener.price = (listener.price + self.hear(listener, speaker, "price")) / 2
        buyer, seller = self.random.sample(self.at, 2)
        self.paid += bargain(buyer, seller, value=80, cost=20).price or 0
        ledger = self.spread(buyer.price, [buyer, seller], "averaging", prices=(0, 100))
        self.known = sum(ledger[agent] or 0 for agent in self.at)
        self.datacollector.collect(self)


def compute_outcome(model: str, settings: Settings) -> Outcome | None:
    """Return the results of a seeded run; None if accord refuses its settings."""
    try:
        model_class = load_model(Village if model == "society" else model)
        with warnings.catch_warnings(action="ignore"):
            row = model_class(**settings, rng=SEED).run().recorded().run
    except InputError:
        return None
    return {name: value for name, value in row.items() if not name.startswith("_")}


def drop_sentences(outcome: Outcome) -> Outcome:
    """Return the results whose change is a change of the run."""
    return {
        name: value
        for name, value in outcome.items()
        if not isinstance(value, str) or len(value) <= _MAX_TEXT_LENGTH
    }


def generate_runs() -> Iterator[tuple[str, Settings, Outcome]]:
    """Yield the model, the settings and the results of each run to store.

    An entry of a catalogue runs in the first model that accepts it, and a conduct also in each core model.
    """
    used: set[tuple[str, str]] = set()
    for model in dict.fromkeys([*CORE_MODELS, *models]):
        for entry, settings in _generate_settings(model):
            outcome = None if entry in used else compute_outcome(model, settings)
            if outcome is not None:
                used.add(entry)
                yield model, settings, outcome

    for conduct in ("honest", "stubborn", "misreport", "bluff"):
        settings = {"max_steps": 3, "traitors": 2, "conduct": conduct}
        outcome = compute_outcome("society", settings)
        assert outcome is not None
        yield "society", settings, outcome


def _generate_settings(model: str) -> Iterator[tuple[tuple[str, str], Settings]]:
    """Yield settings of a model, each with the kind and the name of the entry that it tries."""
    fields = models[model].Scenario.model_fields
    attacked = SHORT | {"traitors": 1} if "traitors" in fields else SHORT
    if "traitors" in fields:
        yield (model, "traitors"), attacked
    yield (model, "defaults"), {}

    for parameter, field in fields.items():
        catalogue = _find_catalogue(field)
        if catalogue is not None:
            is_core_conduct = parameter == "conduct" and model in CORE_MODELS
            kind = f"{model}.{parameter}" if is_core_conduct else f"{catalogue.noun} {id(catalogue)}"
            names = [name for name in catalogue if name not in _LEFT_OUT]
        else:
            kind = f"{model}.{parameter}"
            names = get_args(field.annotation) if get_origin(field.annotation) is Literal else ()
        needs = {"trader": "zero-intelligence"} if parameter == "institution" else {}  # some have no default
        for name in names:
            if name != field.default:
                yield (kind, name), attacked | {parameter: name} | needs


def _find_catalogue(field: Any) -> Catalogue[Any] | None:
    owners = (getattr(getattr(rule, "func", None), "__self__", None) for rule in field.metadata)
    return next((owner for owner in owners if isinstance(owner, Catalogue)), None)
