"""Levels that are objects of the user: they differ by their content, and an edit of their code is noticed."""

import json
import pickle
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from importlib import import_module, invalidate_caches
from pathlib import Path
from threading import Lock
from typing import Any

import accord
import mesa
import networkx as nx
import numpy as np
import pytest
from accord.agents import InputError, Integer, Profile, Space
from accord.experiments import Result, sweep
from accord.experiments.designs.level_forms import level_to_json, levels_to_labels
from accord.experiments.designs.levels import expand_levels
from accord.experiments.user_code.level_contents import compute_object_checksum
from accord.experiments.user_code.read_values import ReadValues
from accord.models import Averaging, Bargain

SAVERS = """
from functools import cache, partial

RATE = 1

class Saver:
    def __new__(cls):
        return RATE

class Purse:
    def __call__(self):
        return RATE

def saved(more=0):
    return RATE + more

@cache
def cached():
    return RATE

def closure(more):
    return lambda: RATE + more
"""
FORMS: dict[str, Callable[[Any], Any]] = {
    "class": lambda savers: savers.Saver,
    "function": lambda savers: savers.saved,
    "cached function": lambda savers: savers.cached,
    "partial": lambda savers: partial(savers.saved, 0),
    "closure": lambda savers: savers.closure(0),
    "class in a list": lambda savers: [savers.Saver],
    "object in a list": lambda savers: [savers.Purse()],
    "function in a dict": lambda savers: {"first": [savers.saved]},
}


class Town(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, income: Any = None, max_steps: int = 1) -> None:
        super().__init__()
        while isinstance(income, list | dict):
            income = next(iter(income.values() if isinstance(income, dict) else income))
        self.datacollector = mesa.DataCollector({"wealth": lambda model: income()})

    def step(self) -> None:
        self.datacollector.collect(self)


@pytest.fixture
def load(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., Any]]:
    """Return a function that writes a module and imports it, as a new process would."""
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    kept = []  # so that new functions have other places in the memory

    def loaded(source: str = SAVERS, name: str = "savers") -> Any:
        (tmp_path / f"{name}.py").write_text(source)
        sys.modules.pop(name, None)
        invalidate_caches()
        kept.append(import_module(name))
        return kept[-1]

    yield loaded
    for module in kept:
        sys.modules.pop(module.__name__, None)


@pytest.mark.heavy_except("object in a list")
@pytest.mark.parametrize("form", FORMS)
def test_a_sweep_continues_only_with_the_same_code_of_its_levels(
    load: Any, tmp_path: Path, form: str
) -> None:
    out, level = tmp_path / "out", FORMS[form]
    first = level(load())
    assert sweep(Town, {"income": [first]}, out=out).runs["wealth"].tolist() == [1]
    again = first if form == "object in a list" else level(load())  # its label has its place in the memory
    result = sweep(Town, {"income": [again]}, replicates=2, out=out)
    assert result.runs["wealth"].tolist() == [1, 1]
    assert result.computed_by(0) != result.computed_by(1)
    result.replay(0)
    with pytest.raises(InputError, match=r"^RATE has changed since"):
        sweep(
            Town, {"income": [level(load(SAVERS.replace("RATE = 1", "RATE = 100")))]}, replicates=2, out=out
        )


def test_a_sweep_can_get_more_levels_with_code(load: Any, tmp_path: Path) -> None:
    out, savers, others = tmp_path / "out", load(), load(SAVERS.replace("RATE = 1", "RATE = 2"), "others")
    sweep(Town, {"income": [savers.Saver]}, out=out)
    assert sweep(Town, {"income": [savers.Saver, others.Saver]}, out=out).runs["wealth"].tolist() == [1, 2]
    with pytest.raises(InputError, match=r"^RATE has changed"):
        sweep(Town, {"income": [savers.Saver, load(name="others").Saver]}, out=out)


@pytest.mark.parametrize("form", ["class", "function", "partial"])
def test_folders_without_checksums_of_definitions_open_and_replay(
    load: Any, tmp_path: Path, form: str
) -> None:
    out = tmp_path / "out"
    sweep(Town, {"income": [FORMS[form](load())]}, out=out)
    text = (out / "manifest.json").read_text().replace("<function saved>", "<function saved at 0x7f3a>")
    manifest = json.loads(text)
    del manifest["checksum"]
    for origin in (manifest["identity"], *manifest["sessions"]):
        origin["code"] = {
            key: each for key, each in origin["code"].items() if key.startswith(("accord", "model"))
        }
    (out / "manifest.json").write_text(json.dumps(manifest))
    assert len(Result.open(out).runs) == 1
    result = sweep(Town, {"income": [FORMS[form](load())]}, out=out)
    assert result.sessions[0]["runs"] == [[0, 0]]
    result.replay(0)


def test_a_lambda_of_a_script_depends_on_the_code_that_it_calls_and_not_on_its_line(tmp_path: Path) -> None:
    def fingerprints(name: str, source: str) -> dict[str, str]:
        (tmp_path / name).write_text(source)
        script: dict[str, Any] = {"__name__": "__main__"}
        exec(compile(source, tmp_path / name, "exec"), script)
        return ReadValues(Averaging, [script["level"]]).checksums

    source = "def rate():\n    return 1\nlevel, replicates = lambda: rate(), 5\n"
    first = fingerprints("first.py", source)
    assert first == fingerprints("more.py", source.replace("5", "10"))
    edited = fingerprints("edited.py", source.replace("return 1", "return 2"))
    assert first.keys() == edited.keys()
    assert first != edited


@dataclass
class Wage:
    amount: int

    def __call__(self) -> int:
        return self.amount

    def __repr__(self) -> str:
        return "wage"


def paying(amount: int) -> type:
    class Employer:
        def __new__(cls) -> Any:
            return amount

    return Employer


@pytest.mark.parametrize("design", ["grid", "paired"])
@pytest.mark.parametrize("level", [Wage, paying, lambda k: lambda: k, lambda k: [Wage(k)]])
def test_levels_that_print_alike_get_two_labels(level: Any, design: str) -> None:
    result = sweep(Town, {"income": [level(1), level(2)]}, design=design)
    assert result.runs["wealth"].tolist() == [1, 2]
    assert result.runs["income"].nunique() == len(result.factors["income"]) == 2
    assert result.select(income=result.factors["income"][1]).runs["wealth"].tolist() == [2]


def test_only_labels_that_would_be_equal_get_a_checksum() -> None:
    assert levels_to_labels([Wage(1), "wage", 1, "1"]) == ["wage", "wage", 1, "1"]
    assert levels_to_labels([Wage(1), Wage(1)]) == ["wage", "wage"]
    with pytest.raises(InputError, match="f has the level wage twice"):
        expand_levels([Wage(1), Wage(2), Wage(1)], "f")


def test_a_level_that_prints_like_the_control_is_kept() -> None:
    result = sweep(Town, {"income": [Wage(1), Wage(5)]}, control={"income": Wage(1)})
    assert result.changes()["wealth"].tolist() == [4]


def test_two_bargains_are_two_levels() -> None:
    space, price = Space([Integer("price", 0, 10)]), np.arange(11.0)
    bargains = [Bargain(space, [Profile(10 - price, reservation=each), Profile(price)]) for each in (0, 6, 0)]
    runs = sweep("negotiation", {"domain": bargains[:2], "deadline": 10}).runs
    assert runs["domain"].tolist() == [f"given(#{each.digest[:8]})" for each in bargains[:2]]
    with pytest.raises(InputError, match=r"domain has the level .* twice"):
        sweep("negotiation", {"domain": bargains})


def test_networks_that_differ_only_in_attributes_are_two_levels(tmp_path: Path) -> None:
    graphs = [nx.path_graph(3), nx.path_graph(3)]
    for opinion, graph in enumerate(graphs):
        nx.set_node_attributes(graph, opinion, "opinion")
    result = sweep("averaging", {"network": graphs, "initial": "attribute(opinion)"}, out=tmp_path)
    assert result.runs["value"].tolist() == [0, 1]
    assert result.runs["network"].nunique() == 2
    assert result.replay(1).outcome()["value"] == 1


def test_an_object_that_cannot_be_stored_is_refused() -> None:
    with pytest.raises(InputError, match=r"cannot be stored .*; create this object in the model"):
        compute_object_checksum([Lock()])


def test_classes_of_accord_have_the_checksums_and_labels_of_version_0_3(monkeypatch) -> None:
    """The commit 49274ff7 computed these values. Its folders with such levels therefore continue."""
    monkeypatch.setitem(pickle._Pickler.dispatch, type, None)  # the import of dill replaces this entry
    levels = accord.Buyer, [accord.Buyer, accord.Traitor, accord.agents.Rule], accord.Votes
    assert [compute_object_checksum(each) for each in levels] == [
        "98815e9b7e868b19",
        "743ccd4a7b0269a0",
        "569630fec661defc",
    ]
    assert level_to_json(accord.Buyer) == "<class 'accord.agents.party.Buyer'> #98815e9b7e868b19"


def test_a_file_that_was_edited_after_its_import_warns(load: Any, tmp_path: Path) -> None:
    savers = load()
    (tmp_path / "savers.py").write_text(SAVERS.replace("RATE + more", "RATE - more"))
    with pytest.warns(accord.agents.SettingWarning, match=r"savers\.py has changed since Python loaded it"):
        sweep(Town, {"income": [savers.saved]})


def test_a_local_class_with_type_hints_has_a_checksum_of_its_values():
    def make_policy(value):
        class Policy:
            rate: float = value

        return Policy

    low, high, low_again = (compute_object_checksum(make_policy(rate)) for rate in (0.2, 0.7, 0.2))
    assert low == low_again != high
