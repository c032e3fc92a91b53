"""Every entry that a model offers works, or is refused before the run with advice that works."""

import re
from collections.abc import Iterator
from typing import Any

import numpy as np
import pytest
from accord.core.errors import InputError, SettingWarning
from accord.core.fields import list_entry_names
from accord.core.text_form import text_to_value
from accord.models import models
from accord.models.networks.topologies import topologies

pytestmark = pytest.mark.filterwarnings(
    "ignore::accord.core.errors.NoEffectWarning",
    "ignore:.*the negotiators closed no deal",
)

NEED_INPUT = {"among", "attribute", "file", "given", "language-model", "person"}
# the parameter that counts the parties to which an entry applies
COUNTS = {
    "conduct": "traitors",
    "placement": "traitors",
    "client_conduct": "liars",
    "server_conduct": "faulty_servers",
}
# settings in which an entry works, if its refusal describes them only in words
WORKS_WITH: dict[tuple[str, str], dict[str, Any]] = {
    ("weights", "constant"): {"weights": "constant(alpha=0.04)"},
    ("domain", "pie"): {"network": "complete(n=2)"},
    ("domain", "items"): {"network": "complete(n=2)"},
    ("procedure", "deferred-acceptance"): {"domain": "trade", "roles": "{0: buyer, '*': seller}"},
    ("domain", "trade"): {"network": "complete(n=2)"},
}

CALL = r"[a-z][\w-]*(?:\([^()]*\))?"
FIELDS = [
    (name, field)
    for name, model in models.items()
    for field in model.Scenario.model_fields
    if field not in ("network", "parties") and model.Scenario.choices(field)
]


def refusal(name: str, setting: dict[str, Any]) -> str:
    """Return the refusal of a setting; empty if a run makes its first steps. An error during the run is raised."""
    try:
        model = models[name](**{"max_steps": 2, **setting}, rng=1)
    except InputError as error:
        return str(error)
    model.run().recorded()
    return ""


def advice(name: str, message: str) -> Iterator[dict[str, Any]]:
    """Yield the changes that a refusal recommends: texts such as rule=voter, and names of entries."""
    scenario = models[name].Scenario
    text = message.partition("; ")[2]
    setting = rf"(?<![(\w])(\w+)='?({CALL}|[\d.]+)'?"
    for field, value in re.findall(setting, text):
        if field in scenario.model_fields and "..." not in value:
            yield {field: text_to_value(value)}
    # the message names the parameter to which a list of entries belongs, and names it last if there are several
    named = [
        each for each in re.findall(r"(\w+)=", message.partition("; ")[0]) if each in scenario.model_fields
    ]
    for word in re.findall(CALL, re.sub(setting, "", text)):
        entry = word.partition("(")[0]
        owners = [field for field in named if entry in list_entry_names(scenario.model_fields[field])]
        if owners and entry not in NEED_INPUT:
            yield {owners[-1]: word}


def with_entry(name: str, field: str, entry: str) -> dict[str, Any]:
    count = COUNTS.get(field)
    if count not in models[name].Scenario.model_fields:
        return {field: entry}
    return {field: entry, count: 1, **({"clients": 3} if count == "liars" else {})}


def remedies(name: str, setting: dict[str, Any], patience: int = 2) -> Iterator[dict[str, Any]]:
    """Yield the settings that work and to which the advice leads. Each piece of advice must lead to one."""
    if not (message := refusal(name, setting)):
        yield setting
        return
    for change in advice(name, message) if patience else ():
        found = [*remedies(name, setting | change, patience - 1)]
        assert found or patience == 1, f"{change} does not work after: {message}"
        yield from found


@pytest.mark.parametrize(("name", "field"), FIELDS)
def test_an_offered_entry_works_in_some_setting(name: str, field: str) -> None:
    for entry in sorted({*models[name].Scenario.choices(field)} - NEED_INPUT):
        setting = with_entry(name, field, entry)
        if entry == "link-delay":  # the default networks have no weights
            with pytest.warns(SettingWarning, match="the network has no weights"):
                found = [*remedies(name, setting)]
        else:
            found = [*remedies(name, setting)]
        if (field, entry) in WORKS_WITH:
            found += remedies(name, setting | WORKS_WITH[field, entry], patience=0)
        works = any(each[field].partition("(")[0] == entry for each in found)
        assert works, refusal(name, setting)


@pytest.mark.parametrize(("name", "field"), FIELDS)
def test_the_refusal_of_another_entry_recommends_only_offered_ones(name: str, field: str) -> None:
    scenario = models[name].Scenario
    offered = {*scenario.choices(field)}
    for entry in sorted({*list_entry_names(scenario.model_fields[field])} - offered - NEED_INPUT):
        message = refusal(name, with_entry(name, field, entry))
        assert {each[field] for each in advice(name, message) if field in each} <= offered, message


@pytest.mark.parametrize("name", [name for name in models if "network" in models[name].Scenario.model_fields])
def test_networks_with_delays_or_changes_are_offered_if_they_work(name: str) -> None:
    scenario = models[name].Scenario
    inner = scenario().network or "complete(n=22)"
    for entry in (each for each in topologies if "of" in topologies[each].model_fields):
        works = not refusal(name, {"network": {"name": entry, "of": inner}})
        assert works == (entry in scenario.choices("network")), entry


@pytest.mark.parametrize("name", ["averaging", "vectors"])
@pytest.mark.parametrize(
    "links",
    [
        {"weights": np.full((4, 4), 0.25)},
        {"weights": (np.eye(4) + np.roll(np.eye(4), 1, axis=1)) / 2},
        {"network": "circulant(n=5, offsets=[1], directed=true)"},
        {"network": [("a", "b", 5), ("b", "c", 1)]},
        {
            "network": {
                "name": "given",
                "network": [("a", "b", 5), ("b", "a", 1), ("b", "c", 1)],
                "directed": True,
            }
        },
        {"network": "failing(of=ring(n=5))"},
    ],
    ids=["uniform trust", "trust in a circle", "arcs", "weights", "weighted arcs", "changes"],
)
def test_a_rule_that_refuses_some_links_recommends_rules_that_accept_them(
    name: str, links: dict[str, Any]
) -> None:
    for rule in models[name].Scenario.choices("rule"):
        if message := refusal(name, {**links, "rule": rule}):
            others = [each for each in advice(name, message) if "rule" in each]
            assert others, message
            for other in others:
                assert not refusal(name, links | other), f"{other} does not work after: {message}"
