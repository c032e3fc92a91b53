"""Each hook of a user's conduct, tactic, trader or reputation system is called, or the model says that it is not."""

import re
import warnings
from inspect import isfunction
from typing import ClassVar

import accord
import numpy as np
import pytest
from accord.agents import Conduct, NoEffectWarning, Reputation, Tactic, Trader
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.agents.bargaining.view import Answer
from accord.agents.conducts.breach import Breach
from accord.agents.conducts.corrupting import Corrupting
from accord.agents.conducts.crash import Crash
from accord.agents.conducts.honest import Honest
from accord.agents.market.traders.truthful import Truthful
from accord.agents.reputation.rules.own import Own
from accord.models import Market, Negotiation
from accord.models.catalogue import models

PAIRS = {"network": "complete(n=22)", "institution": "call-auction", "trader": "truthful", "periods": 2}
THEFT = PAIRS | {"traitors": 11, "conduct": "breach"}
LIARS = {
    "conduct": {"traitors": 1},
    "client_conduct": {"liars": 1, "clients": 2},
    "server_conduct": {"faulty_servers": 1},
}
SETTINGS = {
    "market": PAIRS | {"traitors": 11},
    "settlement": {"periods": 1, "traitors": 3, "max_steps": 1000},
    "dispatch": {"max_steps": 1000},
    "matching": {"matching": "replacement(rounds=5)", "max_steps": 1000, "traitors": 2},
    "negotiation": {"max_steps": 1000, "deadline": 6},
    "exchange": {"network": "complete(n=8)", "traitors": 4},
}
"""Small runs in which traitors have an occasion for all that the model lets them do."""
VARIANTS = {
    ("market", "conduct"): [{"reputation": "accusers"}, {"network": None}],
    ("exchange", "conduct"): [{"exchange": "savings"}],
    ("settlement", "server_conduct"): [{"quorum": False}],
    ("negotiation", "tactic"): [
        {"procedure": "single-text"},
        {"procedure": "monotonic-concession", "rivals": "time-dependent"},
        {"procedure": "sealed-offers", "domain": "trade"},
        {"break_off": 0.01},
        {"traitors": 1, "conduct": "drift", "placement": "first"},
        {"traitors": 1, "conduct": "drift", "placement": "last"},
    ],
    ("market", "trader"): [{"institution": "continuous-double-auction", "network": None, "shouts": 20}],
}
BASES = (Conduct, Tactic, Trader, Reputation)


def hooks_of(base):
    return [
        name for name, value in vars(base).items() if isfunction(value) and not re.match("_|model_", name)
    ]


def users_class(base, **methods):
    return type("Mine", (base,), {"__module__": "mine", **methods})


def spy(method, called):
    """Return a method of the user that notes its call, and otherwise does the same as the given one."""

    def hook(self, *values, **named):
        called.add(method.__name__)
        return method(self, *values, **named)

    hook.__module__ = "mine"
    return hook


def quote(self, view):
    return view.own


def puppet(self, role):
    return Corrupting().puppet(role)


def bid(self, view):
    return int(view.profile.above(view.profile.best))


def mind(self, seats, rng):
    return Truthful()


def accepts(self, party, partner):
    return True


REQUIRED = {Conduct: (quote, puppet), Tactic: (bid,), Trader: (mind,), Reputation: (accepts,)}
"""The methods without which models refuse a class."""


def places():
    for name, model in models.items():
        for field, declared in model.Scenario.model_fields.items():
            for base in BASES:
                if declared.annotation is base:
                    for number, variant in enumerate([{}, *VARIANTS.get((name, field), ())]):
                        yield pytest.param(name, field, base, variant, id=f"{name}-{field}-{number}")


def run(model, settings):
    """Return the hooks that the warnings of a run name."""
    with warnings.catch_warnings(record=True) as seen:
        warnings.simplefilter("always")
        model(**settings, rng=1).run().recorded()
    texts = [str(warning.message) for warning in seen if warning.category is NoEffectWarning]
    assert sum("Mine." in text for text in texts) <= 1
    return set(re.findall(r"Mine\.(\w+)", " ".join(texts)))


@pytest.mark.parametrize(("name", "field", "base", "variant"), list(places()))
def test_a_hook_is_called_or_named(name, field, base, variant):
    usual = THEFT if base is Reputation else {"max_steps": 3} | LIARS.get(field, {}) | SETTINGS.get(name, {})
    required = {method.__name__: method for method in REQUIRED[base]}
    for hook in hooks_of(base):
        called = set()
        methods = required | {hook: required.get(hook, getattr(base, hook))}
        kind = users_class(base, **{key: spy(method, called) for key, method in methods.items()})
        named = run(models[name], usual | variant | {field: kind()})
        assert hook in called | named
        assert called & named <= {"plan"}  # the plan of a tactic is useless if its rival has none


ANSWERS = {
    "name_price": lambda self, turn: turn.value,
    "answer_offer": lambda self, turn: turn.asking(0) if turn.offer is None else "accept",
    "deals_with": lambda self, partner: True,
    "honours": lambda self, deal: True,
    "remember_deal": lambda self, deal: None,
    "step": lambda self: None,
}


@pytest.mark.parametrize(
    ("name", "field", "base", "required"),
    [
        ("market", "trader", accord.agents.Dealer, "name_price"),
        ("market", "conduct", accord.Traitor, "honours"),
        ("negotiation", "tactic", accord.Negotiator, "answer_offer"),
        ("negotiation", "conduct", accord.Traitor, "honours"),
    ],
)
def test_a_hook_of_an_agent_is_either_called_or_named(name, field, base, required):
    hooks, called = (ANSWERS.keys() - {"honours"}) | {required}, set()
    for hook in hooks:
        ANSWERS[hook].__name__ = hook
    kind = users_class(base, **{hook: spy(ANSWERS[hook], called) for hook in hooks})
    named = run(models[name], {"traitors": 1} | SETTINGS[name] | {field: kind})
    assert (called | named, called & named) == (hooks, set())


@pytest.mark.parametrize("hook", ["name_price", "answer_offer", "honours", "honors"])
@pytest.mark.parametrize("method", ["step", "__init__"])
@pytest.mark.parametrize(
    ("name", "field", "base"),
    [
        ("averaging", "rule", accord.Negotiator),
        ("averaging", "rule", accord.Buyer),
        ("averaging", "conduct", accord.Traitor),
        ("generals", "conduct", accord.Traitor),
    ],
)
def test_a_model_with_steps_runs_a_class_with_a_hook_for_deals(name, field, base, method, hook):
    kind = type("Mine", (base,), {"__module__": "__main__", method: lambda *_: None, hook: lambda *_: True})
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        models[name](network="complete(n=4)", traitors=1, max_steps=2, rng=1, **{field: kind}).run()
    assert any(f"Mine sets {hook}" in str(warning.message) for warning in caught) == (hook != "honors")


def keeps(self, outlook, partner, price, luck):
    return False


def honours(self, luck):
    return np.zeros(len(luck), dtype=bool)


def leave(self, view, offer):
    return Answer.LEAVE


def approves(self, view, text, standing):
    return True


class Voter(Tactic):
    def bid(self, view):
        return bid(self, view)

    def approves(self, view, text, standing):
        return any(self.bid(view) == outcome for outcome in (text, standing))


def own(base, **methods):
    """Return a part of the user with these methods."""
    return users_class(base, **{hook: spy(method, set()) for hook, method in methods.items()})()


def test_one_sentence_names_all_ignored_hooks_and_those_that_the_model_calls():
    conduct = own(Conduct, quote=quote, puppet=puppet, keeps=keeps)
    assert Negotiation.Scenario(traitors=1, conduct=conduct).idle_settings() == [
        "Mine.keeps, Mine.puppet have no effect, because the model calls other methods with these settings (claim, "
        "honours, quote); move the code to one of those, or remove it for this model"
    ]


@pytest.mark.parametrize(
    ("name", "settings", "ignored"),
    [
        ("market", {"conduct": own(Breach, honours=honours)}, []),
        ("market", {"conduct": own(Breach, keeps=keeps) + own(Conduct, quote=quote, of=Conduct.of)}, ["of"]),
        ("matching", {"conduct": own(Breach, keeps=keeps) + Breach()}, ["keeps"]),
        ("market", {"trader": own(Truthful, hear=leave)}, ["hear"]),
        ("market", {"trader": own(Truthful, hear=leave), "sellers": "zip"}, []),
        ("negotiation", {"tactic": Voter(), "procedure": "single-text", "conduct": "breach"}, []),
        ("negotiation", {"tactic": own(Tactic, respond=leave)}, []),
        ("negotiation", {"tactics": {"0": own(TimeDependent, approves=approves)}}, ["approves"]),
        ("negotiation", {"rivals": own(TimeDependent, plan=TimeDependent.plan), "tactic": "micro"}, ["plan"]),
        ("generals", {"conduct": own(Crash, quote=quote)}, ["quote"]),
    ],
)
def test_a_hook_can_be_called_through_other_code(name, settings, ignored):
    sentences = models[name].Scenario(traitors=1, **settings).idle_settings()
    assert re.findall(r"(?:Mine|Voter)\.(\w+)", " ".join(sentences)) == ignored


def test_a_conduct_that_does_not_lie_is_not_asked_about_deals():
    [sentence] = Market.Scenario(traitors=1, conduct=own(Honest, honours=honours)).idle_settings()
    assert "has no effect, because its property lies is False" in sentence


@pytest.mark.parametrize("annotation", [ClassVar[tuple[str, ...]], tuple[str, ...]])
@pytest.mark.parametrize(
    ("name", "field", "base"),
    [
        ("negotiation", "tactic", TimeDependent),
        ("market", "trader", Truthful),
        ("market", "reputation", Own),
        ("generals", "conduct", Crash),
    ],
)
def test_reporters_of_a_part_are_said_to_be_ignored(name, field, base, annotation):
    kind = users_class(base, reporters=("mood",), __annotations__={"reporters": annotation})
    settings = (THEFT if name == "market" else {"traitors": 1}) | {field: kind()}
    assert "Mine.reporters is not recorded" in " ".join(models[name].Scenario(**settings).idle_settings())


def test_a_conduct_for_markets_is_refused_with_the_hook_for_other_models():
    with pytest.raises(accord.InputError, match="only the model market calls keeps; define honours"):
        Negotiation.Scenario(traitors=1, conduct=own(Conduct, keeps=keeps))


def test_a_sweep_names_only_the_hooks_that_no_point_calls():
    tactic = users_class(Tactic, bid=bid, approves=approves, overruled=lambda self: self)()
    factors = {"tactic": tactic, "procedure": ["alternating-offers", "single-text"], "deadline": 3}
    with pytest.warns(NoEffectWarning) as seen:
        accord.sweep("negotiation", factors, progress=False)
    assert [str(warning.message).partition(",")[0] for warning in seen] == ["Mine.overruled has no effect"]
