"""The stored text of a part gains its former defaults, wherever the part is."""

import json
from importlib import import_module
from pathlib import Path

import pytest
from accord.core import former_defaults
from accord.core.catalogue import _CATALOGUES
from accord.core.former_defaults import FORMER_DEFAULTS, FormerDefault, list_former_defaults
from accord.core.parameters import Parameters
from accord.experiments.designs.factors import accepts_level
from accord.experiments.designs.resolved_settings import read_plain_defaults
from accord.experiments.migration.part_texts import PartTexts
from accord.models.catalogue import models

MARKET = models["market"].Scenario
STORED = {
    "misreport": {"factor": 1.7},
    "zip": {"rate": [0.2, 0.3]},
    "ring": {"n": 7},
    "highest-degree": {"ties": "first"},
    "worst": {"of": "highest-degree"},
    "random": {"unknown": 3},
    "smith": {"buyers": 4},
}


@pytest.mark.parametrize(
    ("factor", "stored", "expected"),
    [
        ("conduct", "misreport", "misreport(factor=1.7)"),
        ("conduct", "misreport(factor=1.2)", "misreport(factor=1.2)"),
        ("conduct", "misreport(1.2)", "misreport(1.2)"),
        ("conduct", "breach + misreport", "breach + misreport(factor=1.7)"),
        ("conduct", "mine.py:Thief + misreport", "mine.py:Thief + misreport(factor=1.7)"),
        ("conduct", "ring", "ring"),  # the conduct, and not the network
        ("traders", "{ann: zip, 3: truthful}", "{ann: zip(rate=[0.2, 0.3]), 3: truthful}"),
        ("traders", "{zip: truthful}", "{zip: truthful}"),
        ("mix", "{zip: 0.5, truthful: 0.25}", "{'zip(rate=[0.2, 0.3])': 0.5, truthful: 0.25}"),
        ("network", "shuffled(of=ring)", "shuffled(of=ring(n=7))"),
        ("network", "file(path=ring)", "file(path=ring)"),
        ("network", "given(ring) (1#1a2b3c4d)", "given(ring) (1#1a2b3c4d)"),
        ("network", None, None),
        ("network.of", "ring", "ring(n=7)"),
        ("placement", "worst(draws=3)", "worst(draws=3, of=highest-degree(ties=first))"),
        ("valuation", "shocks([smith, uniform])", "shocks(valuations=[smith(buyers=4), uniform])"),
        ("mix_side", "zip", "zip"),
    ],
)
def test_a_text_gains_the_former_defaults(factor, stored, expected):
    texts = PartTexts(MARKET, factor, (), 1, {factor.partition(".")[0]: STORED})
    assert texts.state_defaults(stored) == expected
    assert texts.state_defaults(expected) == expected


def test_a_parameter_that_is_a_factor_stays_out_of_the_text():
    texts = PartTexts(MARKET, "network", ["network.n"], 1, {"network": STORED})
    assert texts.state_defaults("ring") == texts.state_defaults("ring(n = 9)") == "ring"


def test_the_content_of_a_level_shows_its_former_defaults_unless_two_parts_disagree():
    texts = PartTexts(MARKET, "conduct", (), 0, {})
    former, typed = ({"name": "misreport", "factor": factor} for factor in (1.7, 2.0))
    assert texts.state_defaults("misreport", former) == "misreport(factor=1.7)"
    text = "misreport(factor=2.0) + misreport"
    assert texts.state_defaults(text, {"name": "+", "parts": [typed, former]}) == text


@pytest.fixture
def _former_factor(monkeypatch):
    row = FormerDefault("agents.conducts.misreport:Misreport", "factor", 1.7, last_revision=1)
    monkeypatch.setattr(former_defaults, "FORMER_DEFAULTS", [row])


@pytest.mark.usefixtures("_former_factor")
@pytest.mark.parametrize(
    ("text", "values", "expected"),
    [
        ("mine.py:Heir", {"factor": 1.7}, "mine.py:Heir(factor=1.7)"),
        ("heir(size=2)", {"factor": 1.7, "size": 2}, "heir(factor=1.7, size=2)"),
        ("mine.py:Heir(1.7)", {"factor": 1.7}, "mine.py:Heir(1.7)"),
        ("mine.py:Own", {"factor": 1.3}, "mine.py:Own"),
        ("mine.py:Other", {"size": 1.7}, "mine.py:Other"),
    ],
)
def test_a_users_part_without_stored_defaults_keeps_the_value_that_it_had(text, values, expected):
    content = {"name": text.partition("(")[0], **values}
    texts = PartTexts(MARKET, "conduct", (), 0, {})
    assert texts.state_defaults(text, content) == expected
    assert texts.state_defaults(expected, content) == expected


@pytest.mark.usefixtures("_former_factor")
def test_the_table_overrides_no_default_that_a_users_part_declares():
    texts = PartTexts(MARKET, "conduct", (), 1, {"conduct": {"own": {"base class": "misreport"}}})
    assert texts.state_defaults("own", {"name": "own", "factor": 1.3}) == "own"
    assert texts.state_defaults("own", {"name": "own"}) == "own(factor=1.7)"  # the parameter came later


def test_a_users_part_keeps_the_inner_part_that_it_declares():
    stored = {"own": {"base class": "shift"}, "heir": {"base class": "shift", "of": "smith"}, **STORED}
    texts = PartTexts(MARKET, "valuation", (), 1, {"valuation": stored})
    assert texts.state_defaults("own") == "own"
    assert texts.state_defaults("heir") == "heir(of=smith(buyers=4))"


def test_a_part_with_its_own_text_form_keeps_its_text():
    texts = PartTexts(models["averaging"].Scenario, "initial", (), 0, {})
    text = "attribute(name=income)"
    assert texts.state_defaults(text, {"name": "attribute", "attribute": "income"}) == text


@pytest.mark.parametrize("row", FORMER_DEFAULTS, ids=lambda row: f"{row.owner}.{row.parameter}")
def test_each_row_names_a_class_that_accepts_its_value(row):
    module, _, name = row.owner.partition(":")
    owner = getattr(import_module(f"accord.{module}"), name)
    assert (row in list_former_defaults(owner)) == row.concerns_class(owner)
    field, dot, _ = row.parameter.partition(".")
    # a scenario gets `corruptible` only if it has a placement
    heirs = [model.Scenario for model in models.values() if issubclass(model.Scenario, owner)]
    declaring = next(kind for kind in (owner, *heirs) if field in kind.model_fields)
    assert accepts_level(declaring.model_fields[field], row.value) or dot


def list_parts():
    """Return the class of each part, by the names of its catalogue and its entry."""
    assert list(models.values())  # their import creates the other catalogues
    entries = {
        f"{catalogue.noun}:{name}": entry for catalogue in _CATALOGUES for name, entry in catalogue.items()
    }
    return {
        name: entry
        for name, entry in entries.items()
        if isinstance(entry, type) and issubclass(entry, Parameters)
    }


def test_each_default_of_a_part_that_has_changed_since_revision_0_has_a_row():
    """The manifests of revision 0 lack the defaults of default parts, so only the table can restore them."""
    released = json.loads(Path(__file__).with_name("part_defaults_of_revision_0.json").read_text())
    parts = list_parts()
    assert len(released) > 100
    for name, defaults in released.items():
        rows = {row.parameter for row in list_former_defaults(parts[name])}
        today = read_plain_defaults(parts[name])
        assert {field for field, default in defaults.items() if today.get(field) != default} <= rows, name
