"""Every parameter of a part of the core models has a title that can label an axis."""

import re
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
from accord import sweep
from accord.analysis.reports.catalogue_entries import CORE_MODELS
from accord.analysis.vocabulary.factors import name_factor
from accord.analysis.vocabulary.title import read_title
from accord.core.catalogue import find_catalogue
from accord.core.parameters import Parameters
from accord.models.catalogue import models
from pydantic import WithJsonSchema
from pydantic.fields import FieldInfo

CODE = re.compile(r"[`_={}\[\]]|\w\(|\w\.\w")


def list_entries(field: FieldInfo) -> Iterator[tuple[str, str, type[Parameters]]]:
    """Yield the catalogue's noun, the name and the class of each entry that a field offers."""
    for annotation in field.metadata:
        if isinstance(annotation, WithJsonSchema) and annotation.json_schema:
            noun = annotation.json_schema.get("title", "")
            for name, part in find_catalogue(noun).items():
                yield noun, name, part


@cache
def collect_titles() -> dict[tuple[str, str, str], str]:
    """Return the titles of all parts, also of nested ones, by catalogue, entry and parameter; "" if one is missing."""
    pending = []
    for model in CORE_MODELS:
        scenario = models[model].Scenario
        for parameter, field in scenario.model_fields.items():
            entries = list_entries(field)
            pending += [
                (noun, name, part) for noun, name, part in entries if scenario.accepts(parameter, name)
            ]

    titles = {}
    while pending:
        noun, name, part = pending.pop()
        for parameter, field in part.model_fields.items():
            if (noun, name, parameter) not in titles:
                titles[noun, name, parameter] = field.title or ""
                pending += list_entries(field)
    return titles


def test_the_search_reaches_nested_parts() -> None:
    assert collect_titles()["opponent model", "bayesian", "sigma"] == "Assumed noise σ of offers (utility)"


def test_every_parameter_has_a_title() -> None:
    assert [key for key, title in collect_titles().items() if not title[:1].isupper()] == []


def test_a_title_has_at_most_six_words_besides_its_unit() -> None:
    assert [title for title in collect_titles().values() if len(read_title(title).words.split()) > 6] == []


def test_no_title_contains_code() -> None:
    assert [title for title in collect_titles().values() if CODE.search(title)] == []


@pytest.mark.parametrize(
    "factor", ["network.n", "network.of", "rule.f", "protocol.quorum", "protocol.patience", "conduct.side"]
)
def test_entries_agree_on_the_title_of_a_shared_parameter(factor: str) -> None:
    titles = defaultdict(set)
    for (noun, _, parameter), title in collect_titles().items():
        titles[f"{noun}.{parameter}"].add(title)
    assert len(titles[factor]) == 1


@pytest.mark.parametrize(
    ("model", "factors", "title"),
    [
        ("averaging", {"network.n": [5, 6], "network": ["ring", "star"]}, "Number of nodes"),
        ("averaging", {"rule.epsilon": [0.1, 0.3], "rule": "deffuant"}, "Confidence bound ε"),
        ("generals", {"channel.mean": [0.1, 0.3], "channel": "exponential"}, "Mean delay (rounds)"),
        (
            "negotiation",
            {"tactic.beta": [0.5, 2], "tactic": "time-dependent"},
            "First party's concession exponent β",
        ),
        ("negotiation", {"domain.discount": [0.9, 1], "domain": "pie"}, "Discount factor per round"),
    ],
)
def test_known_titles(model: str, factors: dict[str, Any], title: str) -> None:
    runs = sweep(model, {**factors, "max_steps": 1}).runs
    assert str(name_factor(runs, next(iter(factors)))) == title
