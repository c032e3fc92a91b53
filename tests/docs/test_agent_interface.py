"""The table at the top of docs/agent-interface.md names exactly the methods that accord calls."""

import re
from contextlib import suppress

import accord
import pytest
from accord.models.catalogue import models

from .copies import ROOT

# these agents only record their calls, so accord warns that they decide nothing and never lie
pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")

PAGE = (ROOT / "docs" / "agent-interface.md").read_text(encoding="utf-8")
ROWS = [
    line.strip("| ").split(" | ")
    for line in PAGE.partition("\n## ")[0].splitlines()
    if line.startswith("| `")
]
ANSWERS = {
    "step": lambda agent: None,
    "quote": lambda agent, listener: 1,
    "name_price": lambda agent, turn: turn.value,
    "answer_offer": lambda agent, turn: "accept" if turn.gain(turn.offer) >= 0 else turn.asking(0),
    "deals_with": lambda agent, partner: True,
    "honours": lambda agent, deal: True,
    "remember_deal": lambda agent, deal: None,
}
SETTINGS = {
    "averaging": {"network": "complete(n=4)", "max_steps": 2},
    "generals": {"max_steps": 3},
    "price-ledger": {"network": "complete(n=6)"},
    "market": {"network": "complete", "periods": 2, "sellers": "truthful", "placement": "first"},
}
CALLS = {
    "hear": lambda town, server: town.hear(town.at[2], town.at[0], "node"),
    "spread": lambda town, server: town.spread(3, town.at[2:], server, prices=(0, 9)),
    "bargain": lambda town, server: accord.bargain(town.at[0], town.at[1], 9, 2),
    "clear": lambda town, server: accord.clear({town.at[0]: 9}, {town.at[1]: 2}),
}


def read_names(cell):
    return re.findall(r"`([\w-]+)`", cell)


def read_traitor_methods(row):
    return {*read_names(row[3]), *(read_names(row[2]) if "The same" in row[3] else ())}


def build_spy(base, methods, called):
    """Return a class whose methods add their names to the set `called`."""

    def build_method(name):
        def method(self, *arguments):
            called.add(name)
            return ANSWERS[name](self, *arguments)

        return method

    return type(
        "Spy",
        (base,),
        {"__module__": __name__, "settles": True} | {name: build_method(name) for name in methods},
    )


def find_called_methods(place, parameter, base, needed, **settings):
    """Return the methods that a model calls. They are tried one by one, because a model refuses some of them."""
    called = set()
    for method in ANSWERS:
        spy = build_spy(base, {*needed, method}, called)
        with suppress(accord.InputError):
            models[place](**SETTINGS.get(place, {}), **settings, **{parameter: spy}, rng=1).run()
    return called


@pytest.mark.parametrize("row", ROWS[:6], ids=lambda row: row[0])
def test_a_model_calls_the_listed_methods(row):
    (place,) = read_names(row[0])
    base, *_, parameter = read_names(row[1])
    methods = read_names(row[2])
    assert find_called_methods(place, parameter, getattr(accord, base), methods[:1]) == set(methods)

    if expected := read_traitor_methods(row):
        honest = {parameter: build_spy(accord.Server, ["step"], set())} if parameter == "mechanism" else {}
        called = find_called_methods(place, "conduct", accord.Traitor, ["honours"], traitors=1, **honest)
        assert called == expected


def test_the_model_servers_takes_no_class():
    assert ROWS[6] == ["`servers`", "None", "None", "None"]
    assert not models["servers"].Scenario.acting


@pytest.mark.parametrize("row", ROWS[7:], ids=lambda row: row[0])
def test_a_call_in_a_society_calls_the_listed_methods(row):
    call = CALLS[read_names(row[0])[0]]
    honest, lying = set(), set()
    server = build_spy(accord.Server, ["step"], honest)
    call(accord.Society(build_spy(accord.Negotiator, ANSWERS, honest), network="path(n=3)", rng=1), server)
    assert honest == set(read_names(row[2]))

    traitor = build_spy(accord.Traitor, ANSWERS, lying)
    call(accord.Society(network="path(n=3)", traitors=1, placement="first", conduct=traitor, rng=1), server)
    assert lying == read_traitor_methods(row)


class Witness(accord.Server):
    """`generals` accepts this class, but has no witnesses."""

    def step(self):
        if self.is_witness:
            self.say(self.opinion)


@pytest.mark.parametrize(
    ("place", "parameter"), [("averaging", "rule"), ("market", "trader"), ("price-ledger", "conduct")]
)
def test_a_refusal_promises_no_other_place(place, parameter):
    with pytest.raises(accord.InputError, match="agent-interface") as refusal:
        models[place](**{parameter: Witness})
    assert not re.search("generals|protocol", str(refusal.value))


def test_another_parameter_is_advised_only_with_a_condition():
    with pytest.raises(accord.InputError, match="if your class was designed for this model, write protocol="):
        models["generals"](mechanism=Witness)
