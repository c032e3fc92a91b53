"""What holds for every entry of every catalogue: found by its file, named by it, documented, reproducible."""

import inspect
import pickle
from pathlib import Path
from typing import Any

import pytest
from accord.agents.opinions.rules import rules
from accord.analysis.reports.catalogue_entries import KINDS, load_catalogue
from accord.core.catalogue import Catalogue
from accord.core.errors import UnknownNameError
from accord.core.parameters import Parameters, get_public_name

# default parameters do not suffice for these: they take something that only the user has
NEED_PARAMETERS: dict[str, dict[str, Any]] = {
    "case given": {"units": [[0.01, 2, 0, 0, 100]], "demand": 50},
    "data set file": {"path": str(Path(__file__).parents[1] / "models/optimisation/data_sets/houses.csv")},
    "data set given": {"targets": [1.0, 2.0]},
    "conduct language-model": {"model": "scripted"},
    "trader language-model": {"model": "scripted"},
    "endowment given": {"amounts": [1.0]},
    "opening given": {"values": [0.0, 1.0]},
    "placement among": {"value": "clerk", "attribute": "role"},
    "placement given": {"nodes": [0]},
    "tactic language-model": {"model": "scripted"},
    "weight scheme constant": {"alpha": 0.1},
    "utility function additive": {"values": [[0.0, 1.0]]},
    "utility function constraints": {"cuboids": [[1.0, [[0, 2], None]]]},
    "utility function table": {"utilities": [0.0, 1.0]},
}
NO_PARTS = ("study", "model", "measure", "figure", "view")  # these kinds have their own contracts
PARTS = [load_catalogue(kind) for kind in KINDS if kind not in NO_PARTS]
ENTRIES = [(catalogue, name) for catalogue in PARTS for name in catalogue]
# a network, a bargain or schedules of the user's own has no text form that makes it again from nothing
BUILT = [
    (catalogue, name)
    for catalogue, name in ENTRIES
    if not (catalogue.noun in ("network", "domain", "valuation") and name in ("file", "given"))
    and (catalogue.noun, name) != ("case", "file")
]


def made(catalogue: Catalogue[type[Parameters]], name: str) -> Parameters:
    part: Parameters = catalogue[name](**NEED_PARAMETERS.get(f"{catalogue.noun} {name}", {}))
    return part


def each(entries: list[tuple[Catalogue[type[Parameters]], str]]) -> Any:
    return pytest.mark.parametrize(("catalogue", "name"), entries, ids=[f"{c.noun}:{n}" for c, n in entries])


@each(ENTRIES)
def test_a_file_holds_one_public_object_named_after_it(
    catalogue: Catalogue[type[Parameters]], name: str
) -> None:
    assert get_public_name(catalogue[name]) == name


@each(ENTRIES)
def test_file_class_and_parameters_are_documented(catalogue: Catalogue[type[Parameters]], name: str) -> None:
    entry = catalogue[name]
    module = inspect.getmodule(entry)
    assert module is not None
    assert module.__doc__
    assert "**" in module.__doc__, "headings such as **Rule.** and **Names.**"
    assert entry.__doc__
    assert all(field.description for field in entry.model_fields.values())


@each(BUILT)
def test_text_form_and_pickle_give_it_back(catalogue: Catalogue[type[Parameters]], name: str) -> None:
    part = made(catalogue, name)
    assert catalogue.choose(str(part)) == part
    assert pickle.loads(pickle.dumps(part)) == part
    assert part.canonical()["name"] == name
    assert hash(part) == hash(made(catalogue, name))


@each(BUILT)
def test_parameters_are_frozen_and_unknown_ones_refused(
    catalogue: Catalogue[type[Parameters]], name: str
) -> None:
    part = made(catalogue, name)
    with pytest.raises(UnknownNameError, match="no_such_thing"):
        part.but(no_such_thing=1)
    with pytest.raises(ValueError, match="no_such_thing"):
        catalogue.choose({"name": name, "no_such_thing": 1})
    for field in type(part).model_fields:
        with pytest.raises(ValueError, match="parameters cannot change; use but"):
            setattr(part, field, None)


def test_an_unknown_name_is_told_the_nearest() -> None:
    with pytest.raises(UnknownNameError, match="unknown rule 'liner'; did you mean 'linear'"):
        rules.choose("liner")


def test_a_name_from_the_literature_is_told_the_entry() -> None:
    with pytest.raises(UnknownNameError, match="unknown rule 'degroot'; did you mean 'linear'"):
        rules.choose("degroot")


def test_a_name_from_the_literature_comes_before_a_remotely_similar_name() -> None:
    from accord.models.catalogue import models

    with pytest.raises(UnknownNameError, match="did you mean 'disks' or 'price-ledger'"):
        models["merkle"]
