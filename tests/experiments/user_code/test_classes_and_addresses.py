"""A class and the text FILE.py:CLASS are accepted in the same places, and give the same results."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from accord import explore, resume, sweep
from accord.core.user_classes import OWN
from accord.experiments.user_code.loading import imported
from accord.models import Averaging, Market

CODE = """
import accord, mesa
from accord.agents.bargaining.tactics import tactics
from accord.agents.messages.protocols import protocols

class Thief(accord.Traitor):
    def __init__(self, model, fear=1.0):
        super().__init__(model)
        self.fear = fear
    def honours(self, deal):
        return self.fear > 2

class Liar(accord.Traitor):
    settles = True
    def quote(self, listener):
        return 7.0

class Loud(accord.agents.Conduct):
    def quote(self, view):
        return view.own + 5

class Honest(accord.agents.Dealer):
    def name_price(self, turn):
        return turn.value

class Stay(accord.Negotiator):
    settles = True
    def step(self):
        pass

class Highest(Stay):
    def step(self):
        self.opinion = max([self.opinion, *self.heard.values()])

class Patient(tactics["time-dependent"]):
    pass

class Least(protocols["minimum"]):
    pass

class Home(mesa.Agent):
    pass

class Town(mesa.Model):
    def __init__(self, kind: type[mesa.Agent] = mesa.Agent, tactic="micro", rng=None):
        super().__init__(rng=rng)
        buyer, seller = kind(self), kind(self)
        buyer.tactic = tactic
        accord.bargain(buyer, seller, 80, 20)
        self.datacollector = mesa.DataCollector({"at_home": lambda model: kind is Home})
        self.datacollector.collect(self)
"""
MARKET = {"escrow": False, "institution": "call-auction", "trader": "truthful"}
OPINIONS = {"network": "complete(n=4)", "max_steps": 3}
Naming = Callable[[str], Any]
PLACES: dict[str, tuple[str, str, Callable[[Naming], dict[str, Any]]]] = {
    "party": (
        "market",
        "traitor_gain",
        lambda own: MARKET | {"conduct": {"buyer 1": own("Thief"), "buyer 4": "bluff"}},
    ),
    "role": ("market", "traitor_gain", lambda own: MARKET | {"conduct": {"seller": own("Thief")}}),
    "negotiation": ("negotiation", "honest_gain", lambda own: {"conduct": {0: own("Thief")}}),
    "conduct": ("averaging", "final_mean", lambda own: OPINIONS | {"conduct": {2: own("Loud")}}),
    "star": (
        "averaging",
        "final_mean",
        lambda own: OPINIONS | {"rule": {0: own("Stay"), "*": own("Highest")}},
    ),
    "name": ("negotiation", "honest_gain", lambda own: {"tactic": {"name": own("Patient"), "beta": 3}}),
    "mix": ("market", "efficiency", lambda own: {"mix": {own("Honest"): 0.3}}),
    "nesting": (
        "market",
        "traitor_gain",
        lambda own: MARKET | {"traitors": 2, "conduct": ["bluff", own("Thief")], "conduct.fear": [1, 3]},
    ),
    "agents": ("both.py:Town", "at_home", lambda own: {"kind": [own("Home"), own("Stay")], "max_steps": 1}),
    "tactic": ("both.py:Town", "price", lambda own: {"tactic": own("Patient"), "max_steps": 1}),
}


@pytest.fixture(autouse=True)
def own_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    (tmp_path / "both.py").write_text(CODE)
    monkeypatch.chdir(tmp_path)
    yield
    OWN.clear()


def as_text(name: str) -> str:
    return f"both.py:{name}"


def as_class(name: str) -> Any:
    return imported(as_text(name))


@pytest.mark.heavy_except("party")
@pytest.mark.parametrize("place", PLACES)
def test_both_forms_give_the_same_runs(place: str) -> None:
    model, column, factors = PLACES[place]
    by_class, by_text = (
        sweep(model, factors(own), seed=1, workers=1, progress=False).runs[column]
        for own in (as_class, as_text)
    )
    assert by_class.notna().all()
    assert by_class.tolist() == by_text.tolist()


def test_a_named_class_acts_like_the_built_in_conduct() -> None:
    def gain(conduct: Any) -> Any:
        return (
            Market(**MARKET, conduct={"buyer 1": conduct, "buyer 4": "bluff"}, rng=1)
            .run()
            .outcome()["traitor_gain"]
        )

    def mean(conduct: Any) -> Any:
        return Averaging(**OPINIONS, conduct={1: conduct, 3: "extreme"}, rng=1).run().outcome()["final_mean"]

    assert gain(as_class("Thief")) == gain("breach") != gain({"name": as_class("Thief"), "fear": 3})
    assert mean(as_class("Liar")) == pytest.approx(mean("stubborn(value=7)"))


@pytest.mark.parametrize(
    ("place", "texts"),
    [
        ("role", {"conduct": "{seller: both.py:Thief(fear=1)}"}),
        ("mix", {"mix": "{both.py:Honest: 0.3}"}),
        ("star", {"rule": "{0: both.py:Stay, '*': both.py:Highest}"}),
    ],
)
def test_a_mapping_can_be_one_text_as_in_the_shell(place: str, texts: dict[str, str]) -> None:
    model, column, factors = PLACES[place]
    expected = sweep(model, factors(as_class), seed=1, workers=1, progress=False).runs[column]
    sweep(model, factors(as_class) | texts, seed=1, out="out", workers=1, progress=False)
    assert resume("out", progress=False).runs[column].tolist() == expected.tolist()


def test_select_takes_the_class_of_a_level() -> None:
    result = sweep("market", {"trader": ["zip", as_class("Honest")]}, workers=1, progress=False)
    assert result.select(trader=as_class("Honest")).runs["run"].tolist() == [1]


def test_explore_imports_its_protocol() -> None:
    assert explore(as_text("Least"), inputs=[0, 1])["agreement"].result == "proved"


def test_the_results_of_a_mesa_model_keep_the_text() -> None:
    kinds = [as_text("Home"), as_text("Stay")]
    sweep(as_text("Town"), {"kind": kinds, "max_steps": 1}, out="out", workers=1, progress=False)
    result = resume("out", progress=False)
    assert (result.runs["kind"].tolist(), result.runs["at_home"].tolist()) == (kinds, [True, False])
    assert {type(agent).__name__ for agent in result.replay(1).mesa_model.agents} == {"Stay"}
